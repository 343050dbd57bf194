/**
 * Prepares the library's towns for the map and the place search. It runs when the UI is built. The app uses only
 * its output (`towns.ts`).
 */
// The file extension is needed to run without a bundler.
import type { KnownTown } from './place-file.ts';
import { clamp, TILE, toWorld, worldSize, type Point } from './projection.ts';
import { plain, withoutDots } from './spelling.ts';
import { packTowns, type Town } from './towns.ts';

/** Smaller towns are stored with their usual name only. */
const OTHERS_FROM = 15_000;
const LARGE = 1_000_000;
const MIDDLING = 100_000;

const FIRST_ZOOM = 3.5;
const LAST_ZOOM = 13;
const STEP = 0.5;
/** The population for a label at the first zoom. Each of the next levels needs a quarter of it. */
const PEOPLE_AT_FIRST = 1_500_000;
const PEOPLE_ZOOMS = 7;
/** The width of a letter and the margin around a label, in pixels. */
const LETTER = 7;
const BESIDE = 44;
const LINE_HEIGHT = 40;
/** The maximum width of a label with its margin. */
const WIDTH_MAX = 240;
/** The number of columns for labels. It must exceed the width of the world at the last zoom, divided by `WIDTH_MAX`. */
const COLUMNS = 2 ** 14;

interface Settlement extends Town {
  weight: number;
}

export function gazetteer(known: readonly KnownTown[]): Uint8Array {
  const towns = known.map(settlement).sort((a, b) => b.weight - a.weight);
  assignZooms(towns);
  const atLeast = (weight: number) => towns.filter((town) => town.weight >= weight).length;
  return packTowns(towns, [atLeast(LARGE), atLeast(MIDDLING)]);
}

function settlement({
  names: [name = '', ...all],
  german,
  country,
  position,
  weight,
}: KnownTown): Settlement {
  const others = weight >= OTHERS_FROM ? otherNames(name, all) : [];
  return { name, others, german, country, at: toWorld(position), weight, from: 0 };
}

/**
 * Alternative names in Latin letters that the search would not find through another name. `München` already matches
 * `Muenchen`.
 */
export function otherNames(name: string, others: readonly string[]): string[] {
  const letters = (text: string) => withoutDots(plain(text));
  const kept = [letters(name)];
  return [...others]
    .sort((a, b) => letters(b).length - letters(a).length || accents(b) - accents(a))
    .filter((other) => {
      const own = letters(other);
      if (kept.some((longer) => longer.startsWith(own))) return false;
      kept.push(own);
      return true;
    });
}

function accents(text: string): number {
  return text.normalize('NFD').replace(/\P{M}/gu, '').length;
}

/**
 * Gives each town the first zoom at which its label does not overlap that of a more important town. Labels only move
 * apart as the map grows, so the result does not depend on the visible area.
 */
function assignZooms(towns: readonly Settlement[]): void {
  const names = new Names(towns.length);
  for (const town of towns) {
    const nearer = Math.log2(PEOPLE_AT_FIRST / Math.max(1, town.weight)) / 2;
    const first = worldSize(stepAbove(FIRST_ZOOM + clamp(nearer, 0, PEOPLE_ZOOMS)));
    const width = Math.min(WIDTH_MAX, town.name.length * LETTER + BESIDE);
    const from = stepAbove(Math.log2(names.sizeToPart(town.at, width, first) / TILE));
    if (from <= LAST_ZOOM) town.from = from;
    names.add(town.at, width);
  }
}

function stepAbove(zoom: number): number {
  return Math.ceil(zoom / STEP - 1e-6) * STEP;
}

/** Placed labels, indexed by squares of the world that fit the longest label at one size. */
class Names {
  /** x, y and width of each label. A typed array, because millions of them are compared. */
  private readonly columns: Float64Array;
  private count = 0;
  private size = 0;
  private boxes = new Map<number, number[]>();

  constructor(most: number) {
    this.columns = new Float64Array(most * 3);
  }

  add({ x, y }: Point, width: number): void {
    this.columns.set([x, y, width], this.count * 3);
    this.file(this.count);
    this.count += 1;
  }

  /** The width of the world in pixels, at least `least`, at which a label there overlaps no other. */
  sizeToPart({ x, y }: Point, width: number, least: number): number {
    this.arrange(least);
    let size = least;
    const box = this.boxAt(x, y);
    for (const row of [box - COLUMNS, box, box + COLUMNS])
      for (let near = row - 1; near <= row + 1; near += 1)
        for (const name of this.boxes.get(near) ?? []) {
          const east = x - (this.columns[name * 3] ?? 0);
          const south = y - (this.columns[name * 3 + 1] ?? 0);
          const across = (east < 0 ? width : (this.columns[name * 3 + 2] ?? 0)) / Math.abs(east);
          size = Math.max(size, Math.min(across, LINE_HEIGHT / Math.abs(south)));
        }
    return size;
  }

  /** Rebuilds the index for a larger size. Less important towns appear later. */
  private arrange(size: number): void {
    if (size <= this.size) return;
    this.size = size;
    this.boxes = new Map();
    for (let name = 0; name < this.count; name += 1) this.file(name);
  }

  private file(name: number): void {
    const key = this.boxAt(this.columns[name * 3] ?? 0, this.columns[name * 3 + 1] ?? 0);
    const box = this.boxes.get(key);
    if (box) box.push(name);
    else this.boxes.set(key, [name]);
  }

  private boxAt(x: number, y: number): number {
    return Math.floor((y * this.size) / LINE_HEIGHT) * COLUMNS + Math.floor((x * this.size) / WIDTH_MAX);
  }
}

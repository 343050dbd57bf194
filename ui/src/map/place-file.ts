/**
 * Reads the towns and areas from the library's file of places when the UI is built. `places/data.rs` describes the
 * format.
 */
import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';

/** Relative to the folder `ui`, in which the build and the tests run. */
const PATH = '../src-tauri/crates/media/places/data/places.bin';
const LISTS = 3;
const IDS_PER_BLOCK = 2 ** 16;
/** The blocks before the first cell. They have the areas that are no towns. */
const AREA_BLOCKS = 256;
const UNITS_PER_DEGREE = 10_000;

export interface KnownTown {
  /** The usual English name comes first. */
  names: string[];
  /** Empty if it is unknown or the same. */
  german: string;
  country: string;
  position: [number, number];
  /** Its population. That of a capital counts for more, and that of a district for less. */
  weight: number;
}

/** South, west, north and east. */
type Box = [number, number, number, number];

/** A country, region, island, lake, coast, park or sight. */
export interface KnownArea extends Pick<KnownTown, 'names' | 'german'> {
  /** The code of the country that it is or lies in. Empty if it crosses borders. */
  country: string;
  isCountry: boolean;
  bounds: Box;
}

/** The towns and districts with at least this weight. */
export function knownTowns(least = 0): KnownTown[] {
  const [countries, towns] = [new Map<number, string>(), [] as KnownTown[]];
  for (const [block, lines] of blocks()) {
    for (const [at, line] of lines.entries()) {
      if (line.startsWith('shape')) break;
      const [kind, country, , code = '', german = '', lat, lon, , weight, names = ''] = line.split('\t');
      if (kind === 'country') countries.set(block * IDS_PER_BLOCK + at, code);
      if (!lat || Number(weight) < least) continue;
      towns.push({
        names: names.split('|'),
        german,
        country: countries.get(Number(country)) ?? '',
        position: [Number(lat), Number(lon)],
        weight: Number(weight),
      });
    }
  }
  return towns;
}

/** The areas that have an outline, the largest first. */
export function knownAreas(): KnownArea[] {
  const described = new Map<number, string[]>();
  /** For each area, its boxes west and east of Greenwich. */
  const halves = new Map<number, (Box | undefined)[]>();
  for (const [block, lines] of blocks()) {
    for (const [at, line] of lines.entries()) {
      if (block < AREA_BLOCKS) described.set(block * IDS_PER_BLOCK + at, line.split('\t'));
      if (!line.startsWith('shape')) continue;
      const [, id, ...rings] = line.split('\t');
      const boxes = halves.get(Number(id)) ?? [];
      const box = boxOf(block - AREA_BLOCKS, rings);
      const half = box[1] < 0 ? 0 : 1;
      boxes[half] = joined(boxes[half] ?? box, box);
      halves.set(Number(id), boxes);
    }
  }
  const areas = [...described].flatMap(([id, [kind, country, , code, german = '', , , , , names = '']]) => {
    const bounds = boundsOf(halves.get(id) ?? []);
    const isCountry = kind === 'country';
    const within = (isCountry ? code : country && described.get(Number(country))?.[3]) ?? '';
    return bounds ? [{ names: names.split('|'), german, country: within, isCountry, bounds }] : [];
  });
  return areas.sort((a, b) => sizeOf(b.bounds) - sizeOf(a.bounds));
}

/** The number and the lines of each block. Equal blocks are stored once, and have neither towns nor borders. */
function* blocks(): Generator<[number, string[]]> {
  const file = readFileSync(PATH);
  let blocksAt = 4;
  for (let list = 0; list < LISTS; list += 1) blocksAt += 4 * (file.readUInt32LE(blocksAt) + 1);
  for (let block = 0, last = -1; block < file.readUInt32LE(4); block += 1) {
    const start = file.readUInt32LE(8 + 4 * block);
    if (start <= last) continue;
    last = start;
    const text = inflateRawSync(file.subarray(blocksAt + start)).toString();
    yield [block, text.split('\n')];
  }
}

/** The box around the rings in a cell. An area without rings fills the cell. */
function boxOf(cell: number, rings: readonly string[]): Box {
  const [south, west] = [Math.floor(cell / 360) - 90, (cell % 360) - 180];
  if (rings.length === 0) return [south, west, south + 1, west + 1];
  let [bottom, left, top, right] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const ring of rings) {
    const steps = ring.split(' ');
    for (let at = 0, x = 0, y = 0; at < steps.length; at += 2) {
      x += Number(steps[at]);
      y += Number(steps[at + 1]);
      bottom = Math.min(bottom, y);
      left = Math.min(left, x);
      top = Math.max(top, y);
      right = Math.max(right, x);
    }
  }
  const degrees = (edge: number, units: number) => Number((edge + units / UNITS_PER_DEGREE).toFixed(3));
  return [degrees(south, bottom), degrees(west, left), degrees(south, top), degrees(west, right)];
}

/** Both halves, unless they are a world apart as those of Alaska are. Then it is the larger one. */
function boundsOf([west, east]: readonly (Box | undefined)[]): Box | undefined {
  if (!west || !east) return west ?? east;
  if (east[3] - west[1] < 180) return joined(west, east);
  return sizeOf(west) > sizeOf(east) ? west : east;
}

function joined(a: Box, b: Box): Box {
  return [Math.min(a[0], b[0]), Math.min(a[1], b[1]), Math.max(a[2], b[2]), Math.max(a[3], b[3])];
}

function sizeOf([south, west, north, east]: Box): number {
  return (north - south) * (east - west);
}

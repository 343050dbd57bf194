/** A section of a grid: its photos, their tiles and the layout. Pure, without the DOM. */
import { UNDATED } from '../backend/row';
import type { Row } from '../backend/types';
import {
  bandsWithin,
  boxOf,
  DAY_HEADING,
  estimateHeight,
  layoutSection,
  SECTION_HEADING,
  type Box,
  type Cell,
  type DayBox,
  type Measures,
  type Rect,
  type SectionLayout,
} from './layout';
import { stack, stackOf, stillOpen, toggled, type Stack, type Stacked } from './stacks';

/** A part of a month, several short months, or search results. `rows` is null until they are loaded. */
export interface Section {
  key: string;
  count: number;
  rows: readonly Row[] | null;
  /** The section's month, and whether this is its first and last part. Absent for search results. */
  of?: { month: string; first: boolean; last: boolean };
  /** Whether these are several short months. They have no common heading, so each date says its year. */
  gathered?: boolean;
  /** Whether the timeline ends here. */
  final?: boolean;
  /** Whether search results have a heading for each month. */
  byMonth?: boolean;
  /** The heading of search results that a model has guessed. The grid's query does not find them. */
  guessed?: string;
  /** The heading of a stop in an album, or of the photos that one sender has added on a day. */
  stop?: { name: string; period: string };
}

export interface Placed extends Section {
  /** The ids of the open bursts. */
  opened: ReadonlySet<string>;
  /** Null until the rows are loaded, like the layout. */
  stacked: Stacked | null;
  layout: SectionLayout | null;
  height: number;
}

export interface Tile {
  row: Row;
  /** The photo's burst. */
  stack: Stack | null;
  box: Box;
}

export interface DrawnSection {
  key: string;
  /** The month that starts here. */
  heading: string | null;
  guessed: string | null;
  stop?: Section['stop'];
  gathered: boolean;
  count: number;
  /** The position in the scrolled element and the height, in CSS pixels. */
  top: number;
  height: number;
  loaded: boolean;
  days: readonly DayBox[];
  tiles: readonly Tile[];
}

/** Whether to step through photos or tiles. A closed burst is a single tile. */
export type StepUnit = 'photo' | 'tile';

/** The visible part of a section: the bands that touch `from..to`, in an element with this `base`. */
export interface View {
  start: number;
  base: number;
  from: number;
  to: number;
}

/** Short months have lower rows, so that a screen shows about a year of them. */
const GATHERED_SCALE = 0.68;
/** Lets the last photos scroll out from under the buttons for years, months and days. */
const FINAL_GAP = 64;

const NONE: ReadonlySet<string> = new Set();

/** Creates the layout of a new or reloaded section. Open bursts in `before` stay open. */
export function placed(section: Section, before: Placed | undefined, m: Measures): Placed {
  const { rows } = section;
  const known = before?.opened ?? NONE;
  const opened = rows ? stillOpen(known, before?.rows ?? null, rows) : known;
  const stacked = rows && stack(rows, opened);
  return laid({ ...section, opened, stacked, layout: null, height: 0 }, m);
}

/** Opens or closes a burst. */
export function withToggled(section: Placed, burst: string, m: Measures): Placed {
  const opened = toggled(section.opened, burst);
  const stacked = section.rows && stack(section.rows, opened);
  return laid({ ...section, opened, stacked }, m);
}

/** Repeats the layout for other dimensions. */
export function laid(section: Placed, all: Measures): Placed {
  if (all.width <= 0) return section;
  const m = measuresOf(section, all);
  const { stacked } = section;
  if (!stacked) return { ...section, layout: null, height: estimateHeight(section.count, m) };
  const byMonth = section.gathered ? all.dayHeading === 0 : section.byMonth === true;
  let day = '';
  const cells = stacked.shown.map((row): Cell => {
    const own = stackOf(stacked, row);
    // A closed burst over midnight belongs to the day of its newest photo, whatever its cover is. Otherwise days could
    // alternate.
    const filed = own && !own.open ? own.newest : row;
    const photos = own && !own.open ? own.photos.length : 1;
    if (m.dayHeading > 0) day = periodOf(filed, day, byMonth);
    return { ratio: row.ratio, day, photos };
  });
  const layout = layoutSection(cells, m);
  return { ...section, layout, height: layout.height };
}

/** The heading of a photo, as exact as its date. Each run of undated search results has one of its own. */
function periodOf(row: Row, previous: string, byMonth: boolean): string {
  if (row.undated) return previous.startsWith(UNDATED) ? previous : UNDATED + row.id;
  if (row.taken_precision === 'year') return row.taken_at.slice(0, 4);
  return row.taken_at.slice(0, byMonth || row.taken_precision === 'month' ? 7 : 10);
}

/** A section has space for a heading only at the start of a month, and a gap only at its end. */
function measuresOf({ of, byMonth, guessed, stop, gathered, final }: Section, m: Measures): Measures {
  if (guessed) return { ...m, sectionHeading: SECTION_HEADING };
  if (stop) return { ...m, sectionHeading: SECTION_HEADING, sectionGap: final ? m.sectionGap : m.dayGap };
  if (!of) return byMonth ? { ...m, dayHeading: DAY_HEADING } : m;
  if (gathered) {
    const rowHeight = m.dayHeading > 0 && !m.columns ? Math.round(m.rowHeight * GATHERED_SCALE) : m.rowHeight;
    const sectionGap = final ? FINAL_GAP : m.gap;
    return { ...m, rowHeight, dayHeading: DAY_HEADING, sectionHeading: m.gap, sectionGap, flows: true };
  }
  const gapAtEnd = final ? FINAL_GAP : m.sectionGap;
  return {
    ...m,
    dayHeading: of.month === UNDATED ? 0 : m.dayHeading,
    sectionHeading: of.first ? m.sectionHeading : 0,
    sectionGap: of.last ? gapAtEnd : m.gap,
  };
}

/** Removes the rows. The height is known and stays. */
export function forgotten(section: Placed): Placed {
  return { ...section, rows: null, stacked: null, layout: null };
}

export function guessedIn(sections: readonly Section[]): ReadonlyMap<string, Row> {
  const rows = sections.find(({ guessed }) => guessed)?.rows ?? [];
  return new Map(rows.map((row) => [row.id, row]));
}

export function rowAt(section: Placed | undefined, walk: StepUnit, index: number): Row | null {
  if (walk === 'photo') return section?.rows?.[index] ?? null;
  return section?.stacked?.shown[index] ?? null;
}

/** The first photo or tile when moving forwards (1) into a section, the last one when moving backwards (-1). */
export function entryOf(section: Placed | undefined, walk: StepUnit, step: -1 | 1): Row | null {
  const all = walk === 'photo' ? section?.rows : section?.stacked?.shown;
  return rowAt(section, walk, step === 1 ? 0 : (all?.length ?? 0) - 1);
}

/**
 * The photo that takes the place of a removed one: the next remaining photo, or else the previous one. Null if the
 * photo may still exist and is not loaded.
 */
export function successorOf(
  gone: string,
  before: readonly Section[],
  now: readonly Section[],
): string | null {
  const left = before.find(({ rows }) => rows?.some(({ id }) => id === gone));
  if (!left || now.some(({ key, rows }) => key === left.key && !rows)) return null;
  const idsOf = (sections: readonly Section[]) =>
    sections.flatMap(({ rows }) => rows ?? []).map(({ id }) => id);
  const all = idsOf(before);
  const there = new Set(idsOf(now));
  const place = all.indexOf(gone);
  const remains = (id: string) => there.has(id);
  return all.slice(place + 1).find(remains) ?? all.slice(0, place).findLast(remains) ?? null;
}

/** The photos of a tile: one, or all of a closed burst. */
export function photosOfTile(section: Placed, tile: number): readonly Row[] {
  const row = rowAt(section, 'tile', tile);
  const own = row && section.stacked ? stackOf(section.stacked, row) : null;
  if (!row) return [];
  return own && !own.open ? own.photos : [row];
}

export function photosTouching(section: Placed, rect: Rect): readonly Row[] {
  const bands = section.layout ? bandsWithin(section.layout, rect.top, rect.bottom) : [];
  return bands
    .flatMap((band) => band.boxes)
    .filter(({ left, top, width, height }) => {
      return left < rect.right && left + width > rect.left && top < rect.bottom && top + height > rect.top;
    })
    .flatMap((box) => photosOfTile(section, box.index));
}

/** The photos under a day heading. */
export function photosFiledUnder(section: Placed, day: string): readonly Row[] {
  const days = (section.layout?.bands ?? []).flatMap((band) => band.days);
  const at = days.findIndex((box) => box.day === day);
  const from = days[at]?.first ?? 0;
  // A day that goes on in the next row can have a second heading.
  const next = days.slice(at).find((box) => box.day !== day);
  const end = at < 0 ? 0 : (next?.first ?? section.stacked?.shown.length ?? 0);
  const photos: Row[] = [];
  for (let tile = from; tile < end; tile += 1) photos.push(...photosOfTile(section, tile));
  return photos;
}

export function tileBox(section: Placed | undefined, tile: number): Box | null {
  return section?.layout ? boxOf(section.layout, tile) : null;
}

/** The first tile that ends below this position of the scrolled element. */
export function firstBelow(sections: readonly DrawnSection[], height: number): string | null {
  for (const { top, tiles } of sections) {
    const tile = tiles.find(({ box }) => top + box.top + box.height > height);
    if (tile) return tile.row.id;
  }
  return null;
}

export function drawn(section: Placed, { start, base, from, to }: View): DrawnSection {
  const bands = section.layout ? bandsWithin(section.layout, from - start, to - start) : [];
  const { stacked } = section;
  const tiles: Tile[] = [];
  for (const band of bands) {
    for (const box of band.boxes) {
      const row = stacked?.shown[box.index];
      if (stacked && row) tiles.push({ row, stack: stackOf(stacked, row), box });
    }
  }
  return {
    key: section.key,
    heading: section.of?.first && !section.gathered ? section.of.month : null,
    guessed: section.guessed ?? null,
    stop: section.stop,
    gathered: section.gathered ?? false,
    count: section.count,
    top: start - base,
    height: section.height,
    loaded: section.rows !== null,
    days: bands.flatMap((band) => band.days),
    tiles,
  };
}

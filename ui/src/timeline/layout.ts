/**
 * Justified layout of a section (a month, several short months, or search results). Pure: it calculates in CSS pixels
 * without the DOM. Photos are arranged in rows of about the desired height. Days that do not fill a row follow each
 * other like the words of a text. On a phone, the photos are squares in columns.
 */

/** The dimensions of a grid in CSS pixels. */
export interface Measures {
  /** The available width for rows. */
  width: number;
  /** The desired height of a row. */
  rowHeight: number;
  /** Between photos, horizontally and vertically. */
  gap: number;
  /** Between two days in the same row. */
  dayGap: number;
  /** The height of a day heading. 0 for none. */
  dayHeading: number;
  /** The height of the section's heading. 0 for none. */
  sectionHeading: number;
  /** Below the last row of the section. */
  sectionGap: number;
  /** Whether long days share rows with their neighbours too. */
  flows?: boolean;
  /** The number of square tiles in a row. Without it, photos keep their shapes. */
  columns?: number;
}

export interface Rect {
  left: number;
  top: number;
  right: number;
  bottom: number;
}

export interface Box {
  index: number;
  left: number;
  top: number;
  width: number;
  height: number;
}

export interface DayBox {
  /** As `yyyy-mm-dd`. */
  day: string;
  /** The index of its first tile, and its number of photos. */
  first: number;
  count: number;
  left: number;
  top: number;
  /** The available width for the heading, which may be wider than the photos. */
  width: number;
}

/** A horizontal band that is rendered as a unit: photos with the day headings above them. */
export interface Band {
  top: number;
  bottom: number;
  boxes: Box[];
  days: DayBox[];
}

export interface SectionLayout {
  height: number;
  /** From top to bottom, without overlaps. */
  bands: Band[];
}

/** A tile's width ÷ height, its day (empty if days do not matter), and the number of photos that it represents. */
export interface Cell {
  ratio: number;
  day: string;
  photos: number;
}

/** Photos outside these ratios are cropped in the grid, so that panoramas and tall strips keep a reasonable size. */
const RATIO_MIN = 0.5;
const RATIO_MAX = 3.2;
/** The maximum stretch of a row, relative to the desired height. */
const STRETCH_MAX = 1.35;
/** The last rows of a day share their photos evenly, so that the very last one is full too. */
const BALANCED_ROWS = 3;
/** A single photo under a heading is cropped to at least this width, so that the date can be read. */
const HEADED_WIDTH_MIN = 120;
/** Used until the real ratios are known. */
const RATIO_TYPICAL = 1.35;

interface Run {
  day: string;
  first: number;
  end: number;
  photos: number;
}

/** A tile before it has a place. */
interface Item {
  index: number;
  ratio: number;
  /** Its day, and whether that starts with this tile. */
  run: Run;
  starts: boolean;
}

export function layoutSection(cells: readonly Cell[], m: Measures): SectionLayout {
  const bands: Band[] = [];
  let top = m.sectionHeading;
  for (const block of blocksOf(cells, m)) {
    for (const row of rowsOf(block, m)) {
      const band = bandOf(row, top, m, (bands.at(-1)?.days.length ?? 0) > 1);
      bands.push(band);
      top = band.bottom + m.gap;
    }
  }
  const bottom = bands.at(-1)?.bottom ?? m.sectionHeading;
  return { height: Math.ceil(bottom + m.sectionGap), bands };
}

/** The estimated height of a section without its photos. It is accurate enough that the scrubber hardly moves later. */
export function estimateHeight(count: number, m: Measures): number {
  if (count === 0) return 0;
  const perRow = m.columns ?? Math.max(1, m.width / (m.rowHeight * RATIO_TYPICAL + m.gap));
  const rows = Math.max(1, Math.ceil(count / perRow));
  const headings = m.dayHeading > 0 ? Math.min(rows, 28) : 0;
  return Math.ceil(
    m.sectionHeading + rows * (m.rowHeight + m.gap) + headings * m.dayHeading - m.gap + m.sectionGap,
  );
}

/** The bands that touch `top..bottom` in section coordinates. Uses binary search. */
export function bandsWithin(layout: SectionLayout, top: number, bottom: number): Band[] {
  const { bands } = layout;
  let low = 0;
  let high = bands.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((bands[middle] as Band).bottom < top) low = middle + 1;
    else high = middle;
  }
  const from = low;
  while (low < bands.length && (bands[low] as Band).top <= bottom) low += 1;
  return bands.slice(from, low);
}

/** Null for an index outside the section. */
export function boxOf(layout: SectionLayout, index: number): Box | null {
  const { bands } = layout;
  let low = 0;
  let high = bands.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((bands[middle]?.boxes.at(-1)?.index ?? 0) < index) low = middle + 1;
    else high = middle;
  }
  return bands[low]?.boxes.find((box) => box.index === index) ?? null;
}

/** The nearest photo in the band above (`step` -1) or below (1). Null at the section's edge. */
export function neighbourAcross(layout: SectionLayout, index: number, step: -1 | 1): number | null {
  const at = layout.bands.findIndex((band) => band.boxes.some((box) => box.index === index));
  const from = layout.bands[at]?.boxes.find((box) => box.index === index);
  const band = layout.bands[at + step];
  if (!from || !band) return null;
  return nearestTo(band, from.left + from.width / 2);
}

/** The photo of a band whose centre is nearest to `x`. */
export function nearestTo(band: Band, x: number): number | null {
  let best: Box | null = null;
  for (const box of band.boxes) {
    if (!best || distance(box, x) < distance(best, x)) best = box;
  }
  return best?.index ?? null;
}

function distance(box: Box, x: number): number {
  return Math.abs(box.left + box.width / 2 - x);
}

function runsByDay(cells: readonly Cell[]): Run[] {
  const runs: Run[] = [];
  cells.forEach((cell, index) => {
    const last = runs.at(-1);
    if (last && last.day === cell.day) {
      last.end = index + 1;
      last.photos += cell.photos;
    } else runs.push({ day: cell.day, first: index, end: index + 1, photos: cell.photos });
  });
  return runs;
}

function ratioOf(cell: Cell | undefined): number {
  const ratio = cell?.ratio ?? 0;
  if (!(ratio > 0)) return RATIO_TYPICAL;
  return Math.min(RATIO_MAX, Math.max(RATIO_MIN, ratio));
}

/** Tiles that share rows: those of one long day, or of the short days between two long ones. */
function blocksOf(cells: readonly Cell[], m: Measures): Item[][] {
  const blocks: Item[][] = [];
  let shared: Item[] | null = null;
  for (const run of runsByDay(cells)) {
    const isAlone = m.dayHeading > 0 && run.end - run.first === 1;
    const ratioMin = isAlone ? Math.min(RATIO_TYPICAL, HEADED_WIDTH_MIN / m.rowHeight) : 0;
    const items = cells.slice(run.first, run.end).map((cell, at) => ({
      index: run.first + at,
      ratio: m.columns ? 1 : Math.max(ratioMin, ratioOf(cell)),
      run,
      starts: at === 0,
    }));
    const isLong = m.columns ? items.length >= m.columns : !m.flows && naturalWidth(items, m) > m.width;
    // In columns, a short day is never divided between two rows.
    if (m.columns && shared && shared.length + items.length > m.columns) shared = null;
    if (isLong) {
      blocks.push(items);
      shared = null;
    } else if (shared) shared.push(...items);
    else {
      shared = items;
      blocks.push(shared);
    }
  }
  return blocks;
}

function gapBefore(item: Item, m: Measures): number {
  return item.starts ? m.dayGap : m.gap;
}

/** The width of tiles at the desired height, each with the gap before it. */
function naturalWidth(items: readonly Item[], m: Measures): number {
  return items.reduce((sum, item) => sum + item.ratio * m.rowHeight + gapBefore(item, m), 0);
}

/** Breaks each row where its natural width is closest to the wanted one. */
function rowsOf(block: readonly Item[], m: Measures): Item[][] {
  const rows: Item[][] = [];
  if (m.columns) {
    for (let at = 0; at < block.length; at += m.columns) rows.push(block.slice(at, at + m.columns));
    return rows;
  }
  let rest = naturalWidth(block, m);
  let row: Item[] = [];
  let width = 0;
  for (const item of block) {
    const rowsLeft = Math.max(1, Math.round(rest / m.width));
    const wanted = rowsLeft <= BALANCED_ROWS ? rest / rowsLeft : m.width;
    const own = naturalWidth([item], m);
    if (row.length > 0 && width + own / 2 > wanted) {
      rows.push(row);
      rest -= width;
      row = [];
      width = 0;
    }
    row.push(item);
    width += own;
  }
  return [...rows, row];
}

/**
 * Places a row with its headings. It is stretched to the full width if it does not become too high. A row that
 * `followsSeveral` days needs a heading of its own, because the first heading above it is that of another day.
 */
function bandOf(row: readonly Item[], top: number, m: Measures, followsSeveral: boolean): Band {
  const ratios = row.reduce((sum, { ratio }) => sum + ratio, 0);
  const gaps = row.slice(1).reduce((sum, item) => sum + gapBefore(item, m), 0);
  const full = (m.width - gaps) / ratios;
  const height = !m.columns && full <= m.rowHeight * STRETCH_MAX ? full : m.rowHeight;
  const isHeaded = m.dayHeading > 0 && (followsSeveral || row.some(({ starts }) => starts));
  const rowTop = isHeaded ? top + m.dayHeading : top;
  const band: Band = { top, bottom: rowTop + height, boxes: [], days: [] };
  let left = 0;
  for (const item of row) {
    const { index, ratio, run, starts } = item;
    if (band.boxes.length > 0) left += gapBefore(item, m);
    // A day that goes on beside others gets its heading again.
    if (isHeaded && (starts || band.boxes.length === 0)) {
      const before = band.days.at(-1);
      if (before) before.width = left - m.dayGap - before.left;
      band.days.push({
        day: run.day,
        first: index,
        count: run.photos,
        left,
        top,
        width: m.width - left,
      });
    }
    band.boxes.push({ index, left, top: rowTop, width: ratio * height, height });
    left += ratio * height;
  }
  return band;
}

/** Rows are about 235 px high by default and lower in a narrow window. `scale` is the user's choice. */
export function measuresFor(width: number, dated: boolean, scale: number): Measures {
  const headings = {
    dayHeading: dated && scale >= DAYS_SCALE_MIN ? DAY_HEADING : 0,
    sectionHeading: dated ? SECTION_HEADING : 8,
    sectionGap: dated ? 12 : 32,
  };
  if (width > 0 && width < COLUMNS_BELOW) {
    const gap = 2;
    const columns = Math.max(1, Math.round(USUAL_COLUMNS / scale));
    return { width, rowHeight: (width + gap) / columns - gap, gap, dayGap: gap, columns, ...headings };
  }
  return { width, rowHeight: Math.round((width < 700 ? 150 : 235) * scale), gap: 4, dayGap: 12, ...headings };
}

/** A grid that is narrower has columns. The styles use the same width. */
const COLUMNS_BELOW = 500;
const USUAL_COLUMNS = 3;

/** With smaller photos, the timeline has headings only for months. */
export const DAYS_SCALE_MIN = 0.75;
/** The height of the heading of a day, in CSS pixels. */
export const DAY_HEADING = 32;
export const SECTION_HEADING = 48;

/**
 * Groups the photos of a month into tiles. Pure, without the layout. A closed burst is a single tile at the position of
 * its newest photo. An open burst shows every photo in its place. Photos of other bursts may lie between them, because
 * two cameras can alternate.
 */
import type { Row } from '../backend/types';

export interface Stack {
  /** The id of the first photo taken. */
  id: string;
  /** Newest first. */
  photos: Row[];
  open: boolean;
  /** The photo whose position the closed burst takes. For an open burst, the first one shown. */
  newest: Row;
  /** The photo on a closed burst: the one that the library finds best. */
  cover: Row;
}

/** The tiles of a month. Most tiles need no object of their own, which matters for tens of thousands of photos. */
export interface Stacked {
  /** The photo on each tile. For a closed burst, its cover. */
  shown: readonly Row[];
  /** For each photo, the index of its tile in `shown`. */
  standsAt: Uint32Array;
  /** By id. */
  stacks: ReadonlyMap<string, Stack>;
}

/** Takes two passes, so that a month of 70,000 photos fits in a frame. */
export function stack(rows: readonly Row[], opened: ReadonlySet<string>): Stacked {
  const stacks = gather(rows, opened);
  const shown: Row[] = [];
  const standsAt = new Uint32Array(rows.length);
  const places = new Map<Stack, number>();
  rows.forEach((row, index) => {
    const own = row.burst === undefined ? undefined : stacks.get(row.burst);
    const closed = own && !own.open ? own : null;
    const place = closed ? places.get(closed) : undefined;
    standsAt[index] = place ?? shown.length;
    if (place !== undefined) return;
    if (closed) places.set(closed, shown.length);
    shown.push(closed?.cover ?? row);
  });
  return { shown, standsAt, stacks };
}

/** The burst of a photo on a tile. */
export function stackOf({ stacks }: Stacked, row: Row): Stack | null {
  return row.burst === undefined ? null : (stacks.get(row.burst) ?? null);
}

/**
 * The open bursts after a month was reloaded: those that contain a photo of a previously open burst. A burst stays open
 * even if its first photo, and thus its id, has changed.
 */
export function stillOpen(
  opened: ReadonlySet<string>,
  before: readonly Row[] | null,
  after: readonly Row[],
): ReadonlySet<string> {
  if (opened.size === 0) return opened;
  // If the earlier rows are no longer loaded, use the ids, which are ids of photos.
  const photos = new Set(opened);
  for (const row of before ?? []) if (row.burst !== undefined && opened.has(row.burst)) photos.add(row.id);
  const open = new Set<string>();
  for (const row of after) if (row.burst !== undefined && photos.has(row.id)) open.add(row.burst);
  return open;
}

export function toggled(opened: ReadonlySet<string>, burst: string): ReadonlySet<string> {
  const after = new Set(opened);
  if (!after.delete(burst)) after.add(burst);
  return after;
}

function gather(rows: readonly Row[], opened: ReadonlySet<string>): Map<string, Stack> {
  const stacks = new Map<string, Stack>();
  for (const row of rows) {
    if (row.burst === undefined) continue;
    const known = stacks.get(row.burst);
    if (known) {
      known.photos.push(row);
      if (!known.cover.best) known.cover = row;
    } else {
      const open = opened.has(row.burst);
      stacks.set(row.burst, { id: row.burst, photos: [row], open, newest: row, cover: row });
    }
  }
  return stacks;
}

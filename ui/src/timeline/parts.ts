/**
 * Splits large months into parts, so that loading and layout of a part fit in a frame, and gathers short months, so
 * that they fill rows together. Pure. A day or burst at a boundary appears on both sides of it.
 */
import { UNDATED } from '../backend/row';
import type { MonthCount } from '../backend/types';

/** The maximum number of photos in a part. Most months have only one part. */
export const PART_PHOTOS = 1_000;

/** A month with fewer photos is short. */
const SHORT_PHOTOS = 20;
/** Each month is a request. So a group ends at this many photos, or with a year once it has this many months. */
const GROUP_PHOTOS = 60;
const GROUP_MONTHS = 8;

/** What is loaded with one request. */
export interface Part {
  key: string;
  month: string;
  /** The number of photos of the month before this part. */
  from: number;
  count: number;
  /** Whether this is the first or the last part of the month. */
  first: boolean;
  last: boolean;
}

/** A section of the timeline: one part, or several short months. Its key and month are those of its first part. */
export interface Group {
  key: string;
  month: string;
  count: number;
  parts: Part[];
}

export function partsOf(months: readonly MonthCount[], size = PART_PHOTOS): Part[] {
  return months.flatMap(({ month, count }) => {
    const parts = Math.max(1, Math.ceil(count / size));
    return Array.from({ length: parts }, (_, index) => {
      const from = index * size;
      return {
        key: index === 0 ? month : `${month}+${from}`,
        month,
        from,
        count: Math.min(size, count - from),
        first: index === 0,
        last: index === parts - 1,
      };
    });
  });
}

/** Needs only the counts, so the groups are known before any photo is loaded. */
export function groupsOf(parts: readonly Part[]): Group[] {
  const groups: Group[] = [];
  for (const part of parts) {
    const group = groups.at(-1);
    if (group && joins(part, group)) {
      group.parts.push(part);
      group.count += part.count;
    } else groups.push({ key: part.key, month: part.month, count: part.count, parts: [part] });
  }
  return groups;
}

function joins(part: Part, { parts, count }: Group): boolean {
  const before = parts.at(-1);
  if (!before || !isShort(before) || !isShort(part) || count >= GROUP_PHOTOS) return false;
  return parts.length < GROUP_MONTHS || yearOf(before.month) === yearOf(part.month);
}

function isShort({ month, count, first }: Part): boolean {
  return first && count < SHORT_PHOTOS && month !== UNDATED;
}

/** Undated photos count as a year of their own. */
export function yearOf(month: string): string {
  return month === UNDATED ? month : month.slice(0, 4);
}

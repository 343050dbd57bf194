/**
 * Decides which tiles and day headings are rendered completely. Pure. A complete tile costs about a hundred times as
 * much as a coloured box. So only a few are completed per frame, visible ones first, and none during fast scrolling.
 */
import { DAY_HEADING } from './layout';
import type { DrawnSection } from './section';

/** The number of tiles and headings to complete per frame. Component tests set it to infinity. */
export const pace = { perFrame: 4 };

export interface RenderedTiles {
  whole: ReadonlySet<string>;
  /** Whether some are still incomplete. */
  unfinished: boolean;
}

/** The visible range in pixels of the scrolled element, how many tiles may be completed, and one that must be. */
export interface RenderBudget {
  top: number;
  bottom: number;
  more: number;
  focused: string | null;
}

/** The id of a day heading. It is in the same set as the ids of tiles. */
export function headingOf(section: string, day: { day: string; first: number }): string {
  return `${section} ${day.day} ${day.first}`;
}

export function build(
  before: ReadonlySet<string>,
  sections: readonly DrawnSection[],
  budget: RenderBudget,
): RenderedTiles {
  const kept: string[] = [];
  const seen: { id: string; top: number }[] = [];
  const ahead: string[] = [];
  const look = (id: string, top: number, bottom: number) => {
    if (before.has(id) || id === budget.focused) kept.push(id);
    else if (bottom > budget.top && top < budget.bottom) seen.push({ id, top });
    else ahead.push(id);
  };
  for (const { key, top, tiles, days } of sections) {
    for (const { row, box } of tiles) look(row.id, top + box.top, top + box.top + box.height);
    for (const day of days)
      look(headingOf(key, day), top + day.top + DAY_HEADING, top + day.top + DAY_HEADING);
  }
  // Row by row, and its photos before its headings. Otherwise many short days would hold up the first photo.
  seen.sort((a, b) => Math.round(a.top) - Math.round(b.top));
  const made = [...seen.map(({ id }) => id), ...ahead].slice(0, budget.more);
  const unfinished = made.length < seen.length + ahead.length;
  const same = made.length === 0 && kept.length === before.size && kept.every((id) => before.has(id));
  return { whole: same ? before : new Set([...kept, ...made]), unfinished };
}

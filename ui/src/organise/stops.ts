/** Divides the photos of an album into the stops of its journey. Pure. */
import type { AlbumStop, Row } from '../backend/types';
import type { Section } from '../timeline/section';
import { periodText } from './album-time';
import { shownName } from './shown-name';

/** `rows` are in the order of time, in either direction. `count` includes the photos that are not loaded yet. */
export function sectionsByStop(stops: readonly AlbumStop[], rows: readonly Row[], count: number): Section[] {
  const runs: { stop: AlbumStop | undefined; rows: Row[] }[] = [];
  for (const row of rows) {
    const run = runs.at(-1);
    const day = row.taken_at.slice(0, 10);
    // The days before the first stop are the way there.
    const stop = stops.findLast(({ first }) => first <= day) ?? stops[0];
    // Photos are ordered by their instants, so after a flight west a later photo can have an earlier day.
    const isPassed = runs.some((other) => other.stop === stop);
    if (run && (isPassed || row.undated)) run.rows.push(row);
    else runs.push({ stop, rows: [row] });
  }
  return runs.map(({ stop, rows: own }, at) => {
    const days = own.flatMap((row) => (row.undated ? [] : row.taken_at.slice(0, 10))).sort();
    const final = at === runs.length - 1;
    const [first, last] = [days[0], days.at(-1)];
    return {
      key: `stop-${stop?.first}`,
      rows: own,
      count: own.length + (final ? count - rows.length : 0),
      final,
      stop: {
        name: shownName(stop?.name ?? ''),
        period: (first && last && periodText({ first, last }, 'short')) || '',
      },
    };
  });
}

/** The period of an album: its text, the order of albums, and anniversaries. Pure. */
import type { Album } from '../backend/types';
import { texts } from '../i18n/i18n';

type Period = Pick<Album, 'first' | 'last'>;

const DAY_MS = 86_400_000;
/** A longer album is a collection, not a trip or an event. */
const EVENT_DAYS_MAX = 42;

/** The first and the last day of a trip or an event, as `yyyy-mm-dd`. Null if unknown or far apart. */
export function daysOf({ first = '', last = '' }: Period): [string, string] | null {
  const [from, to] = [first.slice(0, 10), last.slice(0, 10)];
  if (from.length < 10 || to.length < 10) return null;
  return Date.parse(to) - Date.parse(from) <= EVENT_DAYS_MAX * DAY_MS ? [from, to] : null;
}

/** Such as `3 – 17 Aug 2019`, `Mar – Nov 2019` or `1985 – 2019`. Empty without photos. */
export function periodText(period: Period, month: 'short' | 'long' = 'short'): string {
  const { first, last } = period;
  if (!first || !last) return '';
  const days = daysOf(period);
  if (days) return texts.period(...days, { day: 'numeric', month, year: 'numeric' });
  const [from, to] = [first.slice(0, 4), last.slice(0, 4)];
  if (first !== from && last !== to && Number(to) - Number(from) <= 1)
    return texts.period(first.slice(0, 7), last.slice(0, 7), { month, year: 'numeric' });
  return from === to ? from : `${from}–${to}`;
}

/** The album with the newest photo comes first, those without a period last. */
export function newestFirst({ last: a = '' }: Period, { last: b = '' }: Period): number {
  return Number(a < b) - Number(a > b);
}

/** How many years ago a trip or an event included the date of `day`. Null if it did not. */
export function yearsSince(period: Period, day: string): number | null {
  const days = daysOf(period);
  if (!days) return null;
  const [from, to] = days;
  // A trip over New Year has two years.
  const then = days.map((end) => end.slice(0, 4) + day.slice(4)).find((one) => from <= one && one <= to);
  return then && then < day ? Number(day.slice(0, 4)) - Number(then.slice(0, 4)) : null;
}

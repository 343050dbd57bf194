/** The texts about copying photos. */
import type { Ledger } from '../backend/types';
import { texts, type Texts } from '../i18n/i18n';

export type TransferState = NonNullable<Ledger['transfers']>;
type Flow = NonNullable<TransferState['sending']>;

const BYTES_PER_MEGABIT = 125_000;

/** The upload limits to choose from, in bytes a second. 0 is no limit. */
export function limits(current: number): number[] {
  const usual = [0, 0.5, 1, 2, 5, 10, 20, 50, 100].map((megabits) => megabits * BYTES_PER_MEGABIT);
  return [...new Set([...usual, current])].sort((a, b) => a - b);
}

export function speed(bytesPerSecond: number, words: Texts = texts): string {
  const tenths = Math.max(1, Math.round((10 * bytesPerSecond) / BYTES_PER_MEGABIT));
  return `${words.number(tenths / 10)} Mbit/s`;
}

/** How much is left, and how long that takes. */
export function remaining(flow: Flow, words: Texts = texts): string {
  const size = words.bytes(flow.bytes_left);
  if (!flow.seconds_left) return words.t('transfers.waiting', { size });
  const minutes = Math.ceil(flow.seconds_left / 60);
  const time = minutes < 120 ? words.unit(minutes, 'minute') : words.unit(Math.round(minutes / 60), 'hour');
  return words.t('transfers.moving', { size, time, speed: speed(flow.bytes_per_second, words) });
}

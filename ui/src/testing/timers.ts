import { vi } from 'vitest';

/** Advances the fake clock until `work` has settled, for code that yields through timers. */
export async function runTimersUntil<T>(work: Promise<T>): Promise<T> {
  let settled = false;
  void Promise.allSettled([work]).then(() => (settled = true));
  while (!settled && vi.isFakeTimers()) await vi.advanceTimersByTimeAsync(1);
  return work;
}

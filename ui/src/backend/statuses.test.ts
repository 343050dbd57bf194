import { describe, expect, it, vi } from 'vitest';
import { Statuses } from './statuses';
import type { BackendEvent } from './types';

const STALE: BackendEvent = { type: 'stale', route: '/api/v1/links' };
const HOUR_MS = 3_600_000;

function followed(load = vi.fn<() => Promise<unknown>>().mockResolvedValue(undefined)) {
  const statuses = new Statuses();
  return { statuses, load, stop: statuses.follow(['/api/v1/links'], load) };
}

describe('a status that is followed', () => {
  it.each<[BackendEvent, number]>([
    [STALE, 2],
    [{ type: 'stale' }, 2],
    [{ type: 'connection', open: true }, 2],
    [{ type: 'stale', route: '/api/v1/watched' }, 1],
    [{ type: 'connection', open: false }, 1],
    [{ type: 'alive' }, 1],
  ])('is read for %j until there are %i requests', async (event, count) => {
    const { statuses, load } = followed();
    await vi.advanceTimersByTimeAsync(HOUR_MS);
    statuses.onEvent(event);
    await vi.advanceTimersByTimeAsync(HOUR_MS);
    expect(load).toHaveBeenCalledTimes(count);
  });

  it('is read once more for all events that arrive during a request', async () => {
    const { statuses, load } = followed();
    statuses.onEvent(STALE);
    statuses.onEvent(STALE);
    expect(load).toHaveBeenCalledTimes(1);
    await vi.advanceTimersByTimeAsync(HOUR_MS);
    expect(load).toHaveBeenCalledTimes(2);
  });

  it('is read again until that works', async () => {
    const load = vi.fn<() => Promise<unknown>>();
    followed(load.mockRejectedValueOnce(new Error()).mockResolvedValueOnce(false).mockResolvedValue(true));
    await vi.advanceTimersByTimeAsync(HOUR_MS);
    expect(load).toHaveBeenCalledTimes(3);
  });

  it('is not read after its page has closed', async () => {
    const { statuses, load, stop } = followed();
    statuses.onEvent(STALE);
    stop();
    await vi.advanceTimersByTimeAsync(HOUR_MS);
    expect(load).toHaveBeenCalledTimes(1);
  });
});

import { describe, expect, it, vi } from 'vitest';
import { rowOf } from '../backend/row';
import { scriptedBackend } from '../testing/backend';
import { aPhoto, somePhotos } from '../testing/fixtures';
import { holdNext } from '../testing/requests';
import { TimelineState } from './timeline-state.svelte';

const settle = () => vi.advanceTimersByTimeAsync(5);

function open() {
  const backend = scriptedBackend({ photos: 1 });
  const timeline = new TimelineState(backend, (error) => {
    throw error;
  });
  timeline.grid.resize(1200, 800);
  const shown = () => timeline.grid.drawn.reduce((sum, section) => sum + section.tiles.length, 0);
  return { backend, timeline, shown };
}

describe('photos added during a request', () => {
  it('are shown although the requested rows are stale', async () => {
    const { backend, timeline, shown } = open();
    backend.month.mockResolvedValue({ month: '2024-06', height: 0, rows: [rowOf(aPhoto(0))] });
    const release = holdNext(backend.month);
    await timeline.load();
    await settle();
    expect(backend.month).toHaveBeenCalledOnce();
    backend.month.mockReset();
    backend.photos = somePhotos(6);
    await timeline.load();
    release();
    await settle();
    expect(shown()).toBe(6);
  });

  it('are shown although the requested counts are stale', async () => {
    const { backend, timeline, shown } = open();
    backend.timeline.mockResolvedValue({ total: 1, height: 0, months: [{ month: '2024-06', count: 1 }] });
    const release = holdNext(backend.timeline);
    const first = timeline.load();
    backend.timeline.mockReset();
    backend.photos = somePhotos(6);
    const second = timeline.load();
    await settle();
    release();
    await Promise.all([first, second]);
    await settle();
    expect(timeline.total).toBe(6);
    expect(shown()).toBe(6);
  });
});

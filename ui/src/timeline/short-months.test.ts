import { describe, expect, it, vi } from 'vitest';
import { rowOf } from '../backend/row';
import { scriptedBackend } from '../testing/backend';
import { aPhoto } from '../testing/fixtures';
import { holdNext } from '../testing/requests';
import { TimelineState } from './timeline-state.svelte';

const ROW = rowOf(aPhoto(0));
const monthBefore = (back: number) => new Date(Date.UTC(2024, 11 - back)).toISOString().slice(0, 7);
const settle = () => vi.advanceTimersByTimeAsync(50);

/** A century with one photo a month. The id of a photo is its month. */
function century(width = 1136, height = 730, ratio = 1.5) {
  const months = Array.from({ length: 1200 }, (_, back) => ({ month: monthBefore(back), count: 1 }));
  const backend = scriptedBackend();
  backend.timeline.mockImplementation(async () => ({ total: months.length, height: 0, months: [...months] }));
  backend.month.mockImplementation(async (month) => ({
    month,
    height: 0,
    rows: [{ ...ROW, id: month, taken_at: `${month}-15T12:00:00Z`, ratio }],
  }));
  const timeline = new TimelineState(backend, () => undefined);
  const { grid } = timeline;
  grid.resize(width, height);
  /** The tiles that are wholly on the screen, with their distance from its top. */
  const seen = () =>
    grid.drawn
      .flatMap(({ top, tiles }) =>
        tiles.map(({ row, box }) => ({
          ...box,
          id: row.id,
          top: grid.base + top + box.top - grid.virtualTop,
        })),
      )
      .filter((tile) => tile.top >= 0 && tile.top + tile.height <= height);
  const load = () => timeline.load().then(settle);
  return { backend, months, timeline, grid, seen, load };
}

describe('one photo a month', () => {
  // The sizes of the grid in windows of 1440 × 900 and 390 × 844, below "On this day".
  it.each([0.67, 1, 1.33, 1.5, 1.78])('fills the first screen with photos of the ratio %d', async (ratio) => {
    const [desk, phone] = [century(1136, 666, ratio), century(354, 560, ratio)];
    await Promise.all([desk.load(), phone.load()]);
    expect(desk.seen().length).toBeGreaterThanOrEqual(12);
    expect(phone.seen().length).toBeGreaterThanOrEqual(8);
  });

  it('loads only the months near the screen', async () => {
    const { backend, load } = century();
    await load();
    expect(backend.month.mock.calls.length).toBeLessThanOrEqual(48);
  });

  it('shows months that share rows together, so that none moves when another arrives', async () => {
    const { backend, grid, load } = century();
    const release = holdNext(backend.month);
    await load();
    expect(grid.drawn[0]?.tiles).toEqual([]);
    release();
    await settle();
    expect(grid.drawn[0]?.tiles).toHaveLength(12);
  });

  it('shows the other months if one fails, and that one later', async () => {
    const { backend, grid, load } = century();
    backend.month.mockRejectedValueOnce(new Error('busy'));
    await load();
    expect(grid.drawn[0]?.tiles).toHaveLength(11);
    await vi.advanceTimersByTimeAsync(6000);
    expect(grid.drawn[0]?.tiles).toHaveLength(12);
  });

  it('keeps the photo at the top in place when a new month joins its group', async () => {
    const { months, timeline, grid, seen, load } = century();
    await load();
    await timeline.showMonth('2024-04');
    const [before] = seen();
    months.unshift({ month: '2025-01', count: 1 });
    await load();
    expect(grid.has('2025-01')).toBe(true);
    expect(seen().find(({ id }) => id === before?.id)?.top).toBeCloseTo(before?.top ?? NaN);
  });

  it('goes to a month that is not loaded, and steps on from there', async () => {
    const { timeline, grid, seen, load } = century();
    await load();
    await timeline.showMonth('1970-01');
    await settle();
    expect(seen().find(({ id }) => id === '1970-01')?.top).toBeCloseTo(32);
    expect((await grid.neighbour('1970-01', 1))?.id).toBe('1969-12');
  });

  it('has headings for months instead of days when zoomed out', async () => {
    const { grid, load } = century();
    await load();
    expect(grid.drawn[0]?.days[0]?.day).toBe('2024-12-15');
    grid.zoomTo(0.55);
    expect(grid.drawn[0]?.days[0]?.day).toBe('2024-12');
  });
});

it('finds all 5,000 photos of a day that is in several parts', async () => {
  const { backend, months, grid, load } = century();
  months[0] = { month: '2024-12', count: 5100 };
  const rows = Array.from({ length: 5100 }, (_, at) => ({
    ...ROW,
    id: String(at),
    taken_at: `2024-12-${at < 5000 ? 15 : 14}T12:00:00Z`,
  }));
  backend.month.mockImplementation(async (month, from = 0, limit = rows.length) => ({
    month,
    height: 0,
    rows: rows.slice(from, from + limit),
  }));
  await load();
  const day = grid.wholeDay('2024-12', '2024-12-15');
  await settle();
  expect((await day).map(({ id }) => id)).toEqual(rows.slice(0, 5000).map(({ id }) => id));
});

import { describe, expect, it, vi } from 'vitest';
import { rowOf } from '../backend/row';
import { scriptedBackend } from '../testing/backend';
import { aPhoto } from '../testing/fixtures';
import { pace } from './render-budget';
import { TimelineState } from './timeline-state.svelte';

const ROW = rowOf(aPhoto(0));

/** Rows are made on request, so that a million photos cost nothing until they are shown. */
function rowsOf(month: string, count: number, from = 0, limit = count) {
  return Array.from({ length: Math.min(limit, count - from) }, (_, index) => {
    const number = from + index;
    const day = 28 - Math.floor((number / count) * 18);
    return {
      ...ROW,
      id: `${month}/${number}`,
      taken_at: `${month}-${day}T12:00:00Z`,
      ratio: number % 3 ? 1.5 : 0.75,
    };
  });
}

async function opened(total: number): Promise<TimelineState> {
  const count = Math.max(12, total / 200);
  const months = Array.from({ length: total / count }, (_, back) => ({
    month: new Date(Date.UTC(2024, 5 - back)).toISOString().slice(0, 7),
    count,
  }));
  const backend = scriptedBackend();
  backend.timeline.mockResolvedValue({ total, height: 0, months });
  backend.month.mockImplementation(async (month, from, limit) => ({
    month,
    height: 0,
    rows: rowsOf(month, count, from, limit),
  }));
  const timeline = new TimelineState(backend, (error) => {
    throw error;
  });
  timeline.grid.resize(1200, 800);
  await timeline.load();
  await settled(timeline);
  return timeline;
}

/** Waits until all visible sections have their rows. */
async function settled(timeline: TimelineState): Promise<void> {
  await vi.advanceTimersByTimeAsync(50);
  expect(timeline.grid.drawn.every((section) => section.loaded)).toBe(true);
}

describe('the timeline over a million photos', () => {
  it('holds only what is near the viewport, wherever that is', async () => {
    const timeline = await opened(1_000_000);
    for (const part of [0, 0.21, 0.5, 0.83, 1]) {
      timeline.grid.jumpTo(part * timeline.grid.total);
      await settled(timeline);
      const tiles = timeline.grid.drawn.flatMap((section) => section.tiles);
      expect(tiles.length).toBeGreaterThan(10);
      expect(tiles.length).toBeLessThan(120);
      expect(timeline.grid.space).toBeLessThanOrEqual(4_000_000);
    }
  });

  it('reaches the oldest photo by its end', async () => {
    const timeline = await opened(1_000_000);
    timeline.grid.jumpTo(Infinity);
    await settled(timeline);
    const last = timeline.grid.drawn.at(-1);
    const part = timeline.parts.at(-1);
    expect(last?.key).toBe(part?.key);
    expect(last?.tiles.at(-1)?.box.index).toBe((part?.count ?? 0) - 1);
  });

  it('keeps the photo at the top where it is when months above it arrive', async () => {
    const timeline = await opened(20_000);
    timeline.grid.jumpTo(timeline.grid.total / 2);
    await settled(timeline);
    const at = () => {
      const section = timeline.grid.drawn.find((candidate) => candidate.tiles.length > 0);
      const tile = section?.tiles[3];
      return { id: tile?.row.id, section: section?.key, tile };
    };
    const before = at();
    const screenTop = () => {
      const section = timeline.grid.drawn.find((candidate) => candidate.key === before.section);
      const tile = section?.tiles.find((candidate) => candidate.row.id === before.id);
      return (section?.top ?? NaN) + (tile?.box.top ?? NaN);
    };
    const top = screenTop();
    for (const { month, count } of timeline.months.slice(0, 20))
      timeline.grid.setRows(month, rowsOf(month, count));
    expect(screenTop()).toBeCloseTo(top, 3);
  });
});

describe('stepping', () => {
  it('leads through every photo of a library, across months not yet loaded, and back', async () => {
    const timeline = await opened(120);
    const first = timeline.grid.drawn[0]?.tiles[0]?.row;
    const forward: string[] = [];
    for (let row = first ?? null; row; row = await timeline.grid.neighbour(row.id, 1)) forward.push(row.id);
    expect(new Set(forward).size).toBe(120);
    const backward: string[] = [];
    for (let id = forward.at(-1) ?? null; id; id = (await timeline.grid.neighbour(id, -1))?.id ?? null)
      backward.push(id);
    expect(backward).toEqual(forward.toReversed());
  });
});

describe('a page that is left while its tiles are made', () => {
  it('resumes rendering on return', async () => {
    const usual = pace.perFrame;
    pace.perFrame = 1;
    try {
      const { grid } = await opened(120);
      const element = document.createElement('div');
      element.append(document.createElement('div'));
      const leave = grid.attach(element);
      grid.setFast(true);
      leave();
      const before = grid.whole.size;
      await vi.advanceTimersByTimeAsync(1000);
      expect(grid.whole.size).toBe(before);
      const again = grid.attach(element);
      await vi.advanceTimersByTimeAsync(15_000);
      const tiles = grid.drawn.flatMap((section) => section.tiles);
      expect(tiles.filter(({ row }) => !grid.whole.has(row.id))).toEqual([]);

      again();
    } finally {
      pace.perFrame = usual;
    }
  });
});

import { describe, expect, it } from 'vitest';
import {
  bandsWithin,
  boxOf,
  estimateHeight,
  layoutSection,
  neighbourAcross,
  type Cell,
  type Measures,
  type SectionLayout,
  measuresFor,
  type DayBox,
} from './layout';

const MEASURES: Measures = {
  width: 1200,
  rowHeight: 235,
  gap: 4,
  dayGap: 20,
  dayHeading: 36,
  sectionHeading: 48,
  sectionGap: 20,
};

/** Days with these numbers of photos, with varied ratios. */
function cells(days: number[], ratios = [1.5, 0.75, 1.333, 1, 1.778, 0.667, 3]): Cell[] {
  let number = 0;
  return days.flatMap((count, day) =>
    Array.from({ length: count }, () => {
      number += 1;
      const ratio = ratios[(number * 7919) % ratios.length] as number;
      return { day: `2024-06-${28 - day}`, ratio, photos: 1 };
    }),
  );
}

function boxes(layout: SectionLayout) {
  return layout.bands.flatMap((band) => band.boxes);
}

describe('a section', () => {
  const cases: [string, Cell[]][] = [
    ['one photo', cells([1])],
    ['one photo a day', cells([1, 1, 1, 1, 1, 1, 1, 1])],
    ['a full day between quiet ones', cells([1, 2, 60, 1, 3])],
    ['panoramas only', cells([9], [12])],
    ['tall strips only', cells([40], [0.1])],
    ['ratios that make no sense', cells([5, 5], [0, Number.NaN, -1, Infinity])],
  ];

  for (const [name, section] of cases) {
    it(`holds every photo once, in order, within its width: ${name}`, () => {
      const layout = layoutSection(section, MEASURES);
      expect(boxes(layout).map((box) => box.index)).toEqual(section.map((_, index) => index));
      for (const box of boxes(layout)) {
        expect(box.left).toBeGreaterThanOrEqual(0);
        expect(box.left + box.width).toBeLessThanOrEqual(MEASURES.width + 0.01);
        expect(box.height).toBeGreaterThan(60);
        expect(box.top + box.height).toBeLessThan(layout.height);
      }
    });

    it(`lets nothing overlap: ${name}`, () => {
      const { bands } = layoutSection(section, MEASURES);
      for (const [index, band] of bands.entries()) {
        const next = bands[index + 1];
        if (next) expect(next.top).toBeGreaterThanOrEqual(band.bottom);
        for (const [place, box] of band.boxes.entries()) {
          const right = band.boxes[place + 1];
          if (right) expect(right.left).toBeGreaterThanOrEqual(box.left + box.width + MEASURES.gap - 0.01);
        }
      }
    });
  }

  it('fills the width with every row of a day but the last', () => {
    const { bands } = layoutSection(cells([60]), MEASURES);
    expect(bands.length).toBeGreaterThan(5);
    for (const band of bands.slice(0, -1)) {
      const last = band.boxes.at(-1);
      expect((last?.left ?? 0) + (last?.width ?? 0)).toBeCloseTo(MEASURES.width, 3);
      expect(Math.abs((last?.height ?? 0) - MEASURES.rowHeight)).toBeLessThan(90);
    }
  });

  it('puts days with few photos side by side, each under its own heading', () => {
    const { bands } = layoutSection(cells([1, 1, 1], [1.5]), MEASURES);
    expect(bands).toHaveLength(1);
    expect(bands[0]?.days.map((day) => day.day)).toEqual(['2024-06-28', '2024-06-27', '2024-06-26']);
    expect(bands[0]?.days.map((day) => day.left)).toEqual(bands[0]?.boxes.map((box) => box.left));
  });

  it('leaves a heading the room up to the next one, and the last one the rest of the line', () => {
    const { bands } = layoutSection(cells([1, 1], [0.5]), MEASURES);
    const [first, last] = bands[0]?.days ?? [];
    expect((first?.left ?? 0) + (first?.width ?? 0)).toBeCloseTo((last?.left ?? 0) - MEASURES.dayGap);
    expect((last?.left ?? 0) + (last?.width ?? 0)).toBe(MEASURES.width);
  });

  it('fills every row with short days, the last one too', () => {
    const { bands } = layoutSection(cells([1, 2, 1, 2, 2, 1, 1], [1.5]), MEASURES);
    const ends = bands.map(({ boxes }) => Math.round((boxes.at(-1)?.left ?? 0) + (boxes.at(-1)?.width ?? 0)));
    expect(ends).toEqual([1200, 1200, 1200]);
  });

  it('counts the photos of a day, not its tiles', () => {
    const stacked = cells([2, 30]).map((cell, index) => ({ ...cell, photos: index === 1 ? 7 : 1 }));
    const { bands } = layoutSection(stacked, MEASURES);
    expect(bands.flatMap((band) => band.days).map((day) => day.count)).toEqual([8, 30]);
  });

  it('has no headings where days play no part', () => {
    const flat = { ...MEASURES, dayHeading: 0, sectionHeading: 0 };
    const { bands } = layoutSection(
      cells([30]).map((cell) => ({ ...cell, day: '' })),
      flat,
    );
    expect(bands.flatMap((band) => band.days)).toEqual([]);
    expect(bands[0]?.top).toBe(0);
  });

  it('holds each of 70,000 photos in a month', () => {
    const month = cells(Array.from({ length: 28 }, () => 2500));
    expect(boxes(layoutSection(month, MEASURES))).toHaveLength(70_000);
  });
});

describe('an estimate', () => {
  for (const count of [1, 12, 120, 5000]) {
    it(`is of the order of what ${count} photos come to`, () => {
      const days = Array.from({ length: Math.min(count, 20) }, () => Math.ceil(count / Math.min(count, 20)));
      const { height } = layoutSection(cells(days), MEASURES);
      const estimate = estimateHeight(count, MEASURES);
      expect(estimate / height).toBeGreaterThan(0.5);
      expect(estimate / height).toBeLessThan(2);
    });
  }

  it('is zero for no photos', () => {
    expect(estimateHeight(0, MEASURES)).toBe(0);
  });
});

describe('layout lookup', () => {
  const layout = layoutSection(cells([3, 80, 1, 1, 40]), MEASURES);

  it('returns exactly the bands that intersect a range', () => {
    for (const [top, bottom] of [
      [0, 10],
      [0, 800],
      [1111, 1500],
      [layout.height - 50, layout.height + 1000],
      [-500, -1],
    ] as const) {
      const expected = layout.bands.filter((band) => band.bottom >= top && band.top <= bottom);
      expect(bandsWithin(layout, top, bottom)).toEqual(expected);
    }
  });

  it('returns the box of each photo, and none for others', () => {
    for (const box of boxes(layout)) expect(boxOf(layout, box.index)).toBe(box);
    expect(boxOf(layout, 125)).toBeNull();
  });

  it('leads down and up again to a photo in the same column', () => {
    const below = neighbourAcross(layout, 10, 1);
    const from = boxOf(layout, 10);
    const to = boxOf(layout, below ?? -1);
    expect(to?.top).toBeGreaterThan(from?.top ?? Infinity);
    const overlap = Math.abs(
      (to?.left ?? 0) + (to?.width ?? 0) / 2 - ((from?.left ?? 0) + (from?.width ?? 0) / 2),
    );
    expect(overlap).toBeLessThan(400);
    expect(neighbourAcross(layout, 0, -1)).toBeNull();
  });
});

it('the nearest heading above a photo is that of its own day', () => {
  const lengths = [2, 3, 1, 3, 3, 2, 3, 3, 1, 2, 3, 3];
  const cells = lengths.flatMap((length, day) =>
    Array.from({ length }, () => ({ ratio: 1.4, day: String(day), photos: 1 })),
  );
  for (const width of [340, 700, 1100]) {
    let headings: DayBox[] = [];
    for (const { days, boxes } of layoutSection(cells, { ...measuresFor(width, true, 1), flows: true })
      .bands) {
      if (days.length > 0) headings = days;
      for (const { left, index } of boxes)
        expect(headings.findLast((day) => day.left <= left)?.day).toBe(cells[index]?.day);
    }
  }
});

describe('the layout on a phone', () => {
  const cellsOf = (days: string) => [...days].map((day, at) => ({ ratio: 0.5 + at / 3, day, photos: 1 }));
  const rowsOf = (days: string, scale = 1) =>
    layoutSection(cellsOf(days), measuresFor(390, true, scale)).bands;

  it('has three squares from edge to edge, and more for months', () => {
    const boxes = rowsOf('aaaa').flatMap((band) => band.boxes);
    expect(boxes.every(({ width, height }) => width === height && width === boxes[0]?.width)).toBe(true);
    expect(boxes.map(({ left, width }) => Math.round(left + width))).toEqual([129, 259, 390, 129]);
    expect(rowsOf('aaaaaa', 0.55).map(({ boxes }) => boxes.length)).toEqual([5, 1]);
  });

  it('lets short days share a row, and divides none of them', () => {
    expect(rowsOf('abbccddddef').map(({ days }) => days.map(({ day }) => day).join(''))).toEqual([
      'ab',
      'c',
      'd',
      '',
      'ef',
    ]);
  });
});

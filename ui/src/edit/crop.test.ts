import { describe, expect, it } from 'vitest';
import { centred, dragged, turned, WHOLE, zoomOf, type Crop, type Handle } from './crop';

const HANDLES: Handle[] = ['all', { x: -1, y: -1 }, { x: 1, y: -1 }, { x: -1, y: 1 }, { x: 1, y: 1 }];
const MOVES = [-3, -0.4, -0.01, 0, 0.3, 3];

describe('a crop', () => {
  it('keeps an area, its shape and its frame however it is dragged', () => {
    for (const shape of [null, 1, 0.5625, 2.4]) {
      let crop = shape === null ? WHOLE : centred(shape);
      for (const [dx, dy] of MOVES.flatMap((dx) => MOVES.map((dy) => [dx, dy] as const)))
        for (const handle of HANDLES) {
          crop = dragged(crop, handle, dx, dy, shape);
          const [width, height] = [crop[2] - crop[0], crop[3] - crop[1]];
          expect(Math.min(width, height)).toBeGreaterThan(0.049);
          expect(crop.every((edge) => edge > -1e-9 && edge < 1 + 1e-9)).toBe(true);
          if (shape !== null) expect(width / height).toBeCloseTo(shape);
        }
    }
  });

  it('turns with the photo', () => {
    const topLeft: Crop = [0, 0, 0.5, 0.25];
    expect(turned(topLeft, 1)).toEqual([0.75, 0, 1, 0.5]);
    expect(turned(turned(topLeft, 1), -1)).toEqual(topLeft);
  });

  it('is filled by a straightened photo', () => {
    expect(zoomOf({ width: 400, height: 300 }, 0)).toBe(1);
    expect(zoomOf({ width: 300, height: 300 }, -45)).toBeCloseTo(Math.SQRT2);
  });
});

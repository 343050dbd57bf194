import { describe, expect, it } from 'vitest';
import { Touches } from './touches';

function swipe(path: [number, number][], zoomed = false) {
  const touches = new Touches();
  touches.down(1, { x: 0, y: 0 }, zoomed);
  for (const [x, y] of path) touches.move(1, { x, y });
  return touches.up(1);
}

describe('one finger', () => {
  it('swipes in the direction in which it began', () => {
    expect(swipe([[-80, 10]])).toBe('next');
    expect(swipe([[80, -10]])).toBe('previous');
    expect(swipe([[5, 120]])).toBe('down');
    expect(swipe([[0, -200]])).toBe('up');
    expect(
      swipe([
        [0, 20],
        [200, 30],
      ]),
    ).toBeNull();
  });

  it('does nothing if it moves little, or comes back', () => {
    expect(swipe([])).toBeNull();
    expect(swipe([[30, 0]])).toBeNull();
    expect(
      swipe([
        [-200, 0],
        [-10, 0],
      ]),
    ).toBeNull();
  });

  it('only moves a zoomed photo', () => {
    expect(swipe([[-200, 0]], true)).toBeNull();
  });
});

describe('two fingers', () => {
  it('zoom around their middle, and are no swipe when they leave', () => {
    const touches = new Touches();
    touches.down(1, { x: 0, y: 0 }, false);
    touches.down(2, { x: 100, y: 0 }, false);
    expect(touches.move(2, { x: 200, y: 0 })).toEqual({
      factor: 2,
      at: { x: 50, y: 0 },
      by: { x: 50, y: 0 },
    });
    expect(touches.up(2)).toBeNull();
    touches.move(1, { x: -200, y: 0 });
    expect(touches.up(1)).toBeNull();
  });
});

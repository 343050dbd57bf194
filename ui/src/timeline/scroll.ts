/**
 * Virtual scrolling arithmetic. Pure, without the DOM. Browsers limit an element's height to about 33 million layout
 * pixels, half of that at a device pixel ratio of 2, and less in some engines. A million photos are taller. So the
 * scrolling element is at most `SPACE_MAX` tall and shows a part of the virtual space: `top` in the element is `base +
 * top` in the virtual space. Scrolling changes only `top`. `base` changes near the element's edges, on jumps, and when
 * months above the viewport turn out taller or shorter than estimated. The visible photos do not move then.
 */

/** `base` is the virtual position of the scrolling element's first pixel. `top` is its scrollTop. */
export interface ScrollPosition {
  base: number;
  top: number;
}

/** A height that every browser can scroll exactly. */
export const SPACE_MAX = 4_000_000;

export function virtualTop(position: ScrollPosition): number {
  return position.base + position.top;
}

/** The largest virtual position for the top of the viewport. */
export function lastTop(total: number, viewport: number): number {
  return Math.max(0, total - viewport);
}

/** The height of the scrolled element at this base. */
export function spaceHeight(base: number, total: number, viewport: number, max = SPACE_MAX): number {
  return Math.max(viewport, Math.min(max, total - base));
}

/** The scroll position for a virtual position, with as much space as possible on both sides. */
export function positionAt(
  virtual: number,
  total: number,
  viewport: number,
  max = SPACE_MAX,
): ScrollPosition {
  const target = Math.min(Math.max(0, virtual), lastTop(total, viewport));
  const base = Math.floor(Math.min(Math.max(0, target - max / 2), Math.max(0, total - max)));
  return { base, top: target - base };
}

/**
 * The new position if the element's edge would cut off photos, or null. Call it after each scroll. `idle` also corrects an
 * unusual base, which is not visible while nothing moves.
 */
export function settle(
  position: ScrollPosition,
  total: number,
  viewport: number,
  idle: boolean,
  max = SPACE_MAX,
): ScrollPosition | null {
  const virtual = virtualTop(position);
  const outside = virtual < 0 || virtual > lastTop(total, viewport);
  const space = spaceHeight(position.base, total, viewport, max);
  const margin = idle ? Math.min(max / 4, 8 * viewport) : viewport;
  const cutAbove = position.base !== 0 && position.top < margin;
  const cutBelow = position.base + space < total && position.top + viewport > space - margin;
  const wanted = positionAt(virtual, total, viewport, max);
  if (!(outside || cutAbove || cutBelow)) return null;
  return wanted.base === position.base && wanted.top === position.top ? null : wanted;
}

/** The start of each section in the virtual space, and the total height as the last entry. */
export function offsets(heights: readonly number[]): Float64Array {
  const sums = new Float64Array(heights.length + 1);
  let sum = 0;
  heights.forEach((height, index) => {
    sums[index] = sum;
    sum += height;
  });
  sums[heights.length] = sum;
  return sums;
}

/** The section at a virtual position. The last one for positions beyond the end, and -1 without sections. */
export function sectionAt(starts: Float64Array, virtual: number): number {
  const count = starts.length - 1;
  if (count <= 0) return -1;
  let low = 0;
  let high = count - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((starts[middle] as number) <= virtual) low = middle;
    else high = middle - 1;
  }
  return low;
}

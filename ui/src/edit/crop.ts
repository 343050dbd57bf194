/** The geometry of the editor. Pure. A crop is `[left, top, right, bottom]`, each from 0 to 1 of the frame. */
import type { Size } from '../viewer/zoom';

export type Crop = readonly [number, number, number, number];

/** What is dragged: a corner by its directions from the centre, or the whole crop. */
export type Handle = { x: -1 | 1; y: -1 | 1 } | 'all';

export const WHOLE: Crop = [0, 0, 1, 1];

/** The shortest side of a crop, so that its handles stay apart. */
const SIDE_MIN = 0.05;

const clamp = (value: number, least: number, most: number) => Math.min(most, Math.max(least, value));

/** The same part of the photo after a quarter turn, clockwise for 1. */
export function turned([left, top, right, bottom]: Crop, direction: -1 | 1): Crop {
  return direction === 1 ? [1 - bottom, left, 1 - top, right] : [top, 1 - right, bottom, 1 - left];
}

/** The largest crop in the middle whose width is `shape` times its height, both as shares of the frame. */
export function centred(shape: number): Crop {
  const [width, height] = shape > 1 ? [1, 1 / shape] : [shape, 1];
  return [(1 - width) / 2, (1 - height) / 2, (1 + width) / 2, (1 + height) / 2];
}

/** A crop after a handle has moved. It stays inside the frame, and keeps its `shape` if it has one. */
export function dragged(crop: Crop, handle: Handle, dx: number, dy: number, shape: number | null): Crop {
  const [left, top, right, bottom] = crop;
  if (handle === 'all') {
    const [x, y] = [clamp(dx, -left, 1 - right), clamp(dy, -top, 1 - bottom)];
    return [left + x, top + y, right + x, bottom + y];
  }
  // The opposite corner stays.
  const [x, y] = [handle.x > 0 ? left : right, handle.y > 0 ? top : bottom];
  const [across, down] = [handle.x > 0 ? 1 - x : x, handle.y > 0 ? 1 - y : y];
  let [width, height] = [right - left + handle.x * dx, bottom - top + handle.y * dy];
  if (shape === null) [width, height] = [clamp(width, SIDE_MIN, across), clamp(height, SIDE_MIN, down)];
  else {
    const wanted = Math.abs(dx) >= Math.abs(dy) ? width : height * shape;
    width = clamp(wanted, SIDE_MIN * Math.max(1, shape), Math.min(across, down * shape));
    height = width / shape;
  }
  const [otherX, otherY] = [clamp(x + handle.x * width, 0, 1), clamp(y + handle.y * height, 0, 1)];
  return [Math.min(x, otherX), Math.min(y, otherY), Math.max(x, otherX), Math.max(y, otherY)];
}

/** How much a straightened photo is enlarged to fill its frame. The library draws it with the same rule. */
export function zoomOf({ width, height }: Size, degrees: number): number {
  const angle = (Math.abs(degrees) * Math.PI) / 180;
  return Math.cos(angle) + (Math.sin(angle) * Math.max(width, height)) / Math.min(width, height);
}

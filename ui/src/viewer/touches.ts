/** Interprets fingers on a photo: a swipe in one of four directions, or a pinch to zoom. Pure. */

export interface Point {
  x: number;
  y: number;
}

export type Swipe = 'previous' | 'next' | 'up' | 'down';

/** What one movement does. `pull` is how far a photo that is not zoomed follows the finger. */
export type Movement = { factor: number; at: Point; by: Point } | { pull: Point };

/** A finger has to move this far before its direction counts, and this far for a swipe. In CSS pixels. */
const DIRECTION_MIN = 10;
const SIDEWAYS_MIN = 50;
const UP_MIN = 50;
const DOWN_MIN = 90;

export class Touches {
  private readonly fingers = new Map<number, Point>();
  /** Where a swipe began. Null once the gesture zooms or moves a zoomed photo. */
  private begun: Point | null = null;
  private axis: 'x' | 'y' | null = null;

  down(finger: number, at: Point, zoomed: boolean): void {
    this.fingers.set(finger, at);
    this.begun = this.fingers.size === 1 && !zoomed ? at : null;
    this.axis = null;
  }

  move(finger: number, to: Point): Movement | null {
    const from = this.fingers.get(finger);
    if (!from) return null;
    this.fingers.set(finger, to);
    if (this.begun) return { pull: this.pull(this.begun, to) };
    const other = [...this.fingers].find(([id]) => id !== finger)?.[1];
    if (!other) return { factor: 1, at: to, by: { x: to.x - from.x, y: to.y - from.y } };
    return {
      factor: Math.max(1, distance(to, other)) / Math.max(1, distance(from, other)),
      at: { x: (from.x + other.x) / 2, y: (from.y + other.y) / 2 },
      by: { x: (to.x - from.x) / 2, y: (to.y - from.y) / 2 },
    };
  }

  /** The swipe that ends with this finger, if any. */
  up(finger: number): Swipe | null {
    const at = this.fingers.get(finger);
    this.fingers.delete(finger);
    if (!at || !this.begun) return null;
    const { x, y } = this.pull(this.begun, at);
    this.begun = null;
    if (Math.abs(x) >= SIDEWAYS_MIN) return x < 0 ? 'next' : 'previous';
    if (y <= -UP_MIN) return 'up';
    return y >= DOWN_MIN ? 'down' : null;
  }

  private pull(from: Point, to: Point): Point {
    const [x, y] = [to.x - from.x, to.y - from.y];
    if (distance(from, to) >= DIRECTION_MIN) this.axis ??= Math.abs(x) > Math.abs(y) ? 'x' : 'y';
    return { x: this.axis === 'x' ? x : 0, y: this.axis === 'y' ? y : 0 };
  }
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

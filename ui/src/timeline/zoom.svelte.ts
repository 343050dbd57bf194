/** The size of the photos in all grids. Stored on this device. */
import { DAYS_SCALE_MIN } from './layout';

const KEY = 'kinfolio.grid.scale';
/** Factors for the usual row height. */
const SCALES = [0.4, 0.55, 0.75, 1, 1.35, 1.8, 2.4] as const;
const USUAL = SCALES.indexOf(1);
const MONTHS = SCALES.indexOf(0.55);
/** The sizes that a pinch goes through: months, days, and days with larger photos. */
const PINCHED = [MONTHS, USUAL, USUAL + 1];
/** Pixels of the wheel per step. */
const TURN = 60;

export class GridZoom {
  readonly sizes = SCALES.length;
  private at = $state(remembered());
  private turned = 0;

  get scale(): number {
    return SCALES[this.at] ?? 1;
  }

  /** From 0 for the smallest size. */
  get size(): number {
    return this.at;
  }

  /** What the headings of the timeline are for at this size. */
  get level(): 'months' | 'days' {
    return this.scale < DAYS_SCALE_MIN ? 'months' : 'days';
  }

  chooseLevel(level: 'months' | 'days'): void {
    if (level !== this.level) this.choose(level === 'months' ? MONTHS : USUAL);
  }

  step(by: -1 | 1): void {
    this.choose(this.at + by);
  }

  /** Goes to the next level. Returns false if there is none in that direction. */
  pinch(by: -1 | 1): boolean {
    const next =
      by === 1 ? PINCHED.find((size) => size > this.at) : PINCHED.findLast((size) => size < this.at);
    if (next !== undefined) this.choose(next);
    return next !== undefined;
  }

  choose(size: number): void {
    this.at = Math.min(SCALES.length - 1, Math.max(0, size));
    try {
      localStorage.setItem(KEY, String(this.scale));
    } catch {
      // Without storage, the size lasts until the window closes.
    }
  }

  /** Adds a movement of the wheel. Returns the step that it completes: 1 for larger photos. */
  turn(pixels: number): -1 | 1 | null {
    this.turned += pixels;
    if (Math.abs(this.turned) < TURN) return null;
    const step = this.turned > 0 ? 1 : -1;
    this.turned = 0;
    return step;
  }
}

function remembered(): number {
  try {
    const at = SCALES.findIndex((scale) => String(scale) === localStorage.getItem(KEY));
    return at < 0 ? USUAL : at;
  } catch {
    return USUAL;
  }
}

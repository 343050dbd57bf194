/** The slideshow: the current photo, its duration, and hiding the controls. */
import type { Row } from '../backend/types';

export const PACES = [3, 5, 10] as const;
export type Pace = (typeof PACES)[number];

const PACE_KEY = 'kinfolio.slideshow.seconds';
/** The time without movement before the pointer and the controls disappear. */
const STILL_MS = 2000;
/** The maximum number of files without a picture to skip at once. */
const SKIPPED_MAX = 500;

/** The photos of the slideshow. */
export interface PhotoSequence {
  neighbour(id: string, step: -1 | 1): Promise<Row | null>;
  /** The first photo (-1) or the last one (1). */
  outermost(step: -1 | 1): Promise<Row | null>;
}

export class SlideshowState {
  row: Row;
  /** The next photo, to be preloaded. */
  next = $state.raw<Row | null>(null);
  playing = $state(true);
  pace = $state<Pace>(remembered());
  /** Whether the controls are hidden. */
  still = $state(false);

  private readonly walk: PhotoSequence;
  private readonly ended: () => void;
  private turn: ReturnType<typeof setTimeout> | undefined;
  private resting: ReturnType<typeof setTimeout> | undefined;
  /** Whether the photo is visible, so that its time is running. */
  private drawn = false;
  /** Whether a video is playing. The next photo follows at its end. */
  private holding = false;
  private stopped = false;

  constructor(first: Row, walk: PhotoSequence, ended: () => void) {
    this.row = $state.raw(first);
    this.walk = walk;
    this.ended = ended;
  }

  start(): void {
    this.stir();
    if (this.row.kind === 'file') void this.step(1);
    else void this.findNext();
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.turn);
    clearTimeout(this.resting);
  }

  end(): void {
    this.ended();
  }

  /** Shows the controls after a movement. */
  stir(): void {
    this.still = false;
    clearTimeout(this.resting);
    this.resting = setTimeout(() => (this.still = true), STILL_MS);
  }

  toggle(): void {
    this.playing = !this.playing;
    this.wind();
  }

  setPace(pace: Pace): void {
    this.pace = pace;
    try {
      localStorage.setItem(PACE_KEY, String(pace));
    } catch {
      // Without storage, the choice lasts until the window closes.
    }
    this.wind();
  }

  /** Starts the photo's time, once it is visible or has failed to load. */
  onShown(id: string): void {
    if (id !== this.row.id) return;
    this.drawn = true;
    this.wind();
  }

  onPlay(id: string): void {
    if (id !== this.row.id) return;
    this.holding = true;
    clearTimeout(this.turn);
  }

  onPlayed(id: string): void {
    if (id !== this.row.id) return;
    this.holding = false;
    if (this.playing) void this.step(1);
  }

  /** A video that fails after it began has no end to wait for, so it gets the time of a photo. */
  onFailed(id: string): void {
    if (id !== this.row.id || !this.holding) return;
    this.holding = false;
    this.wind();
  }

  /** Moves to the next or previous photo. After the last one comes the first. */
  async step(step: -1 | 1): Promise<void> {
    clearTimeout(this.turn);
    const from = this.row;
    const to = step === 1 && this.next ? this.next : await this.beside(from, step);
    if (this.stopped || this.row.id !== from.id) return;
    if (!to || to.id === from.id) {
      // With a single photo, show it again.
      this.wind();
      return;
    }
    this.row = to;
    this.next = null;
    this.drawn = false;
    this.holding = false;
    void this.findNext();
  }

  private async findNext(): Promise<void> {
    const { row } = this;
    const next = await this.beside(row, 1);
    if (!this.stopped && this.row.id === row.id) this.next = next;
  }

  /** The nearest photo that can be shown. */
  private async beside(row: Row, step: -1 | 1): Promise<Row | null> {
    let at: Row | null = row;
    for (let passed = 0; passed < SKIPPED_MAX; passed += 1) {
      at = (await this.walk.neighbour(at.id, step)) ?? (await this.walk.outermost(step === 1 ? -1 : 1));
      if (!at || at.kind !== 'file' || at.id === row.id) return at;
    }
    return null;
  }

  private wind(): void {
    clearTimeout(this.turn);
    if (!this.playing || !this.drawn || this.holding || this.stopped) return;
    this.turn = setTimeout(() => void this.step(1), this.pace * 1000);
  }
}

function remembered(): Pace {
  try {
    const kept = Number(localStorage.getItem(PACE_KEY));
    return PACES.find((pace) => pace === kept) ?? 5;
  } catch {
    return 5;
  }
}

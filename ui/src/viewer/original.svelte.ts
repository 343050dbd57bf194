/**
 * Loads the original of the open photo. The page loads it directly if it is on this device. Otherwise it is downloaded
 * from another device with progress, and again when a device comes online. If browsers cannot show the original, the
 * library draws it as JPEG. Closing the photo cancels the download, so that only one runs at a time.
 */
import { codeOf, isAbort, messageOf, type Backend } from '../backend/backend';
import type { Photo } from '../backend/types';
import { isOutOfReach } from './facts';

/** Larger originals are not loaded into memory. */
const HELD_BYTES_MAX = 200_000_000;
/** A message appears only after this delay. */
const QUIET_MS = 300;

export type Coming =
  | { is: 'none' }
  /** The page loads `url`. `slow` is set after `QUIET_MS`. */
  | { is: 'loading'; url: string; slow: boolean }
  /** `share` is the finished part, or null if it is unknown. */
  | { is: 'fetching'; share: number | null; slow: boolean }
  | { is: 'shown'; url: string }
  /** `code` comes from the API. `undrawn`: the original could not be displayed. */
  | { is: 'failed'; code: string; reason: string };

export class OriginalState {
  state = $state.raw<Coming>({ is: 'none' });

  private readonly backend: Backend;
  private readonly id: string;
  private readonly trouble: (error: unknown) => void;
  private size = 0;
  /** Whether the library draws it. */
  private drawn = false;
  private adjusted: string | undefined;
  private stopped = false;
  private hasAskedForFolder = false;
  private controller: AbortController | null = null;
  private held: string | null = null;
  private quiet: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Backend, id: string, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.id = id;
    this.trouble = trouble;
  }

  /** Forgets what is loaded if the photo has other adjustments now. */
  follow(adjusted: string | undefined): void {
    if (adjusted === this.adjusted) return;
    this.adjusted = adjusted;
    this.drawn = false;
    this.controller?.abort();
    this.release();
    this.state = { is: 'none' };
  }

  /** Starts loading. `here` is the id of this device. */
  want(photo: Photo, here: string | null): void {
    if (this.stopped || this.state.is !== 'none') return;
    this.size = photo.size;
    const local = photo.replicas.some(({ device }) => device === here);
    if (local || photo.size > HELD_BYTES_MAX) this.load(this.backend.originalUrl(this.id));
    else void this.fetch();
  }

  /** Starts loading the picture that the library draws of the original. */
  wantPicture(): void {
    if (this.stopped || this.state.is !== 'none') return;
    this.drawn = true;
    this.load(this.backend.pictureUrl(this.id, this.adjusted));
  }

  /** For a photo that the library draws: says if its folder is away or missing, although nobody has zoomed yet. */
  wantFolder(): void {
    if (this.stopped || this.state.is !== 'none' || this.hasAskedForFolder) return;
    this.hasAskedForFolder = true;
    this.drawn = true;
    void this.askForFolder();
  }

  /** Null until the original can be displayed. */
  get url(): string | null {
    return this.state.is === 'loading' || this.state.is === 'shown' ? this.state.url : null;
  }

  /** Called when the page has displayed it. */
  onDrawn(): void {
    if (this.state.is !== 'loading') return;
    clearTimeout(this.quiet);
    this.state = { is: 'shown', url: this.state.url };
  }

  /** Called when the page could not load or display it. The API's response tells which. */
  onUndrawn(): void {
    if (this.stopped || this.url === null) return;
    if (this.held !== null) {
      this.fail('undrawn', '');
    } else if (this.drawn || this.size > HELD_BYTES_MAX) {
      this.fail('undrawn', '');
      void this.askForFolder();
    } else {
      void this.fetch();
    }
  }

  /** Tries again if a device was offline. */
  retry(): void {
    if (this.stopped || this.state.is !== 'failed') return;
    if (this.drawn) return this.load(this.backend.pictureUrl(this.id, this.adjusted));
    if (this.state.code === 'undrawn') return;
    if (this.size > HELD_BYTES_MAX) this.load(this.backend.originalUrl(this.id));
    else void this.fetch();
  }

  stop(): void {
    this.stopped = true;
    this.controller?.abort();
    clearTimeout(this.quiet);
    this.release();
  }

  private load(url: string): void {
    this.state = { is: 'loading', url, slow: false };
    this.sayIfSlow();
  }

  private async fetch(): Promise<void> {
    this.controller?.abort();
    const controller = new AbortController();
    this.controller = controller;
    this.state = { is: 'fetching', share: null, slow: false };
    this.sayIfSlow();
    try {
      const blob = await this.backend.original(this.id, controller.signal, (share) => {
        if (this.state.is === 'fetching' && !controller.signal.aborted) this.state = { ...this.state, share };
      });
      if (controller.signal.aborted) return;
      this.release();
      this.held = URL.createObjectURL(blob);
      this.load(this.held);
    } catch (error) {
      if (isAbort(error) || controller.signal.aborted) return;
      this.fail(codeOf(error), messageOf(error));
      this.trouble(error);
    }
  }

  /** A picture that fails to load tells no reason, so this asks whether the folder of the original can be read. */
  private async askForFolder(): Promise<void> {
    const before = this.state;
    try {
      await this.backend.inPlace.expectOriginal(this.id);
    } catch (error) {
      if (this.state === before && isOutOfReach(codeOf(error))) this.fail(codeOf(error), messageOf(error));
    }
  }

  private fail(code: string, reason: string): void {
    clearTimeout(this.quiet);
    this.state = { is: 'failed', code, reason };
  }

  private sayIfSlow(): void {
    clearTimeout(this.quiet);
    this.quiet = setTimeout(() => {
      const { state } = this;
      if (state.is === 'loading' || state.is === 'fetching') this.state = { ...state, slow: true };
    }, QUIET_MS);
  }

  private release(): void {
    if (this.held !== null) URL.revokeObjectURL(this.held);
    this.held = null;
  }
}

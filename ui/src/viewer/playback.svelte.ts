/**
 * Where a video plays from: its original, or, if the browser cannot play that, a version that the library converts.
 *
 * A browser streams both from their URLs. The desktop's web view loads no video from the page's own scheme, so the app
 * opens a local address for it, which is closed with the video.
 */
import { codeOf, messageOf, type Backend } from '../backend/backend';

/** How often to ask whether a conversion is finished. */
const ASK_MS = 2000;

/** How often the converted version is tried. Now and then, WebKitGTK fails to load a video that it can play. */
const TRIES = 3;

export class Playback {
  /** Null until the video can be loaded. */
  url = $state<string | null>(null);
  /** Changes when the video must be loaded again, because it is finished and the player can now jump in it. */
  version = $state(0);
  /** Whether the converted version plays, because the browser does not play the original. */
  converted = $state(false);
  /** Whether the original has played, but without its sound. */
  wasSilent = false;
  /** Whether the video is being converted. It may play already. */
  converting = $state(false);
  /** The share of the conversion that is done, if the library knows it. */
  progress = $state<number | null>(null);
  /** Why it does not play. `unplayable`: the browser plays neither version. */
  fault = $state.raw<{ code: string; reason: string } | null>(null);

  private readonly backend: Backend;
  private readonly id: string;
  /** Whether the video is inside the file of a photo. */
  private readonly inside: boolean;
  private address: number | null = null;
  /** Whether the player was given a video that was still being converted. */
  private isGrowing = false;
  private stopped = false;
  private tries = 0;
  private asking: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Backend, id: string, inside = false) {
    this.backend = backend;
    this.id = id;
    this.inside = inside;
  }

  async start(): Promise<void> {
    this.fault = null;
    try {
      if (this.converted) await this.prepare();
      if (!this.stopped) await this.open();
    } catch (error) {
      this.fail(error);
    }
  }

  /** Called when the browser cannot play what it has loaded. */
  async onUnplayable(): Promise<void> {
    if (this.stopped) return;
    this.close();
    if (this.isGrowing) {
      // Safari plays only videos whose server answers ranges, which begins when the conversion has ended.
      this.isGrowing = false;
      this.askAgain();
      return;
    }
    if (this.tries === TRIES) {
      this.converting = false;
      this.fault = { code: 'unplayable', reason: '' };
      return;
    }
    this.tries += 1;
    this.converted = true;
    await this.start();
  }

  /** Called when a player has read the header. Browsers report no error for sound that they cannot play. */
  async checkSound(player: HTMLVideoElement & { mozHasAudio?: boolean }): Promise<void> {
    if (this.converted || this.inside) return;
    const { url } = this;
    // Without an answer, the original plays on.
    const sound = await this.backend.videoSound(this.id).catch(() => null);
    // Firefox lacks some common codecs, but tells whether it has found sound.
    const isSilent = sound === 'rare' || (sound === 'common' && player.mozHasAudio === false);
    if (!isSilent || this.url !== url) return;
    this.wasSilent = true;
    await this.onUnplayable();
  }

  stop(): void {
    this.stopped = true;
    this.close();
  }

  private async open(): Promise<void> {
    const { backend, converted, id, inside } = this;
    this.isGrowing = this.converting;
    if (!backend.desktop) {
      const original = inside ? backend.motionUrl(id) : backend.originalUrl(id);
      this.url = converted ? backend.videoUrl(id) : original;
      return;
    }
    const opened = await backend.desktop.openVideo(id, converted, inside);
    this.address = opened.id;
    if (this.stopped) this.close();
    else this.url = opened.url;
  }

  private close(): void {
    clearTimeout(this.asking);
    const { address } = this;
    this.address = null;
    this.url = null;
    // If the app does not respond, it is closing, and the address with it.
    if (address !== null) this.backend.desktop?.closeVideo(address).catch(() => undefined);
  }

  private async prepare(): Promise<void> {
    this.converting = true;
    const { state, progress = null } = await this.backend.prepareVideo(this.id);
    [this.converting, this.progress] = [state === 'converting', progress];
    if (this.converting && !this.stopped) this.askAgain();
  }

  private askAgain(): void {
    this.asking = setTimeout(() => void this.follow(), ASK_MS);
  }

  /** Loads the video again once it is finished, or for the first time if the player has refused its beginning. */
  private async follow(): Promise<void> {
    const { asking } = this;
    try {
      const { state, progress = null } = await this.backend.prepareVideo(this.id);
      if (this.stopped || asking !== this.asking) return;
      this.progress = progress;
      if (state === 'converting') return this.askAgain();
      [this.converting, this.isGrowing] = [false, false];
      if (this.url === null) await this.open();
      else this.version += 1;
    } catch (error) {
      // A player reports it itself if its video ends early.
      if (this.url === null && !this.stopped) this.fail(error);
    }
  }

  private fail(error: unknown): void {
    this.converting = false;
    this.fault = { code: codeOf(error), reason: messageOf(error) };
  }
}

/** Plays photos and videos one after the other on the TV's page, and begins again after the last. */
import type { SharedPhoto } from '../backend/types';

const SLIDE_MS = 6000;
/** A photo that cannot be loaded must not make the TV ask for the next one at once, again and again. */
const SKIP_MS = 500;

type Slide = HTMLImageElement | HTMLVideoElement;

export class Player {
  isPaused = false;

  private readonly stage: HTMLElement;
  private readonly onfailed: () => void;
  private readonly onshown: (position: number) => void;
  private photos: readonly SharedPhoto[] = [];
  private position = 0;
  /** The slide that is shown or on its way. */
  private slide: Slide | null = null;
  private turn: ReturnType<typeof setTimeout> | undefined;

  constructor(stage: HTMLElement, onshown: (position: number) => void, onfailed: () => void) {
    this.stage = stage;
    this.onshown = onshown;
    this.onfailed = onfailed;
  }

  /** Goes on with these photos. One that is not among them any more leaves the screen at once. */
  play(photos: readonly SharedPhoto[]): void {
    const ids = photos.map(({ id }) => id);
    const current = ids.indexOf(this.slide?.dataset['photoId'] ?? '');
    this.photos = photos;
    for (const slide of Array.from(this.stage.children) as Slide[]) {
      if (!ids.includes(slide.dataset['photoId'] ?? '')) slide.remove();
    }
    if (current >= 0) this.position = current;
    else this.step(0);
  }

  stop(): void {
    this.position = 0;
    this.isPaused = false;
    this.play([]);
  }

  toggle(): void {
    this.isPaused = !this.isPaused;
    clearTimeout(this.turn);
    if (!this.isPaused) this.step(1);
    else if (this.slide instanceof HTMLVideoElement) this.slide.pause();
  }

  step(by: number): void {
    clearTimeout(this.turn);
    const count = Math.max(1, this.photos.length);
    this.position = (this.position + by + count) % count;
    const photo = this.photos[this.position];
    this.slide = photo ? this.load(photo) : null;
  }

  private load({ id, kind, caption }: SharedPhoto): Slide {
    const slide = document.createElement(kind === 'video' ? 'video' : 'img');
    const ifCurrent = (act: () => void) => () => slide === this.slide && act();
    slide.className = 'slide';
    slide.dataset['photoId'] = id;
    slide.onerror = ifCurrent(() => {
      this.onfailed();
      this.nextAfter(SKIP_MS);
    });
    if (slide instanceof HTMLVideoElement) {
      slide.onloadeddata = ifCurrent(() => this.showVideo(slide));
      slide.onended = ifCurrent(() => this.nextAfter(0));
      slide.preload = 'auto';
    } else {
      slide.alt = caption;
      slide.onload = ifCurrent(() => {
        this.show(slide);
        this.nextAfter(SLIDE_MS);
      });
    }
    slide.src = `/api/v1/tv/photos/${id}`;
    return slide;
  }

  /** The new slide fades in above the last one. */
  private show(slide: Slide): void {
    while (this.stage.children.length > 1) this.stage.firstElementChild?.remove();
    this.stage.querySelector('video')?.pause();
    this.stage.appendChild(slide);
    this.onshown(this.position);
  }

  /** Without a key press, some browsers play only without sound, and some not at all. */
  private showVideo(video: HTMLVideoElement): void {
    this.show(video);
    const playSilently = () => {
      video.muted = true;
      return video.play();
    };
    video
      .play()
      .catch(playSilently)
      .catch(() => video === this.slide && this.nextAfter(SLIDE_MS));
  }

  private nextAfter(delayMs: number): void {
    clearTimeout(this.turn);
    if (!this.isPaused) this.turn = setTimeout(() => this.step(1), delayMs);
  }
}

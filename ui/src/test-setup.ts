/** Stubs for jsdom: a fixed window of 1200 × 800, and no scrolling into view. */
import { beforeEach } from 'vitest';
import { loadTexts } from './i18n/i18n';
import { runTimersUntil } from './testing/timers';
import { delays } from './memories/on-this-day.svelte';
import { pace } from './timeline/render-budget';
import { sawThumbnail } from './timeline/marks';

await Promise.all([loadTexts('en'), loadTexts('de')]);

class FixedResizeObserver implements ResizeObserver {
  observe(): void {}
  unobserve(): void {}
  disconnect(): void {}
}

/** Reports every element as visible. */
class SeenIntersectionObserver {
  private readonly told: IntersectionObserverCallback;

  constructor(told: IntersectionObserverCallback) {
    this.told = told;
  }

  observe(target: Element): void {
    const entry = { target, isIntersecting: true } as IntersectionObserverEntry;
    queueMicrotask(() => this.told([entry], this as unknown as IntersectionObserver));
  }

  unobserve(): void {}
  disconnect(): void {}
}

Object.assign(globalThis, { ResizeObserver: FixedResizeObserver });
Object.assign(globalThis, { IntersectionObserver: SeenIntersectionObserver });
Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, get: () => 1200 });
Object.defineProperty(HTMLElement.prototype, 'clientHeight', { configurable: true, get: () => 800 });
HTMLElement.prototype.scrollIntoView = () => undefined;

// jsdom has no canvas.
HTMLCanvasElement.prototype.getContext = () => null;

// jsdom has no media queries. Only `prefers-reduced-motion` matches.
Object.assign(globalThis, {
  matchMedia: (media: string) =>
    Object.assign(new EventTarget(), { media, matches: media.includes('prefers-reduced-motion') }),
});

// jsdom has no PointerEvent: a mouse event with a `pointerId` replaces it.
class NumberedMouseEvent extends MouseEvent {
  readonly pointerId: number;
  readonly pointerType: string;

  constructor(type: string, init: PointerEventInit = {}) {
    super(type, init);
    this.pointerId = init.pointerId ?? 1;
    this.pointerType = init.pointerType ?? 'mouse';
  }
}

Object.assign(globalThis, { PointerEvent: NumberedMouseEvent });

// jsdom does not implement `showModal` and `close`.
HTMLDialogElement.prototype.showModal = function () {
  this.open = true;
};
HTMLDialogElement.prototype.close = function () {
  this.open = false;
};

// jsdom does not implement text editing commands.
document.execCommand = () => false;

// jsdom does not implement blob URLs.
let blobs = 0;
URL.createObjectURL = () => `blob:${(blobs += 1)}`;
URL.revokeObjectURL = () => undefined;

// jsdom's blobs have no `arrayBuffer`.
Blob.prototype.arrayBuffer = function () {
  const read = new Promise<ArrayBuffer>((done, failed) => {
    const reader = new FileReader();
    reader.onload = () => done(reader.result as ArrayBuffer);
    reader.onerror = () => failed(reader.error);
    reader.readAsArrayBuffer(this);
  });
  return runTimersUntil(read);
};
Blob.prototype.text = async function () {
  return new TextDecoder().decode(await this.arrayBuffer());
};

// Thumbnails are never loaded here, so nothing may wait for the first one.
sawThumbnail();

// Otherwise the page would depend on today's date.
delays.searchMs = Infinity;

// Most tests of the viewer are about its panel.
beforeEach(() => localStorage.setItem('kinfolio.viewer.info', 'open'));
// A caption that one test has typed must not be saved by the next.
beforeEach(() => sessionStorage.clear());

// Render all tiles at once.
pace.perFrame = Infinity;

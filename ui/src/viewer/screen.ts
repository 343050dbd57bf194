/** Pictures for the whole screen, which the library draws of originals that browsers do not show, such as HEIC. */
import type { Backend } from '../backend/backend';
import type { Photo, Row } from '../backend/types';
import { browserShows } from './facts';
import { fit } from './zoom';

/** The longest edge of the large preview. */
export const PREVIEW_PX = 1080;
/** The open photo, both neighbours, and the one that was left. */
const HELD_MAX = 4;

/** Null if the preview or the original will do. */
export function screenUrl(photo: Photo, backend: Backend): string | null {
  const isDrawn =
    photo.kind === 'raw' || (photo.kind === 'photo' && (photo.adjusted || !browserShows(photo.mime)));
  const { width, height } = fit(photo, { width: innerWidth, height: innerHeight }, devicePixelRatio);
  const size = Math.round(Math.max(width, height) * devicePixelRatio);
  // A crop leaves only a part of the preview's pixels.
  return isDrawn && (size > PREVIEW_PX || photo.adjusted)
    ? backend.pictureUrl(photo.id, photo.adjusted, size)
    : null;
}

/** Loads pictures before they are shown. The browser keeps one while an element has it. */
export class ScreenPictures {
  private held: { id: string; adjusted: string | undefined; url: string; image: HTMLImageElement }[] = [];
  private readonly backend: Backend;

  constructor(backend: Backend) {
    this.backend = backend;
  }

  /** The address of a picture that is loaded or on its way. */
  urlOf({ id, adjusted }: Row): string | undefined {
    return this.held.find((one) => one.id === id && one.adjusted === adjusted)?.url;
  }

  /** Loads one after the other, because each takes a processor for up to a second. Errors leave the preview. */
  async load(rows: readonly (Row | null)[], signal: AbortSignal): Promise<void> {
    for (const row of rows) {
      if (!row || this.urlOf(row)) continue;
      const photo = await this.backend.photo(row.id).catch(() => null);
      if (signal.aborted) return;
      const url = photo && screenUrl(photo, this.backend);
      if (!url) continue;
      const image = Object.assign(new Image(), { src: url });
      this.held = [{ id: row.id, adjusted: photo.adjusted ?? undefined, url, image }, ...this.held].slice(
        0,
        HELD_MAX,
      );
      await new Promise((done) => (image.onload = image.onerror = done));
    }
  }
}

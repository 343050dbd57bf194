/** Chooses the picture of a photo for the slideshow: the original if it is available, otherwise the large preview. */
import type { Backend } from '../backend/backend';
import type { Ledger, Photo, Row } from '../backend/types';
import { browserShows } from './facts';

/** Larger originals would take too long to load. */
const ORIGINAL_BYTES_MAX = 40_000_000;

export interface Shown {
  row: Row;
  /** The URL of the picture. For a video, its first picture. */
  picture: string;
  alt: string;
}

/** Without a record, the preview is used. */
export async function slideOf(row: Row, backend: Backend, ledger: Ledger | null): Promise<Shown> {
  const preview = backend.thumbnailUrl(row.id, 1080, row.adjusted);
  const photo = await backend.photo(row.id).catch(() => null);
  const whole = photo?.adjusted ? backend.pictureUrl(row.id, photo.adjusted) : backend.originalUrl(row.id);
  const picture = photo && atHand(photo, ledger) ? whole : preview;
  return { row, picture, alt: photo?.caption || (photo?.name ?? '') };
}

function atHand(photo: Photo, ledger: Ledger | null): boolean {
  const { kind, mime, size, replicas } = photo;
  return (
    kind === 'photo' &&
    browserShows(mime) &&
    size <= ORIGINAL_BYTES_MAX &&
    replicas.some(({ device }) => device === ledger?.device.id)
  );
}

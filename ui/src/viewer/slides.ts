/** Chooses the picture of a photo for the slideshow: a sharp one if the original is here, otherwise the preview. */
import type { Backend } from '../backend/backend';
import type { Ledger, Photo, Row } from '../backend/types';
import { browserShows } from './facts';
import { screenUrl } from './screen';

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
  const isHere = photo?.replicas.some(({ device }) => device === ledger?.device.id);
  const picture = (photo && isHere && sharp(photo, backend)) || preview;
  return { row, picture, alt: photo?.caption || (photo?.name ?? '') };
}

function sharp(photo: Photo, backend: Backend): string | null {
  const isShown = photo.kind === 'photo' && browserShows(photo.mime) && photo.size <= ORIGINAL_BYTES_MAX;
  return screenUrl(photo, backend) ?? (isShown ? backend.originalUrl(photo.id) : null);
}

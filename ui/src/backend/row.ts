import type { Card, Photo, Row } from './types';

/** Stands for a month or day where photos have only the time of their file. */
export const UNDATED = 'undated';

/** Finds the photos of the timeline. */
export const TIMELINE_QUERY = '-is:archived -is:file';

/** Converts a photo for the grid. A photo of unknown size becomes a square. */
export function rowOf(photo: Card | Photo): Row {
  const ratio = photo.width > 0 && photo.height > 0 ? photo.width / photo.height : 1;
  const { id, taken_at, taken_precision, thumbhash, kind, favorite, rating, state, badges, adjusted } = photo;
  const motion = photo.motion ?? undefined;
  return {
    id,
    taken_at,
    taken_precision,
    thumbhash,
    kind,
    favorite,
    rating,
    state,
    ratio,
    badges,
    motion,
    adjusted,
    undated: photo.undated,
    duration_ms: 'duration_ms' in photo ? photo.duration_ms : undefined,
  };
}

/** A sample of a selection, and where its photos were taken. */
import type { Backend } from '../backend/backend';
import type { Bounds, Photo, PhotoSelection } from '../backend/types';

/** Maximum number of records to read. */
const ASKED_MAX = 8;

/** The records of some photos of a selection. */
export async function sample(backend: Backend, which: PhotoSelection): Promise<Photo[]> {
  const ids =
    'ids' in which
      ? spread(which.ids)
      : (await backend.search(which.query, { limit: ASKED_MAX })).photos.map(({ id }) => id);
  const except = 'ids' in which ? [] : (which.except ?? []);
  return Promise.all(ids.filter((id) => !except.includes(id)).map((id) => backend.photo(id)));
}

/** A box for each photo of a sample that has a position. */
export async function sampleBounds(backend: Backend, which: PhotoSelection): Promise<Bounds[]> {
  return (await sample(backend, which)).flatMap(({ position }) => {
    const [lat, lon] = position ?? [];
    return lat === undefined || lon === undefined ? [] : [[lat, lon, lat, lon] as Bounds];
  });
}

/** A sample that is evenly spread from the first to the last. */
function spread(ids: readonly string[]): string[] {
  const step = Math.max(1, ids.length / ASKED_MAX);
  return ids.filter((_, index) => Math.floor(index / step) !== Math.floor((index - 1) / step));
}

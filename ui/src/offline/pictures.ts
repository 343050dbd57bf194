/** The previews in the copy: which are wanted, which have to go, and fetching the others within the chosen size. */
import { previewPath } from '../backend/previews.svelte';
import { UNDATED } from '../backend/row';
import type { Row } from '../backend/types';
import { isMonth, keyOfAlbum, keyOfMonth, type Part, type Progress } from './lists';
import { cacheOfPicture, PICTURES_CACHES } from './names';

/** The newest months with photos, whose large previews are kept. */
const RECENT_MONTHS = 3;

/** What a browser needs for an entry besides the picture: its address, headers and index. */
const ENTRY_BYTES = 1500;
const USUAL_BYTES = { small: 12_000, large: 130_000 };

/** A browser opens six connections, and the person's own requests need some. */
const PARALLEL = 4;

/** The request under which a preview is stored has its size, so that listing a cache gives the sizes. */
const BYTES_HEADER = 'kinfolio-bytes';

/** The bytes of each stored preview, by its path. */
export type Stored = Map<string, number>;

const sizeOf = (path: string) => (path.includes('size=256') ? 'small' : 'large');

/** The paths of all previews that the copy should have, the most important first. `parts` begins with the newest month. */
export function wantedPictures(parts: ReadonlyMap<string, Part>, albums: readonly string[]): string[] {
  const all = [...parts.values()].flatMap(({ rows }) => rows);
  const months = [...parts].filter(([key]) => isMonth(key) && key !== keyOfMonth(UNDATED));
  const covers = new Set([...parts.values()].map(({ overview }) => overview?.cover?.id));
  const large = [
    ...albums.flatMap((name) => parts.get(keyOfAlbum(name))?.rows ?? []),
    ...all.filter(({ id, favorite }) => favorite || covers.has(id)),
    ...months.slice(0, RECENT_MONTHS).flatMap(([, { rows }]) => rows),
  ];
  const paths = (rows: Row[], size: 256 | 1080) =>
    rows.filter(({ kind }) => kind !== 'file').map(({ id, adjusted }) => previewPath(id, size, adjusted));
  return [...new Set([...paths(all, 256), ...paths(large, 1080)])];
}

/** The stored previews that are not wanted any more, or whose room more important ones need. */
export function surplus(wanted: readonly string[], stored: Stored, room: number): string[] {
  const kept = new Set<string>();
  let bytes = 0;
  for (const path of wanted) {
    bytes += stored.get(path) ?? USUAL_BYTES[sizeOf(path)];
    if (bytes > room) break;
    kept.add(path);
  }
  return [...stored.keys()].filter((path) => !kept.has(path));
}

export async function listPictures(): Promise<Stored> {
  const stored: Stored = new Map();
  for (const name of PICTURES_CACHES) {
    for (const { url, headers } of await (await caches.open(name)).keys()) {
      const { pathname, search } = new URL(url);
      stored.set(pathname + search, Number(headers.get(BYTES_HEADER)));
    }
  }
  return stored;
}

export async function dropPictures(paths: readonly string[], stored: Stored): Promise<void> {
  for (const path of paths) {
    await (await caches.open(cacheOfPicture(path))).delete(path, { ignoreVary: true });
    stored.delete(path);
  }
}

export const bytesOf = (stored: Stored): number =>
  [...stored.values()].reduce((sum, bytes) => sum + bytes, 0);

export const isStorageFull = (error: unknown): boolean =>
  error instanceof DOMException && error.name === 'QuotaExceededError';

/**
 * Fetches the missing previews in their order until `room` or the browser's storage is full. `onprogress` gets the bytes
 * of all previews. Throws if the PC stops answering, but only after all requests have ended.
 */
export async function fetchPictures(
  wanted: readonly string[],
  stored: Stored,
  room: number,
  signal: AbortSignal,
  onprogress: (progress: Omit<Progress, 'finishedFor'>) => void,
): Promise<void> {
  const queue = wanted.filter((path) => !stored.has(path));
  const missing = { small: 0, large: 0 };
  for (const path of queue) missing[sizeOf(path)] += 1;
  let bytes = bytesOf(stored);
  let limit: Progress['limit'] = null;
  const report = () => onprogress({ bytes, missing: { ...missing }, limit });

  async function fetchOne(path: string): Promise<void> {
    const response = await fetch(path, { signal, cache: 'no-store', priority: 'low' });
    // A photo without a preview, such as a damaged one, must not keep the others from being stored.
    if (!response.ok) return;
    const picture = await response.blob();
    const needed = picture.size + ENTRY_BYTES;
    if (bytes + needed > room) limit ??= 'size';
    if (limit) return;
    bytes += needed;
    try {
      const key = new Request(new URL(path, location.href), { headers: { [BYTES_HEADER]: String(needed) } });
      const value = new Response(picture, { headers: { 'content-type': picture.type } });
      await (await caches.open(cacheOfPicture(path))).put(key, value);
      stored.set(path, needed);
      missing[sizeOf(path)] -= 1;
    } catch (error) {
      bytes -= needed;
      if (!isStorageFull(error)) throw error;
      limit = 'storage';
    }
  }

  const next = queue.values();
  async function work(): Promise<void> {
    for (const path of next) {
      if (limit) return;
      await fetchOne(path);
      report();
    }
  }

  report();
  const ends = await Promise.allSettled(Array.from({ length: PARALLEL }, work));
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
}

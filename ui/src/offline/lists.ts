/** The lists in the copy: the rows of each month and each album, and the contents that name them. */
import type { Album, AlbumOverview, MonthDays, Row, Timeline } from '../backend/types';
import { LISTS_CACHE } from './names';

/** A month or an album. */
export interface Part {
  rows: Row[];
  /** Of a month. */
  days?: MonthDays['days'];
  /** Of an album. */
  overview?: AlbumOverview;
}

/** What the copy has. */
export interface Contents {
  /** The `ETag` of the PC's index. */
  tag: string;
  /** The tag of each part by its key: the months from the newest on, and then the albums. */
  parts: [key: string, tag: string][];
  timeline: Timeline;
  albums: Album[];
}

/** How far the previews are stored. */
export interface Progress {
  /** Names the lists and choices that these numbers are about. Empty while previews are still being fetched. */
  finishedFor: string;
  /** All that is stored. */
  bytes: number;
  /** The previews that should be there and are not. */
  missing: { small: number; large: number };
  /** What has ended the fetching early: the chosen size, or the browser's storage. */
  limit: 'size' | 'storage' | null;
}

const CONTENTS = 'contents';
const PROGRESS = 'progress';

export const keyOfMonth = (month: string): string => `month/${month}`;
export const keyOfAlbum = (name: string): string => `album/${name}`;
export const isMonth = (key: string): boolean => key.startsWith(keyOfMonth(''));

/** In the query, so that a name such as `..` stays as it is. */
const pathOf = (key: string) => `/offline-list?${encodeURIComponent(key)}`;

async function readList<T>(key: string): Promise<T | null> {
  const stored = await caches.match(pathOf(key), { cacheName: LISTS_CACHE });
  return stored ? ((await stored.json()) as T) : null;
}

async function writeList(key: string, value: unknown): Promise<void> {
  const cache = await caches.open(LISTS_CACHE);
  await cache.put(pathOf(key), new Response(JSON.stringify(value)));
}

export const readContents = () => readList<Contents>(CONTENTS);
export const readPart = (key: string) => readList<Part>(key);
export const readProgress = () => readList<Progress>(PROGRESS);
export const writeProgress = (progress: Progress) => writeList(PROGRESS, progress);

/**
 * Replaces the contents and the changed parts. All old lists but the unchanged parts are deleted first. So a full
 * storage can leave the copy without lists, but never with an old one that names a hidden photo.
 */
export async function replaceLists(contents: Contents, changed: ReadonlyMap<string, Part>): Promise<void> {
  const cache = await caches.open(LISTS_CACHE);
  const unchanged = new Set(contents.parts.filter(([key]) => !changed.has(key)).map(([key]) => pathOf(key)));
  for (const request of await cache.keys()) {
    const { pathname, search } = new URL(request.url);
    if (!unchanged.has(pathname + search)) await cache.delete(request);
  }
  for (const [key, part] of changed) await writeList(key, part);
  await writeList(CONTENTS, contents);
}

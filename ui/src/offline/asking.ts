/**
 * Asks a PC for the lists of the copy. These requests do not go through the app's client, which answers from the copy,
 * and which sends the key for hidden photos while those are unlocked.
 */
import { rowOf, UNDATED } from '../backend/row';
import type {
  Album,
  AlbumOverview,
  Month,
  MonthDays,
  OfflineIndex,
  Row,
  SearchResults,
  Timeline,
} from '../backend/types';
import { keyOfAlbum, keyOfMonth, type Contents, type Part } from './lists';

/** A PC that sleeps does not refuse a connection, so a request to it would wait for minutes. */
const REACH_MS = 6000;
const ANSWER_MS = 60_000;
const ALBUM_PAGE = 1000;

/** Whole photos, as in the timeline. */
const WHOLE = 'group=true&dated=true';

/** The lists that differ from those in the copy. */
export interface Changes {
  contents: Contents;
  changed: Map<string, Part>;
}

/** The PC does not know this phone, or this browser's session has ended. */
export class Refused extends Error {}

/** The PC has answered with an error. */
class Failed extends Error {}

async function get<T>(path: string, waitMs = ANSWER_MS): Promise<T> {
  const response = await fetch(`/api/v1/${path}`, { cache: 'no-store', signal: AbortSignal.timeout(waitMs) });
  // The port for phones answers 404 to a browser that has no cookie.
  if (response.status === 401 || (response.status === 404 && path.startsWith('timeline?')))
    throw new Refused();
  if (!response.ok) throw new Failed(`${path}: ${response.status}`);
  return (await response.json()) as T;
}

/** The months. A PC answers this quickly, so it also tells whether a PC is there. */
export const askTimeline = () => get<Timeline>(`timeline?${WHOLE}`, REACH_MS);

/** The PC's index with its tag, unless it has the tag `known`. */
export async function askIndex(known?: string): Promise<'same' | 'failed' | [OfflineIndex, string]> {
  const response = await fetch('/api/v1/offline', {
    cache: 'no-store',
    headers: known === undefined ? {} : { 'if-none-match': known },
    signal: AbortSignal.timeout(ANSWER_MS),
  });
  if (response.status === 304) return 'same';
  if (response.status === 401) throw new Refused();
  if (!response.ok) return 'failed';
  return [(await response.json()) as OfflineIndex, response.headers.get('etag') ?? ''];
}

/** The parts whose tags have changed. If one changes again meanwhile, it has an old tag and is fetched next time. */
export async function askChanges(
  index: OfflineIndex,
  tag: string,
  before: Contents | null,
): Promise<Changes> {
  const known = new Map(before?.parts);
  const all = [
    ...index.months.map(({ name, tag }) => ({ key: keyOfMonth(name), tag, ask: () => askMonth(name) })),
    ...index.albums.map(({ name, tag }) => ({ key: keyOfAlbum(name), tag, ask: () => askAlbum(name) })),
  ];
  const changed = new Map<string, Part>();
  for (const part of all) {
    if (known.get(part.key) !== part.tag) changed.set(part.key, await part.ask());
  }
  const { albums } = await get<{ albums: Album[] }>('albums?group=true&periods=true');
  const parts = all.map(({ key, tag }): [string, string] => [key, tag]);
  return { contents: { tag, parts, timeline: await askTimeline(), albums }, changed };
}

async function askMonth(month: string): Promise<Part> {
  if (month === UNDATED) return { rows: (await get<Month>('timeline/undated?group=true')).rows };
  const [{ rows }, { days }] = await Promise.all([
    get<Month>(`timeline/${month}?${WHOLE}&stacks=true`),
    get<MonthDays>(`timeline/${month}/days?${WHOLE}`),
  ]);
  return { rows, days };
}

async function askAlbum(name: string): Promise<Part> {
  const album = `albums/${encodeURIComponent(name)}`;
  const rows: Row[] = [];
  try {
    for (let from: string | null | undefined = '0'; from;) {
      const page: SearchResults = await get(`${album}/photos?from=${from}&limit=${ALBUM_PAGE}`);
      rows.push(...page.photos.map(rowOf));
      from = page.next;
    }
    return { rows, overview: await get<AlbumOverview>(`${album}/overview`) };
  } catch (error) {
    // An album that the PC cannot list must not keep a hidden photo in the other lists. It stays empty until it changes.
    if (error instanceof Failed) return { rows: [] };
    throw error;
  }
}

/** The ids of all photos in the timeline. */
export async function askShownIds({ months }: Timeline): Promise<Set<string>> {
  const ids = new Set<string>();
  for (const path of [...months.map(({ month }) => `${month}?${WHOLE}`), 'undated?group=true']) {
    for (const { id } of (await get<Month>(`timeline/${path}`)).rows) ids.add(id);
  }
  return ids;
}

/** Answers the app's requests from the copy, as a PC would. So the timeline, albums and the viewer need no second code. */
import { previewPath } from '../backend/previews.svelte';
import { TIMELINE_QUERY, UNDATED } from '../backend/row';
import type { Card, Row, SearchResults } from '../backend/types';
import { queryOf } from '../navigation/pages';
import { isMonth, keyOfAlbum, keyOfMonth, readPart, type Contents } from './lists';
import { storedPicture } from './names';

/** The parameters of a request. */
export interface Asked {
  path?: Record<string, unknown>;
  query?: Record<string, unknown>;
}

/** The answer to a `GET` of this route. Undefined if only a PC has it. */
export async function answerFromCopy(
  route: string,
  asked: Asked,
  contents: Contents,
): Promise<Response | undefined> {
  if (route === '/api/v1/photos/{id}/export') return pictureToSend(String(asked.path?.['id']), contents);
  const body = await listFromCopy(route, asked, contents);
  return body && new Response(JSON.stringify(body), { headers: { 'content-type': 'application/json' } });
}

async function listFromCopy(
  route: string,
  { path = {}, query = {} }: Asked,
  contents: Contents,
): Promise<object | undefined> {
  const from = Number(query['from'] ?? query['cursor'] ?? 0);
  const end = from + Number(query['limit'] ?? Infinity);
  const month = () => readPart(keyOfMonth(String(path['month'] ?? UNDATED)));
  const album = (name = path['name']) => readPart(keyOfAlbum(String(name)));
  switch (route) {
    case '/api/v1/timeline':
      return contents.timeline;
    case '/api/v1/timeline/{month}':
    case '/api/v1/timeline/undated':
      return { rows: (await month())?.rows.slice(from, end) ?? [] };
    case '/api/v1/timeline/{month}/days':
      return { days: (await month())?.days ?? [] };
    case '/api/v1/albums':
      return { albums: contents.albums };
    // The app loads the albums and the tags together.
    case '/api/v1/tags':
      return { tags: [] };
    case '/api/v1/albums/{name}/overview': {
      const { overview, rows = [] } = (await album()) ?? {};
      return overview ?? { count: rows.length, cover: rows[0] && cardOf(rows[0]) };
    }
    case '/api/v1/albums/{name}/photos':
      return pageOf((await album())?.rows ?? [], from, end);
    case '/api/v1/highlights':
      // Only a PC can choose the best photos. An album plays all, and the cover of a month is then any of its photos.
      if (query['album'] !== undefined) return pageOf((await album(query['album']))?.rows ?? [], 0, Infinity);
      return query['count'] === 1 ? pageOf([], 0, 0) : undefined;
    case '/api/v1/search': {
      const rows = query['guesses'] ? undefined : await foundBy(query['q'], contents);
      return rows && pageOf(rows, from, end);
    }
    default:
      return undefined;
  }
}

/** The copy knows the queries of its own pages: for the favourites, and for *Select all*. */
async function foundBy(query: unknown, { parts, albums }: Contents): Promise<Row[] | undefined> {
  const months = parts.map(([key]) => key).filter(isMonth);
  if (query === 'is:favorite') return rowsOf(months, ({ favorite }) => favorite);
  if (query === TIMELINE_QUERY) return rowsOf(months, () => true);
  const album = albums.find(
    (one) => query === one.query || query === queryOf({ name: 'album', label: one.name }),
  );
  return album && rowsOf([keyOfAlbum(album.name)], () => true);
}

export async function rowFromCopy(id: string, { parts }: Contents): Promise<Row | undefined> {
  return (
    await rowsOf(
      parts.map(([key]) => key),
      (row) => row.id === id,
    )
  )[0];
}

async function rowsOf(keys: readonly string[], isWanted: (row: Row) => boolean): Promise<Row[]> {
  const parts = await Promise.all(
    keys.map(async (key) => (await readPart(key))?.rows.filter(isWanted) ?? []),
  );
  return parts.flat();
}

/** The app reads only the ratio from the width and the height. */
function cardOf(row: Row): Card {
  return { ...row, name: '', tags: [], width: Math.round(row.ratio * 1000), height: 1000 };
}

function pageOf(rows: readonly Row[], from: number, end: number): SearchResults {
  const next = end < rows.length ? String(end) : null;
  return { total: rows.length, photos: rows.slice(from, end).map(cardOf), next, took_ms: 0, height: 0 };
}

/** The best stored preview of a photo, as a file. Previews have no metadata. */
async function pictureToSend(id: string, contents: Contents): Promise<Response | undefined> {
  const row = await rowFromCopy(id, contents);
  if (!row || row.kind === 'video') return undefined;
  const picture = await storedPicture(previewPath(id, 1080, row.adjusted), true);
  const name = `${row.taken_at.slice(0, 10)}-${id.slice(0, 8)}.jpg`;
  const headers = {
    'content-type': 'image/jpeg',
    'content-disposition': `attachment; filename*=UTF-8''${name}`,
  };
  return picture && new Response(picture.body, { headers });
}

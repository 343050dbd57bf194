/**
 * Brings the copy up to date. What has to go is dropped before anything is stored, so that a photo that was hidden is
 * gone even if the storage is full, or if the person leaves the Wi-Fi a moment later.
 */
import { UNDATED } from '../backend/row';
import type { Changes } from './asking';
import {
  keyOfAlbum,
  keyOfMonth,
  readPart,
  replaceLists,
  writeProgress,
  type Contents,
  type Part,
  type Progress,
} from './lists';
import {
  dropPictures,
  fetchPictures,
  isStorageFull,
  listPictures,
  surplus,
  wantedPictures,
  type Stored,
} from './pictures';
import type { Choices } from './registration';

/** The room for the app's own files. With the code that Chromium compiles from them, they take about 3 MB. */
const APP_BYTES = 5_000_000;

/** When the browser's storage is full, this many previews make room for the lists. */
const MAKE_ROOM = 200;

/** The previews that are to be fetched. */
export interface Plan {
  wanted: string[];
  stored: Stored;
  /** The bytes of the app and the lists. */
  otherBytes: number;
  /** The bytes that are left for previews. */
  room: number;
}

/** All parts in their order. A part that the browser has lost is empty. */
async function partsOf({ contents, changed }: Changes): Promise<Map<string, Part>> {
  const parts = new Map<string, Part>();
  for (const [key] of contents.parts)
    parts.set(key, changed.get(key) ?? (await readPart(key)) ?? { rows: [] });
  return parts;
}

/** Drops the previews that have to go, and then replaces the lists. */
export async function applyChanges(changes: Changes, choices: Choices): Promise<Plan> {
  const parts = await partsOf(changes);
  const listBytes = [...parts.values()].reduce((sum, part) => sum + JSON.stringify(part).length, 0);
  const otherBytes = APP_BYTES + listBytes;
  const room = choices.bytes - otherBytes;
  const wanted = wantedPictures(parts, choices.albums);
  const stored = await listPictures();
  await dropPictures(surplus(wanted, stored, room), stored);
  await withRoom(() => replaceLists(changes.contents, changes.changed), wanted, stored);
  return { wanted, stored, otherBytes, room };
}

/** Writes lists. While the storage is full, the least important previews make room for them. */
async function withRoom(
  write: () => Promise<void>,
  wanted: readonly string[],
  stored: Stored,
): Promise<void> {
  for (;;) {
    try {
      return await write();
    } catch (error) {
      if (!isStorageFull(error) || stored.size === 0) throw error;
      await dropPictures(wanted.filter((path) => stored.has(path)).slice(-MAKE_ROOM), stored);
    }
  }
}

/** Fetches the missing previews, and records that as finished for `name`. */
export async function fill(
  { wanted, stored, otherBytes, room }: Plan,
  name: string,
  signal: AbortSignal,
  onprogress: (progress: Progress) => void,
): Promise<void> {
  let progress: Progress = {
    finishedFor: '',
    bytes: otherBytes,
    missing: { small: 0, large: 0 },
    limit: null,
  };
  await fetchPictures(wanted, stored, room, signal, (now) => {
    progress = { ...now, finishedFor: '', bytes: otherBytes + now.bytes };
    onprogress(progress);
  });
  signal.throwIfAborted();
  const finished = { ...progress, finishedFor: name };
  // Without this record, the next contact only looks through the previews again.
  await writeProgress(finished).catch(() => undefined);
  onprogress(finished);
}

/**
 * The copy without the photos that the PC no longer shows. A PC that fails to make its index must not leave a hidden
 * photo on the phone. Nothing is added. The changed parts lose their tags, so that the next index replaces them.
 */
export async function limitedTo(shown: ReadonlySet<string>, before: Contents): Promise<Changes> {
  const parts = await partsOf({ contents: before, changed: new Map() });
  const changed = new Map<string, Part>();
  for (const [key, { rows }] of parts) {
    // The stacks may be named after a photo that goes.
    const left = rows.filter(({ id }) => shown.has(id)).map((row) => ({ ...row, burst: undefined }));
    if (left.length < rows.length) changed.set(key, { rows: left });
  }
  const countOf = (key: string) => (changed.get(key) ?? parts.get(key))?.rows.length ?? 0;
  const months = before.timeline.months
    .map(({ month }) => ({ month, count: countOf(keyOfMonth(month)) }))
    .filter(({ count }) => count > 0);
  const total = months.reduce((sum, { count }) => sum + count, 0);
  const albums = before.albums
    .map((album) => {
      const key = keyOfAlbum(album.name);
      return changed.has(key) ? { ...album, count: countOf(key), cover: undefined } : album;
    })
    .filter(({ name, count }) => count > 0 || !changed.has(keyOfAlbum(name)));
  const contents: Contents = {
    tag: changed.size > 0 ? '""' : before.tag,
    parts: before.parts.map(([key, tag]) => [key, changed.has(key) ? '' : tag]),
    timeline: { ...before.timeline, months, total, undated: countOf(keyOfMonth(UNDATED)) },
    albums,
  };
  return { contents, changed };
}

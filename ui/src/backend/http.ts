/**
 * The HTTP client of the desktop and web backends. `npm run generate` takes the paths and types from openapi.json. The
 * routes are the same through `kinfolio://` and over the network.
 */
import createClient from 'openapi-fetch';
import type { paths } from '../generated/api';
import { t, texts, type LibraryMessage } from '../i18n/i18n';
import { access } from './access';
import { albums, links, tv } from './albums';
import { BackendError, isAbort, messageOf } from './backend';
import { withConsent } from './consent.svelte';
import { rowOf, UNDATED } from './row';
import { arrivals } from './arrivals';
import { backup } from './backup';
import { changedFiles } from './changed-files';
import { welcome } from './welcome';
import { addKey, withKey } from './hidden';
import { inPlace } from './in-place';
import { people } from './people';
import { shownPreview } from './previews.svelte';
import { streets } from './streets';
import type {
  AboutUpload,
  Bounds,
  Change,
  Counted,
  DeviceChange,
  TransfersChange,
  EditState,
  FaceDecision,
  FileFormat,
  HighlightsWanted,
  HouseholdSettingsChange,
  InvitationOptions,
  LabelList,
  OwnField,
  OwnPlaceBody,
  PhotoSelection,
  SavedSearch,
  SearchOptions,
  SearchPage,
  SearchResults,
  TidyBody,
} from './types';

export const api = createClient<paths>({ baseUrl: new URL('/', document.baseURI).href, fetch: answered });
api.use(addKey);

/** Files that belong together are one photo in the UI: a Live Photo and its video, a RAW file and its JPEG. */
const group = true;

/** Undated photos and other files are in no month. */
const dated = true;

/** The calls that components use. `token` is the API token, for those that throw `token_needed_again` without it. */
export class HttpClient {
  timeline = () => data(api.GET('/api/v1/timeline', { params: { query: { group, dated } } }));

  /** Up to `limit` rows of a month, newest first, after skipping `from`. */
  month = (month: string, from: number, limit: number) =>
    month === UNDATED
      ? data(api.GET('/api/v1/timeline/undated', { params: { query: { from, limit, group } } }))
      : data(
          api.GET('/api/v1/timeline/{month}', {
            params: { path: { month }, query: { from, limit, group, dated, stacks: true } },
          }),
        );

  /** The days of the same rows that have one typical place. */
  days = async (month: string, from: number, limit: number) => {
    const params = { path: { month }, query: { from, limit, group, dated } };
    return (await data(api.GET('/api/v1/timeline/{month}/days', { params }))).days;
  };

  photo = (id: string) => data(api.GET('/api/v1/photos/{id}', at({ id })));

  thumbnailUrl = (...preview: Parameters<typeof shownPreview>) => withKey(shownPreview(...preview));

  originalUrl = (id: string) => withKey(`/api/v1/photos/${id}/original`);

  /** The photo as JPEG, for edited ones and for originals that browsers do not show. Without a size, for zooming. */
  pictureUrl = (id: string, adjusted?: string | null, size?: number) =>
    withKey(`/api/v1/photos/${id}/picture?adjust=${adjusted ?? 'none'}${size ? `&size=${size}` : ''}`);

  /** The address of a ZIP with these photos. */
  prepareZip = async (which: PhotoSelection, files: FileFormat, name: string) =>
    withKey((await data(api.POST('/api/v1/downloads', { body: { ...which, group, files, name } }))).url);

  /** The file that an export in this format writes. */
  exported = async (id: string, query: FileFormat, signal?: AbortSignal): Promise<File> => {
    const options = {
      params: { path: { id }, query: { ...query, size: query.size ?? undefined } },
      signal,
      parseAs: 'stream',
    } as const;
    const { response } = await api.GET('/api/v1/photos/{id}/export', options);
    const [, name = id] =
      /filename\*=UTF-8''(.+)$/.exec(response.headers.get('content-disposition') ?? '') ?? [];
    const bytes = await response.blob();
    return new File([bytes], decodeURIComponent(name), { type: bytes.type });
  };

  /** The tone that improves a photo. This changes nothing. */
  improvement = (id: string) => data(api.GET('/api/v1/photos/{id}/improvement', at({ id })));
  restoration = (id: string) => data(api.GET('/api/v1/photos/{id}/restoration', at({ id })));

  /** The short video inside the file of a motion photo. */
  motionUrl = (id: string) => withKey(`/api/v1/photos/${id}/motion`);

  /** A version of a video that every browser plays, also of the one inside a photo. */
  videoUrl = (id: string) => withKey(`/api/v1/photos/${id}/video`);

  /**
   * Converts a video for browsers. Resolves once its beginning can be played, with `ready` if it is finished. Throws
   * the reason if it cannot be converted.
   */
  prepareVideo = (id: string) => data(api.POST('/api/v1/photos/{id}/video', at({ id })));
  /** Whether browsers play the sound of a video's original. */
  videoSound = async (id: string) => (await data(api.GET('/api/v1/photos/{id}/sound', at({ id })))).sound;

  /**
   * The whole original, downloaded from another device if needed. `onProgress` gets the finished share. Throws
   * `original_unreachable` if no device that has it is online.
   */
  original = async (id: string, signal: AbortSignal, onProgress: (share: number) => void) => {
    const options = { ...at({ id }), signal, parseAs: 'stream' } as const;
    return whole((await api.GET('/api/v1/photos/{id}/original', options)).response, onProgress);
  };

  search = async (
    q: string,
    { limit, cursor, sort = 'newest', forms = false, guesses, archived, zone, signal }: SearchOptions,
  ): Promise<SearchPage> => {
    const query = { q, limit, sort, cursor: cursor ?? undefined, group, forms, guesses, archived, zone };
    return pageOf(await data(api.GET('/api/v1/search', { params: { query }, signal })));
  };

  /** The best photos of a search, an album or a proposal. `total` is the number of all its photos. */
  highlights = async (query: HighlightsWanted) =>
    pageOf(await data(api.GET('/api/v1/highlights', { params: { query } })));

  /** Completions for the start of a word, the most frequent first. */
  suggestions = async (q: string, signal: AbortSignal) =>
    (await data(api.GET('/api/v1/suggestions', { params: { query: { q } }, signal }))).suggestions;

  searches = async () => (await data(api.GET('/api/v1/searches'))).searches;
  saveSearch = (search: SavedSearch) => state(api.POST('/api/v1/searches', { body: search }));
  forgetSearch = (name: string) => state(api.DELETE('/api/v1/searches/{name}', at({ name })));

  /** The photos within the bounds, clustered for a web map zoom from 0 to 20. */
  map = (bounds: Bounds, zoom: number, signal: AbortSignal) =>
    data(api.GET('/api/v1/map', { params: { query: { bbox: bounds.join(), zoom, group } }, signal }));

  edit = (id: string, change: Change) =>
    withConsent(change, (share) => {
      const params = { path: { id }, query: { group, share } };
      return data(api.PATCH('/api/v1/photos/{id}', { params, body: change }));
    });

  /** Sets a caption, also on the links that show the photo. The user must have been told that visitors read it. */
  shareCaption = (id: string, caption: string) => {
    const params = { path: { id }, query: { group, share: 'yes' } } as const;
    return data(api.PATCH('/api/v1/photos/{id}', { params, body: { caption } }));
  };

  /**
   * Changes any number of photos, up to 100,000 all or none. One undo reverts it. Only a change that separates files
   * does not apply to all files of a photo.
   */
  editMany = (which: PhotoSelection, change: Change) =>
    withConsent(change, (share) => {
      const body = { ...which, group: change.separate === undefined, change };
      return data(api.POST('/api/v1/edits', { params: { query: { share } }, body }));
    });

  /** Moves the capture times of photos by the same amount. One undo reverts it. */
  shift = (which: PhotoSelection, seconds: number) =>
    data(api.POST('/api/v1/shift', { body: { ...which, group, seconds } }));

  /** Rotates photos clockwise by a multiple of 90 degrees. One undo reverts it. */
  rotate = (which: PhotoSelection, degrees: number) =>
    data(api.POST('/api/v1/rotate', { body: { ...which, group, degrees } }));

  /**
   * Deletes the originals of photos in the trash on all devices. Photos in `last_copies` are deleted even without
   * another known copy.
   */
  purge = (which: PhotoSelection, last_copies: string[]) =>
    data(api.POST('/api/v1/purge', { body: { ...which, group, last_copies } }));

  /** Groups of photos that look alike, the largest first. */
  alike = (skip: number, limit: number) =>
    data(api.GET('/api/v1/alike', { params: { query: { skip, limit, group, archived: false } } }));

  /** Merges the tags, albums, people and rating of `others` into `keep`, and moves `others` to the trash. */
  keepBest = (keep: string, others: string[]) =>
    data(api.POST('/api/v1/alike/keep', { body: { keep, others, group } }));

  /** The cards of Tidy up that have proposals. */
  proposals = async (query: paths['/api/v1/tidy']['get']['parameters']['query']) =>
    (await data(api.GET('/api/v1/tidy', { params: { query } }))).cards;

  /** A proposed trip with other days, or joined with another one. */
  correctedTrip = (query: paths['/api/v1/tidy/trip']['get']['parameters']['query'], signal: AbortSignal) =>
    data(api.GET('/api/v1/tidy/trip', { params: { query }, signal }));

  /** One undo reverts it. Throws `proposals_changed` if they are no longer those that were shown. */
  answerProposals = (body: TidyBody) => data(api.POST('/api/v1/tidy', { body }));

  /** The folders directly in one. Those that were imported are in the empty path. */
  folders = async (path: string) =>
    (await data(api.GET('/api/v1/folders', { params: { query: { path } } }))).folders;

  /** Names, merges, splits, rejects or hides faces. One undo reverts it. */
  decideFaces = (body: FaceDecision) => data(api.POST('/api/v1/face-decisions', { body }));

  /** Every edit of a photo, oldest first. */
  history = async (id: string) => (await data(api.GET('/api/v1/photos/{id}/history', at({ id })))).entries;

  /** Undoes this action, or else this device's last one, for the whole household. May throw `nothing_to_undo`. */
  undo = (action?: string) => data(api.POST('/api/v1/undo', { params: { query: { action } } }));

  /** Repeats what was undone last. Throws `nothing_to_redo` after any other action, or if that is not `action`. */
  redo = (action?: string) => data(api.POST('/api/v1/redo', { params: { query: { action } } }));

  /** A preview of an undo, with the number of photos whose original is gone. */
  undoing = (action?: string) => data(api.GET('/api/v1/undo', { params: { query: { action } } }));

  labels = async (list: LabelList) =>
    (
      (await data(api.GET(`/api/v1/${list}`, { params: { query: { group } } }))) as Record<
        LabelList,
        Counted[]
      >
    )[list];

  makeLabel = (list: LabelList, name: string) => data(api.POST(`/api/v1/${list}`, { body: { name } }));

  /** Merges the two labels if the new name exists already. */
  renameLabel = (list: LabelList, from: string, to: string) =>
    data(api.PATCH(`/api/v1/${list}/{name}`, { ...at({ name: from }), body: { name: to } }));

  removeLabel = (list: LabelList, name: string) => data(api.DELETE(`/api/v1/${list}/{name}`, at({ name })));

  placeTree = async () => (await data(api.GET('/api/v1/place-tree'))).places;
  placeOffers = async () => (await data(api.GET('/api/v1/place-offers'))).spots;

  placeReviews = async () => (await data(api.GET('/api/v1/place-reviews'))).albums;
  ownPlaces = async () => (await data(api.GET('/api/v1/own-places'))).places;

  /** Makes an own place, or changes the one with this name. */
  savePlace = (body: OwnPlaceBody, name?: string) =>
    name === undefined
      ? data(api.POST('/api/v1/own-places', { body }))
      : data(api.PATCH('/api/v1/own-places/{name}', { ...at({ name }), body }));

  removePlace = (name: string) => data(api.DELETE('/api/v1/own-places/{name}', at({ name })));
  cameras = async () => (await data(api.GET('/api/v1/cameras'))).cameras;
  fields = async () => (await data(api.GET('/api/v1/fields'))).fields;

  /** Undefined fields for which photos have values. */
  offeredFields = async () => (await data(api.GET('/api/v1/fields'))).offered ?? [];

  /** Creates a custom field, or changes the values that it accepts. */
  defineField = ({ name, type, choices }: OwnField, known: boolean) =>
    known
      ? state(api.PATCH('/api/v1/fields/{name}', { ...at({ name }), body: { type, choices } }))
      : state(api.POST('/api/v1/fields', { body: { name, type, choices } }));

  removeField = (name: string) => state(api.DELETE('/api/v1/fields/{name}', at({ name })));
  ledger = () => data(api.GET('/api/v1/ledger'));

  /** Lets work go on in spite of the battery or a metered network. */
  continueAnyway = (body: { on_battery?: boolean; metered?: boolean }) =>
    data(api.POST('/api/v1/power/continue', { body }));

  changeTransfers = (change: TransfersChange) => data(api.PATCH('/api/v1/transfers', { body: change }));

  /** Returns `pending` while too few devices are online to agree. The same applies to removing a device. */
  changeDevice = (id: string, change: DeviceChange) =>
    state(api.PATCH('/api/v1/devices/{id}', { ...at({ id }), body: change }));

  /** With `gone`, the removal does not wait for a majority. */
  removeDevice = (id: string, gone: boolean, stolen: boolean) =>
    data(api.DELETE('/api/v1/devices/{id}', { params: { path: { id }, query: { gone, stolen } } }));

  /** What is left to do after a device was stolen. */
  theftSteps = () => data(api.GET('/api/v1/household/theft'));
  closeTheft = () => data(api.DELETE('/api/v1/household/theft'));

  /** Continues without a majority that is lost for good. `household` is the name as the user typed it. */
  recover = (household: string) => data(api.POST('/api/v1/devices/recover', { body: { household } }));

  invite = ({ minutes, observer }: InvitationOptions, token?: string) =>
    data(
      api.POST('/api/v1/invitations', {
        body: { for_minutes: minutes, observer, confirm: true, nearby: true },
        headers: bearer(token),
      }),
    );

  invitations = () => data(api.GET('/api/v1/invitations'));

  /** Accepts the device that uses this invitation and shows these check words. */
  letIn = (id: string, check_words: string, token?: string) =>
    data(
      api.POST('/api/v1/invitations/{id}/let-in', {
        ...at({ id }),
        body: { check_words },
        headers: bearer(token),
      }),
    );

  /** Withdraws an invitation. A device that waits with it is rejected. */
  withdraw = (id: string) => data(api.DELETE('/api/v1/invitations/{id}', at({ id })));
  householdSettings = () => data(api.GET('/api/v1/household'));

  /** Returns `pending` while too few devices are online to agree. */
  changeHouseholdSettings = (change: HouseholdSettingsChange, token?: string) =>
    state(api.PATCH('/api/v1/household', { body: change, headers: bearer(token) }));

  /** Settles a conflict between devices in favour of the value that `edit` wrote. */
  decideSetting = (edit: string, token?: string) =>
    state(api.POST('/api/v1/household/conflicts', { body: { edit }, headers: bearer(token) }));

  /** Null if no bucket is set. */
  bucket = async () => (await data(api.GET('/api/v1/tasks'))).bucket ?? null;

  /** Desktop only. Throws `not_this_machine` in a browser. */
  recoveryKey = () => data(api.GET('/api/v1/household/recovery-key'));
  imports = async () => (await data(api.GET('/api/v1/imports'))).imports;
  importJob = (id: string) => data(api.GET('/api/v1/imports/{id}', at({ id })));
  cancelImport = (id: string) => data(api.DELETE('/api/v1/imports/{id}', at({ id })));
  exportJob = (id: string) => data(api.GET('/api/v1/exports/{id}', at({ id })));
  cancelExport = (id: string) => data(api.DELETE('/api/v1/exports/{id}', at({ id })));

  /** Desktop only, like the next two. All three return the folders that this device keeps up to date. */
  updatedFolders = async () => (await data(api.GET('/api/v1/exports/folders'))).folders;
  keepUpdated = async (path: string, template?: string) =>
    (await data(api.POST('/api/v1/exports/folders', { body: { path, template } }))).folders;
  stopUpdating = async (path: string) =>
    (await data(api.DELETE('/api/v1/exports/folders', { params: { query: { path } } }))).folders;

  /** A table of the photos for spreadsheets. `decimal_comma` writes `1,5;2` instead of `1.5,2`. */
  photoList = (which: PhotoSelection, decimal_comma: boolean) =>
    data<Blob>(
      api.POST('/api/v1/photo-list', { body: { ...which, group: true, decimal_comma }, parseAs: 'blob' }),
    );

  /** Which of the files with these paths are uploaded, and with which sidecars. */
  planUploads = (paths: string[], signal: AbortSignal) =>
    data(api.POST('/api/v1/upload-plan', { body: { paths }, signal }));

  /** How many of these new files are no new photos. */
  uploadCounts = (ids: string[]) => data(api.POST('/api/v1/upload-counts', { body: { ids } }));

  /** What the text files of an export say about the others. `lists` has them by their positions in `paths`. */
  uploadDetails = async (paths: string[], lists: ReadonlyMap<number, File>, signal: AbortSignal) => {
    const form = new FormData();
    form.append('file', new Blob([JSON.stringify({ paths })]), 'paths');
    for (const [position, list] of lists) form.append('file', list, String(position));
    const request = { body: { file: '' }, bodySerializer: () => form, signal };
    return (await data(api.POST('/api/v1/upload-details', request))).files;
  };

  /** Uploads one file. For the browser, which has no file paths. */
  upload = (file: File, { path, beside, import: batch }: AboutUpload, signal: AbortSignal) => {
    const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
    const modified = file.lastModified > 0 ? new Date(file.lastModified).toISOString() : undefined;
    const sizes = beside.length > 0 ? beside.map(({ size }) => size).join() : undefined;
    return data(
      api.POST('/api/v1/files', {
        params: { query: { name: path, import: batch, modified, zone, beside: sizes } },
        headers: { 'content-type': 'application/octet-stream' },
        // The generated type of a binary body is a text.
        body: '',
        bodySerializer: () => new Blob([...beside, file]),
        signal,
      }),
    );
  };

  /** Uploads ZIP files together, and starts the import of their photos. */
  importArchives = (files: readonly File[], signal: AbortSignal) => {
    const form = new FormData();
    for (const file of files) form.append('file', file, file.name);
    return data(api.POST('/api/v1/archives', { body: { file: '' }, bodySerializer: () => form, signal }));
  };

  readonly access = access;
  readonly albums = albums;
  readonly links = links;
  readonly tv = tv;
  readonly streets = streets;
  readonly arrivals = arrivals;
  readonly inPlace = inPlace;
  readonly changedFiles = changedFiles;
  readonly backup = backup;
  readonly welcome = welcome;
  readonly people = people;
}

export function pageOf(found: SearchResults): SearchPage {
  const { next = null, facets = null } = found;
  return { ...found, next, facets, photos: found.photos.map(rowOf) };
}

export const at = <T>(path: T) => ({ params: { path } });

export const bearer = (token?: string) => ({ authorization: token && `Bearer ${token}` });

/** The body of a response. `answered` has thrown the errors. */
export async function data<T>(call: Promise<{ data?: T }>): Promise<T> {
  return (await call).data as T;
}

/** Whether a change has been agreed on or is pending. */
export async function state(call: Promise<{ data?: { state: EditState } }>): Promise<EditState> {
  return (await data(call)).state;
}

/** Calls a route that is not in openapi.json: one of the window, or one that exists before there is a library. */
export async function request<T>(method: string, path: string, body?: unknown): Promise<T> {
  const call = api.request as unknown as (...of: unknown[]) => Promise<{ data: T }>;
  return (await call(method, path, { body })).data;
}

/** Throws the problem document as an error. */
async function answered(request: Request): Promise<Response> {
  let response: Response;
  try {
    response = await fetch(request);
  } catch (error) {
    if (isAbort(error)) throw error;
    // The browser's own message is technical and gives no reason.
    throw new BackendError('unreachable', t('app.unreachable'));
  }
  if (!response.ok) throw await problem(response);
  return response;
}

/** Reads a body in chunks. It ends early if the sending device goes offline. */
async function whole(response: Response, onProgress: (share: number) => void): Promise<Blob> {
  const type = response.headers.get('content-type') ?? '';
  const size = Number(response.headers.get('content-length'));
  const reader = response.body?.getReader();
  if (!reader) return response.blob();
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  let read = 0;
  try {
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      pieces.push(piece.value);
      read += piece.value.byteLength;
      if (size > 0) onProgress(Math.min(1, read / size));
    }
  } catch (error) {
    if (isAbort(error)) throw error;
    throw new BackendError('broken_off', messageOf(error));
  }
  if (read < size) throw new BackendError('broken_off', `${read} of ${size} bytes came`);
  return new Blob(pieces, { type });
}

/** Reads a problem document (RFC 9457). A gateway without its backend counts as unreachable. */
async function problem(response: Response): Promise<BackendError> {
  const { status } = response;
  const body: unknown = await response.json().catch(() => null);
  const fields = (typeof body === 'object' && body !== null ? body : {}) as Record<string, unknown>;
  const text = (key: string): string | undefined => {
    const value = fields[key];
    return typeof value === 'string' ? value : undefined;
  };
  const code =
    text('code') ?? (status === 401 ? 'unauthorized' : status >= 502 ? 'unreachable' : `http_${status}`);
  const plain = code === 'unreachable' ? t('app.unreachable') : `${status} ${response.statusText}`;
  const words = text('detail') ?? text('title') ?? plain;
  const message = texts.problem(code, fields['said'] as LibraryMessage | undefined, words);
  const at = fields['at'];
  return new BackendError(code, message, {
    status,
    ...(typeof at === 'number' ? { at } : {}),
    ...(text('device') ? { device: text('device') as string } : {}),
    restoring: fields['restoring'] === true,
    firstStart: fields['first_start'] === true,
  });
}

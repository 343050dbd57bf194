/** Imports from a browser: reads dropped files and uploads them one by one. */
import { codeOf, isAbort, messageOf, type Backend } from '../backend/backend';
import { t } from '../i18n/i18n';
import type { FileDetails, ImportJob, Rejected, Uploaded } from '../backend/types';
import { withSidecars, type FileWithSidecars } from './sidecars';

/** A file with its path in the dropped folder. `file` is null if the browser cannot open it. */
export interface Found {
  path: string;
  file: File | null;
}

/** Parallel uploads. Decoding on the library's computer is usually the bottleneck, not the network. */
const CONCURRENCY = 3;
/** After a request without a response, the delay starts with this and doubles up to the maximum. */
const AGAIN_FIRST_MS = 1000;
const AGAIN_MAX_MS = 10_000;
/** Maximum number of files with warnings in the result. */
const WARNED_MAX = 1000;
/** So many ids fit into one request. */
const IDS_MAX = 10_000;

/**
 * All dropped files, including those in folders. Call it during the drop event: the browser clears the list afterwards.
 */
export function collect(transfer: DataTransfer): Promise<Found[]> {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (entries.length === 0) return Promise.resolve(fromList(transfer.files));
  return Promise.all(entries.map((entry) => walk(entry))).then((lists) => lists.flat());
}

/** The files of a file input, with their paths if a folder was chosen. */
export function fromList(files: Iterable<File>): Found[] {
  return [...files].map((file) => ({ path: file.webkitRelativePath || file.name, file }));
}

/** Uploads files and reports every step as an import job. ZIP files become an import of their own, to `present`. */
export async function uploadAll(
  backend: Backend,
  id: string,
  found: readonly Found[],
  signal: AbortSignal,
  report: (job: ImportJob) => void,
  present: (job: ImportJob) => Promise<void>,
): Promise<void> {
  const began = performance.now();
  const job: ImportJob = {
    id,
    state: 'running',
    found: found.length,
    processed: 0,
    added: 0,
    duplicate: 0,
    trashed: 0,
    returned: 0,
    left: 0,
    rejected_count: 0,
    warned_count: 0,
    warned: [],
    rejected: [],
    bytes: 0,
    seconds: 0,
    current: null,
    error: null,
    paths: [],
    ids: [],
  };
  const tell = (change: Partial<ImportJob>) => {
    Object.assign(job, change, { seconds: (performance.now() - began) / 1000 });
    report({ ...job, rejected: [...job.rejected], warned: [...job.warned], ids: [...job.ids] });
  };
  tell({});
  let queue: FileWithSidecars[];
  let details: FileDetails[] = [];
  let ofBackup: ReadonlySet<number>;
  try {
    const paths = found.map(({ path }) => path);
    const { uploads, lists, encrypted_backup } = await untilAnswered(
      () => backend.planUploads(paths, signal),
      signal,
    );
    ofBackup = new Set(encrypted_backup);
    // No photo is sent without them, because they say which are hidden.
    if (lists) {
      const files = await readable(found, lists);
      details = await untilAnswered(() => backend.uploadDetails(paths, files, signal), signal);
    }
    queue = await withSidecars(found, uploads, details);
  } catch (error) {
    const nothing = { found: 0, left: found.length };
    if (isAbort(error)) tell({ ...nothing, state: 'cancelled' });
    else tell({ ...nothing, state: 'failed', error: messageOf(error) });
    return;
  }
  const left_out = leftOut(found, queue, details, ofBackup);
  tell({ left_out, left_out_count: left_out.length, processed: left_out.length });
  const archives = queue.flatMap(({ file }) => (file && /\.zip$/i.test(file.name) ? [file] : []));
  if (archives.length > 0) {
    tell({ current: archives.map(({ name }) => name).join(', ') });
    const started = await backend.importArchives(archives, signal).catch(() => null);
    // Otherwise they are uploaded like other files, whose results say what became of each.
    if (started) {
      await present(started).catch(() => undefined);
      queue = queue.filter(({ file }) => !file || !archives.includes(file));
      tell({ found: job.found - archives.length });
    }
  }
  const name = randomId();
  const worker = async () => {
    for (let next = queue.shift(); next && !signal.aborted; next = queue.shift()) {
      tell({ current: next.path.slice(next.path.lastIndexOf('/') + 1) });
      const outcome = await uploadOne(backend, next, name, signal);
      if (outcome === null) return;
      if ('status' in outcome) count(job, next.path, withWarningOf(next.details, outcome));
      else job.rejected_count = job.rejected.push(outcome);
      tell({ processed: job.processed + 1, bytes: job.bytes + (next.file?.size ?? 0) });
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, worker));
  tell(await countNoPhotos(backend, job.ids, signal));
  const { processed } = job;
  if (signal.aborted)
    tell({ state: 'cancelled', current: null, found: processed, left: job.found - processed });
  else tell({ state: 'done', current: null });
}

/** Documents, and the videos of Live Photos, are added too, but the receipt must not call them photos. */
async function countNoPhotos(backend: Backend, ids: readonly string[], signal: AbortSignal) {
  const sum = { versions: 0, parts: 0, other_files: 0 };
  for (let from = 0; from < ids.length; from += IDS_MAX) {
    const ask = () => backend.uploadCounts(ids.slice(from, from + IDS_MAX));
    // The files are stored, so the import ends even without these numbers.
    const counts = await untilAnswered(ask, signal).catch(() => null);
    if (!counts) break;
    for (const kind of ['versions', 'parts', 'other_files'] as const) sum[kind] += counts[kind];
  }
  return sum;
}

/** The files at these positions that the browser can open. The library takes the others for damaged. */
async function readable(found: readonly Found[], positions: readonly number[]): Promise<Map<number, File>> {
  const files = new Map<number, File>();
  for (const position of positions) {
    const file = found[position]?.file;
    if (file && (await isReadable(file))) files.set(position, file);
  }
  return files;
}

/** The files without an upload of their own. */
function leftOut(
  found: readonly Found[],
  uploads: readonly FileWithSidecars[],
  details: readonly FileDetails[],
  ofBackup: ReadonlySet<number>,
): Rejected[] {
  const sent = new Set(uploads.map(({ file, path }) => file ?? path));
  const read = new Set<File | null>(uploads.flatMap(({ beside }) => beside));
  const deleted = new Map(details.filter(({ sidecar }) => !sidecar).map((one) => [one.file, one]));
  return found.flatMap(({ file, path }, position) => {
    if (sent.has(file ?? path)) return [];
    if (ofBackup.has(position)) return [{ path, reason: t('dropped.file'), said: [] }];
    const why = deleted.get(position);
    const reason = why?.warning ?? t(read.has(file) ? 'import.sidecar' : 'import.passed-over');
    return [{ path, reason, said: why?.warning_said ?? [] }];
  });
}

/** The result of an upload, with what its export has to say. */
function withWarningOf(details: FileDetails | undefined, uploaded: Uploaded): Uploaded {
  if (!details?.warning) return uploaded;
  return {
    ...uploaded,
    warning: uploaded.warning ? `${details.warning}; ${uploaded.warning}` : details.warning,
    warning_said: [...details.warning_said, ...uploaded.warning_said],
  };
}

/** Sixteen random hex digits. The library undoes all files with the same id together. */
function randomId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(8));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

function count(job: ImportJob, path: string, uploaded: Uploaded): void {
  const { id, status, trashed, returned, warning, warning_said } = uploaded;
  const { mended, completed, differing, differing_said = [] } = uploaded;
  job[status] += 1;
  if (status === 'added') job.ids.push(id);
  if (trashed) job.trashed += 1;
  if (returned) job.returned += 1;
  if (mended) job.mended = (job.mended ?? 0) + 1;
  if (completed) job.completed = (job.completed ?? 0) + 1;
  if (differing) {
    job.differing_count = (job.differing_count ?? 0) + 1;
    job.differing = [...(job.differing ?? []), { path, reason: differing, said: differing_said }].slice(
      0,
      WARNED_MAX,
    );
  }
  if (!warning) return;
  job.warned_count += 1;
  if (job.warned.length < WARNED_MAX) job.warned.push({ path, reason: warning, said: warning_said });
}

/**
 * Uploads one file and returns the result, or null if it was cancelled. Waits while there is no response. The library
 * stores a repeated file only once.
 */
async function uploadOne(
  backend: Backend,
  { path, file, beside }: FileWithSidecars,
  name: string,
  signal: AbortSignal,
): Promise<Uploaded | Rejected | null> {
  const rejected = (reason: string) => ({ path, reason, said: [] });
  const upload = async () =>
    file && (await isReadable(file))
      ? backend.upload(file, { path, beside, import: name }, signal)
      : rejected(t('import.unreadable'));
  try {
    return await untilAnswered(upload, signal);
  } catch (error) {
    return isAbort(error) ? null : rejected(why(error));
  }
}

/** Repeats a request while there is no response. */
async function untilAnswered<T>(request: () => Promise<T>, signal: AbortSignal): Promise<T> {
  for (let pause = AGAIN_FIRST_MS; ; pause = Math.min(AGAIN_MAX_MS, 2 * pause)) {
    try {
      return await request();
    } catch (error) {
      if (codeOf(error) !== 'unreachable') throw error;
    }
    await rest(pause, signal);
    if (signal.aborted) throw new DOMException('The import was cancelled', 'AbortError');
  }
}

/** Whether the file still exists and can be opened. A failed request does not tell. */
async function isReadable(file: File): Promise<boolean> {
  try {
    await file.slice(0, 1).arrayBuffer();
    return true;
  } catch {
    return false;
  }
}

/** Waits for this time, or until the signal is aborted. */
function rest(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((done) => {
    const timer = setTimeout(done, ms);
    signal.addEventListener('abort', () => (clearTimeout(timer), done()), { once: true });
  });
}

/** All files below an entry, including unreadable ones, so that they can be reported. */
async function walk(entry: FileSystemEntry): Promise<Found[]> {
  const path = entry.fullPath.replace(/^\//, '');
  if (isFile(entry)) {
    const file = new Promise<File>((done, failed) => entry.file(done, failed));
    return [{ path, file: await file.catch(() => null) }];
  }
  if (!isFolder(entry)) return [];
  const found: Found[] = [];
  const reader = entry.createReader();
  // A reader returns up to a hundred entries per call, and none at the end.
  for (;;) {
    const read = new Promise<FileSystemEntry[]>((done, failed) => reader.readEntries(done, failed));
    const children = await read.catch(() => null);
    if (children === null) return [...found, { path, file: null }];
    if (children.length === 0) return found;
    for (const child of children) found.push(...(await walk(child)));
  }
}

function isFile(entry: FileSystemEntry): entry is FileSystemFileEntry {
  return entry.isFile;
}

function isFolder(entry: FileSystemEntry): entry is FileSystemDirectoryEntry {
  return entry.isDirectory;
}

function why(error: unknown): string {
  return codeOf(error) === 'empty_file' ? t('import.empty') : messageOf(error);
}

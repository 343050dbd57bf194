/** Downloads files through the browser. */
import type { Backend } from '../backend/backend';
import type { FileFormat } from '../backend/types';

/** The time that a browser gets to begin a download. */
const BEGIN_MS = 350;

/** Starts the download of an original. Throws if it is not available. */
export async function download(backend: Backend, id: string, signal: AbortSignal): Promise<void> {
  await begin(backend, id, signal);
  saveFrom(backend.originalUrl(id));
}

/** The same for a photo in a format. Originals can be too large for the memory, so the browser loads those itself. */
export async function downloadAs(
  backend: Backend,
  id: string,
  files: FileFormat,
  signal: AbortSignal,
): Promise<void> {
  const isDrawn = files.format === 'jpeg' || (files.format === 'shown' && (await backend.photo(id)).adjusted);
  if (!isDrawn) return download(backend, id, signal);
  const file = await backend.exported(id, files, signal);
  save(file, file.name);
}

/** Reads only the first bytes to check for errors, because a failed link does not report any. */
async function begin(backend: Backend, id: string, signal: AbortSignal): Promise<void> {
  const enough = new AbortController();
  const leave = () => enough.abort();
  signal.addEventListener('abort', leave);
  try {
    await backend.original(id, enough.signal, leave);
  } catch (error) {
    if (!enough.signal.aborted) throw error;
  } finally {
    signal.removeEventListener('abort', leave);
  }
  signal.throwIfAborted();
}

/** Saves a file that is already here. */
export function save(file: Blob, name: string): void {
  const url = URL.createObjectURL(file);
  saveFrom(url, name);
  setTimeout(() => URL.revokeObjectURL(url), BEGIN_MS);
}

/** Lets the browser save what is at an address. */
export function saveFrom(href: string, name = ''): void {
  Object.assign(document.createElement('a'), { href, download: name }).click();
}

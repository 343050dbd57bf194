/** Downloads originals through the browser, one link after the other. */
import type { Backend } from '../backend/backend';
import type { FileFormat } from '../backend/types';

/** A pause between downloads, so that the browser does not merge them. */
const PAUSE_MS = 350;

/** Starts the download of an original. Throws if it is not available. */
export async function download(backend: Backend, id: string, signal: AbortSignal): Promise<void> {
  await begin(backend, id, signal);
  const link = document.createElement('a');
  link.href = backend.originalUrl(id);
  link.download = '';
  link.click();
  await new Promise((done) => setTimeout(done, PAUSE_MS));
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
  await new Promise((done) => setTimeout(done, PAUSE_MS));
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
  const link = document.createElement('a');
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), PAUSE_MS);
}

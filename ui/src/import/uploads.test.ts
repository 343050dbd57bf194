import { expect, it } from 'vitest';
import { BackendError } from '../backend/backend';
import type { ImportJob } from '../backend/types';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { addedPhotos } from './receipt';
import { uploadAll } from './uploads';

const NAMES = ['Photo Details.csv', 'hidden.jpg', 'deleted.jpg', 'unlisted.jpg'];

/** Drops an export of iCloud, and returns the receipt. */
async function drop(backend: ScriptedBackend): Promise<ImportJob | undefined> {
  backend.planUploads.mockResolvedValue({ uploads: NAMES.map((_, file) => ({ file })), lists: [0] });
  const found = NAMES.map((path) => ({ path, file: new File(['x'], path) }));
  const jobs: ImportJob[] = [];
  const { signal } = new AbortController();
  await uploadAll(
    backend,
    'id',
    found,
    signal,
    (job) => jobs.push(job),
    () => Promise.resolve(),
  );
  return jobs.at(-1);
}

it('the lists of an export are read first, and each file goes with what they say', async () => {
  const backend = scriptedBackend();
  backend.uploadDetails.mockResolvedValue([
    { file: 1, sidecar: 'hidden', warning_said: [] },
    { file: 2, sidecar: null, warning: 'it was deleted', warning_said: [] },
    { file: 3, sidecar: 'none', warning: 'it has no row', warning_said: [] },
  ]);
  const job = await drop(backend);
  const [paths, lists] = backend.uploadDetails.mock.calls[0] ?? [];
  expect([paths, [...(lists?.keys() ?? [])]]).toEqual([NAMES, [0]]);
  const sent = backend.upload.mock.calls.map(async ([file, { beside }]) => [
    file.name,
    await Promise.all(beside.map((one) => one.text())),
  ]);
  expect(await Promise.all(sent)).toEqual([
    ['Photo Details.csv', []],
    ['hidden.jpg', ['hidden']],
    ['unlisted.jpg', ['none']],
  ]);
  expect(job).toMatchObject({
    state: 'done',
    left_out: [{ path: 'deleted.jpg', reason: 'it was deleted' }],
    warned: [{ path: 'unlisted.jpg', reason: 'it has no row' }],
  });
});

it('no photo of an export is sent if its lists are refused', async () => {
  const backend = scriptedBackend();
  backend.uploadDetails.mockRejectedValue(
    new BackendError('upload_too_large', 'Too large.', { status: 413 }),
  );
  expect(await drop(backend)).toMatchObject({ state: 'failed', left: NAMES.length });
  expect(backend.upload).not.toHaveBeenCalled();
});

it('the files of an encrypted backup are not sent, and the receipt says why', async () => {
  const backend = scriptedBackend();
  backend.planUploads.mockResolvedValueOnce({ uploads: [{ file: 1 }], encrypted_backup: [0, 2, 3] });
  const job = await drop(backend);
  expect(backend.upload).toHaveBeenCalledTimes(1);
  expect(job?.left_out?.map(({ reason }) => reason)).toEqual(
    Array(3).fill(expect.stringContaining('an encrypted backup of Kinfolio')),
  );
});

it('documents and parts of other photos do not count as added photos', async () => {
  const backend = scriptedBackend();
  backend.uploadCounts.mockResolvedValue({ versions: 0, parts: 1, other_files: 1 });
  const job = await drop(backend);
  expect(backend.uploadCounts).toHaveBeenCalledWith(job?.ids);
  expect([job?.added, job && addedPhotos(job)]).toEqual([4, 2]);
});

import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { BackupState, Ledger, Remark } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { expectSent, holdNext, onNext } from '../testing/requests';

const USB = 'file:///usb';
const FIRST = { disk: 'first', here: false, originals: 12 };
const SECOND = { disk: '3f2a91c0', here: false, originals: 9 };
const VERSIONS: Remark = { kind: 'keeps_versions', text: 'the backup s3://home keeps versions' };

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

const text = (testid: string) => screen.getByTestId(testid).textContent;
const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));
const untilSaid = (testid: string, words: string) => waitFor(() => expect(text(testid)).toContain(words));

async function open(
  bucket: Partial<BackupState> | null,
  status: Partial<Ledger> = {},
): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12 });
  if (bucket) backend.setBackup(bucket.bucket ?? USB, bucket);
  backend.setStatus({ safety: { photos: 12, safe: 12, one_copy: 0, lost: 0 }, ...status });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await click('ledger-line');
  await screen.findByTestId('household-settings');
  return backend;
}

describe('a test of the backup', () => {
  it('shows that it runs, what it repaired, and when it last succeeded', async () => {
    const backend = await open({});
    expect(text('bucket-tested')).toContain('Not yet');
    backend.backup.rehearse.mockResolvedValue({
      ok: true,
      files: 9,
      repaired: 2,
      lost_originals: 0,
      waiting_originals: 0,
    });
    const finish = holdNext(backend.backup.rehearse);
    await click('backup-test');
    expect(text('backup-test-result')).toContain('can take a few minutes');
    expect(screen.getByTestId('backup-test')).toHaveProperty('disabled', true);
    backend.setBackup(USB, { rehearsed_at: new Date(Date.now() - 3 * 86_500_000).toISOString() });
    finish();
    await untilSaid('backup-test-result', 'The backup works');
    expect(text('backup-test-result')).toContain('2 damaged or missing files were repaired');
    expect(text('bucket-tested')).toContain('3 days ago');
    expect(await faults()).toEqual([]);
  });

  it('forgets an earlier success if originals are missing, or the disk is', async () => {
    const { rehearse } = (await open({})).backup;
    await click('backup-test');
    await untilSaid('backup-test-result', 'The backup works');
    rehearse.mockResolvedValue({ ok: false, files: 9, repaired: 0, lost_originals: 3, waiting_originals: 0 });
    await click('backup-test');
    await untilSaid('backup-test-result', '3 originals are damaged or missing');
    rehearse.mockRejectedValue(new BackendError('bucket_missing', `${USB} does not exist`));
    await click('backup-test');
    await untilSaid('backup-test-result', 'could not be tested. Check that the backup disk is connected');
  });
});

describe('what a cloud does', () => {
  it('is on the card', async () => {
    const expiry: Remark = { kind: 'token_expires', text: 'it expires', expires_at: '2027-03-12T12:00:00Z' };
    await open({ bucket: 'az://home', archived: 4, remarks: [VERSIONS, expiry], trouble: expiry.text });
    expect(text('cloud-remarks')).toMatch(/archived 4 originals.*earlier versions.*expire on .*2027/s);
    expect(screen.getByText('It expires').closest('details')).not.toBeNull();
    expect(await faults()).toEqual([]);
  });

  it.each(['location-test', 'bucket-save'])('is told at set-up, after %s', async (button) => {
    const { backup } = await open(null);
    for (const request of [backup.test, backup.prepare])
      request.mockResolvedValue({ has_backup: false, can_vote: false, remarks: [VERSIONS] });
    await click('change-bucket');
    await click('location-s3');
    await fireEvent.input(screen.getByLabelText('Bucket name'), { target: { value: 'home' } });
    await fireEvent.click(screen.getByRole('checkbox', { name: /^Encrypt/ }));
    await click(button);
    await untilSaid('cloud-remarks', 'Photos that you delete permanently stay there');
  });
});

describe('a new disk', () => {
  const connected = { refused: 'empty', other_disk: true, trouble: 'run `kinfolio household`' } as const;

  it.each([
    ['It replaces the old disk', [FIRST], { replace_disk: 'first' }],
    ['It replaces the old disk', [], { replace_disk: 'old' }],
    ['It replaces “Disk 3f2a91c0”', [FIRST, SECOND], { replace_disk: '3f2a91c0' }],
    ['They take turns', [FIRST], { add_disk: true }],
  ])('is used after the answer "%s"', async (name, disks, change) => {
    const backend = await open({ ...connected, disks });
    expect(text('household')).not.toContain('kinfolio household');
    expect(await faults()).toEqual([]);
    onNext(backend.changeHouseholdSettings, () => backend.setBackup(USB));
    await fireEvent.click(screen.getByRole('button', { name }));
    await expectSent(backend.changeHouseholdSettings, change);
    await waitFor(() => expect(screen.queryByTestId('disk-new')).toBeNull());
  });

  it('replaces a disk with the only copies only after a warning', async () => {
    const backend = await open({ ...connected, disks: [{ ...FIRST, sole_originals: 5 }] });
    await click('disk-replace');
    await untilSaid('replace-disk', '5 originals are only on that disk');
    expect(backend.changeHouseholdSettings).not.toHaveBeenCalled();
    await click('replace-disk-go');
    await expectSent(backend.changeHouseholdSettings, { replace_disk: 'first' });
  });

  it('is not offered if it has the backup of another household', async () => {
    await open({ ...connected, refused: 'other_household' });
    expect(screen.queryByTestId('disk-new')).toBeNull();
    expect(text('disk-refused')).toContain('another household');
  });
});

it('a lost disk is taken off the list while another one is connected', async () => {
  const backend = await open({ disks: [{ ...FIRST, here: true }, SECOND] });
  await click('disk-remove');
  await click('replace-disk-go');
  await expectSent(backend.changeHouseholdSettings, { replace_disk: '3f2a91c0' });
});

it('two disks with one id are both listed', async () => {
  await open({ disks: [{ ...FIRST, here: true }, FIRST] });
  expect((await screen.findByTestId('disks')).children).toHaveLength(2);
});

it('many changed files are backed up only after a click', async () => {
  const backend = await open({ waiting: 400, new_versions: 400, new_version_bytes: 2e9 });
  expect(text('new-versions')).toContain('2 GB');
  expect(backend.changeHouseholdSettings).not.toHaveBeenCalled();
  await click('new-versions-go');
  await expectSent(backend.changeHouseholdSettings, { back_up_versions: true });
});

it('the answer about deleted files names the photos that the question has counted', async () => {
  const backend = await open({});
  backend.arrivals.deletedFiles.mockResolvedValue(['a', 'b']);
  backend.setStatus({ deleted_files: 2 });
  await click('deleted-trash');
  await expectSent(backend.arrivals.answerDeletedFiles, ['a', 'b'], true);
});

describe('another PC that goes on separately', () => {
  it('is explained on the card, and is no fault of the backup', async () => {
    await open({
      bucket: 's3://home',
      trouble: 'this household has two ledgers: run `kinfolio invite`',
      trouble_code: 'two_ledgers',
    });
    expect(text('bucket-shared')).toContain('Its photos and edits arrive here');
    expect(text('household')).not.toMatch(/ledgers|needs attention/i);
  });

  it.each([
    ['removed', 'was removed'],
    ['old_key', 'a recovery key that you have replaced'],
  ] as const)('has changes that wait for the reason %s', async (reason, words) => {
    await open({ late: [{ device: 'ab', name: 'Old PC', reason }] });
    expect(text('late-changes')).toContain(words);
  });
});

describe('a restored PC', () => {
  it('that only looks at the backup offers no change, except to start over', async () => {
    const safety = { photos: 12, safe: 0, one_copy: 9, lost: 3 };
    await open(null, { restored: true, read_only: true, safety });
    expect(text('household')).not.toContain('Once you change something');
    for (const name of ['add-device', 'change-bucket', 'household-risk'])
      expect(screen.queryByTestId(name)).toBeNull();
    expect(screen.getByTestId('start-over-go')).toBeTruthy();
  });

  it('tells of a file that was put back, without a warning in the status line', async () => {
    const sentence =
      'the file {name} of this PC was lost or damaged, and was put back from its copy. If that happens again, have the disk checked';
    const said = { id: 'library.file_put_back', sentence, values: { name: 'removals.json' } } as const;
    await open({}, { lost_files: [{ name: 'removals.json', detail: '', said, repaired: true }] });
    expect(text('lost-file')).toContain('The file removals.json of this PC was lost or damaged');
  });

  it('says that the photos of a cancelled purge are still in the trash', async () => {
    await open({}, { purge_cancelled: true });
    expect(text('purge-cancelled')).toContain('They are still in the trash');
  });

  it('lists what a restore has switched off, and removes what is unticked', async () => {
    const backend = await open({}, { restored: true, access_paused: true });
    await untilSaid('access-paused', 'Link to the album');
    await click('access-paused-phone');
    expect(text('access-resume')).toContain('remove the others');
    await click('access-resume');
    await waitFor(() => expect(backend.backup.resumeAccess).toHaveBeenCalledWith(['0a']));
  });

  it('keeps links and phones off until someone turns them on, also after an error', async () => {
    const backend = await open({}, { restored: true, access_paused: true });
    expect(await faults()).toEqual([]);
    backend.backup.resumeAccess.mockRejectedValueOnce(new BackendError('odd', 'no disk'));
    await click('access-resume');
    await untilSaid('access-fault', 'still off: no disk');
    onNext(backend.backup.resumeAccess, () => (backend.status.access_paused = false));
    await click('access-resume');
    await waitFor(() => expect(screen.queryByTestId('access-paused')).toBeNull());
  });
});

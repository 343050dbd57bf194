import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { BucketState } from '../backend/types';
import { texts } from '../i18n/i18n';
import { householdProblems } from '../shell/household-problems';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { deviceId, FINISHED_IMPORT } from '../testing/fixtures';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

const counts = (one_copy: number, lost = 0) => ({ photos: 12, safe: 12 - one_copy - lost, one_copy, lost });
const text = (testid: string) => screen.getByTestId(testid).textContent;
const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));

/** The household page of two PCs, of which the other is off. */
async function open(safety = counts(0), bucket?: Partial<BucketState>): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, devices: 2 });
  if (bucket) backend.setBucket('file:///usb', bucket);
  backend.setStatus({ safety, only_here: safety.one_copy, quorum: false });
  backend.setDevice(1, { reachable: false });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await click('ledger-line');
  await screen.findByTestId('household-settings');
  return backend;
}

describe('photos that are not safe', () => {
  it('get advice even if other photos are lost', async () => {
    await open(counts(7, 2));
    expect(text('household-state')).toContain('2 originals are missing');
    expect(text('household-risk')).toContain('7 photos are only on this PC');
    await click('risk-remedy');
    expect(await screen.findByTestId('bucket-dialog')).toBeTruthy();
  });

  it.each([
    { bucket: undefined, advice: 'Set up a backup' },
    { bucket: { waiting: 3 }, advice: 'They are being backed up' },
    { bucket: { waiting: 0 }, advice: 'on your other computer too' },
  ])('in their own folders get the advice "$advice"', async ({ bucket, advice }) => {
    const backend = await open(counts(7), bucket);
    backend.setStatus({ in_place: 7, only_here: 0 });
    await waitFor(() => expect(text('household')).toContain('7 photos in your own folders are not safe yet'));
    expect(text('household')).toContain(advice);
  });

  it('in their own folders and in the backup need no warning, and are not called safe', async () => {
    const backend = await open(counts(7), { waiting: 0 });
    backend.setStatus({ in_place: 7, in_place_backed_up: 7, only_here: 0 });
    await waitFor(() => expect(text('ledger-line')).toContain('in your folders and in the backup'));
    expect(screen.getByTestId('household-state').dataset['tone']).toBe('good');
  });

  it.each([
    { other_files: 2, sentence: '5 photos and 2 other files are only on this PC' },
    { other_files: 7, sentence: '7 files are only on this PC' },
    {
      other_files: 3,
      other_files_in_place: 2,
      in_place: 3,
      only_here: 4,
      sentence: '3 photos and 1 other file are',
    },
    {
      other_files: 1,
      other_files_in_place: 1,
      in_place: 7,
      sentence: '6 photos and 1 other file in your own',
    },
  ])('are counted apart from documents: $sentence', async ({ sentence, ...status }) => {
    const backend = await open(counts(7));
    backend.setStatus(status);
    await waitFor(() => expect(text('ledger-line')).toContain(sentence));
  });

  it('get no number if they are the whole library, which includes the archive and the trash', async () => {
    await open({ photos: 14, safe: 0, one_copy: 14, lost: 0 });
    expect(text('ledger-line')).toContain('Your photos are only on this PC');
  });

  it('become safe in the status line without an event', async () => {
    const backend = await open(counts(7));
    await click('page-photos');
    backend.status.safety = counts(0);
    await waitFor(() => expect(text('ledger-line')).toContain('All photos are safe'));
  });

  it('are not called safe in a receipt by counts from before the import', async () => {
    const backend = await open();
    const ledger = backend.ledger.mockRejectedValue(new BackendError('internal', 'busy'));
    await app.imports.startPaths(['/photos']);
    backend.setImport(FINISHED_IMPORT);
    const { dataset } = await screen.findByTestId('import-safety');
    expect(dataset['verdict']).toBe('checking');
    ledger.mockRestore();
    for (const [once, verdict] of [
      [3, 'unsafe'],
      [0, 'safe'],
    ] as const) {
      backend.status.safety = counts(once);
      await app.connection.status.refresh();
      await waitFor(() => expect(dataset['verdict']).toBe(verdict));
    }
  });
});

describe('the card of the backup', () => {
  it('warns if the backup is on the same disk as the library', async () => {
    await open(counts(12), { on_library_disk: true });
    expect(text('bucket-card')).not.toContain('Up to date');
    expect(text('bucket-same-disk')).toContain('you lose both');
    expect(text('risk-remedy')).toContain('Move the backup');
  });

  it('does not call the changes up to date before the backup was checked', async () => {
    await open(counts(0), { blocks: 5, blocks_behind: null });
    expect(text('bucket-ledger')).not.toContain('up to date');
  });

  it('reports missing changes, without a URL', async () => {
    await open(counts(0), { changes_behind: 3, blocks_behind: 1, trouble: 'the backup file:///usb is full' });
    expect(text('bucket-ledger')).toContain('not backed up yet');
    expect(text('bucket-card')).toContain('The backup /usb is full');
  });
});

describe('a removed device', () => {
  const late = [{ device: 'ab', name: 'Old PC' }];

  it.each([true, false])('is called gone only after that question (off: %s)', async (isOff) => {
    const backend = await open();
    const remove = backend.removeDevice.mockClear();
    backend.setDevice(1, { reachable: !isOff });
    backend.status.quorum = !isOff;
    await app.connection.status.refresh();
    await fireEvent.click(
      within(screen.getAllByTestId('device-card')[1] as HTMLElement).getByTestId('device-menu'),
    );
    await click('device-remove');
    backend.setDevice(1, { reachable: false });
    backend.status.quorum = false;
    await app.connection.status.refresh();
    expect(text('remove-device').includes('gone for good?')).toBe(isOff);
    await click('remove-device-go');
    expect(remove).toHaveBeenCalledWith(deviceId(1), isOff, false);
  });

  it('that was stolen leaves a list, in which the new key waits for updates', async () => {
    const backend = await open();
    const steps = { ...(await backend.theftSteps()), device: 'Laptop', needs_key: true, outdated: ['NAS'] };
    backend.theftSteps.mockResolvedValue(steps);
    await app.connection.status.refresh();
    expect((await screen.findByTestId('theft')).textContent).toContain('NAS');
    expect([screen.queryByTestId('theft-key'), screen.queryByTestId('theft-close')]).toEqual([null, null]);
    backend.theftSteps.mockResolvedValue({ ...steps, needs_key: false });
    await app.connection.status.refresh();
    await click('theft-close');
    expect(backend.closeTheft).toHaveBeenCalledOnce();
  });

  it.each(['accept', 'dismiss'])(
    'leaves changes that a person can %s, also after an error',
    async (answer) => {
      const backend = await open(counts(0), { late });
      expect(text('ledger-line')).toContain('wait for your decision');
      expect(householdProblems(await backend.ledger(), texts).at(-1)?.body).toContain('Old PC');
      const settle = backend.backup.settleLateChanges.mockClear();
      settle.mockRejectedValueOnce(new BackendError('odd', 'no disk'));
      await click(`late-${answer}`);
      expect((await screen.findByTestId('late-fault')).textContent).toContain('no disk');
      backend.setBucket('file:///usb', { late: [] });
      await click(`late-${answer}`);
      await waitFor(() => expect(screen.queryByTestId('late-changes')).toBeNull());
      expect(settle).toHaveBeenLastCalledWith('ab', answer === 'accept');
    },
  );
});

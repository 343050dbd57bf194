import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { BackupState } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aRisk, aSummary, atRisk, deviceId, FINISHED_IMPORT } from '../testing/fixtures';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

const counts = (one_copy: number, lost = 0) => ({ photos: 12, safe: 12 - one_copy - lost, one_copy, lost });
const text = (testid: string) => screen.getByTestId(testid).textContent;
const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));

/** The household page of two PCs, of which the other is off. */
async function open(safety = counts(0), bucket?: Partial<BackupState>): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, devices: 2 });
  if (bucket) backend.setBackup('file:///usb', bucket);
  backend.setStatus({ safety, only_here: safety.one_copy, quorum: false });
  if (safety.one_copy > 0) backend.status.summary = atRisk();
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
    const backend = await open(counts(7, 2));
    const lost = aRisk({
      kind: 'lost',
      sentence: { id: 'lost', count: 2 },
      advice: { id: 'lost' },
      remedy: undefined,
    });
    backend.setStatus({ summary: atRisk(lost, aRisk()) });
    await waitFor(() => expect(text('household-state')).toContain('2 originals are missing'));
    expect(text('household-risk')).toContain('7 photos are only on this PC');
    await click('risk-remedy');
    expect(await screen.findByTestId('bucket-dialog')).toBeTruthy();
  });

  it('become safe in the status line when the library says so, and are not polled', async () => {
    const backend = await open(counts(7));
    await click('page-photos');
    await vi.advanceTimersByTimeAsync(5000);
    backend.ledger.mockClear();
    await vi.advanceTimersByTimeAsync(120_000);
    expect(backend.ledger).not.toHaveBeenCalled();
    backend.status.summary = aSummary('good', ['safe']);
    backend.emitStale('/api/v1/ledger');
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
    for (const [summary, verdict] of [
      [atRisk(), 'unsafe'],
      [atRisk(aRisk({ tone: 'waiting', copying: true })), 'copying'],
      // No copy is being made while the backup disk is in its drawer.
      [atRisk(aRisk({ tone: 'waiting' })), 'unsafe'],
      [aSummary('good', ['safe']), 'safe'],
    ] as const) {
      backend.status.summary = summary;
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
  });

  it('is calm while its disk is not connected', async () => {
    await open(counts(0), { disconnected: true, refused: 'empty', trouble: 'the folder is empty' });
    expect(text('bucket-card')).toContain('Not connected');
    expect(screen.queryByRole('alert')).toBeNull();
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

  it('that was stolen leaves a list, which cannot be closed before the key is replaced', async () => {
    const backend = await open();
    const steps = { ...(await backend.theftSteps()), device: 'Laptop', needs_key: true };
    backend.theftSteps.mockResolvedValue(steps);
    await app.connection.status.refresh();
    expect((await screen.findByTestId('theft')).textContent).toContain('Laptop');
    expect(screen.queryByTestId('theft-key')).not.toBeNull();
    expect(screen.queryByTestId('theft-close')).toBeNull();
    backend.theftSteps.mockResolvedValue({ ...steps, needs_key: false });
    await app.connection.status.refresh();
    await click('theft-close');
    expect(backend.closeTheft).toHaveBeenCalledOnce();
  });

  it.each(['accept', 'dismiss'])(
    'leaves changes that a person can %s, also after an error',
    async (answer) => {
      const backend = await open(counts(0), { late });
      const settle = backend.backup.settleLateChanges.mockClear();
      settle.mockRejectedValueOnce(new BackendError('odd', 'no disk'));
      await click(`late-${answer}`);
      expect((await screen.findByTestId('late-fault')).textContent).toContain('no disk');
      backend.setBackup('file:///usb', { late: [] });
      await click(`late-${answer}`);
      await waitFor(() => expect(screen.queryByTestId('late-changes')).toBeNull());
      expect(settle).toHaveBeenLastCalledWith('ab', answer === 'accept');
    },
  );
});

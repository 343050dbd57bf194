import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { Restored } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anOwnFolder } from '../testing/fixtures';
import { expectSent, holdNext, onNext } from '../testing/requests';

const KEY = 'kinfolio-key1qqqqwrs4 rs3j5vfc8ary64zmvf\n5hqam7skxf8x4p4zhmd0wye0fdj7regk8';

const RESTORED: Restored = {
  household: 'The Millers',
  device: 'Study PC',
  as_of_ms: Date.UTC(2026, 2, 12),
  others: ['it was left at block 12, where “Laptop” went on alone'],
  left_out: [
    'a file with changes from Laptop is damaged',
    'segment 3 of the ledger in the backup is missing or damaged',
    '4 originals have no record in the backup: they are on the page Hidden',
    'links and tokens are off, because what is missing may have hidden a photo',
    'changes from Laptop could unhide photos: start Kinfolio, and accept or dismiss them',
  ],
  left_out_said: [
    {
      id: 'backup.bundle_left_out',
      sentence: 'a file with changes from {name} in the backup was left out, because {why}',
      values: { name: 'Laptop', why: 'it is damaged' },
    },
    {
      id: 'backup.end_lost',
      sentence: '{segment} is missing or damaged, so its changes from block {first} on are left out',
      values: { segment: 'segment 3', first: '9' },
    },
    {
      id: 'backup.unrecorded',
      sentence:
        '{count} originals have no record in the backup: they are on the page Hidden, without their names and albums, because they may have been hidden',
      values: { count: '4' },
    },
    {
      id: 'backup.access_paused',
      sentence:
        'links and tokens are off, because what is missing may have hidden a photo or revoked one of them: hide again what must be hidden, then switch them on in the app or with `kinfolio resume-access`',
      values: {},
    },
    {
      id: 'backup.changes_waiting',
      sentence: '{what}: start Kinfolio, and accept or dismiss them',
      values: { what: 'changes from Laptop could unhide photos' },
    },
  ],
  not_restored: ['password', 'watched_folders'],
};

let app: App | undefined;

async function openRestore(): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, library: false });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await fireEvent.click(await screen.findByTestId('door-restore'));
  return backend;
}

async function restore(key = KEY, use = 'family'): Promise<void> {
  await fireEvent.input(screen.getByLabelText('Backup folder'), { target: { value: 's3://home' } });
  await fireEvent.input(screen.getByLabelText('Recovery key'), { target: { value: key } });
  if (use) await fireEvent.click(screen.getByTestId(`restore-${use}`));
  await fireEvent.click(screen.getByRole('button', { name: 'Restore everything' }));
}

afterEach(() => {
  app?.stop();
  cleanup();
});

describe('restoring a household', () => {
  it('names no length for the key, which grows each time that it is replaced', async () => {
    await openRestore();
    const hint = screen.getByLabelText('Recovery key').getAttribute('aria-describedby') ?? '';
    expect(document.getElementById(hint)?.textContent).toContain('The whole key, as printed or saved.');
  });

  it('leads to the question where the folders of the old PC are now', async () => {
    const backend = await openRestore();
    backend.setOwnFolders([anOwnFolder({ state: 'missing', question: 'device_gone', missing: 12 })]);
    backend.welcome.restoreHousehold.mockResolvedValue({ ...RESTORED, left_out: [], left_out_said: [] });
    onNext(backend.welcome.restoreHousehold, () => (backend.hasLibrary = true));
    await restore();
    await screen.findByTestId('restored-folders');
    expect(screen.getByTestId('restored').textContent).not.toContain('still downloading');
    await fireEvent.click(screen.getByTestId('restored-open'));
    await screen.findByTestId('folder-question');
    expect(screen.queryByTestId('notice-action')).toBeNull();
  });

  it('shows progress, what was skipped, and then the library', async () => {
    const backend = await openRestore();
    expect(document.activeElement).toBe(screen.getByLabelText('Backup folder'));
    expect(await faults()).toEqual([]);
    const finish = holdNext(backend.welcome.restoreHousehold.mockResolvedValue(RESTORED));
    await restore();
    await expectSent(
      backend.welcome.restoreHousehold,
      expect.objectContaining({
        bucket: 's3://home',
        device: 'Study PC',
        read_only: false,
        ask_for_folders: true,
      }),
    );
    backend.welcome.restoring.mockResolvedValue({ running: true, blocks: 204 });
    const progress = await screen.findByTestId('restore-progress');
    await waitFor(() => expect(progress.textContent).toContain('204 steps'));
    expect(await faults()).toEqual([]);
    backend.hasLibrary = true;
    finish();
    const restored = await screen.findByTestId('restored');
    expect(restored.textContent).toContain('The Millers\u2069 is back');
    expect(screen.getByTestId('restored-as-of').textContent).toContain('2026');
    expect(screen.getByTestId('restored-others').textContent).toContain('are included too');
    expect(screen.getByTestId('restored-without').textContent).toContain('password and watched folders');
    const leftOut = screen.getByTestId('restored-left-out');
    expect([...leftOut.querySelectorAll('p')].map(({ textContent }) => textContent)).toEqual([
      expect.stringContaining('A part of the backup is damaged or missing'),
      expect.stringContaining('4 photos came back without their names'),
      expect.stringContaining('Links and phones are off'),
      expect.stringContaining('wait for your decision'),
    ]);
    expect(leftOut.querySelector('details')?.textContent).toContain('because it is damaged');
    expect(restored.textContent).not.toContain('all here');
    await fireEvent.click(screen.getByTestId('restored-open'));
    expect(await screen.findByTestId('ledger-line')).toBeTruthy();
  });

  it('waits for the answer what this PC is for, and a spare PC only looks', async () => {
    const backend = await openRestore();
    backend.welcome.restoreHousehold.mockResolvedValue({ ...RESTORED, left_out: [] });
    await restore(KEY, '');
    expect(backend.welcome.restoreHousehold).not.toHaveBeenCalled();
    await restore(KEY, 'spare');
    await expectSent(backend.welcome.restoreHousehold, expect.objectContaining({ read_only: true }));
    const { textContent } = await screen.findByTestId('restored');
    expect(textContent).toContain('only looks at the backup');
    expect(textContent).not.toContain('Once you change something');
  });

  it('can be stopped, and keeps what was typed', async () => {
    const backend = await openRestore();
    backend.welcome.restoreHousehold.mockRejectedValue(
      new BackendError('restoring_stopped', 'It was stopped.'),
    );
    onNext(backend.welcome.stopRestoring, holdNext(backend.welcome.restoreHousehold));
    await restore();
    await fireEvent.click(await screen.findByTestId('restore-stop'));
    expect((await screen.findByTestId('restore-fault')).textContent).toContain('start again');
    expect(screen.getByLabelText<HTMLInputElement>('Backup folder').value).toBe('s3://home');
  });

  it('keeps showing a restore that began before the page was loaded', async () => {
    const backend = await openRestore();
    backend.welcome.restoring.mockResolvedValue({ running: true, blocks: 3 });
    await fireEvent.click(screen.getByTestId('door-start'));
    await fireEvent.click(screen.getByTestId('door-restore'));
    await screen.findByTestId('restore-progress');
    backend.welcome.restoring.mockResolvedValue({ running: false, blocks: null });
    await waitFor(() => expect(screen.queryByTestId('restore-progress')).toBeNull());
  });

  const CASES: [string, 'Backup folder' | 'Recovery key' | 'Device name', RegExp][] = [
    ['bad_key', 'Recovery key', /typing mistake/],
    ['wrong_key', 'Recovery key', /another household/],
    ['no_ledger', 'Backup folder', /no Kinfolio backup/],
    ['bucket_address', 'Backup folder', /path is incomplete/],
    ['bucket_missing', 'Backup folder', /folder does not exist/],
    ['bucket_unreachable', 'Backup folder', /is not responding/],
    ['bucket_credentials', 'Backup folder', /not allowed/],
    ['bad_name', 'Device name', /name cannot be used/],
    ['disk_full', 'Backup folder', /disk is full/],
    ['bucket', 'Backup folder', /Nothing was restored: it broke/],
  ];
  for (const [code, label, words] of CASES) {
    it(`says beside the field what ${code} means`, async () => {
      const backend = await openRestore();
      backend.welcome.restoreHousehold.mockRejectedValue(new BackendError(code, 'it broke', { status: 503 }));
      await restore();
      const fault = await screen.findByTestId('restore-fault');
      expect(fault.textContent).toMatch(words);
      await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText(label)));
    });
  }

  it('sends no request for an invalid key', async () => {
    const backend = await openRestore();
    await restore('kinfolio1 an invitation');
    expect(backend.welcome.restoreHousehold).not.toHaveBeenCalled();
    expect((await screen.findByTestId('restore-fault')).textContent).toContain('starts with kinfolio-key1');
  });

  it('takes the key from a file', async () => {
    await openRestore();
    const chooser = document.querySelector<HTMLInputElement>('input[name=key-file]');
    if (!chooser) throw new Error('there is no chooser');
    // jsdom's files have no `text` method.
    const file = Object.assign(new File([KEY], 'key.txt'), { text: () => Promise.resolve(`${KEY}\n`) });
    Object.defineProperty(chooser, 'files', { value: [file] });
    await fireEvent.change(chooser);
    await waitFor(() => expect(screen.getByLabelText<HTMLTextAreaElement>('Recovery key').value).toBe(KEY));
  });
});

describe('the join form', () => {
  it('begins with the computers nearby', async () => {
    await openRestore();
    await fireEvent.click(screen.getByTestId('door-join'));
    expect((await screen.findByTestId('nearby')).textContent).toContain('Add a device');
  });
});

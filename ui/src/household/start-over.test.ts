import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { ImportRoom, Ledger } from '../backend/types';
import { Texts } from '../i18n/i18n';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { aBackup, aLedger, aMember, IMPORT_ROOM } from '../testing/fixtures';
import { expectSent } from '../testing/requests';
import { consequences, noteSetAside } from './start-over';

const BACKUP = '/media/USB/Kinfolio Backup';

let app: App | undefined;

afterEach(() => {
  app?.stop();
  cleanup();
});

const plain = (text: string) => text.replace(/[\u2068\u2069]/g, '');
const text = (testid: string) => plain(screen.getByTestId(testid).textContent);
const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));

async function open(options: BackendOptions = {}, status: Partial<Ledger> = {}): Promise<ScriptedBackend> {
  const backend = scriptedBackend(options);
  backend.setStatus(status);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  return backend;
}

describe('the warnings before starting over', () => {
  const two = { members: [aMember(0), aMember(1)] };
  const cases: [string, Partial<Ledger>, string[]][] = [
    ['an empty library', { photos: 0 }, []],
    ['photos that only this PC has', { only_here: 5 }, ['5 photos are only on this PC']],
    ['photos that are not counted yet', { safety: null }, ['Photos that only this PC has']],
    ['another PC', two, ['Kitchen laptop keeps its library, but is not told']],
    ['changes that wait', { ...two, pending: 3 }, ['Remove Study PC there', 'may not have reached']],
    ['a backup that has everything', { bucket: aBackup('file:///usb') }, []],
    ['a backup that is behind', { bucket: aBackup('file:///usb', { waiting: 2 }) }, ['latest photos']],
    ['the lost PCs of a restored one', { ...two, restored: true }, []],
    ['a PC that only looks at the backup', { ...two, read_only: true, only_here: 12 }, []],
  ];

  it.each(cases)('fit %s', (_name, fields, wanted) => {
    const told = consequences(aLedger(fields), new Texts(['en'])).filter(({ isWarning }) => isWarning);
    expect(told.map(({ text }) => plain(text))).toEqual(
      wanted.map((words) => expect.stringContaining(words)),
    );
  });
});

describe('starting over', () => {
  it.each(['settings', 'household'] as const)('is under Advanced on the page %s', async (name) => {
    const backend = await open({}, { only_here: 12, bucket: aBackup('file:///usb') });
    app?.browsing.show({ name });
    const fold = (await screen.findByTestId(`${name}-advanced`)).parentElement as HTMLElement;
    await fireEvent.click(within(fold).getByTestId('start-over-open'));
    for (const words of ['Nothing is deleted', '12 photos are only on this PC', 'recovery key'])
      expect(text('start-over-dialog')).toContain(words);
    expect(backend.native.startOver).not.toHaveBeenCalled();

    backend.native.startOver.mockRejectedValue(new BackendError('in_place_inside_library', 'move it'));
    await click('start-over-dialog-go');
    await waitFor(() => expect(text('start-over-dialog')).toContain('so nothing was changed'));
  });

  it('is not offered in a browser', async () => {
    await open({ desktop: false });
    app?.browsing.show({ name: 'settings' });
    await screen.findByTestId('settings-advanced');
    expect(screen.queryByTestId('start-over-open')).toBeNull();
  });

  it('ends on the first page, which says where the old library is', async () => {
    noteSetAside('/data/kinfolio-until-2026-03-12-101500');
    await open({ library: false });
    await screen.findByTestId('first-set-aside');
    expect(text('first-set-aside')).toContain('/data/kinfolio-until-2026-03-12-101500');
  });
});

describe('a dropped backup', () => {
  async function drop(room: Partial<ImportRoom>, status: Partial<Ledger> = {}): Promise<ScriptedBackend> {
    const backend = await open({}, status);
    const backups = [{ path: BACKUP, encrypted: true }];
    backend.native.importRoom.mockResolvedValue({ ...IMPORT_ROOM, backups, ...room });
    await waitFor(() => expect(backend.native.onNativeDrop).toHaveBeenCalled());
    await app?.imports.startPaths(['/media/USB']);
    await screen.findByTestId('backup-dropped');
    expect(backend.native.startImport).not.toHaveBeenCalled();
    return backend;
  }

  it('is not imported, and leads to starting over', async () => {
    await drop({ files: 0 });
    expect(text('backup-dropped')).toContain('This is a backup of Kinfolio');
    expect(text('backup-dropped')).toContain('Restore everything from the backup');
    expect(screen.queryByTestId('backup-dropped-import')).toBeNull();
    expect(await faults()).toEqual([]);
    await click('backup-dropped-start-over');
    await screen.findByTestId('start-over-dialog');
  });

  it('does not keep the other files of its disk from being imported', async () => {
    const backend = await drop({ files: 3 });
    expect(text('backup-dropped-import')).toContain('Import the other files');
    await click('backup-dropped-import');
    await expectSent(backend.native.startImport, ['/media/USB']);
    expect(screen.queryByTestId('backup-dropped')).toBeNull();
  });

  it('that is not encrypted says what an import would lose and show', async () => {
    await drop({ backups: [{ path: BACKUP, encrypted: false }] });
    expect(text('backup-dropped')).toContain('hidden and trashed ones too');
    expect(text('backup-dropped-import')).toContain('Import anyway');
  });

  it('of this household is no reason to start over', async () => {
    await drop({ files: 0 }, { bucket: aBackup('file:///media/USB/Kinfolio%20Backup') });
    expect(text('backup-dropped')).toContain('the backup of this household');
    expect(screen.queryByTestId('backup-dropped-start-over')).toBeNull();
  });
});

import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { DamagedFolder } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { expectSent } from '../testing/requests';

const FOLDER = {
  path: '/home/anna/Photos',
  files: 12,
  names: ['a.jpg'],
  good: 12,
  lost: 0,
  many: true,
  stopped: true,
};

afterEach(cleanup);

async function open(folder: DamagedFolder): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12 });
  backend.changedFiles.damaged.mockResolvedValue([folder]);
  backend.setStatus({ damage: { files: folder.files, folder: 'Photos', many: folder.many } });
  const app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await fireEvent.click(await screen.findByTestId('ledger-line'));
  return backend;
}

describe('damaged files', () => {
  it('have good files, which are written where the person chooses', async () => {
    const backend = await open(FOLDER);
    expect((await screen.findByTestId('damaged-files')).textContent).toContain(
      'ransomware or a failing disk',
    );
    await fireEvent.click(screen.getByTestId('damage-get-back'));
    await expectSent(backend.changedFiles.getBack, FOLDER.path, '/home/anna/Pictures');
    await screen.findByTestId('export-state');
  });

  it('are not promised back if only previews are left', async () => {
    const backend = await open({ ...FOLDER, good: 0, lost: 12 });
    const card = await screen.findByTestId('damaged-files');
    expect(card.textContent).toContain('For 12 photos, only the previews are left.');
    expect(screen.queryByTestId('damage-get-back')).toBeNull();
    await fireEvent.click(screen.getByTestId('damage-dismiss'));
    await expectSent(backend.changedFiles.dismissDamage, FOLDER.path);
  });
});

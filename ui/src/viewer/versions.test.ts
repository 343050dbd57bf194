import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { rowOf } from '../backend/row';
import type { VersionBody } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aPhoto, COMMITTED, photoId } from '../testing/fixtures';
import { expectSent } from '../testing/requests';

const [EDITED, FIRST] = [photoId(0), photoId(1)];
const FILE = { added_at: '2026-05-01T10:00:00Z', size: 1000, width: 40, height: 30, separable: true };

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));

/** Opens an edited photo, and in it the dialog of its first version. */
async function openFirstVersion(first: Partial<VersionBody> = {}): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 3 });
  backend.setPhotos([EDITED], { versions: [FIRST, EDITED] });
  backend.changedFiles.versions.mockResolvedValue([
    { ...FILE, id: FIRST, shown: false, edited: false, available: true, ...first },
    { ...FILE, id: EDITED, shown: true, edited: true, available: true },
  ]);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  app.browsing.viewer.info = true;
  app.browsing.viewer.open(rowOf(aPhoto(0)), app.browsing.timeline.grid);
  await fireEvent.click(await screen.findByText('As it was imported'));
  return backend;
}

describe('the versions of a photo', () => {
  it('are listed with the newest first, and the viewer goes to the one that a person chooses', async () => {
    const backend = await openFirstVersion();
    expect(screen.getAllByTestId('version')[0]?.textContent).toMatch(/Edited elsewhere.*In use/s);
    backend.changedFiles.chooseVersion.mockImplementation(async () => {
      backend.setPhotos([EDITED], { current_version: FIRST });
      return { ...COMMITTED, photos: 1 };
    });
    await click('version-use');
    await expectSent(backend.changedFiles.chooseVersion, FIRST, 'use');
    await waitFor(() => expect(app.browsing.viewer.row?.id).toBe(FIRST));
  });

  it('can be saved one by one', async () => {
    const backend = await openFirstVersion();
    await click('version-save');
    await expectSent(backend.changedFiles.saveVersion, FIRST, '/home/anna/Pictures');
    await screen.findByTestId('export-state');
  });

  it('cannot be used or saved if only the preview is left, but can become another photo', async () => {
    const backend = await openFirstVersion({ available: false });
    expect(screen.getByTestId('version-gone').textContent).toContain('Only this preview is left');
    expect(screen.queryByTestId('version-use') ?? screen.queryByTestId('version-save')).toBeNull();
    await click('version-separate');
    await expectSent(backend.changedFiles.chooseVersion, FIRST, 'separate');
  });
});

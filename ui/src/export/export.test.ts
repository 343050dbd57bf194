import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { ORIGINAL_UNREACHABLE, photoId, RUNNING_EXPORT } from '../testing/fixtures';
import { expectSent } from '../testing/requests';

let app: App | undefined;

async function asked(options: BackendOptions = {}): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, ...options });
  backend.results['-is:archived -is:file'] = backend.photos;
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  await fireEvent.keyDown(document.body, { key: 'a', ctrlKey: true });
  await fireEvent.keyDown(document.body, { key: 'e' });
  await screen.findByTestId('share-dialog');
  return backend;
}

afterEach(() => {
  app?.stop();
  cleanup();
});

const state = () => screen.getByTestId('export-state').dataset['state'];

describe('exporting on the desktop', () => {
  it('exports the selection and lists the photos that failed', async () => {
    const backend = await asked();
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('ask-go'));
    await expectSent(backend.native.startExport, { query: '-is:archived -is:file' }, '/home/anna/Pictures');
    const failed = [{ id: photoId(0), name: 'a.jpg', reason: 'No device has it. Turn on one that does.' }];
    const job = {
      ...RUNNING_EXPORT,
      state: 'done' as const,
      processed: 12,
      exported: 11,
      warned: [{ id: photoId(1), name: 'b.jpg', reason: 'Look for b (2).jpg.' }],
      failed_count: 1,
      failed,
    };
    backend.exportJob.mockResolvedValue(job);
    backend.emit({ type: 'export', ...job });
    await waitFor(() => expect(state()).toBe('done'));
    expect(screen.getByTestId('export-state').textContent).toContain('11 files exported');
    expect(screen.getAllByTestId('export-failed')).toHaveLength(1);
    expect(screen.getByTestId('export-warned').textContent).toContain('b (2).jpg');
    expect(screen.getByTestId('export-failed').textContent).toContain('Turn on one that does');
    expect(await faults()).toEqual([]);
    // The focused button is gone. The photos in the background must not react.
    await fireEvent.keyDown(document.body, { key: 'Escape' });
    await fireEvent.keyDown(document.body, { key: 'Delete' });
    expect(app?.browsing.selection.count).toBe(12);
    await fireEvent.click(screen.getByTestId('export-close'));
    expect(screen.queryByTestId('share-dialog')).toBeNull();
  });

  it('asks where details go, and saves a list', async () => {
    const backend = await asked();
    const start = backend.native.startExport;
    expect(screen.queryByTestId('export-adobe-names')).toBeNull();
    await fireEvent.click(screen.getByTestId('export-list'));
    await screen.findByText(/The list is saved/);
    await expectSent(
      backend.native.savePhotoList,
      { query: '-is:archived -is:file' },
      false,
      '/home/anna/photos.csv',
    );
    await fireEvent.click(screen.getByTestId('export-sidecars'));
    await fireEvent.click(screen.getByTestId('export-adobe-names'));
    await fireEvent.click(screen.getByTestId('export-embed'));
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('ask-go'));
    await waitFor(() => expect(start).toHaveBeenCalled());
    expect(start.mock.calls[0]?.[3]).toEqual({
      sidecars: true,
      adobe_names: true,
      embed: true,
      files: { format: 'shown' },
    });
  });

  it('can be cancelled', async () => {
    const backend = await asked();
    await fireEvent.click(screen.getByTestId('ask-go'));
    await fireEvent.click(await screen.findByTestId('export-cancel'));
    await expectSent(backend.cancelExport, RUNNING_EXPORT.id);
    await waitFor(() => expect(state()).toBe('cancelled'));
  });
});

describe('exporting in a browser', () => {
  it('downloads any number of photos as one ZIP', async () => {
    const clicked = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined);
    const backend = await asked({ desktop: false, photos: 201 });
    await fireEvent.click(screen.getByTestId('ask-go'));
    await expectSent(backend.prepareZip, { query: '-is:archived -is:file' }, { format: 'shown' }, 'Photos');
    await waitFor(() => expect(screen.queryByTestId('share-dialog')).toBeNull());
    expect(clicked.mock.contexts).toMatchObject([{ pathname: '/photos.zip' }]);
  });

  it('says why a single original cannot be had', async () => {
    const clicked = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined);
    const backend = await asked({ desktop: false });
    app?.editing.actions.ask('export', { which: { ids: [photoId(0)] }, count: 1, row: null });
    backend.original.mockRejectedValueOnce(ORIGINAL_UNREACHABLE);
    await fireEvent.click(screen.getByTestId('ask-go'));
    await waitFor(() =>
      expect(screen.getByTestId('share-dialog').textContent).toContain(ORIGINAL_UNREACHABLE.message),
    );
    expect(clicked).not.toHaveBeenCalled();
    expect(await faults()).toEqual([]);
  });
});

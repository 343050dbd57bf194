import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app.svelte';
import { BackendError } from '../backend/backend';
import { Root } from '../test-app';
import type { PhotoSelection } from '../backend/types';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { aPhoto, ORIGINAL_UNREACHABLE, photoId, RUNNING_EXPORT } from '../testing/fixtures';
import { expectSent } from '../testing/requests';
import { exportCommand } from './command';
import { DOWNLOADS_MAX } from './export.svelte';

let app: App | undefined;

async function asked(options: BackendOptions = {}): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, ...options });
  backend.results[''] = backend.photos;
  app = new App(backend);
  render(Root, { app });
  await app.check();
  await screen.findAllByTestId('photo-tile');
  await fireEvent.keyDown(document.body, { key: 'a', ctrlKey: true });
  await fireEvent.keyDown(document.body, { key: 'e' });
  await screen.findByTestId('ask-export');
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
    await expectSent(backend.native.startExport, { query: '' }, '/home/anna/Pictures');
    const failed = [{ id: photoId(0), name: 'a.jpg', reason: 'No device has it. Turn on one that does.' }];
    const job = {
      ...RUNNING_EXPORT,
      state: 'done' as const,
      processed: 12,
      exported: 11,
      failed_count: 1,
      failed,
    };
    backend.exportJob.mockResolvedValue(job);
    backend.emit({ type: 'export', ...job });
    await waitFor(() => expect(state()).toBe('done'));
    expect(screen.getByTestId('export-state').textContent).toContain('11 files exported');
    expect(screen.getAllByTestId('export-failed')).toHaveLength(1);
    expect(screen.getByTestId('export-failed').textContent).toContain('Turn on one that does');
    expect(await faults()).toEqual([]);
    // The focused button is gone. The photos in the background must not react.
    await fireEvent.keyDown(document.body, { key: 'Escape' });
    await fireEvent.keyDown(document.body, { key: 'Delete' });
    expect(app?.selection.count).toBe(12);
    await fireEvent.click(screen.getByTestId('export-close'));
    expect(screen.queryByTestId('ask-export')).toBeNull();
  });

  it('asks where details go, and saves a list', async () => {
    const backend = await asked();
    const start = backend.native.startExport;
    expect(screen.queryByTestId('export-adobe-names')).toBeNull();
    await fireEvent.click(screen.getByTestId('export-list'));
    await screen.findByText(/The list is saved/);
    await expectSent(backend.native.savePhotoList, { query: '' }, false, '/home/anna/photos.csv');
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
  it('downloads one original after the other', async () => {
    const clicked = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined);
    await asked({ desktop: false, photos: 2 });
    await fireEvent.click(screen.getByTestId('ask-go'));
    await waitFor(() => expect(clicked).toHaveBeenCalledTimes(2));
    await waitFor(() => expect(screen.queryByTestId('ask-export')).toBeNull());
  });

  it('says which originals could not be had, and why, and downloads the others', async () => {
    const clicked = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined);
    const backend = await asked({ desktop: false, photos: 3 });
    backend.original.mockRejectedValueOnce(ORIGINAL_UNREACHABLE);
    await fireEvent.click(screen.getByTestId('ask-go'));
    await waitFor(() => expect(state()).toBe('done'));
    expect(clicked).toHaveBeenCalledTimes(2);
    expect(screen.getByTestId('export-state').textContent).toContain('2 downloads started');
    const { name } = aPhoto(0);
    expect(screen.getByTestId('export-failed').textContent).toMatch(new RegExp(`${name}.+online`));
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('export-close'));
    expect(screen.queryByTestId('ask-export')).toBeNull();
  });

  it('reports failures after the dialog was closed', async () => {
    vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined);
    const backend = await asked({ desktop: false, photos: 2 });
    backend.original.mockResolvedValueOnce(new Blob()).mockRejectedValueOnce(ORIGINAL_UNREACHABLE);
    await fireEvent.click(screen.getByTestId('ask-go'));
    await waitFor(() => expect(state()).toBe('running'));
    await fireEvent.click(screen.getByRole('button', { name: 'Continue in the background' }));
    const notices = () => screen.getByTestId('notices').textContent;
    await waitFor(() => expect(notices()).toContain('1 original could not be exported.'));
    await fireEvent.click(screen.getByTestId('notice-action'));
    expect(await screen.findByTestId('export-failed')).toBeTruthy();
  });

  it('stops when the backend is unreachable', async () => {
    const clicked = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined);
    const backend = await asked({ desktop: false, photos: 3 });
    backend.original.mockRejectedValue(new BackendError('unreachable', 'Nothing answers.'));
    await fireEvent.click(screen.getByTestId('ask-go'));
    await waitFor(() => expect(state()).toBe('failed'));
    expect(clicked).not.toHaveBeenCalled();
    expect(screen.getByTestId('export-state').textContent).toContain('Nothing answers.');
  });

  it('shows the export command if there are too many photos', async () => {
    await asked({ desktop: false, photos: DOWNLOADS_MAX + 1 });
    expect(screen.getByTestId<HTMLDetailsElement>('export-elsewhere').open).toBe(false);
    await fireEvent.click(screen.getByTestId('ask-go'));
    await waitFor(() => expect(screen.getByTestId<HTMLDetailsElement>('export-elsewhere').open).toBe(true));
    const command = screen.getByTestId<HTMLTextAreaElement>('export-command-text').value;
    expect(command).toBe('kinfolio export --to ~/kinfolio-export');
    expect(await faults()).toEqual([]);
  });
});

describe('the command that exports', () => {
  const cases: [PhotoSelection, string][] = [
    [{ query: '' }, ''],
    [{ query: ' album:"Old phone" ' }, `'album:"Old phone"' `],
    [{ query: "Anna's; rm x" }, `'Anna'\\''s; rm x' `],
    [{ ids: ['ab', 'cd'] }, 'ab cd '],
  ];
  for (const [which, photos] of cases) {
    it(`of ${JSON.stringify(which)} is quoted for the shell`, () =>
      expect(exportCommand(which)).toBe(`kinfolio export ${photos}--to ~/kinfolio-export`));
  }
});

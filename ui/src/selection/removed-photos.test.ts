import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { rowOf } from '../backend/row';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { photoId, somePhotos } from '../testing/fixtures';
import { expectSent, holdNext } from '../testing/requests';
import { GridState } from '../timeline/grid-state.svelte';
import { SelectionState } from './selection.svelte';
import { RemovedPhotos } from './removed-photos';

let app: App | undefined;

async function open(): Promise<ScriptedBackend> {
  const backend = scriptedBackend();
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  return backend;
}

afterEach(() => {
  app?.stop();
  cleanup();
});

const tile = (index: number) => screen.getAllByTestId('photo-tile')[index] as HTMLElement;
const count = () => screen.getByTestId('bulk-count').dataset['count'];

describe('selected photos that another device trashes', () => {
  const tick = (index: number) => fireEvent.click(screen.getAllByTestId('tile-tick')[index] as HTMLElement);

  it('are deselected, with a notice', async () => {
    const backend = await open();
    await tick(0);
    await tick(1);
    await tick(2);
    backend.setPhotos([0, 1].map(photoId), { trashed: true });
    await waitFor(() => expect(count()).toBe('1'));
    expect(screen.getByTestId('notices').textContent).toContain('2 photos were moved to or from the trash');
    backend.setPhotos([photoId(2)], { rating: 4 });
    expect(count()).toBe('1');
  });

  it('are removed from an open dialog', async () => {
    const backend = await open();
    await tick(0);
    await tick(1);
    const [gone, kept] = [0, 1].map((index) => tile(index).dataset['photoId'] ?? '') as [string, string];
    await fireEvent.keyDown(document.body, { key: 'a' });
    expect(await screen.findByText('Add 2 photos to an album')).toBeTruthy();
    backend.setPhotos([gone], { trashed: true });
    expect(await screen.findByText('Add 1 photo to an album')).toBeTruthy();
    await fireEvent.input(screen.getByTestId('ask-input'), { target: { value: 'Our boat' } });
    await fireEvent.click(screen.getByTestId('ask-go'));
    await expectSent(backend.editMany, { ids: [kept] }, { add_albums: ['Our boat'] });
  });

  it('close the dialog with a notice if none is left', async () => {
    const backend = await open();
    await tick(0);
    await fireEvent.keyDown(document.body, { key: 'd' });
    await screen.findByTestId('ask-date');
    backend.setPhotos([photoId(0)], { trashed: true });
    await waitFor(() => expect(screen.queryByTestId('ask-date')).toBeNull());
    expect(screen.getByTestId('notices').textContent).toContain('no longer available');
    expect(screen.getByTestId('notices').textContent).not.toContain('no longer selected');
  });

  it('are not reported if this device is trashing them', async () => {
    const backend = await open();
    const answer = holdNext(backend.editMany);
    await tick(0);
    await fireEvent.keyDown(document.body, { key: 'Delete' });
    await expectSent(backend.editMany, { ids: [photoId(0)] }, { trash: true });
    // The events of a large edit arrive before its response.
    backend.setPhotos([photoId(0)], { trashed: true });
    await vi.advanceTimersByTimeAsync(2000);
    expect(screen.getByTestId('notices').textContent.trim()).toBe('');
    answer();
    await vi.advanceTimersByTimeAsync(2000);
    expect(screen.getByTestId('notices').textContent).toContain('Moved 1 photo to the trash.');
    expect(screen.getByTestId('notices').textContent).not.toContain('no longer selected');
  });

  it('are looked up in the trash if there are many', async () => {
    const backend = scriptedBackend({ photos: 100 });
    const photos = backend.photos.map(rowOf);
    const grid = new GridState({ dated: true, onWant: () => undefined, load: () => Promise.resolve() });
    const selection = new SelectionState();
    selection.toggle(grid, photos);
    let dropped = 0;
    const vanished = new RemovedPhotos(backend, {
      selection,
      inTrash: () => false,
      busy: () => false,
      dropped: (count) => (dropped = count),
    });
    backend.setResults('is:trashed', somePhotos(70));
    vanished.onEvent({ type: 'photos', height: 0, ids: null });
    await waitFor(() => expect(dropped).toBe(70));
    expect(selection.which()).toEqual({ ids: photos.slice(70).map(({ id }) => id) });
  });

  it('are not counted by Select all', async () => {
    const backend = await open();
    await fireEvent.keyDown(document.body, { key: 'a', ctrlKey: true });
    expect(count()).toBe('12');
    backend.setPhotos([photoId(0)], { trashed: true });
    await waitFor(() => expect(count()).toBe('11'));
  });
});

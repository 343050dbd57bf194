import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anAlbum, aPage, idsOf } from '../testing/fixtures';
import { expectSent } from '../testing/requests';

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

/** Opens an album of 700 photos, or one of them. Returns their ids in the album's order. */
async function openAlbum(photo?: number): Promise<{ backend: ScriptedBackend; ids: string[] }> {
  const backend = scriptedBackend({ photos: 700 });
  const photos = backend.photos.toReversed();
  const ids = idsOf(photos);
  backend.albums.list.mockResolvedValue([anAlbum('All', photos.length)]);
  backend.albums.photos.mockImplementation(async (_name, options) => aPage(photos, options));
  history.replaceState(null, '', `#/album/All${photo === undefined ? '' : `?photo=${ids[photo]}`}`);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  return { backend, ids };
}

it('a photo beyond the first page has its neighbours after a reload', async () => {
  const { ids } = await openAlbum(650);
  await waitFor(() =>
    expect([app.browsing.viewer.previous?.id, app.browsing.viewer.next?.id]).toEqual([ids[649], ids[651]]),
  );
});

it('a search stays within the album', async () => {
  await openAlbum();
  await fireEvent.input(screen.getByTestId('search-input'), { target: { value: 'sea' } });
  expect(app.browsing.search.text).toBe('album:"All" sea');
});

it('everything is selected without a keyboard', async () => {
  await openAlbum();
  await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
  await fireEvent.click(screen.getByTestId('bulk-all'));
  expect(screen.getByTestId('bulk-count').dataset['count']).toBe('700');
});

it('an edit that changes nothing offers no undo', async () => {
  const { backend } = await openAlbum();
  backend.editMany.mockResolvedValue({ state: 'committed', height: 1, photos: 1, unchanged: true });
  await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
  await fireEvent.click(screen.getByTestId('bulk-more'));
  await fireEvent.click(screen.getByTestId('bulk-take-out'));
  await screen.findByText(/Nothing was removed/);
  expect(screen.queryByTestId('notice-action')).toBeNull();
});

it('an undo after reordering does not silently undo an older change', async () => {
  const { backend } = await openAlbum();
  await app.editing.organise.arrange('All', { order: 'name' });
  await app.editing.undo();
  await screen.findByText(/cannot be undone/);
  expect(backend.undo).not.toHaveBeenCalled();
});

it('selected photos get a person', async () => {
  const { backend, ids } = await openAlbum();
  for (const tick of screen.getAllByTestId('tile-tick').slice(0, 2)) await fireEvent.click(tick);
  await fireEvent.click(screen.getByTestId('bulk-more'));
  await fireEvent.click(screen.getByTestId('bulk-person'));
  await fireEvent.input(await screen.findByTestId('ask-input'), { target: { value: 'Grandma' } });
  await fireEvent.click(screen.getByTestId('ask-go'));
  await expectSent(backend.editMany, { ids: ids.slice(0, 2) }, { add_people: ['Grandma'] });
});

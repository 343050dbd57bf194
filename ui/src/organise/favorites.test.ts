import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { idsOf, photoId, somePhotos } from '../testing/fixtures';
import { expectSent } from '../testing/requests';

let app: App;
let backend: ScriptedBackend;

/** Opens the page in a library with this many favourites, and returns their ids. */
async function open(favorites: number, photos = 6): Promise<string[]> {
  backend = scriptedBackend({ photos });
  const ids = idsOf(somePhotos(favorites));
  backend.setPhotos(ids, { favorite: true });
  backend.setResults('is:favorite', backend.photos.slice(0, favorites));
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  for (const key of ['g', 'f']) await fireEvent.keyDown(document.body, { key });
  return ids;
}

const shown = () => screen.queryAllByTestId('photo-tile').map(({ dataset }) => dataset['photoId']);

afterEach(() => {
  app.stop();
  cleanup();
});

it('shows the favourites, the newest first, until they are unmarked', async () => {
  const ids = await open(3);
  expect(location.hash).toBe('#/favorites');
  await waitFor(() => expect(shown()).toEqual(ids));
  expect(screen.getByTestId('favorites-note').textContent).toBe('3 photos');
  const [tile] = screen.getAllByTestId('photo-tile');
  for (const key of ['x', 'f']) await fireEvent.keyDown(tile as HTMLElement, { key });
  await expectSent(backend.editMany, { ids: [photoId(0)] }, { favorite: false });
  backend.setResults('is:favorite', backend.photos.slice(1, 3));
  await waitFor(() => expect(shown()).toEqual(ids.slice(1)));
  await fireEvent.click(screen.getAllByTestId('photo-tile')[0] as HTMLElement);
  expect(app.browsing.viewer.row?.id).toBe(ids[1]);
});

it('says how to mark a favourite while there is none', async () => {
  await open(0);
  expect((await screen.findByTestId('favorites-empty')).textContent).toContain('press F');
});

it('offers an import while there are no photos at all', async () => {
  await open(0, 0);
  expect(await screen.findByTestId('empty-library')).toBeTruthy();
});

it('takes photos that are dropped on its link', async () => {
  await open(0);
  app.browsing.show({ name: 'photos' });
  const [tile] = await screen.findAllByTestId('photo-tile');
  await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
  document.elementFromPoint = () => screen.getByTestId('page-favorites');
  await fireEvent.pointerDown(tile as HTMLElement, { clientX: 300, clientY: 100, button: 0 });
  await fireEvent.pointerMove(window, { clientX: 200, clientY: 100 });
  await fireEvent.pointerMove(window, { clientX: 100, clientY: 100 });
  await fireEvent.pointerUp(window, { clientX: 100, clientY: 100 });
  await expectSent(backend.editMany, { ids: [photoId(0)] }, { favorite: true });
});

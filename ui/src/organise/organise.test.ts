import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { Page } from '../navigation/pages';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anAlbum, aPage, DISK_FULL, somePhotos } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';
import { QueryPreviews } from './query-previews.svelte';

let app: App | undefined;

const ALBUMS = ['Summer 2023', 'Summer 2024'];
const TAGS = ['garden', 'holiday', 'holiday/greece'];

/** Scripts the albums, of which those in `filled` have three photos. */
function setAlbums(backend: ScriptedBackend, filled: string[], empty: string[] = []): void {
  backend.albums.list.mockResolvedValue([
    ...filled.map((name) => anAlbum(name)),
    ...empty.map((name) => anAlbum(name, 0)),
  ]);
  backend.albums.photos.mockImplementation(async (name, options) =>
    aPage(filled.includes(name) ? somePhotos(3) : [], options),
  );
  backend.emitChange([]);
}

function setTags(backend: ScriptedBackend, names: string[]): void {
  backend.labels.mockImplementation(async (list) =>
    list === 'tags' ? names.map((name) => ({ name, count: 3 })) : [],
  );
  backend.emitChange([]);
}

async function open(page: Page, albums = ALBUMS, tags = TAGS): Promise<ScriptedBackend> {
  const backend = scriptedBackend();
  setAlbums(backend, albums);
  setTags(backend, tags);
  backend.cameras.mockResolvedValue([{ name: 'Nikon Z 6', count: 4 }]);
  backend.results = {
    'tag:"holiday"': somePhotos(5),
    'tag:"holiday/greece"': somePhotos(3),
    'camera:"Nikon Z 6"': somePhotos(4),
  };
  app = new App(backend);
  app.browsing.show(page);
  render(Root, { app });
  await app.connection.check();
  return backend;
}

afterEach(() => {
  app?.stop();
  cleanup();
});

async function typeName(name: string): Promise<void> {
  await fireEvent.input(await screen.findByTestId('label-name'), { target: { value: name } });
}

async function cardOf(name: string): Promise<ReturnType<typeof within>> {
  const find = () =>
    screen.getAllByTestId('album-card').find((card) => card.dataset['album'] === name) as HTMLElement;
  await waitFor(() => expect(find()).toBeTruthy());
  return within(find());
}

const line = (tag: string) =>
  screen.queryAllByTestId('tag-line').find((one) => one.dataset['tag'] === tag) as HTMLElement;

describe('the pages of albums and tags', () => {
  it('explains both while there are none', async () => {
    await open({ name: 'albums' }, [], []);
    expect((await screen.findByTestId('albums-empty')).textContent).toContain('group photos');
    app?.browsing.show({ name: 'tags' });
    expect((await screen.findByTestId('tags-empty')).textContent).toContain('holiday/greece');
    expect(await faults()).toEqual([]);
  });

  it('shows tags as a tree', async () => {
    await open({ name: 'tags' });
    await waitFor(() => expect(line('holiday').dataset['count']).toBe('5'));
    expect(line('holiday/greece')).toBeUndefined();
    line('holiday').focus();
    await fireEvent.keyDown(line('holiday'), { key: 'ArrowRight' });
    expect(line('holiday/greece').getAttribute('aria-level')).toBe('2');
    await fireEvent.keyDown(line('holiday'), { key: 'ArrowDown' });
    await waitFor(() => expect(document.activeElement).toBe(line('holiday/greece')));
    await fireEvent.keyDown(line('holiday/greece'), { key: 'ArrowLeft' });
    await waitFor(() => expect(document.activeElement).toBe(line('holiday')));
    expect(await faults()).toEqual([]);
  });

  it('lists the cameras and finds the photos of each', async () => {
    const backend = await open({ name: 'tags' });
    const [first] = await backend.cameras();
    const [button] = await screen.findAllByTestId('camera');
    expect(button?.textContent).toContain(first?.name);
    await fireEvent.click(button as HTMLElement);
    expect(app?.browsing.search.text).toBe(`camera:"${first?.name}"`);
    await waitFor(() => expect(app?.browsing.search.found.total).toBe(first?.count));
  });

  it('creates and opens an album, or opens the existing one', async () => {
    const backend = await open({ name: 'albums' });
    await fireEvent.click(await screen.findByTestId('new-album'));
    expect(await faults()).toEqual([]);
    await typeName('  Our boat ');
    onNext(backend.makeLabel, () => setAlbums(backend, ALBUMS, ['Our boat']));
    await fireEvent.click(screen.getByTestId('label-go'));
    expect((await screen.findByTestId('label-empty')).textContent).toContain('press A');
    await expectSent(backend.makeLabel, 'albums', 'Our boat');
    app?.browsing.show({ name: 'albums' });
    const made = backend.makeLabel.mockClear();
    await fireEvent.click(await screen.findByTestId('new-album'));
    await typeName('our BOAT');
    expect(screen.getByTestId('label-hint').textContent).toMatch(/“.?Our boat.?” already exists/);
    await fireEvent.click(screen.getByTestId('label-go'));
    await waitFor(() => expect(app?.browsing.navigation.page).toEqual({ name: 'album', label: 'Our boat' }));
    expect(made).not.toHaveBeenCalled();
  });

  it('rejects an invalid tag name with a reason', async () => {
    const backend = await open({ name: 'tags' });
    await fireEvent.click(await screen.findByTestId('new-tag'));
    await typeName('boat//engine');
    await fireEvent.click(screen.getByTestId('label-go'));
    expect(screen.getByTestId('label-hint').textContent).toContain('on both sides');
    expect(backend.makeLabel).not.toHaveBeenCalled();
    onNext(backend.makeLabel, () => setTags(backend, [...TAGS, 'boat/engine']));
    await typeName('boat/engine');
    await fireEvent.click(screen.getByTestId('label-go'));
    await waitFor(() => expect(screen.queryByTestId('label-dialog')).toBeNull());
    await expectSent(backend.makeLabel, 'tags', 'boat/engine');
    await waitFor(() => expect(line('boat/engine')).toBeTruthy());
  });

  it('merges two albums after confirmation, with undo', async () => {
    const backend = await open({ name: 'albums' });
    const [first, second] = ALBUMS;
    onNext(backend.renameLabel, () => setAlbums(backend, ALBUMS.slice(1)));
    onNext(backend.undo, () => setAlbums(backend, ALBUMS));
    await fireEvent.click((await cardOf(first ?? '')).getByTestId('album-menu'));
    await fireEvent.click(await screen.findByTestId('label-rename'));
    await typeName(second ?? '');
    expect(screen.getByTestId('label-hint').textContent).toContain('will be merged');
    await fireEvent.click(screen.getByTestId('label-go'));
    await expectSent(backend.renameLabel, 'albums', first, second);
    await waitFor(() => expect(screen.getAllByTestId('album-card')).toHaveLength(1));
    await fireEvent.click(await screen.findByTestId('notice-action'));
    await cardOf(first ?? '');
  });

  it('removes a tag with those below it, keeps the photos, and takes it back', async () => {
    const backend = await open({ name: 'tags' });
    onNext(backend.removeLabel, () => setTags(backend, ['garden']));
    onNext(backend.undo, () => setTags(backend, TAGS));
    await waitFor(() => expect(line('holiday')).toBeTruthy());
    line('holiday').focus();
    await fireEvent.keyDown(line('holiday'), { key: 'Delete' });
    expect((await screen.findByTestId('remove-label')).textContent).toContain('The tag nested in it');
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('remove-label-go'));
    await waitFor(() => expect(line('holiday')).toBeUndefined());
    await waitFor(() => expect((document.activeElement as HTMLElement).role).toBe('treeitem'));
    await expectSent(backend.removeLabel, 'tags', 'holiday');
    expect(backend.editMany).not.toHaveBeenCalled();
    await fireEvent.click(await screen.findByTestId('notice-action'));
    await waitFor(() => expect(line('holiday')).toBeTruthy());
  });

  it('says why nothing was changed, in the dialog', async () => {
    const backend = await open({ name: 'tags' });
    await fireEvent.click(await screen.findByTestId('new-tag'));
    await typeName('boat');
    backend.makeLabel.mockRejectedValue(DISK_FULL);
    await fireEvent.click(screen.getByTestId('label-go'));
    expect((await screen.findByTestId('label-fault')).textContent).toContain('The disk is full.');
  });

  it('follows what other devices do', async () => {
    const backend = await open({ name: 'albums' });
    await screen.findAllByTestId('album-card');
    setAlbums(backend, ALBUMS, ['From the kitchen']);
    await cardOf('From the kitchen');
  });

  it('filters many labels and renders only some of them', async () => {
    const backend = await open({ name: 'albums' });
    const trips = Array.from({ length: 200 }, (_, number) => `Trip ${number}`);
    setAlbums(backend, ALBUMS, [...trips, '𝄞'.repeat(150)]);
    await waitFor(() => expect(screen.getByTestId('albums-filter')).toBeTruthy());
    await fireEvent.input(screen.getByTestId('albums-filter'), { target: { value: 'TRIP 19' } });
    await waitFor(() => expect(screen.getAllByTestId('album-card')).toHaveLength(11));
    await fireEvent.input(screen.getByTestId('albums-filter'), { target: { value: 'no such' } });
    expect(await screen.findByText('No matches for “no such”.')).toBeTruthy();
  });

  it('says when it cannot be read, and recovers by itself', async () => {
    const backend = await open({ name: 'photos' });
    backend.unreachable = true;
    app?.browsing.show({ name: 'albums' });
    expect(await screen.findByTestId('organise-fault')).toBeTruthy();
    backend.unreachable = false;
    await waitFor(() => expect(screen.getAllByTestId('album-card').length).toBeGreaterThan(0));
  });
});

describe('previews of many queries', () => {
  it('are requested four at a time, dropped when hidden, and cached', async () => {
    const backend = scriptedBackend();
    const glances = new QueryPreviews(backend, () => undefined);
    let now = 0;
    let most = 0;
    const asked = backend.search.mockImplementation(async (_query, options) => {
      now += 1;
      most = Math.max(most, now);
      const page = await Promise.resolve(aPage([], options));
      now -= 1;
      return page;
    });
    for (let number = 0; number < 12; number += 1) glances.want(`taken:20${10 + number}`);
    glances.forgo('taken:2021');
    await waitFor(() => expect(glances.at('taken:2020')).not.toBeNull());
    expect(most).toBe(4);
    expect(glances.at('taken:2021')).toBeNull();
    glances.want('taken:2020');
    expect(asked).toHaveBeenCalledTimes(11);
    glances.onEvent({ type: 'photos', height: 1, ids: ['another'] });
    glances.want('taken:2020');
    expect(asked).toHaveBeenCalledTimes(11);
    glances.onEvent({ type: 'photos', height: 2, ids: null });
    glances.want('taken:2020');
    expect(asked).toHaveBeenCalledTimes(12);
  });
});

describe('the page of one label', () => {
  it('shows the photos of a tag, leads up and down, and is searched within', async () => {
    await open({ name: 'tag', label: 'holiday' });
    await waitFor(() => expect(screen.getByTestId('label-page-note').textContent).toBe('5 photos'));
    expect(await faults()).toEqual([]);
    await fireEvent.click(await screen.findByTestId('tag-below'));
    expect(app?.browsing.navigation.page).toEqual({ name: 'tag', label: 'holiday/greece' });
    await fireEvent.click(await screen.findByTestId('label-menu'));
    await fireEvent.click(await screen.findByTestId('search-within'));
    expect(await screen.findByTestId('search-chip')).toBeTruthy();
    expect(app?.browsing.search.text.trim()).toBe('tag:"holiday/greece"');
    await waitFor(() => expect(document.activeElement).toBe(screen.getByTestId('search-input')));
    app?.browsing.search.clear();
    await fireEvent.click(await screen.findByTestId('tag-above'));
    expect(app?.browsing.navigation.page).toEqual({ name: 'tag', label: 'holiday' });
  });

  it('follows a renaming to the new name', async () => {
    const backend = await open({ name: 'album', label: 'Summer 2024' });
    onNext(backend.renameLabel, () => setAlbums(backend, ['At sea']));
    await screen.findAllByTestId('photo-tile');
    await fireEvent.click(screen.getByTestId('label-menu'));
    await fireEvent.click(await screen.findByTestId('label-rename'));
    await typeName('At sea');
    await fireEvent.click(screen.getByTestId('label-go'));
    await expectSent(backend.renameLabel, 'albums', 'Summer 2024', 'At sea');
    await waitFor(() => expect(app?.browsing.navigation.page).toEqual({ name: 'album', label: 'At sea' }));
    expect((await screen.findAllByTestId('photo-tile')).length).toBeGreaterThan(0);
  });

  it('reports a removed label and clears the selection', async () => {
    await open({ name: 'album', label: 'Summer 2024' });
    await screen.findAllByTestId('photo-tile');
    await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
    expect(app?.browsing.selection.count).toBe(1);
    app?.browsing.navigation.go({ name: 'album', label: 'Nothing' });
    expect((await screen.findByTestId('label-gone')).textContent).toContain('Nothing');
    expect(app?.browsing.selection.count).toBe(0);
    expect(await faults()).toEqual([]);
  });
});

import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { Row } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anAlbum, DISK_FULL, idsOf, NO_FACETS, photoId, somePhotos } from '../testing/fixtures';
import { expectSent, holdNext } from '../testing/requests';
import { GridState } from '../timeline/grid-state.svelte';
import { sharedLabelsOf } from './shared-labels';
import { SelectionState } from './selection.svelte';

const MONTH = '2024-06';

function row(number: number): Row {
  return {
    id: `p${number}`,
    taken_at: `${MONTH}-${String(28 - Math.floor(number / 10)).padStart(2, '0')}T12:00:00-00:00`,
    kind: 'photo',
    thumbhash: '',
    favorite: false,
    rating: 0,
    state: 'committed',
    ratio: 1.5,
  };
}

/** A grid with one month of photos, ten per day. */
function gridOf(count: number): { grid: GridState; rows: Row[]; selection: SelectionState } {
  const grid = new GridState({ dated: true, onWant: () => undefined, load: () => Promise.resolve() });
  const rows = Array.from({ length: count }, (_, number) => row(number));
  grid.resize(1200, 800);
  grid.setSections([{ key: MONTH, count, rows }]);
  return { grid, rows, selection: new SelectionState() };
}

const selected = (selection: SelectionState, rows: readonly Row[]) =>
  rows.filter(({ id }) => selection.has(id)).map(({ id }) => id);

describe('a selection', () => {
  it('is toggled one by one', () => {
    const { grid, rows, selection } = gridOf(30);
    selection.toggle(grid, rows.slice(3, 4));
    selection.toggle(grid, rows.slice(5, 6));
    expect(selected(selection, rows)).toEqual(['p3', 'p5']);
    selection.toggle(grid, rows.slice(3, 4));
    expect(selected(selection, rows)).toEqual(['p5']);
    expect(selection.which()).toEqual({ ids: ['p5'] });
  });

  it('selects and deselects a day', () => {
    const { grid, rows, selection } = gridOf(30);
    const day = grid.photosOn(MONTH, `${MONTH}-27`);
    expect(day.map(({ id }) => id)).toEqual(rows.slice(10, 20).map(({ id }) => id));
    selection.toggle(grid, rows.slice(12, 13));
    selection.toggle(grid, day);
    expect(selection.count).toBe(10);
    selection.toggle(grid, day);
    expect(selection.count).toBe(0);
  });

  it('extends to a range in both directions, with a preview', async () => {
    const { grid, rows, selection } = gridOf(30);
    selection.toggle(grid, rows.slice(20, 21));
    await selection.previewTo(grid, rows[16] as Row);
    expect([...selection.preview].sort()).toEqual(['p16', 'p17', 'p18', 'p19', 'p20']);
    expect(selection.count).toBe(1);
    await selection.extend(grid, rows[16] as Row);
    expect(selection.count).toBe(5);
    expect(selection.preview.size).toBe(0);
    await selection.extend(grid, rows[18] as Row);
    expect(selection.count).toBe(5);
  });

  it('can be everything with exceptions', () => {
    const { grid, rows, selection } = gridOf(30);
    selection.selectAll(grid, 'tag:x', 900);
    expect(selection.count).toBe(900);
    expect(selection.which()).toEqual({ query: 'tag:x' });
    selection.toggle(grid, rows.slice(0, 2));
    expect(selection.count).toBe(898);
    expect(selection.has('p0')).toBe(false);
    expect(selection.which()).toEqual({ query: 'tag:x', except: ['p0', 'p1'] });
    selection.toggle(grid, rows.slice(0, 1));
    expect(selection.which()).toEqual({ query: 'tag:x', except: ['p1'] });
  });

  it('is reset in another grid', () => {
    const { grid, rows, selection } = gridOf(10);
    const other = gridOf(10).grid;
    selection.toggle(grid, rows.slice(0, 3));
    selection.toggle(other, rows.slice(5, 6));
    expect(selected(selection, rows)).toEqual(['p5']);
  });

  it('is what a rectangle touches, and what was selected before', () => {
    const { grid, rows, selection } = gridOf(30);
    selection.toggle(grid, rows.slice(29, 30));
    const before = selection.drawn(grid);
    const touched = grid.touching({ left: 0, right: 400, top: 0, bottom: 200 });
    expect(touched.length).toBeGreaterThan(0);
    expect(touched.length).toBeLessThan(5);
    selection.draw(grid, before, touched);
    expect(selection.count).toBe(touched.length + 1);
    selection.draw(grid, before, []);
    expect(selected(selection, rows)).toEqual(['p29']);
  });
});

describe('the labels that photos have', () => {
  const library = () => {
    const backend = scriptedBackend({ photos: 60 });
    const ids = [0, 1, 2].map(photoId);
    backend.setPhotos(ids, { tags: ['all'] });
    backend.setPhotos([photoId(0)], { tags: ['all', 'one'] });
    backend.results['tag:all'] = somePhotos(3);
    backend.facets = {
      ...NO_FACETS,
      tags: [
        { name: 'all', count: 3 },
        { name: 'one', count: 1 },
      ],
    };
    return { backend, ids };
  };

  it('come from the records for a few photos', async () => {
    const { backend, ids } = library();
    const subject = { which: { ids }, count: 3, row: null };
    const labels = [
      { name: 'all', count: 3 },
      { name: 'one', count: 1 },
    ];
    expect(await sharedLabelsOf(backend, 'tags', subject)).toEqual({ labels, whole: true });
  });

  it('come from the facets for a query, minus the exceptions', async () => {
    const { backend, ids } = library();
    const which = { query: 'tag:all', except: ids.slice(0, 1) };
    const held = await sharedLabelsOf(backend, 'tags', { which, count: 2, row: null });
    expect(held).toEqual({ labels: [{ name: 'all', count: 2 }], whole: false });
  });

  it('are unknown of many that were selected one by one', async () => {
    const { backend } = library();
    const ids = idsOf(backend.photos);
    const subject = { which: { ids }, count: ids.length, row: null };
    expect(await sharedLabelsOf(backend, 'tags', subject)).toEqual({ labels: [], whole: false });
  });
});

let app: App | undefined;

async function open(): Promise<ScriptedBackend> {
  const backend = scriptedBackend();
  backend.results['-is:archived -is:file'] = backend.photos;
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

const count = () => screen.getByTestId('bulk-count').dataset['count'];
const tile = (index: number) => screen.getAllByTestId('photo-tile')[index] as HTMLElement;

/** Reports that these photos are favourites, and waits until the grid shows it. */
async function reloadFavorites(backend: ScriptedBackend, ids: string[]): Promise<void> {
  backend.setPhotos(ids, { favorite: true });
  const marked = () => screen.queryAllByLabelText(/, a favourite/);
  await waitFor(() => expect(marked()).toHaveLength(ids.length));
}

describe('the selection bar', () => {
  it('replaces the header until Escape', async () => {
    await open();
    await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
    expect(count()).toBe('1');
    expect(screen.queryByTestId('search-input')).toBeNull();
    expect(await faults()).toEqual([]);
    await fireEvent.keyDown(document.body, { key: 'Escape' });
    expect(screen.queryByTestId('bulk-bar')).toBeNull();
    expect(screen.getByTestId('search-input')).toBeTruthy();
  });

  it('selects one photo, its neighbours or all by keyboard', async () => {
    await open();
    await fireEvent.keyDown(document.body, { key: 'x' });
    expect(count()).toBe('1');
    await fireEvent.keyDown(document.body, { key: 'ArrowRight', shiftKey: true });
    await waitFor(() => expect(count()).toBe('2'));
    await fireEvent.keyDown(document.body, { key: 'a', ctrlKey: true });
    expect(count()).toBe('12');
  });

  it('opens no photo by a click while there is a selection, and does by Enter', async () => {
    await open();
    await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
    await fireEvent.click(tile(1), { detail: 1 });
    expect(count()).toBe('2');
    await fireEvent.click(tile(2), { detail: 0 });
    expect(await screen.findByTestId('viewer')).toBeTruthy();
  });

  it('tags all of them in one step, which one undo takes back', async () => {
    const backend = await open();
    await fireEvent.keyDown(document.body, { key: 'a', ctrlKey: true });
    await fireEvent.keyDown(document.body, { key: 't' });
    const input = await screen.findByTestId('ask-input');
    await fireEvent.input(input, { target: { value: 'family' } });
    await fireEvent.keyDown(input, { key: 'Enter', ctrlKey: true });
    expect(screen.getByTestId('ask-chosen').textContent).toContain('family');
    expect(await faults()).toEqual([]);
    await fireEvent.input(input, { target: { value: 'zoo' } });
    await fireEvent.keyDown(input, { key: 'Enter' });
    await waitFor(() => expect(screen.queryByTestId('ask-tags')).toBeNull());
    expect(backend.editMany).toHaveBeenCalledExactlyOnceWith(
      { query: '-is:archived -is:file' },
      { add_tags: ['family', 'zoo'] },
    );
    await fireEvent.click(await screen.findByTestId('notice-action'));
    await expectSent(backend.undo);
  });

  it('takes tags off them, and gives others, in one edit', async () => {
    const backend = await open();
    const ids = [0, 1].map((index) => tile(index).dataset['photoId'] ?? '');
    backend.setPhotos([photoId(0)], { tags: ['lake'] });
    backend.setPhotos([photoId(1)], { tags: ['boat', 'lake'] });
    for (const index of [0, 1])
      await fireEvent.click(screen.getAllByTestId('tile-tick')[index] as HTMLElement);
    await fireEvent.keyDown(document.body, { key: 't' });
    const held = await screen.findAllByTestId('ask-held');
    expect(held.map((chip) => chip.textContent.trim().replace(/\s+/g, ' '))).toEqual(['lake', 'boat 1 of 2']);
    await fireEvent.click(screen.getByRole('button', { name: 'Remove the tag boat' }));
    await fireEvent.click(screen.getByRole('button', { name: 'Remove the tag lake' }));
    await fireEvent.click(screen.getByRole('button', { name: 'Keep lake' }));
    expect(await faults()).toEqual([]);
    const input = screen.getByTestId('ask-input');
    await fireEvent.input(input, { target: { value: 'summer' } });
    await fireEvent.keyDown(input, { key: 'Enter' });
    await expectSent(backend.editMany, { ids }, { add_tags: ['summer'], remove_tags: ['boat'] });
    await fireEvent.click(await screen.findByTestId('notice-action'));
    await expectSent(backend.undo);
  });

  it('takes a tag off all of many by its name', async () => {
    const backend = await open();
    const tags = [
      { name: 'garden', count: 2 },
      { name: 'zoo', count: 12 },
    ];
    backend.facets = { ...NO_FACETS, tags };
    backend.labels.mockResolvedValue(tags);
    await fireEvent.keyDown(document.body, { key: 'a', ctrlKey: true });
    await fireEvent.keyDown(document.body, { key: 't' });
    // Labels from the facets can be clicked too.
    const [most] = await screen.findAllByTestId('ask-held');
    expect(most?.dataset['label']).toBe('zoo');
    const input = screen.getByTestId('ask-take');
    await fireEvent.focus(input);
    await fireEvent.input(input, { target: { value: 'zo' } });
    await fireEvent.keyDown(input, { key: 'Enter' });
    await expectSent(backend.editMany, { query: '-is:archived -is:file' }, { remove_tags: ['zoo'] });
  });

  it('toggles favourites with a key', async () => {
    const backend = await open();
    const press = async () => {
      await fireEvent.keyDown(document.body, { key: 'f' });
      await waitFor(() => expect(app?.editing.actions.changing).toBe(0));
    };
    await fireEvent.keyDown(document.body, { key: 'a', ctrlKey: true });
    await press();
    await expectSent(backend.editMany, { query: '-is:archived -is:file' }, { favorite: true });
    // Whether or not the page has already reloaded it.
    await press();
    await expectSent(backend.editMany, { query: '-is:archived -is:file' }, { favorite: false });
    await press();
    await expectSent(backend.editMany, { query: '-is:archived -is:file' }, { favorite: true });
    await reloadFavorites(backend, idsOf(backend.photos));
    await press();
    await expectSent(backend.editMany, { query: '-is:archived -is:file' }, { favorite: false });
  });

  it('makes favourites of all where some are, one by one', async () => {
    const backend = await open();
    const ids = [0, 1].map((index) => tile(index).dataset['photoId'] ?? '');
    await reloadFavorites(backend, ids.slice(0, 1));
    for (const index of [0, 1])
      await fireEvent.click(screen.getAllByTestId('tile-tick')[index] as HTMLElement);
    await fireEvent.keyDown(document.body, { key: 'f' });
    await expectSent(backend.editMany, { ids }, { favorite: true });
    await reloadFavorites(backend, ids);
    await fireEvent.keyDown(document.body, { key: 'f' });
    await expectSent(backend.editMany, { ids }, { favorite: false });
  });

  it('puts them into the trash and off the page', async () => {
    const backend = await open();
    await fireEvent.keyDown(document.body, { key: 'x' });
    await fireEvent.keyDown(document.body, { key: 'Delete' });
    await expectSent(backend.editMany, { ids: [photoId(0)] }, { trash: true });
    backend.setPhotos([photoId(0)], { trashed: true });
    await waitFor(() => expect(screen.getByTestId('photo-count').dataset['count']).toBe('11'));
    expect(screen.queryByTestId('bulk-bar')).toBeNull();
  });

  it('puts all of them into the trash, and shows where new ones could come from', async () => {
    const backend = await open();
    await fireEvent.keyDown(document.body, { key: 'a', ctrlKey: true });
    await fireEvent.keyDown(document.body, { key: 'Delete' });
    await expectSent(backend.editMany, { query: '-is:archived -is:file' }, { trash: true });
    backend.setPhotos(idsOf(backend.photos), { trashed: true });
    expect(await screen.findByTestId('empty-library')).toBeTruthy();
  });

  it('applies a typed tag with the button or Enter', async () => {
    const backend = await open();
    const id = tile(0).dataset['photoId'] ?? '';
    await fireEvent.keyDown(document.body, { key: 'x' });
    await fireEvent.keyDown(document.body, { key: 't' });
    const go = await screen.findByTestId<HTMLButtonElement>('ask-go');
    expect(go.disabled).toBe(true);
    await fireEvent.input(screen.getByTestId('ask-input'), { target: { value: 'seaside' } });
    expect(go.disabled).toBe(false);
    await fireEvent.click(go);
    await expectSent(backend.editMany, { ids: [id] }, { add_tags: ['seaside'] });
  });

  it('says why nothing was changed, and keeps the selection', async () => {
    const backend = await open();
    backend.editMany.mockRejectedValue(DISK_FULL);
    await fireEvent.keyDown(document.body, { key: 'x' });
    await fireEvent.keyDown(document.body, { key: '5' });
    expect((await screen.findByTestId('notices')).textContent).toBeDefined();
    await waitFor(() => expect(screen.getByTestId('notices').textContent).toContain('The disk is full.'));
    expect(count()).toBe('1');
  });

  it('keeps the dialog and its input after a failure, and shows the error', async () => {
    const backend = await open();
    const id = tile(0).dataset['photoId'] ?? '';
    await fireEvent.keyDown(document.body, { key: 'x' });
    await fireEvent.keyDown(document.body, { key: 't' });
    await fireEvent.input(await screen.findByTestId('ask-input'), { target: { value: 'seaside' } });
    backend.editMany.mockRejectedValue(DISK_FULL);
    await fireEvent.click(screen.getByTestId('ask-go'));
    expect((await screen.findByTestId('ask-fault')).textContent).toContain('The disk is full.');
    expect(screen.getByTestId('ask-chosen').textContent).toContain('seaside');
    expect(screen.getByTestId('notices').textContent.trim()).toBe('');
    backend.editMany.mockReset();
    await fireEvent.click(screen.getByTestId('ask-go'));
    await waitFor(() => expect(screen.queryByTestId('ask-tags')).toBeNull());
    await expectSent(backend.editMany, { ids: [id] }, { add_tags: ['seaside'] });
  });

  it('shows a failure in a notice if the dialog was already closed', async () => {
    const backend = await open();
    await fireEvent.keyDown(document.body, { key: 'x' });
    await fireEvent.keyDown(document.body, { key: 't' });
    await fireEvent.input(await screen.findByTestId('ask-input'), { target: { value: 'seaside' } });
    const refuse = holdNext(backend.editMany.mockRejectedValue(DISK_FULL));
    await fireEvent.click(screen.getByTestId('ask-go'));
    await fireEvent.click(screen.getByRole('button', { name: 'Cancel' }));
    refuse();
    await waitFor(() => expect(screen.getByTestId('notices').textContent).toContain('The disk is full.'));
  });

  it('starts the date dialog of one photo with its current date', async () => {
    const backend = await open();
    const id = tile(0).dataset['photoId'] ?? '';
    await fireEvent.click(tile(0), { detail: 1 });
    await screen.findByTestId('viewer');
    app?.editing.actions.ask('date');
    const day = await screen.findByTestId('ask-day');
    expect((day as HTMLInputElement).value).toBe((await backend.photo(id)).taken_at.slice(0, 10));
    await fireEvent.input(day, { target: { value: '2011-02-03' } });
    await fireEvent.click(screen.getByTestId('ask-go'));
    await expectSent(backend.editMany, { ids: [id] }, { taken_at: expect.stringMatching(/^2011-02-03T/) });
  });
});

describe('a slow library', () => {
  it('gets one request for repeated keys, and shows as busy at once', async () => {
    const backend = await open();
    const asked = () => backend.editMany.mock.calls.map(([, change]) => change);
    holdNext(backend.editMany);
    const answerSecond = holdNext(backend.editMany);
    await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
    await fireEvent.keyDown(document.body, { key: 'f' });
    await fireEvent.keyDown(document.body, { key: 'f' });
    expect(screen.getByRole('progressbar', { name: /Changing/ })).toBeTruthy();
    await fireEvent.keyDown(document.body, { key: '3' });
    expect(asked()).toEqual([{ favorite: true }, { rating: 3 }]);
    answerSecond();
    await waitFor(() => expect(app?.editing.actions.changing).toBe(1));
    // The finished action can be repeated.
    await fireEvent.keyDown(document.body, { key: '3' });
    expect(asked()).toHaveLength(3);
  });
});

describe('dragged photos', () => {
  /** Drags the first photo to the target and drops it there. */
  async function carryTo(target: () => HTMLElement | Promise<HTMLElement>) {
    const at = { clientX: 100, clientY: 100, button: 0 };
    document.elementFromPoint = () => document.body;
    await fireEvent.pointerDown(tile(0), at);
    await fireEvent.pointerMove(window, { clientX: 160, clientY: 160 });
    const below = await target();
    document.elementFromPoint = () => below;
    await fireEvent.pointerMove(window, { clientX: 300, clientY: 700 });
    await fireEvent.pointerUp(window, { clientX: 300, clientY: 700 });
  }

  const albums = () => screen.findAllByTestId('shelf-album');
  const named = async (name: string) =>
    (await albums()).find((album) => album.dataset['album'] === name) as HTMLElement;

  it('can be dropped on an album, with recent albums first', async () => {
    const backend = await open();
    const known = [anAlbum('Boat', 9), anAlbum('Summer 2023')];
    backend.albums.list.mockResolvedValue(known);
    backend.labels.mockResolvedValue(known);
    await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
    await fireEvent.click(screen.getAllByTestId('tile-tick')[1] as HTMLElement);
    const ids = [0, 1].map((index) => tile(index).dataset['photoId'] ?? '');
    expect(screen.queryByTestId('shelf')).toBeNull();
    await carryTo(() => named('Summer 2023'));
    expect(screen.queryByTestId('shelf')).toBeNull();
    await expectSent(backend.editMany, { ids }, { add_albums: ['Summer 2023'] });
    await carryTo(async () => {
      expect((await albums())[0]?.dataset['album']).toBe('Summer 2023');
      return screen.getByTestId('shelf-new');
    });
    expect(await screen.findByTestId('ask-albums')).toBeTruthy();
  });
});

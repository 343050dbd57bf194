import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { Album, Card } from '../backend/types';
import type { Page } from '../navigation/pages';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anAlbum, aPage, aPhoto, DISK_FULL, photoId } from '../testing/fixtures';
import { EVERYTHING, READING } from '../testing/permissions';
import { expectSent } from '../testing/requests';
import { today } from '../memories/on-this-day.svelte';

let app: App;

const CRETE: Page = { name: 'album', label: 'Crete' };
const COVER: Card = { ...aPhoto(2), motion: undefined, files: [] };

const during = (name: string, first: string, last = first): Album => ({ ...anAlbum(name), first, last });
const ALBUMS = [
  during('Alps', '2015-01-03'),
  anAlbum('Blank', 0),
  during('Crete', '2019-08-03', '2019-08-17'),
];

async function open(page: Page, albums = ALBUMS, may = EVERYTHING): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ desktop: false });
  backend.access.session.mockResolvedValue({ scope: 'edit', signed_in: true, has_password: false, may });
  backend.albums.list.mockResolvedValue(albums);
  backend.albums.photos.mockImplementation(async (_name, options) =>
    aPage(backend.photos.slice(0, 3), options),
  );
  backend.albums.overview.mockImplementation(async (name) => {
    const { first, last } = albums.find((album) => album.name === name) ?? {};
    return { count: 3, first, last, cover: COVER, bbox: [35, 24, 35.5, 25] };
  });
  backend.highlights.mockResolvedValue(aPage(backend.photos.slice(1, 3), { limit: 40 }));
  app = new App(backend);
  app.browsing.show(page);
  render(Root, { app });
  await app.connection.check();
  return backend;
}

afterEach(() => {
  app.stop();
  cleanup();
});

const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));
const words = (element?: Element) => element?.textContent?.replace(/\s+/g, ' ').trim();
const testids = (elements: Iterable<HTMLElement>) => [...elements].map(({ dataset }) => dataset['testid']);

describe('the list of albums', () => {
  it('begins with the newest, and shows dates and the covers that the library picks', async () => {
    const backend = await open({ name: 'albums' });
    await waitFor(() => expect(screen.getAllByTestId('album-cover')).toHaveLength(2));
    expect(screen.getAllByTestId('album-card').map(words)).toEqual([
      'Crete Aug 3 – 17, 2019 · 3 photos',
      'Alps Jan 3, 2015 · 3 photos',
      'Blank 0 photos',
    ]);
    expect(screen.getAllByTestId('album-cover')[0]?.getAttribute('src')).toBe(
      backend.thumbnailUrl(COVER.id, 256),
    );
    expect(backend.albums.overview).not.toHaveBeenCalledWith('Blank');
    expect(await faults()).toEqual([]);
  });
});

describe('an open album', () => {
  it('has its period and a map, and plays its highlights', async () => {
    const backend = await open(CRETE);
    await screen.findByTestId('small-map');
    await screen.findAllByTestId('photo-tile');
    expect(words(screen.getByTestId('album-period'))).toBe('August 3 – 17, 2019 · 3 photos');
    expect(await faults()).toEqual([]);
    await click('album-play');
    expect((await screen.findByTestId('slideshow')).dataset['photoId']).toBe(photoId(1));
    expect(backend.highlights.mock.lastCall?.[0]).toMatchObject({ album: 'Crete', purpose: 'cover' });
  });

  it('gets more photos, and keeps the choice across searches and after an error', async () => {
    const backend = await open(CRETE);
    await click('album-add-photos');
    await screen.findByTestId('timeline');
    const tiles = await screen.findAllByTestId('photo-tile');
    await fireEvent.click(tiles[3] as HTMLElement, { detail: 1 });
    await fireEvent.click(tiles[4] as HTMLElement, { shiftKey: true });
    await screen.findAllByTestId('add-photos-picked');
    expect(await faults()).toEqual([]);
    // Neither key may discard the choice or trash it.
    for (const key of ['Escape', 'Delete']) await fireEvent.keyDown(tiles[4] as HTMLElement, { key });
    await click('add-photos-days');
    await screen.findByTestId('search-empty');
    await click('add-photos-suggest');
    await waitFor(() => expect(screen.getAllByTestId('add-photos-picked')).toHaveLength(4));
    expect(backend.highlights.mock.lastCall?.[0].q).toMatch(
      /^match:shown zone:\S+ match:unarchived taken:2019-08-03..2019-08-17$/,
    );
    expect(backend.editMany).not.toHaveBeenCalled();
    backend.editMany.mockRejectedValueOnce(DISK_FULL);
    await click('add-photos-go');
    await screen.findByText(/The disk is full/);
    await click('add-photos-go');
    await waitFor(() => expect(screen.queryByTestId('add-photos')).toBeNull());
    await expectSent(backend.editMany, { ids: [3, 4, 1, 2].map(photoId) }, { add_albums: ['Crete'] });
  });
});

const asksBeforeReload = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }));

describe('the picker', () => {
  it('takes all photos with Ctrl+A, asks before a reload, and says how many were new to the album', async () => {
    const backend = await open(CRETE);
    const all = Array.from({ length: 59 }, (_, number) => aPhoto(number));
    backend.search.mockImplementation(async (_query, options) => aPage(all, { ...options, limit: 40 }));
    await click('album-add-photos');
    await screen.findByTestId('timeline');
    await screen.findByTestId('add-photos');
    expect(asksBeforeReload()).toBe(false);
    const [tile] = await screen.findAllByTestId('photo-tile');
    await fireEvent.keyDown(tile as HTMLElement, { key: 'a', ctrlKey: true });
    await screen.findByText('Add 59 photos');
    expect(asksBeforeReload()).toBe(true);
    const added = { state: 'committed', height: 1, action: 'one' } as const;
    backend.editMany.mockResolvedValue({ ...added, photos: 59, already: 40 });
    await click('add-photos-go');
    await screen.findByText(/Added 19 photos to .*Crete.* 40 were in it already\./);
    expect(asksBeforeReload()).toBe(false);
    backend.undo.mockResolvedValue({
      ...added,
      what: 'changed',
      undone: 59,
      skipped: 0,
      change: { add_albums: ['Crete'] },
    });
    await fireEvent.click(screen.getByRole('button', { name: 'Undo' }));
    await screen.findByText(/Undone: .* 19 photos/);
  });
});

describe('an album that two devices have renamed', () => {
  const renamed = [{ ...anAlbum('Greece'), replaced_name: 'Crete' }];

  it('can get the other name', async () => {
    const backend = await open({ name: 'albums' }, renamed);
    await fireEvent.click(await screen.findByText(/Call it .*Crete/));
    await expectSent(backend.renameLabel, 'albums', 'Greece', 'Crete');
  });

  it('is found under the name that it has lost, and is asked about once', async () => {
    await open(CRETE, renamed);
    await fireEvent.click(await screen.findByText(/Keep .*Greece/));
    expect(app.browsing.navigation.page).toEqual({ name: 'album', label: 'Greece' });
    await screen.findByTestId('album-play');
    expect(screen.queryByTestId('replaced-name')).toBeNull();
  });
});

describe('“On this day”', () => {
  const earlier = (years: number) => `${Number(today().slice(0, 4)) - years}${today().slice(4)}`;

  async function openTrip(): Promise<ScriptedBackend> {
    const backend = await open({ name: 'photos' }, [
      during('Crete', earlier(4)),
      during('Garden', earlier(8), earlier(4)),
    ]);
    backend.setPhotos([photoId(11)], { taken_at: `${earlier(4)}T10:00:00+02:00` });
    // The room for the memories is there before they are.
    await screen.findByTestId('on-this-day');
    app.browsing.onThisDay.enable(true);
    expect((await screen.findAllByTestId('on-this-day-album')).map(words)).toEqual(['Crete 4 years ago']);
    await click('on-this-day-album');
    await screen.findByTestId('story');
    return backend;
  }

  it('plays a trip of an earlier year, which can be saved as an album', async () => {
    const backend = await openTrip();
    expect(await faults()).toEqual([]);
    await click('story-save');
    await click('story-album-go');
    await expectSent(backend.editMany, { ids: [1, 2].map(photoId) }, { add_albums: ['Best of Crete'] });
  });

  it('leaves a day out for good, and the settings take that back', async () => {
    const backend = await openTrip();
    const day = aPhoto(1).taken_at.slice(0, 10);
    backend.highlights.mockResolvedValue(aPage([], { limit: 40 }));
    await click('story-menu');
    await click('story-leave-out-0');
    await expectSent(backend.saveSearch, { name: `Not in memories: ${day}`, query: `taken:${day}` });
    await waitFor(() => expect(screen.queryByTestId('story')).toBeNull());
    app.browsing.show({ name: 'settings' });
    await click('left-out-show');
    await expectSent(backend.forgetSearch, `Not in memories: ${day}`);
  });

  it('drops a photo from the story that is hidden on another device meanwhile', async () => {
    const backend = await openTrip();
    backend.highlights.mockResolvedValue(aPage(backend.photos.slice(2, 3), { limit: 40 }));
    backend.emitChange([photoId(1)]);
    await waitFor(() => expect(screen.getByTestId('slideshow').dataset['photoId']).toBe(photoId(2)));
  });
});

it('a caller who can only look gets no control that changes an album or a photo', async () => {
  const backend = await open(CRETE, ALBUMS, [...READING, 'POST /api/v1/downloads']);
  await screen.findByTestId('album-play');
  for (const testid of ['album-add-photos', 'album-order']) expect(screen.queryByTestId(testid)).toBeNull();
  await click('label-menu');
  expect(testids(await screen.findAllByRole('menuitem'))).toEqual(['search-within', 'label-share']);

  await fireEvent.click((await screen.findAllByTestId('photo-tile'))[0] as HTMLElement);
  await screen.findByTestId('info-date');
  const controls = screen.getByTestId('viewer').querySelectorAll<HTMLElement>('button, input, textarea');
  expect(testids(controls).filter((testid) => testid !== 'small-map')).toEqual(
    ['close', 'share', 'info', 'more', 'previous', 'next'].map((name) => `viewer-${name}`),
  );
  for (const key of ['f', '4', 'Delete']) await fireEvent.keyDown(document.body, { key });
  expect([...backend.edit.mock.calls, ...backend.editMany.mock.calls]).toEqual([]);
});

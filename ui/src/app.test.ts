import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from './app/app';
import { BackendError } from './backend/backend';
import type { NativeDrop } from './backend/types';
import { Root } from './test-app';
import { faults as faultsIn } from './testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from './testing/backend';
import { anAlbum, aPage, aPhoto, badQuery, FINISHED_IMPORT, photoId, somePhotos } from './testing/fixtures';
import { expectSent, onNext } from './testing/requests';

let app: App | undefined;

async function open(options: BackendOptions = {}): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 12, ...options });
  backend.results['canon'] = backend.photos.slice(0, 3);
  onNext(backend.welcome.startHousehold, () => (backend.hasLibrary = true));
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  return backend;
}

afterEach(() => {
  app?.stop();
  cleanup();
});

// This rule is off by default. Voice control needs the visible text of a control in its accessible name.
const faults = () => faultsIn(document.body, { 'label-content-name-mismatch': { enabled: true } });

describe('a slow library', () => {
  it('shows the progress of opening', async () => {
    const backend = scriptedBackend();
    backend.native.opening.mockResolvedValue(0.4);
    app = new App(backend);
    render(Root, { app });
    expect(await screen.findByTestId('opening-progress')).toHaveProperty('value', 0.4);
    await app.connection.check();
    await waitFor(() => expect(screen.queryByTestId('opening-progress')).toBeNull());
  });

  it('shows the progress of a large change until it ends', async () => {
    const backend = await open();
    backend.status.changing = { done: 400_000, of: 1_000_000 };
    backend.emit({ type: 'changing' });
    const progress = await screen.findByTestId('change-progress');
    expect(progress.textContent).toContain('Changing photos: 40 %');
    expect(await faults()).toEqual([]);
    delete backend.status.changing;
    backend.emitStale('/api/v1/ledger');
    await waitFor(() => expect(screen.queryByTestId('change-progress')).toBeNull());
  });

  it('shows the progress of the search index', async () => {
    const backend = await open();
    backend.status.indexing = { done: 300, of: 1200 };
    backend.search.mockReturnValue(new Promise(() => {}));
    await app?.connection.check();
    app?.browsing.search.type('beach');
    const summary = await screen.findByTestId('search-summary');
    await waitFor(() => expect(summary.textContent).toBe('Preparing the search: 25 %'));
  });

  it.each(['favorites', 'trash', 'places'] as const)(
    'shows that progress on the page %s, then its content',
    async (name) => {
      const backend = await open();
      backend.status.indexing = { done: 300, of: 1200 };
      await app?.connection.status.refresh();
      app?.browsing.show({ name });
      expect((await screen.findByTestId('indexing')).textContent).toContain('Preparing the search: 25 %');
      const request = (name === 'places' ? backend.placeTree : backend.search).mockClear();
      delete backend.status.indexing;
      backend.emitStale('/api/v1/ledger');
      await screen.findByTestId(`${name}-empty`);
      await waitFor(() => expect(request).toHaveBeenCalled());
    },
  );
});

describe('the first start', () => {
  it('asks for two names and opens an empty library', async () => {
    const backend = await open({ library: false });
    const household = await screen.findByLabelText('Household name');
    expect(screen.getByLabelText('Device name')).toHaveProperty('value', 'Study PC');
    expect(await faults()).toEqual([]);
    await fireEvent.input(household, { target: { value: 'The Millers' } });
    await fireEvent.click(screen.getByRole('button', { name: 'Create' }));
    await expectSent(backend.welcome.startHousehold, 'The Millers', 'Study PC');
    expect(await screen.findByText('Drop your photos here')).toBeTruthy();
    expect(await faults()).toEqual([]);
  });
});

describe('dropping files', () => {
  it('shows where they will land, then a receipt that adds up, then the photos', async () => {
    const backend = await open({ library: false });
    await app?.connection.startHousehold('The Millers', 'Study PC');
    const drop = (event: NativeDrop) => backend.native.onNativeDrop.mock.lastCall?.[0](event);
    drop({ type: 'enter', paths: ['/home/anna/Pictures', '/home/anna/more'] });
    const overlay = await screen.findByTestId('drop-overlay');
    expect(overlay.textContent).toMatch(/Drop to import 2 items.*The Millers.*Study PC/s);
    drop({ type: 'drop', paths: ['/home/anna/Pictures'] });
    await expectSent(backend.native.startImport, ['/home/anna/Pictures']);
    backend.photos = somePhotos(32);
    backend.setImport(FINISHED_IMPORT);
    backend.emitChange();
    const receipt = await screen.findByTestId('import-receipt');
    expect(receipt.textContent.trim()).toBe('32 photos added');
    await waitFor(() => expect(screen.getByTestId('photo-count').dataset['count']).toBe('32'));
    expect(screen.getAllByTestId('photo-tile').length).toBeGreaterThan(5);
    await fireEvent.click(screen.getByRole('tab', { name: /Not imported/ }));
    const [rejected] = screen.getAllByTestId('rejected-item');
    expect(screen.getAllByTestId('rejected-item')).toHaveLength(3);
    await fireEvent.click(screen.getAllByTestId('show-file')[0] as HTMLElement);
    await expectSent(backend.shell.showFile, rejected?.title);
    backend.shell.showFile.mockRejectedValue(new BackendError('desktop', 'there is no file manager'));
    await fireEvent.click(screen.getAllByTestId('show-file')[0] as HTMLElement);
    await screen.findByText(/there is no file manager/);
    expect(await faults()).toEqual([]);
  });
});

describe('the library', () => {
  it('has a name for every control, in the grid and in the viewer', async () => {
    await open();
    await screen.findAllByTestId('photo-tile');
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getAllByTestId('photo-tile')[2] as HTMLElement);
    await screen.findByTestId('info-position');
    expect(await faults()).toEqual([]);
  });

  it('starts the accessible name of a tile with its visible text, also without a picture', async () => {
    const backend = await open();
    const letter = aPhoto(12, { kind: 'file', name: 'Letter 7.pdf', mime: 'application/pdf', thumbhash: '' });
    backend.photos.push(letter);
    backend.results['pdf'] = [letter];
    await fireEvent.input(screen.getByTestId('search-input'), { target: { value: 'pdf' } });
    const [tile] = await screen.findAllByText(/\.pdf$/);
    expect(tile?.closest('button')?.getAttribute('aria-label')).toMatch(/^PDF Letter \d+\.pdf, /);
    expect(tile?.title).toBe(tile?.textContent);
    expect(await faults()).toEqual([]);
    await fireEvent.keyDown(screen.getByTestId('search-input'), { key: 'Escape' });
    const [first] = await screen.findAllByTestId('photo-tile');
    await fireEvent.error(first?.querySelector('img') as HTMLElement);
    await waitFor(() => expect(first?.getAttribute('aria-label')).toMatch(/^[A-Z]+ .+\.jpg, Photo, /i));
    expect(await faults()).toEqual([]);
  });

  it('includes the metadata of a photo in its accessible name', async () => {
    const backend = await open();
    const [tile] = await screen.findAllByTestId('photo-tile');
    backend.setPhotos([photoId(0)], { favorite: true, rating: 4 });
    await waitFor(() => expect(tile?.getAttribute('aria-label')).toMatch(/^\w+, .*, a favourite, 4 stars$/));
  });

  it('can be navigated by keyboard', async () => {
    await open();
    const tiles = await screen.findAllByTestId('photo-tile');
    const id = (index: number) => tiles[index]?.dataset['photoId'];
    tiles[0]?.focus();
    await fireEvent.keyDown(tiles[0] as HTMLElement, { key: 'ArrowRight' });
    await waitFor(() => expect(document.activeElement).toBe(tiles[1]));
    await fireEvent.click(tiles[1] as HTMLElement);
    const viewer = await screen.findByTestId('viewer');
    expect(viewer.dataset['photoId']).toBe(id(1));
    await waitFor(() => expect(screen.getByTestId('viewer-next')).toHaveProperty('disabled', false));
    await fireEvent.keyDown(viewer, { key: 'ArrowRight' });
    expect(viewer.dataset['photoId']).toBe(id(2));
    await fireEvent.keyDown(viewer, { key: 'i' });
    expect(screen.queryByTestId('info-panel')).toBeNull();
    await fireEvent.keyDown(viewer, { key: 'i' });
    await fireEvent.keyDown(viewer, { key: 'Escape' });
    expect(screen.queryByTestId('viewer')).toBeNull();
    await waitFor(() => expect((document.activeElement as HTMLElement).dataset['photoId']).toBe(id(2)));
  });

  it('shows search results, and all photos again when the box is cleared', async () => {
    const backend = await open();
    backend.results['canon people:anna'] = badQuery(6);
    await fireEvent.keyDown(document.body, { key: '/' });
    const box = screen.getByTestId('search-input');
    expect(document.activeElement).toBe(box);
    await fireEvent.input(box, { target: { value: 'canon' } });
    await waitFor(() => expect(screen.getByTestId('search-summary').textContent).toMatch(/^\d+ photos$/));
    expect(screen.queryByTestId('timeline')).toBeNull();
    await fireEvent.input(box, { target: { value: 'canon people:anna' } });
    expect(await screen.findByTestId('search-error')).toBeTruthy();
    await fireEvent.input(box, { target: { value: 'no such photo' } });
    expect(await screen.findByTestId('search-empty')).toBeTruthy();
    expect(await faults()).toEqual([]);
    await fireEvent.keyDown(box, { key: 'Escape' });
    expect(await screen.findByTestId('timeline')).toBeTruthy();
  });
});

describe('Back', () => {
  const cameFromAlbums = async () => {
    await open();
    app?.browsing.show({ name: 'albums' });
    app?.browsing.show({ name: 'photos' });
    return screen.findAllByTestId('photo-tile');
  };

  it('clears the selection, like any navigation', async () => {
    await cameFromAlbums();
    await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
    expect(screen.getByTestId('bulk-bar')).toBeTruthy();
    history.back();
    await waitFor(() => expect(screen.queryByTestId('timeline')).toBeNull());
    expect(screen.queryByTestId('bulk-bar')).toBeNull();
    expect(app?.browsing.selection.count).toBe(0);
  });

  it('closes a dialog', async () => {
    await cameFromAlbums();
    (app as App).browsing.keysShown = true;
    await waitFor(() => expect(document.querySelector('dialog')).toBeTruthy());
    history.back();
    await waitFor(() => expect(document.querySelector('dialog')).toBeNull());
    expect(app?.browsing.keysShown).toBe(false);
  });

  it('closes the photo that is open, then leaves the search that found it', async () => {
    await cameFromAlbums();
    await fireEvent.input(screen.getByTestId('search-input'), { target: { value: 'can' } });
    await waitFor(() => expect(location.hash).toBe('#/photos?q=can'));
    await fireEvent.input(screen.getByTestId('search-input'), { target: { value: 'canon' } });
    await waitFor(() => expect(location.hash).toBe('#/photos?q=canon'));
    await waitFor(() => expect(screen.getByTestId('search-summary').textContent).toMatch(/\d+ photos/));
    await fireEvent.click(screen.getAllByTestId('photo-tile')[0] as HTMLElement);
    await screen.findByTestId('viewer');
    history.back();
    await waitFor(() => expect(screen.queryByTestId('viewer')).toBeNull());
    expect(screen.getByTestId('search-summary')).toBeTruthy();
    history.back();
    expect(await screen.findByTestId('timeline')).toBeTruthy();
    expect(app?.browsing.search.active).toBe(false);
    expect(location.hash).toBe('#/photos');
  });

  it('leads from an album’s photo to the album, however many photos were looked at', async () => {
    const backend = await open();
    const album = 'Summer';
    backend.albums.list.mockResolvedValue([anAlbum(album)]);
    backend.albums.photos.mockImplementation(async (_name, options) => aPage(somePhotos(3), options));
    app?.browsing.show({ name: 'albums' });
    app?.browsing.show({ name: 'album', label: album });
    await screen.findByTestId('label-page');
    const steps = history.length;
    await fireEvent.click((await screen.findAllByTestId('photo-tile'))[0] as HTMLElement);
    await waitFor(() => expect(screen.getByTestId('viewer-next')).toHaveProperty('disabled', false));
    const first = location.hash;
    await fireEvent.click(screen.getByTestId('viewer-next'));
    expect(location.hash).not.toBe(first);
    expect(history.length).toBe(steps + 1);
    history.back();
    await waitFor(() => expect(screen.queryByTestId('viewer')).toBeNull());
    expect(screen.getByTestId('label-page')).toBeTruthy();
    history.forward();
    expect(await screen.findByTestId('viewer')).toBeTruthy();
  });

  it('does not lead to a photo or a search that was closed', async () => {
    await cameFromAlbums();
    await fireEvent.input(screen.getByTestId('search-input'), { target: { value: 'canon' } });
    await waitFor(() => expect(screen.getByTestId('search-summary').textContent).toMatch(/\d+ photos/));
    await fireEvent.click(screen.getAllByTestId('photo-tile')[0] as HTMLElement);
    await fireEvent.keyDown(await screen.findByTestId('viewer'), { key: 'Escape' });
    await waitFor(() => expect(location.hash).toBe('#/photos?q=canon'));
    await fireEvent.click(screen.getByTestId('search-clear'));
    await waitFor(() => expect(location.hash).toBe('#/photos'));
    history.back();
    expect(await screen.findByTestId('organise')).toBeTruthy();
  });

  it('returns to the viewer after a link in it was followed', async () => {
    const [tile] = await cameFromAlbums();
    await fireEvent.click(tile as HTMLElement);
    await screen.findByTestId('viewer');
    app?.browsing.show({ name: 'settings' });
    expect(await screen.findByTestId('settings')).toBeTruthy();
    history.back();
    expect((await screen.findByTestId('viewer')).dataset['photoId']).toBe(tile?.dataset['photoId']);
  });

  it('handles navigation that coincides with closing a photo', async () => {
    const [tile] = await cameFromAlbums();
    await fireEvent.click(tile as HTMLElement);
    app?.browsing.viewer.close();
    app?.browsing.show({ name: 'settings' });
    await waitFor(() => expect(location.hash).toBe('#/settings'));
    history.back();
    expect(await screen.findByTestId('timeline')).toBeTruthy();
    expect(screen.queryByTestId('viewer')).toBeNull();
  });
});

describe('the address', () => {
  it('keeps what is searched, for a reload and for Back', async () => {
    await open();
    await fireEvent.input(screen.getByTestId('search-input'), { target: { value: 'canon' } });
    await waitFor(() => expect(location.hash).toBe('#/photos?q=canon'));
    app?.browsing.show({ name: 'albums' });
    expect(location.hash).toBe('#/albums');
    await waitFor(() => expect(screen.queryByTestId('search-summary')).toBeNull());
    history.back();
    await waitFor(() => expect(screen.getByTestId('search-summary').textContent).toMatch(/\d+ photos/));
    expect(app?.browsing.search.text).toBe('canon');

    app?.stop();
    cleanup();
    await open();
    await waitFor(() => expect(screen.getByTestId('search-summary').textContent).toMatch(/\d+ photos/));
    await fireEvent.click(screen.getByTestId('search-clear'));
    await waitFor(() => expect(location.hash).toBe('#/photos'));
    expect(await screen.findByTestId('timeline')).toBeTruthy();
  });
});

describe('a reload', () => {
  it('opens the photo again that was open, between its neighbours', async () => {
    const [id, beside] = [photoId(180), photoId(181)];
    history.replaceState(null, '', `#/photos?photo=${id}`);
    await open({ photos: 200 });
    expect((await screen.findByTestId('viewer')).dataset['photoId']).toBe(id);
    await waitFor(() => expect(app?.browsing.viewer.next?.id).toBe(beside));
    await fireEvent.keyDown(screen.getByTestId('viewer'), { key: 'Escape' });
    await waitFor(() => expect((document.activeElement as HTMLElement).dataset['photoId']).toBe(id));
    expect(location.hash).toBe('#/photos');
  });

  it('shows the page where there is no such photo any more', async () => {
    history.replaceState(null, '', '#/photos?photo=none');
    await open();
    await waitFor(() => expect(location.hash).toBe('#/photos'));
    expect(screen.queryByTestId('viewer')).toBeNull();
  });
});

describe('an unknown URL', () => {
  it('is replaced by that of the shown page, on load and when typed', async () => {
    history.replaceState(null, '', '#/nix');
    await open();
    expect(location.hash).toBe('#/photos');
    app?.browsing.show({ name: 'albums' });
    await screen.findByTestId('organise');
    location.hash = '#/nix';
    expect(await screen.findByTestId('timeline')).toBeTruthy();
    expect(location.hash).toBe('#/photos');
    history.back();
    expect(await screen.findByTestId('organise')).toBeTruthy();
    expect(location.hash).toBe('#/albums');
  });
});

describe('very long names', () => {
  it('can be read in full where there is no room for them', async () => {
    await open();
    const name = 'Sommerferien '.repeat(24).trim();
    app?.notices.notify(name);
    expect((await screen.findByText(name)).title).toBe(name);
  });
});

describe('error handling', () => {
  it('reports an unreachable backend and recovers automatically', async () => {
    const backend = await open();
    await screen.findAllByTestId('photo-tile');
    backend.unreachable = true;
    await app?.browsing.timeline.load();
    expect(await screen.findByTestId('offline-banner')).toBeTruthy();
    expect(screen.getAllByTestId('photo-tile').length).toBeGreaterThan(5);
    backend.unreachable = false;
    await waitFor(() => expect(screen.queryByTestId('offline-banner')).toBeNull());
  });

  it('keeps selection and input across a backend restart, and shows what changed', async () => {
    const backend = await open();
    const tiles = await screen.findAllByTestId('photo-tile');
    const gone = tiles[4]?.dataset['photoId'] ?? '';
    await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
    await fireEvent.keyDown(document.body, { key: 't' });
    const input = await screen.findByTestId('ask-input');
    await fireEvent.input(input, { target: { value: 'half a wo' } });
    backend.unreachable = true;
    await app?.browsing.timeline.load();
    expect(await screen.findByTestId('offline-banner')).toBeTruthy();
    // Events from this time are lost.
    backend.setPhotos([gone], { trashed: true });
    backend.unreachable = false;
    await waitFor(() => expect(screen.queryByTestId('offline-banner')).toBeNull());
    await waitFor(() => expect(screen.getByTestId('photo-count').dataset['count']).toBe('11'));
    expect(document.querySelector(`[data-photo-id="${gone}"]`)).toBeNull();
    expect(screen.getByTestId('bulk-count').dataset['count']).toBe('1');
    expect(screen.getByTestId('ask-input')).toHaveProperty('value', 'half a wo');
  });

  it('reports a missing photo in the viewer', async () => {
    const backend = await open();
    backend.photo.mockRejectedValue(new BackendError('not_found', 'No such photo.', { status: 404 }));
    const [tile] = await screen.findAllByTestId('photo-tile');
    await fireEvent.click(tile as HTMLElement);
    expect((await screen.findByTestId('viewer-gone')).textContent).toContain('no longer in the library');
  });

  it('asks for the printed code, and names no file, while the server has no library', async () => {
    const backend = await open({ desktop: false });
    const refusal = new BackendError('unauthorized', 'Sign in.', { status: 401, firstStart: true });
    backend.ledger.mockRejectedValue(refusal);
    backend.access.signIn.mockRejectedValue(new BackendError('unauthorized', 'Wrong.', { status: 401 }));
    await app?.connection.check();
    await fireEvent.input(await screen.findByLabelText('Access code'), { target: { value: 'old' } });
    await fireEvent.click(screen.getByRole('button', { name: 'Sign in' }));
    await screen.findByText(/Use the one from Kinfolio’s latest start/);
    const page = screen.getByTestId('sign-in').textContent;
    expect(page).toContain('its first message showed an access code');
    expect(page).not.toMatch(/api-token|password/i);
  });

  it('shows the sign-in when the session ends, and returns afterwards', async () => {
    const backend = await open({ desktop: false });
    backend.ledger.mockRejectedValue(new BackendError('unauthorized', 'Sign in.', { status: 401 }));
    await app?.connection.check();
    const token = await screen.findByLabelText('Password or access code');
    expect(await faults()).toEqual([]);
    onNext(backend.access.signIn, () => backend.ledger.mockReset());
    await fireEvent.input(token, { target: { value: 'secret' } });
    await fireEvent.click(screen.getByRole('button', { name: 'Sign in' }));
    await expectSent(backend.access.signIn, { token: 'secret', password: 'secret' });
    expect(await screen.findByTestId('timeline')).toBeTruthy();
  });
});

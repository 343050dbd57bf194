import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { Cluster } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aPage, CHAIN, DISK_FULL, NO_FACETS, photoId, somePhotos } from '../testing/fixtures';
import { expectSent } from '../testing/requests';
import { toPosition } from './projection';
// Preload the lazy components.
import './atlas';
import './MapPage.svelte';

let app: App;

// The map data has its own tests. Here it is an empty world with real towns.
vi.mock('./atlas', async () => (await import('./test-towns')).emptyWorld());

/** A cluster of photos within `spread` degrees of a position. */
function cluster(count: number, lat: number, lon: number, spread = 0): Cluster {
  return {
    id: `${lat},${lon}`,
    count,
    position: [lat, lon],
    bbox: [lat - spread, lon - spread, lat + spread, lon + spread],
  };
}

const EUROPE = [cluster(6, 48.2, 16.37, 0.1), cluster(4, 35.2, 25.05, 0.1)];
const ONE_SPOT = [cluster(6, 48.2, 16.37)];
const UNPLACED = 8;

function setClusters(backend: ScriptedBackend, clusters: Cluster[]): void {
  const total = clusters.reduce((sum, { count }) => sum + count, 0);
  backend.map.mockResolvedValue({ height: CHAIN.height, total, clusters });
}

/** Scripts how many photos any search finds. */
function setFound(backend: ScriptedBackend, count: number): void {
  backend.search.mockImplementation(async (_query, options) =>
    aPage(somePhotos(count), options, backend.facets),
  );
}

/** For each cluster, whether it lies within a box of the query that the side panel sent. */
function searched(backend: ScriptedBackend, clusters: Cluster[]): boolean[] {
  const query = backend.search.mock.calls.findLast(([text]) => text.startsWith('in:'))?.[0] ?? '';
  const boxes = query.split(' OR ').map((term) => term.slice('in:'.length).split(',').map(Number));
  return clusters.map(({ bbox: [south = 0, west = 0, north = 0, east = 0] }) =>
    boxes.some(([s = 0, w = 0, n = 0, e = 0]) => s <= south && w <= west && n >= north && e >= east),
  );
}

async function open(clusters = EUROPE) {
  const backend = scriptedBackend();
  setClusters(backend, clusters);
  backend.results['-has:gps'] = somePhotos(UNPLACED);
  app = new App(backend);
  app.browsing.navigation.go({ name: 'map' });
  render(Root, { app });
  await app.connection.check();
  await screen.findByTestId('map-page');
  return backend;
}

afterEach(() => {
  app.stop();
  cleanup();
});

const clusters = () => screen.findAllByTestId('map-cluster');
const count = (element: HTMLElement | undefined) => Number(element?.dataset['count']);
const total = (elements: HTMLElement[]) => elements.reduce((sum, element) => sum + count(element), 0);
const key = (name: string, target: Element = document.body) => fireEvent.keyDown(target, { key: name });

describe('the map', () => {
  it('begins with all photos that have a place, and every control has a name', async () => {
    await open();
    const placed = 10;
    await waitFor(async () => expect(total(await clusters())).toBe(placed));
    expect(screen.getByTestId('map-page-note').textContent).toBe(`${placed} photos on the map`);
    expect(await faults()).toEqual([]);
  });

  it('zooms in on a cluster and shows its photos at the side, as many as it says', async () => {
    const backend = await open();
    setFound(backend, 6);
    const [first] = await clusters();
    const zoom = () => Number(screen.getByTestId('map').dataset['zoom']);
    const [photos, before] = [count(first), zoom()];
    await fireEvent.click(first as HTMLElement);
    const side = await screen.findByTestId('map-side');
    await waitFor(() => expect(count(screen.getByTestId('map-side-count'))).toBe(photos));
    expect(side.dataset['query']).toMatch(/^in:/);
    expect(searched(backend, EUROPE)).toEqual([true, false]);
    expect(within(side).getAllByTestId('photo-tile').length).toBeGreaterThan(0);
    await waitFor(() => expect(zoom()).toBeGreaterThan(before));
    expect(await faults()).toEqual([]);
    await key('Escape', side);
    expect(screen.queryByTestId('map-side')).toBeNull();
    await waitFor(() => expect(document.activeElement).toBe(screen.getByTestId('map')));
  });

  it('says which place all of them share', async () => {
    const backend = await open(ONE_SPOT);
    setFound(backend, 6);
    const [first] = await clusters();
    expect(count(first)).toBe(6);
    await fireEvent.click(first as HTMLElement);
    expect((await screen.findByTestId('map-side')).querySelector('h3')?.textContent).toBe('Photos here');
    backend.facets = { ...NO_FACETS, places: [{ name: 'Vienna, Austria', count: 6 }] };
    await app.browsing.map.found.retry();
    await waitFor(() =>
      expect(screen.getByTestId('map-side').querySelector('h3')?.textContent).toBe('Vienna'),
    );
  });

  it('zooms in with Enter on a cluster, with keys and with buttons', async () => {
    await open();
    const zoom = () => app.browsing.map.viewport.view.zoom;
    const [first] = await clusters();
    const begun = zoom();
    await key('Enter', first as HTMLElement);
    expect(zoom()).toBeGreaterThan(begun);
    expect(screen.queryByTestId('map-side')).toBeNull();
    const near = zoom();
    await key('+');
    expect(zoom()).toBeCloseTo(near + 1);
    await key('-', screen.getByTestId('map'));
    expect(zoom()).toBeCloseTo(near);
    const { x } = app.browsing.map.viewport.view;
    await key('ArrowRight');
    expect(app.browsing.map.viewport.view.x).toBeGreaterThan(x);
    await fireEvent.click(screen.getByTestId('map-world'));
    expect(zoom()).toBeLessThan(near);
    await fireEvent.click(screen.getByTestId('map-all'));
    await waitFor(() => expect(zoom()).toBeCloseTo(begun, 1));
  });

  it('finds a place by its name, with keys alone', async () => {
    await open();
    await clusters();
    await key('f');
    const field = screen.getByTestId('map-find');
    expect(document.activeElement).toBe(field);
    await fireEvent.input(field, { target: { value: 'athen' } });
    const options = await screen.findAllByTestId('place-option');
    expect(options[0]?.textContent).toContain('Athens');
    expect(await faults()).toEqual([]);
    await key('ArrowDown', field);
    await key('ArrowUp', field);
    await key('Enter', field);
    const { view } = app.browsing.map.viewport;
    expect(toPosition(view)[0]).toBeCloseTo(37.98, 1);
    expect(view.zoom).toBeGreaterThanOrEqual(9);
    expect(document.activeElement).toBe(screen.getByTestId('map'));
    expect((field as HTMLInputElement).value).toBe('');
    await fireEvent.focus(field);
    await fireEvent.input(field, { target: { value: 'nowhere at all' } });
    expect(screen.getByText('No place found.')).toBeTruthy();
    await key('Escape', field);
    expect((field as HTMLInputElement).value).toBe('');
    await key('Escape', field);
    expect(document.activeElement).toBe(screen.getByTestId('map'));
  });

  it('closes the photos of the place that it leaves for another', async () => {
    await open(ONE_SPOT);
    const [first] = await clusters();
    await key('Enter', first as HTMLElement);
    await screen.findByTestId('map-side');
    const field = screen.getByTestId('map-find');
    await fireEvent.focus(field);
    await fireEvent.input(field, { target: { value: '-33.87, 151.21' } });
    await key('Enter', field);
    await waitFor(() => expect(screen.queryByTestId('map-side')).toBeNull());
    expect(toPosition(app.browsing.map.viewport.view)[1]).toBeCloseTo(151.21, 2);
  });

  it('opens a cluster that zooming would not split', async () => {
    await open(ONE_SPOT);
    const [first] = await clusters();
    await key('Enter', first as HTMLElement);
    expect(await screen.findByTestId('map-side')).toBeTruthy();
  });

  it('remembers its view on this device', async () => {
    await open();
    await clusters();
    app.browsing.map.viewport.centre([-16.8, 179.9], 7);
    await waitFor(() => expect(localStorage.getItem('kinfolio.map.view')).toContain('7'));
    app.stop();
    cleanup();
    await open([cluster(1, -16.8, 179.9)]);
    await clusters();
    expect(app.browsing.map.viewport.view.zoom).toBeCloseTo(7);
    expect(app.browsing.map.viewport.view.x).toBeCloseTo((179.9 + 180) / 360);
  });

  it('finds both sides of the date line', async () => {
    const sides = [cluster(1, -17, 179.99), cluster(1, -17, -179.99)];
    const backend = await open(sides);
    setFound(backend, 2);
    expect((await clusters()).map(count)).toEqual([1, 1]);
    app.browsing.map.viewport.zoomBy(-5);
    await waitFor(async () => expect((await clusters()).map(count)).toEqual([2]));
    const [first] = await clusters();
    await fireEvent.click(first as HTMLElement);
    await waitFor(() => expect(count(screen.getByTestId('map-side-count'))).toBe(2));
    expect(searched(backend, sides)).toEqual([true, true]);
  });

  it('updates when the library changes', async () => {
    const backend = await open();
    const before = total(await clusters());
    setClusters(backend, [...EUROPE, cluster(5, 42, 20)]);
    backend.emitChange();
    await waitFor(async () => expect(total(await clusters())).toBe(before + 5));
  });
});

describe('an area selection', () => {
  function draw(shift: boolean) {
    const map = screen.getByTestId('map');
    const at = (x: number, y: number) => ({ clientX: x, clientY: y, button: 0, shiftKey: shift });
    return (async () => {
      await fireEvent.pointerDown(map, at(10, 10));
      await fireEvent.pointerMove(window, at(1190, 790));
      expect(screen.getByTestId('map-box')).toBeTruthy();
      await fireEvent.pointerUp(window, at(1190, 790));
    })();
  }

  it('finds what lies in it, and becomes a search', async () => {
    const backend = await open();
    setFound(backend, 10);
    await clusters();
    await fireEvent.click(screen.getByTestId('map-draw'));
    expect(screen.getByTestId('map-drawing')).toBeTruthy();
    await draw(false);
    const side = await screen.findByTestId('map-side');
    expect(side.dataset['query']).toMatch(/^in:-?[\d.]+(,-?[\d.]+){3}$/);
    await waitFor(() => expect(count(screen.getByTestId('map-side-count'))).toBeGreaterThan(0));
    expect(screen.getByTestId('map-drawn')).toBeTruthy();
    expect(screen.getByTestId('map-draw').getAttribute('aria-pressed')).toBe('false');
    await fireEvent.click(screen.getByTestId('map-side-search'));
    expect(app.browsing.search.text).toBe(side.dataset['query']);
  });

  it('selects the visible area with Enter, and is cancelled by Escape', async () => {
    const backend = await open();
    setFound(backend, 10);
    await clusters();
    await fireEvent.click(screen.getByTestId('map-draw'));
    expect(document.activeElement).toBe(screen.getByTestId('map'));
    await key('Escape', screen.getByTestId('map'));
    expect(screen.queryByTestId('map-drawing')).toBeNull();
    await fireEvent.click(screen.getByTestId('map-draw'));
    await key('Enter', screen.getByTestId('map'));
    const side = await screen.findByTestId('map-side');
    await waitFor(async () =>
      expect(count(screen.getByTestId('map-side-count'))).toBe(total(await clusters())),
    );
    expect(side.dataset['query']).toMatch(/^in:/);
    expect(searched(backend, EUROPE)).toEqual([true, true]);
  });

  it('is drawn with Shift at any time; without it the map moves', async () => {
    await open();
    await clusters();
    const { view } = app.browsing.map.viewport;
    await draw(true);
    expect(await screen.findByTestId('map-side')).toBeTruthy();
    expect(app.browsing.map.viewport.view).toEqual(view);
    const map = screen.getByTestId('map');
    await fireEvent.pointerDown(map, { clientX: 10, clientY: 10, button: 0 });
    await fireEvent.pointerMove(window, { clientX: 110, clientY: 10 });
    await fireEvent.pointerUp(window, { clientX: 110, clientY: 10 });
    expect(app.browsing.map.viewport.view.x).not.toBe(view.x);
  });
});

describe('photos without a place', () => {
  /** Drags the first photo of the list, after selecting this many. */
  async function carry(selected: number) {
    await clusters();
    await fireEvent.click(screen.getByTestId('map-unplaced'));
    const side = await screen.findByTestId('map-side');
    await waitFor(() => expect(within(side).getAllByTestId('photo-tile').length).toBeGreaterThan(2));
    const tiles = within(side).getAllByTestId('photo-tile');
    for (const tile of tiles.slice(0, selected)) await fireEvent.click(tile, { ctrlKey: true });
    expect(app.browsing.selection.count).toBe(selected);
    // jsdom has no layout, so every position is on the map.
    document.elementFromPoint = () => screen.getByTestId('map');
    await fireEvent.pointerDown(tiles[0] as HTMLElement, { clientX: 1000, clientY: 300, button: 0 });
    await fireEvent.pointerMove(window, { clientX: 600, clientY: 400 });
    await fireEvent.pointerUp(window, { clientX: 600, clientY: 400 });
  }

  it('get the position where they are dropped', async () => {
    const backend = await open();
    await carry(2);
    expect(await screen.findByTestId('map-dropped')).toBeTruthy();
    await waitFor(() => expect(app.browsing.selection.count).toBe(0));
    const [lat = 0, lon = 0] = app.browsing.map.pinnedAt ?? [];
    await expectSent(backend.editMany, { ids: [0, 1].map(photoId) }, { position: [lat, lon] });
    backend.setResults('-has:gps', somePhotos(UNPLACED).slice(2));
    // The photos also disappear from the list.
    await waitFor(() => expect(count(screen.getByTestId('map-side-count'))).toBe(UNPLACED - 2));
  });

  it('can be dragged singly without being selected', async () => {
    const backend = await open();
    await carry(0);
    expect(await screen.findByTestId('map-dropped')).toBeTruthy();
    await expectSent(
      backend.editMany,
      { ids: [photoId(0)] },
      { position: [...(app.browsing.map.pinnedAt ?? [])] },
    );
    expect(app.browsing.selection.count).toBe(0);
  });

  it('stay unplaced if the edit fails, and the pin is removed', async () => {
    const backend = await open();
    backend.editMany.mockRejectedValue(DISK_FULL);
    await carry(2);
    expect(await screen.findByText(/The disk is full\./)).toBeTruthy();
    expect(app.browsing.selection.count).toBe(2);
    await waitFor(() => expect(screen.queryByTestId('map-dropped')).toBeNull());
  });

  it('get a hint if no photo has a place', async () => {
    await open([]);
    expect((await screen.findByTestId('map-empty')).textContent).toContain('No photos on the map yet');
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('map-empty-go'));
    await waitFor(() => expect(count(screen.getByTestId('map-side-count'))).toBe(UNPLACED));
    expect(screen.queryByTestId('map-empty')).toBeNull();
  });

  it('have an empty state', async () => {
    setFound(await open(), 0);
    await fireEvent.click(screen.getByTestId('map-unplaced'));
    expect((await screen.findByTestId('map-side-empty')).textContent).toContain('All photos have a place');
  });
});

describe('error handling', () => {
  it('recovers automatically from an unreachable backend', async () => {
    const backend = await open();
    const before = total(await clusters());
    backend.unreachable = true;
    app.browsing.map.viewport.pan(40, 0);
    expect(await screen.findByTestId('offline-banner')).toBeTruthy();
    expect(screen.queryByTestId('map-fault')).toBeNull();
    setClusters(backend, [...EUROPE, cluster(1, 42, 20)]);
    backend.unreachable = false;
    await waitFor(async () => expect(total(await clusters())).toBe(before + 1));
  });

  it('shows an error of the library, with a retry', async () => {
    const backend = await open();
    await clusters();
    backend.map.mockRejectedValue(new BackendError('internal', 'The index is gone.', { status: 500 }));
    app.browsing.map.viewport.pan(40, 0);
    const fault = await screen.findByTestId('map-fault');
    expect(fault.textContent).toContain('The index is gone.');
    setClusters(backend, EUROPE);
    await fireEvent.click(within(fault).getByRole('button'));
    await waitFor(() => expect(screen.queryByTestId('map-fault')).toBeNull());
  });

  it('shows an error of the side panel there', async () => {
    const backend = await open();
    const [first] = await clusters();
    backend.search.mockRejectedValue(new BackendError('internal', 'The index is gone.', { status: 500 }));
    await fireEvent.click(first as HTMLElement);
    expect((await screen.findByTestId('map-side-failed')).textContent).toContain('The index is gone.');
    expect(await faults()).toEqual([]);
  });
});

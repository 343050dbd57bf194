import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import type { Bounds } from '../backend/types';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { idsOf, photoId } from '../testing/fixtures';
import { expectSent } from '../testing/requests';
import { around } from './projection';
// Preload the lazy component.
import './MapPage.svelte';
import '../selection/PlaceQuestion.svelte';
import './SmallMapPicture.svelte';

vi.mock('./atlas', async () => (await import('./test-towns')).emptyWorld());

let app: App;

/** A backend whose first two photos have a position. */
function partlyPlaced(): ScriptedBackend {
  const backend = scriptedBackend({ photos: 4 });
  backend.setPhotos([photoId(0)], { position: [48.2, 16.35] });
  backend.setPhotos([photoId(1)], { position: [47.81, 13.04] });
  return backend;
}

/** Opens the dialog for the place of the chosen photos. */
async function ask(chosen: (photo: { position?: number[] | null }, index: number) => boolean, most = 1) {
  const backend = partlyPlaced();
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  const photos = backend.photos.filter(chosen).slice(0, most);
  for (const { id } of photos) {
    const tile = document.querySelector(`[data-photo-id="${id}"]`);
    await fireEvent.click(tile as HTMLElement, { ctrlKey: true });
  }
  expect(app.browsing.selection.count).toBe(most);
  await fireEvent.click(screen.getByTestId('bulk-more'));
  await fireEvent.click(screen.getByTestId('bulk-place'));
  const dialog = await screen.findByTestId('ask-place');
  return { backend, photos, dialog };
}

afterEach(() => {
  app.stop();
  cleanup();
});

const field = () => screen.getByTestId('ask-position') as HTMLInputElement;
const type = (value: string) => fireEvent.input(field(), { target: { value } });

describe('the location dialog', () => {
  it('has a name for every control', async () => {
    await ask((_, index) => index < 2, 2);
    expect(screen.getByText('Where were these 2 photos taken?')).toBeTruthy();
    expect(await faults()).toEqual([]);
  });

  it('starts at the position of a single photo, and can remove it', async () => {
    const { backend, photos } = await ask(({ position }) => Boolean(position));
    const [lat = 0, lon = 0] = photos[0]?.position ?? [];
    await waitFor(() => expect(field().value).toBe(`${lat.toFixed(5)}, ${lon.toFixed(5)}`));
    expect(screen.getByTestId('map-pin')).toBeTruthy();
    await fireEvent.click(screen.getByTestId('ask-place-remove'));
    await waitFor(() => expect(screen.queryByTestId('ask-place')).toBeNull());
    await expectSent(backend.editMany, { ids: idsOf(photos) }, { position: null });
  });

  it('begins where several photos are, without a pin', async () => {
    const inEurope = ([lat = 0, lon = 0]: number[] = []) => lat > 30 && lon > 10 && lon < 30;
    const { photos, dialog } = await ask(({ position }) => inEurope(position ?? []), 2);
    const map = within(dialog).getByTestId('map');
    await waitFor(() => expect(Number(map.dataset['zoom'])).toBeGreaterThan(3));
    expect(field().value).toBe('');
    // Enter picks the centre of the view.
    map.focus();
    await fireEvent.keyDown(map, { key: 'Enter' });
    const [lat = NaN, lon = NaN] = field().value.split(', ').map(Number);
    const [south, west, north, east] = around(
      photos.map(({ position }) => [...(position ?? []), ...(position ?? [])] as Bounds),
    );
    expect(lat).toBeGreaterThan(south - 0.01);
    expect(lat).toBeLessThan(north + 0.01);
    expect(lon).toBeCloseTo((west + east) / 2, 1);
  });

  it('finds a place that the family has named', async () => {
    const { backend } = await ask(({ position }) => !position);
    backend.ownPlaces.mockResolvedValue([{ name: 'Garden', position: [52.5, 13.4], radius_m: 50 }]);
    const name = screen.getByTestId('ask-find');
    await fireEvent.focus(name);
    await fireEvent.input(name, { target: { value: 'gard' } });
    await screen.findByText('Your own place');
    await fireEvent.keyDown(name, { key: 'Enter' });
    await waitFor(() => expect(field().value).toBe('52.50000, 13.40000'));
  });

  it('finds a place by its name', async () => {
    const { backend, photos } = await ask(({ position }) => !position);
    const name = screen.getByTestId('ask-find');
    await fireEvent.focus(name);
    await fireEvent.input(name, { target: { value: 'herakl' } });
    await screen.findAllByTestId('place-option');
    await fireEvent.keyDown(name, { key: 'Enter' });
    await waitFor(() => expect(field().value).toMatch(/^35\.3\d+, 25\.1\d+$/));
    expect(screen.getByTestId('ask-place'), 'to be made exact on the map').toBeTruthy();
    await fireEvent.keyDown(name, { key: 'Enter' });
    await expectSent(
      backend.editMany,
      { ids: idsOf(photos) },
      { position: [expect.closeTo(35.3, 0), expect.closeTo(25.1, 0)] },
    );
  });

  it('accepts typed coordinates and explains invalid ones', async () => {
    const { backend, photos } = await ask(({ position }) => !position);
    const go = screen.getByTestId('ask-go') as HTMLButtonElement;
    expect(go.disabled).toBe(true);
    expect(screen.queryByTestId('ask-place-remove')).toBeNull();
    await type('48.8584, 200');
    expect(screen.getByTestId('ask-hint').textContent).toContain('On the map');
    await fireEvent.change(field());
    expect(screen.getByTestId('ask-hint').textContent).toContain('The longitude must be between');
    expect(field().getAttribute('aria-invalid')).toBe('true');
    await type('48° 51′ 30.24″ N, 2° 17′ 40.2″ E');
    expect(screen.getByTestId('ask-hint').textContent).toContain('On the map');
    await fireEvent.click(go);
    await waitFor(() => expect(screen.queryByTestId('ask-place')).toBeNull());
    await expectSent(backend.editMany, { ids: idsOf(photos) }, { position: [48.8584, 2.2945] });
  });

  it('takes a click on the map, and Enter in its middle', async () => {
    const { dialog } = await ask(({ position }) => !position);
    const map = within(dialog).getByTestId('map');
    await fireEvent.pointerDown(map, { clientX: 600, clientY: 400, button: 0 });
    await fireEvent.pointerUp(window, { clientX: 600, clientY: 400 });
    await fireEvent.click(map, { clientX: 600, clientY: 400 });
    const clicked = field().value;
    expect(clicked).toMatch(/^-?\d+\.\d{5}, -?\d+\.\d{5}$/);
    map.focus();
    await fireEvent.keyDown(map, { key: 'ArrowRight' });
    await fireEvent.keyDown(map, { key: 'Enter' });
    const [, before] = clicked.split(', ').map(Number);
    const [, after] = field().value.split(', ').map(Number);
    expect(after).toBeGreaterThan(before ?? 0);
    expect((screen.getByTestId('ask-go') as HTMLButtonElement).disabled).toBe(false);
  });

  it('works with the keyboard alone', async () => {
    const { backend, photos, dialog } = await ask(({ position }) => !position);
    const map = within(dialog).getByTestId('map');
    map.focus();
    const pinned = async () => {
      await fireEvent.keyDown(map, { key: 'Enter' });
      return Number(field().value.split(', ')[1]);
    };
    const begun = await pinned();
    const step = async (held = {}) => {
      const before = Number(field().value.split(', ')[1]);
      await fireEvent.keyDown(map, { key: 'ArrowRight', ...held });
      return (await pinned()) - before;
    };
    const [short, long] = [await step(), await step({ shiftKey: true })];
    expect(long).toBeCloseTo(short * 6, 2);
    await fireEvent.keyDown(map, { key: '+' });
    expect(await step()).toBeCloseTo(short / 2, 2);
    expect(field().value).not.toBe(String(begun));
    await fireEvent.keyDown(map, { key: 'Enter' });
    await waitFor(() => expect(screen.queryByTestId('ask-place')).toBeNull());
    await expectSent(backend.editMany, { ids: idsOf(photos) }, { position: expect.any(Array) });
  });

  it('is not submitted by the map buttons, by click or Enter', async () => {
    const { dialog } = await ask(({ position }) => !position);
    await type('48.8584, 2.2945');
    const buttons = [...dialog.querySelectorAll<HTMLButtonElement>('form button')];
    expect(buttons.filter((button) => button.type === 'submit')).toEqual([screen.getByTestId('ask-go')]);
    await fireEvent.click(within(dialog).getByTestId('map-zoom-in'));
    expect(screen.getByTestId('ask-place')).toBeTruthy();
    expect(app.editing.actions.changing).toBe(0);
  });

  it('sets no pin where a drag ends', async () => {
    const { dialog } = await ask(({ position }) => !position);
    const map = within(dialog).getByTestId('map');
    await fireEvent.pointerDown(map, { clientX: 600, clientY: 400, button: 0 });
    await fireEvent.pointerMove(window, { clientX: 700, clientY: 400 });
    await fireEvent.pointerUp(window, { clientX: 700, clientY: 400 });
    await fireEvent.click(map, { clientX: 700, clientY: 400 });
    expect(field().value).toBe('');
  });
});

describe('the small map', () => {
  it('shows where a photo was taken, and leads to the map there', async () => {
    const backend = partlyPlaced();
    app = new App(backend);
    render(Root, { app });
    await app.connection.check();
    await screen.findAllByTestId('photo-tile');
    const photo = backend.photos.find(({ position }) => position);
    await fireEvent.click(document.querySelector(`[data-photo-id="${photo?.id}"]`) as HTMLElement);
    const small = await screen.findByTestId('small-map');
    expect(await within(small.parentElement as HTMLElement).findByTestId('map-pin')).toBeTruthy();
    await fireEvent.click(small);
    expect(screen.queryByTestId('viewer')).toBeNull();
    expect(await screen.findByTestId('map-page')).toBeTruthy();
    const { x } = app.browsing.map.viewport.view;
    expect(x * 360 - 180).toBeCloseTo(photo?.position?.[1] ?? NaN, 4);
  });
});

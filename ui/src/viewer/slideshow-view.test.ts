import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';

let app: App;
let backend: ScriptedBackend;

/** Opens the viewer with the newest photo. */
async function open() {
  backend = scriptedBackend({ photos: 4 });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  const tiles = await screen.findAllByTestId('photo-tile');
  await fireEvent.click(tiles[0] as HTMLElement);
  await screen.findByTestId('viewer');
}

afterEach(() => {
  app.stop();
  cleanup();
});

const openId = () => screen.getByTestId('viewer').dataset['photoId'] ?? '';
const key = (name: string) => fireEvent.keyDown(document.body, { key: name });

describe('the slideshow', () => {
  it('starts and stops by keyboard, and leaves its last photo open', async () => {
    await open();
    await waitFor(() => expect(app.browsing.viewer.next).not.toBeNull());
    const first = openId();
    await key('o');
    const show = await screen.findByTestId('slideshow');
    await fireEvent.load(await screen.findByTestId('slide-image'));
    expect(screen.getByTestId('slide').dataset['shown']).toBe('true');
    expect(await faults(show)).toEqual([]);
    await key('ArrowRight');
    await waitFor(() => expect(show.dataset['photoId']).not.toBe(first));
    const second = show.dataset['photoId'];
    await key(' ');
    expect(show.dataset['playing']).toBe('false');
    await key('f');
    await key('Escape');
    await waitFor(() => expect(screen.queryByTestId('slideshow')).toBeNull());
    expect(openId()).toBe(second);
    expect(backend.edit).not.toHaveBeenCalled();
    expect(backend.editMany).not.toHaveBeenCalled();
    await waitFor(() => expect(document.activeElement).toBe(screen.getByTestId('viewer')));
  });

  it('shows the preview where the original cannot be drawn, and says where nothing can', async () => {
    await open();
    await fireEvent.click(screen.getByTestId('viewer-more'));
    await fireEvent.click(await screen.findByTestId('viewer-slideshow'));
    vi.spyOn(backend, 'originalUrl').mockReturnValue('data:,original');
    app.browsing.viewer.slideshow?.toggle();
    await key('ArrowRight');
    await waitFor(() => expect(screen.getAllByTestId('slide').length).toBe(2));
    const picture = await screen.findByTestId('slide-image');
    expect(picture.getAttribute('src')).toBe('data:,original');
    await fireEvent.error(picture);
    const id = app.browsing.viewer.slideshow?.row.id ?? '';
    expect(screen.getByTestId('slide-image').getAttribute('src')).toBe(backend.thumbnailUrl(id, 1080));
    await fireEvent.error(screen.getByTestId('slide-image'));
    expect(await screen.findByText('This photo could not be displayed.')).toBeTruthy();
  });

  it('shows notices in full screen', async () => {
    const full = vi.fn(function (this: Element) {
      return Promise.resolve();
    });
    HTMLElement.prototype.requestFullscreen = full;
    await open();
    await fireEvent.click(screen.getByTestId('viewer-more'));
    await fireEvent.click(await screen.findByTestId('viewer-slideshow'));
    await screen.findByTestId('slideshow');
    app.notices.notify('Exported.');
    await waitFor(() => expect(full.mock.contexts[0]?.contains(screen.getByText('Exported.'))).toBe(true));
    Reflect.deleteProperty(HTMLElement.prototype, 'requestFullscreen');
  });
});

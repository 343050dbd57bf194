import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import { touch } from '../design/screen';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anAlbum, aPage } from '../testing/fixtures';

const CHROME = 'Mozilla/5.0 (Linux; Android 10; K) Chrome/140.0.0.0 Mobile Safari/537.36';
const SAFARI = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Version/18.0 Safari/604.1';
const MIB = 1 << 20;

let app: App;
/** The names in each batch that an app has taken. */
let taken: string[][];
const share = vi.fn<(data: { files: File[] }) => Promise<void>>();

const aFile = (name: string, size = MIB) =>
  Object.defineProperty(new File([], name), 'size', { value: size });
const numbered = (count: number, size = MIB) =>
  Array.from({ length: count }, (_, at) => aFile(`${at}.jpg`, size));
const text = (testid: string) => screen.getByTestId(testid).textContent.trim();
const isOpen = () => screen.queryByTestId('share-dialog') !== null;

beforeEach(() => {
  taken = [];
  share.mockReset().mockImplementation(async ({ files }) => void taken.push(files.map(({ name }) => name)));
  Object.assign(navigator, { share, canShare: () => true });
  vi.spyOn(navigator, 'userAgent', 'get').mockReturnValue(CHROME);
});

afterEach(() => {
  app.stop();
  cleanup();
});

/** Opens the dialog for an album whose photos have these copies. */
async function open(copies: (File | Error)[], desktop = false): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: copies.length, desktop });
  backend.albums.list.mockResolvedValue([anAlbum('Lake')]);
  backend.albums.photos.mockImplementation(async (_name, options) => aPage(backend.photos, options));
  backend.search.mockImplementation(async (_query, options) => aPage(backend.photos, options));
  backend.exported.mockImplementation(async (id) => {
    const copy = copies[backend.photos.findIndex((photo) => photo.id === id)];
    if (copy instanceof File) return copy;
    throw copy;
  });
  app = new App(backend);
  app.browsing.show({ name: 'album', label: 'Lake' });
  render(Root, { app });
  await app.connection.check();
  for (const testid of ['album-share', 'share-to-people'])
    await fireEvent.click(await screen.findByTestId(testid));
  await screen.findByTestId('share-save');
  return backend;
}

async function send(): Promise<void> {
  await fireEvent.click(screen.getByTestId('share-send'));
  await waitFor(() => expect(document.querySelector('.share[aria-busy=true]')).toBeNull());
}

describe('sending photos with an app', () => {
  it('takes ten at a time, and goes on where the list of apps was closed', async () => {
    const copies = numbered(25);
    const backend = await open(copies);
    await send();
    expect(text('share-send')).toBe('Send the next 10 photos…');
    await send();
    share.mockRejectedValueOnce(new DOMException('Share canceled', 'AbortError'));
    await send();
    expect(text('share-so-far')).toContain('Passed on to an app: 20 of 25.');
    expect(text('share-send')).toBe('Send the next 5 photos…');
    expect(screen.queryByTestId('share-fault')).toBeNull();
    expect(await faults()).toEqual([]);

    await send();
    expect(taken.map(({ length }) => length)).toEqual([10, 10, 5]);
    expect(taken.flat()).toEqual(copies.map(({ name }) => name));
    expect(backend.exported).toHaveBeenCalledTimes(25);
    expect(isOpen()).toBe(false);
  });

  it('takes at most 50 MiB at a time', async () => {
    await open([...numbered(3, 25 * MIB), aFile('film.mp4', 50 * MIB)]);
    for (let click = 0; click < 3; click += 1) await send();
    expect(taken).toEqual([['0.jpg', '1.jpg'], ['2.jpg'], ['film.mp4']]);
    expect(isOpen()).toBe(false);
  });

  it('takes all at once in Safari', async () => {
    vi.spyOn(navigator, 'userAgent', 'get').mockReturnValue(SAFARI);
    await open(numbered(11, 60 * MIB));
    await send();
    expect(taken.map(({ length }) => length)).toEqual([11]);
  });

  it('sends the rest, and names what cannot be sent', async () => {
    const damaged = new BackendError('video_not_copied', 'The video is damaged.');
    await open([aFile('long.mp4', 51 * MIB), damaged, aFile('notes.aae'), aFile('lake.jpg')]);
    await send();
    expect(taken).toEqual([['lake.jpg']]);
    expect(text('share-so-far')).toMatch(
      /1 of 4.+1 was not sent: The video is damaged.+long\.mp4.+too large.+files like.+notes\.aae/s,
    );
    expect(screen.getAllByTestId('share-download')).toHaveLength(2);
    expect(screen.queryByTestId('share-send')).toBeNull();
  });

  it('loses and repeats nothing if the connection is lost or the size is changed', async () => {
    const files = numbered(12);
    const copies: (File | Error)[] = [...files.slice(0, 11), new BackendError('unreachable', 'No answer.')];
    const backend = await open(copies);
    await send();
    expect(text('share-fault')).toContain('No answer.');
    copies.splice(0, 12, ...files);
    await fireEvent.click(screen.getByTestId('share-size-small'));
    await send();
    expect(taken.flat()).toEqual(files.map(({ name }) => name));
    expect(backend.exported.mock.calls.slice(-2).map(([, { size }]) => size)).toEqual([1280, 1280]);
  });

  it('asks for another click if the copies took too long, and then says what to do if that fails too', async () => {
    await open(numbered(2));
    share.mockRejectedValue(new DOMException('Permission denied', 'NotAllowedError'));
    await send();
    expect([text('share-send'), screen.queryByTestId('share-fault')]).toEqual(['Send now', null]);
    await send();
    expect(text('share-fault')).toContain('The browser has refused. Download the copies');
  });

  it.each([
    ['the window on Windows', true, false, true],
    ['the window on a tablet', true, true, true],
    ['a browser on a computer', false, false, true],
    ['a phone', false, true, false],
  ])('is offered beside or instead of an e-mail in %s', async (_, desktop, isTouched, offersMail) => {
    vi.spyOn(touch, 'current', 'get').mockReturnValue(isTouched);
    await open(numbered(2), desktop);
    screen.getByTestId('share-send');
    expect(screen.queryByTestId('share-mail') !== null).toBe(offersMail);
  });
});

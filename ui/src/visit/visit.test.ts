/** The page for visitors, with a cloud and a PC whose answers the tests choose. The journeys use real ones. */
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { CloudVisit } from './cloud-visit.svelte';
import type { SharedAlbum } from './shared-album';
import { VisitState } from './visit-state.svelte';
import Visit from './Visit.svelte';

const zips = vi.hoisted(() => [] as File[][]);

vi.mock('client-zip', () => ({
  downloadZip: (files: File[]) => (zips.push(files), { blob: async () => new Blob() }),
}));
vi.mock('../export/download', () => ({ save: () => undefined }));
// The files of these tests are not encrypted.
vi.mock('./decrypt', () => ({
  keyOf: async () => ({}),
  decrypt: async (_key: unknown, _file: number, body: ReadableStream) =>
    new Blob([await new Response(body).text()]),
}));

const WEEK_MS = 7 * 86_400_000;

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  Reflect.deleteProperty(Blob.prototype, 'stream');
});

const phase = () => screen.getByTestId('visit').dataset['phase'];
const notes = () => screen.getByTestId('visit-notes').textContent;
const count = () => screen.getByTestId('visit-count').textContent;
const zipped = () => zips.map((files) => files.map(({ name }) => name));

async function show(visit: SharedAlbum): Promise<void> {
  render(Visit, { visit });
  void visit.open();
  await waitFor(() => expect(phase()).toBe('open'));
}

describe('a link in a cloud', () => {
  /** The status of a path, if it is not 200. The page is `/`. */
  let statuses: Record<string, number>;
  /** How far the cloud's clock is ahead of the visitor's. */
  let aheadMs: number;
  let asked: string[];

  beforeEach(() => {
    [statuses, aheadMs, asked, zips.length] = [{}, 0, [], 0];
  });

  async function open(names = ['a.jpg', 'b.jpg', 'c.jpg'], width = 1500): Promise<void> {
    const photos = names.map((_, position) => {
      const files = { preview: `/preview${position}`, copy: `/copy${position}` };
      return { position, kind: 'photo', width, height: 1000, ...files };
    });
    const list = JSON.stringify({ title: 'Lake', expires_ms: Date.now() + WEEK_MS, photos });
    // jsdom's blobs have no `stream`. Only the list is read in this way.
    Blob.prototype.stream = () => new Response(list).body as never;
    vi.stubGlobal('fetch', async (address: string) => {
      const { pathname } = new URL(address, location.href);
      asked.push(pathname);
      const details = JSON.stringify({ name: names[Number(pathname.at(-1))] });
      const headers = { date: new Date(Date.now() + aheadMs).toUTCString() };
      return new Response(`${details}\njpeg`, { status: statuses[pathname] ?? 200, headers });
    });
    await show(new CloudVisit('key', ''));
  }

  async function download(button = 'visit-download-all'): Promise<void> {
    await fireEvent.click(screen.getByTestId(button));
    await waitFor(() => expect(notes()).not.toContain('Downloading'));
  }

  it.each([403, 429, 503])(
    'names the photos that the provider refuses with %i, and keeps them',
    async (status) => {
      statuses = { '/copy1': status, '/preview2': status };
      await open();
      await download();
      expect(notes()).toContain('2 photos are missing from the download: b.jpg, photo 3');
      expect(notes()).toContain('The cloud provider refuses downloads right now');
      expect(notes()).toContain('Some photos cannot be loaded right now');
      expect(count()).toContain('3 photos');

      statuses = {};
      await download('visit-download-rest');
      expect(zipped()).toEqual([
        ['a.jpg', 'Missing photos.txt'],
        ['b.jpg', 'c.jpg'],
      ]);
      expect(notes()).not.toContain('missing');
    },
  );

  it('says that a photo was taken off the link', async () => {
    await open();
    statuses = { '/copy0': 404 };
    await download();
    expect(notes()).toContain('1 photo was not downloaded, because it is no longer shared');
    expect(count()).toContain('2 photos');
    expect(screen.queryByTestId('visit-download-rest')).toBeNull();
  });

  it('keeps photos with the same name apart', async () => {
    await open(['a.jpg', 'A.jpg', 'a.jpg']);
    await download();
    expect(zipped()).toEqual([['a.jpg', 'A (2).jpg', 'a (3).jpg']]);
  });

  it.each([
    ['is revoked', 404, 0, 'gone'],
    ['has expired by the clock of the cloud', 403, WEEK_MS, 'expired'],
    ['is only refused', 403, 0, 'open'],
  ])('notices whether it %s', async (_, status, ahead, expected) => {
    await open();
    [statuses, aheadMs] = [{ '/': status }, ahead];
    await vi.advanceTimersByTimeAsync(300_000);
    expect(asked).toContain('/');
    await waitFor(() => expect(phase()).toBe(expected));
  });

  it.each([
    [1500, false],
    [6000, true],
  ])('loads the copy of a photo that is %i by 1000 on a small screen: %s', async (width, isLoaded) => {
    await open(['a.jpg'], width);
    await fireEvent.click(screen.getByTestId('visit-photo'));
    await screen.findByTestId('visit-picture');
    await vi.advanceTimersByTimeAsync(1000);
    expect(asked.includes('/copy0')).toBe(isLoaded);
  });
});

describe('a link through a PC', () => {
  it('opens with what a messenger has appended, and notices its end when the visitor returns', async () => {
    let isRevoked = false;
    vi.stubGlobal('fetch', async (_address: string, init?: { body: string }) => {
      const isKnown = !isRevoked && (!init || init.body === '{"secret":"ab12"}');
      if (!isKnown) return Response.json({ code: 'link_unknown' }, { status: 404 });
      return Response.json({ link: { id: '01', album: 'Lake', expires_at: '2030-01-01' }, photos: [] });
    });
    await show(new VisitState('ab12?fbclid=IwAR0'));
    isRevoked = true;
    await fireEvent(document, new Event('visibilitychange'));
    await waitFor(() => expect(phase()).toBe('gone'));
  });
});

/**
 * A phone has the copy that version 0.5 has stored, and reaches an updated PC. The stored names and values are written
 * out here, so that a change to today's names fails these tests.
 */
import { waitFor } from '@testing-library/svelte';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Sending } from '../phone/sending.svelte';
import { readContents, readPart } from './lists';
import { Offline } from './offline.svelte';
import { listPictures } from './pictures';

const KEPT = 'a'.repeat(64);
const HIDDEN = 'b'.repeat(64);
const NEW = 'c'.repeat(64);

const thumbnail = (id: string) => `/api/v1/photos/${id}/thumbnail?size=256&revision=4`;
const row = (id: string) => ({ id, kind: 'photo', ratio: 1.5, taken_at: '2020-09-01T12:00:00+02:00' });
const timeline = (height: number) => ({ height, total: 2, months: [{ month: '2020-09', count: 2 }] });
const urlOf = (request: Request | string) =>
  new URL(typeof request === 'string' ? request : request.url, location.href);

/** jsdom has no cache storage. */
class FakeCache {
  readonly entries = new Map<string, { key: Request; text: string }>();

  keys = () => Promise.resolve([...this.entries.values()].map(({ key }) => key));
  delete = (request: Request | string) => Promise.resolve(this.entries.delete(urlOf(request).href));

  async put(request: Request | string, response: Response): Promise<void> {
    const key = typeof request === 'string' ? new Request(request) : request;
    this.entries.set(key.url, { key, text: await response.text() });
  }

  async addAll(requests: Request[]): Promise<void> {
    const responses = await Promise.all(requests.map(async (key) => [key, await fetch(key)] as const));
    if (responses.some(([, { ok }]) => !ok)) throw new TypeError('A request has failed.');
    for (const [key, response] of responses) await this.put(key, response);
  }
}

let stored: Map<string, FakeCache>;
/** What the PC answers, by path. */
let answers: Record<string, (init?: RequestInit) => Response>;
let asked: string[];

function cacheNamed(name: string): FakeCache {
  const cache = stored.get(name) ?? new FakeCache();
  stored.set(name, cache);
  return cache;
}

function stubBrowser(): void {
  stored = new Map();
  asked = [];
  vi.stubGlobal(
    'Request',
    class extends Request {
      constructor(url: string | URL, init?: RequestInit) {
        super(new URL(url, location.href), init);
      }
    },
  );
  vi.stubGlobal('caches', {
    open: (name: string) => Promise.resolve(cacheNamed(name)),
    keys: () => Promise.resolve([...stored.keys()]),
    delete: (name: string) => Promise.resolve(stored.delete(name)),
    match(path: string, { cacheName }: { cacheName: string }) {
      const entry = stored.get(cacheName)?.entries.get(urlOf(path).href);
      return Promise.resolve(entry && new Response(entry.text));
    },
  });
  vi.stubGlobal('fetch', (request: Request | string, init?: RequestInit) => {
    const { pathname, search } = urlOf(request);
    asked.push(`${init?.method ?? 'GET'} ${pathname}${search}`);
    return Promise.resolve(answers[pathname]?.(init) ?? new Response(null, { status: 404 }));
  });
}

async function storeCopyOfOlderVersion(): Promise<void> {
  await cacheNamed('kinfolio-app-older').put('/', new Response('the older page'));
  const lists = cacheNamed('kinfolio-lists');
  const contents = { tag: '"old"', parts: [['month/2020-09', 'old']], timeline: timeline(5), albums: [] };
  await lists.put('/offline-list?contents', Response.json(contents));
  await lists.put('/offline-list?month%2F2020-09', Response.json({ rows: [row(KEPT), row(HIDDEN)] }));
  for (const id of [KEPT, HIDDEN]) {
    const key = new Request(thumbnail(id), { headers: { 'kinfolio-bytes': '9000' } });
    await cacheNamed(`kinfolio-pictures-${id.charAt(0)}`).put(key, new Response('a preview'));
  }
  localStorage.setItem('kinfolio.offline', '{"keeps":true,"bytes":250000000,"albums":["Lake"]}');
  localStorage.setItem('kinfolio.offline.as-of', '1790000000000');
}

beforeEach(async () => {
  stubBrowser();
  await storeCopyOfOlderVersion();
});

describe('the service worker of an updated PC', () => {
  /** Runs the worker's script. Returns a function that sends it an event, and gives the result of its work. */
  async function startWorker() {
    const listeners = new Map<string, (event: object) => void>();
    vi.stubGlobal('KINFOLIO_APP', { hash: 'today', files: ['/', '/assets/today.js'] });
    vi.stubGlobal('self', {
      addEventListener: listeners.set.bind(listeners),
      skipWaiting: () => Promise.resolve(),
      clients: { claim: () => Promise.resolve() },
    });
    vi.resetModules();
    await import('./worker');
    return <T>(type: string, request?: Request) =>
      new Promise<T>((done) => listeners.get(type)?.({ request, waitUntil: done, respondWith: done }));
  }

  it('replaces the app, and keeps the lists and previews', async () => {
    answers = { '/': () => new Response('the new page'), '/assets/today.js': () => new Response('') };
    const send = await startWorker();
    await send('install');
    await send('activate');

    answers = {};
    const show = async (path: string) => (await send<Response>('fetch', new Request(path))).text();
    expect(await show('/')).toBe('the new page');
    expect(await show(thumbnail(KEPT))).toBe('a preview');
    expect(stored.has('kinfolio-app-older')).toBe(false);
    expect((await readContents())?.tag).toBe('"old"');
  });

  it('leaves a page for connecting to the browser, so that it can warn of a certificate', async () => {
    const send = await startWorker();
    const answering = send('fetch', new Request('/?connect'));
    await send('activate');
    expect(await Promise.race([answering, 'no answer'])).toBe('no answer');
    expect(asked).toEqual([]);
  });

  it('leaves the stored app whole if the PC is switched off during the installation', async () => {
    answers = { '/': () => new Response('the new page') };
    const send = await startWorker();
    await expect(send('install')).rejects.toThrow();
    expect(cacheNamed('kinfolio-app-today').entries.size).toBe(0);
    expect(cacheNamed('kinfolio-app-older').entries.size).toBe(1);
  });
});

describe('the app of an updated PC', () => {
  const idsInCopy = async () => (await readPart('month/2020-09'))?.rows.map(({ id }) => id);

  /** Starts from the copy, and reaches the PC. */
  async function openApp(): Promise<Offline> {
    const worker = { postMessage: () => undefined };
    const registration = { active: worker, update: () => Promise.resolve() };
    const serviceWorker = { controller: worker, register: () => Promise.resolve(registration) };
    vi.stubGlobal('navigator', { serviceWorker });
    const offline = new Offline(() => undefined);
    await offline.open();
    await offline.reach();
    await offline.start(true);
    return offline;
  }

  beforeEach(() => {
    const index = { months: [{ name: '2020-09', tag: 'new' }], albums: [] };
    answers = {
      '/api/v1/offline': () => Response.json(index, { headers: { etag: '"new"' } }),
      '/api/v1/timeline': () => Response.json(timeline(6)),
      '/api/v1/timeline/2020-09': () => Response.json({ rows: [row(NEW), row(KEPT)] }),
      '/api/v1/timeline/2020-09/days': () => Response.json({ days: [] }),
      '/api/v1/timeline/undated': () => Response.json({ rows: [] }),
      '/api/v1/albums': () => Response.json({ albums: [] }),
      [`/api/v1/photos/${NEW}/thumbnail`]: () => new Response('a new preview'),
    };
  });

  it('replaces the lists, drops a hidden photo, and fetches only the previews that are new', async () => {
    const offline = await openApp();
    await waitFor(() => expect(offline.progress?.finishedFor).toBeTruthy());
    offline.stop();

    expect(await idsInCopy()).toEqual([NEW, KEPT]);
    expect([...(await listPictures()).keys()]).not.toContain(thumbnail(HIDDEN));
    expect([...(await listPictures()).keys()]).toEqual(expect.arrayContaining([KEPT, NEW].map(thumbnail)));
    expect(asked).not.toContain(`GET ${thumbnail(KEPT)}`);
    expect(offline.choices).toEqual({ keeps: true, bytes: 250_000_000, albums: ['Lake'] });
  });

  it('drops a hidden photo even if the PC fails to make its index', async () => {
    answers['/api/v1/offline'] = () => new Response(null, { status: 500 });
    const offline = await openApp();
    offline.stop();

    expect(await idsInCopy()).toEqual([KEPT]);
    expect([...(await listPictures()).keys()]).toEqual([thumbnail(KEPT)]);
    expect(offline.asOf).toBe(1_790_000_000_000);
  });

  it('continues an upload that the older page has begun', async () => {
    localStorage.setItem('kinfolio.phone.uploads', '{"film.mp4 10 1000":"/api/v1/uploads/u1"}');
    const sent: string[] = [];
    answers['/api/v1/phone'] = () => Response.json({});
    answers['/api/v1/uploads/u1'] = (init) => {
      if (init?.method === 'HEAD') return new Response(null, { headers: { 'upload-offset': '6' } });
      sent.push(new TextDecoder().decode(init?.body as ArrayBuffer));
      return new Response(null, { headers: { 'upload-offset': '10', 'kinfolio-photo': NEW } });
    };
    vi.stubGlobal('isSecureContext', false);
    const sending = new Sending('token', []);
    await sending.open();
    await sending.add([new File(['0123456789'], 'film.mp4', { type: 'video/mp4', lastModified: 1000 })]);

    expect(sent).toEqual(['6789']);
    expect(sending.items.map(({ state, id }) => [state, id])).toEqual([['sent', NEW]]);
    expect(localStorage.getItem('kinfolio.phone.uploads')).toBe('{}');
  });
});

/**
 * The service worker. It answers with the app's files and the stored previews, without waiting for a PC. It stores no
 * photo itself: `pictures.ts` decides what is kept, and `reading.ts` answers the requests for lists.
 *
 * The build writes the list of files into this script. So a PC with another version has another script, and the
 * browser installs that.
 */
import { APP_CACHE_PREFIX, CONNECT, isOfPhoto, ONLY_STORED, storedPicture } from './names';

declare const KINFOLIO_APP: { hash: string; files: string[] };

/** TypeScript cannot load the types of pages and of service workers together. */
interface WorkerEvent {
  request: Request;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}
declare const self: {
  addEventListener(
    type: 'install' | 'message' | 'activate' | 'fetch',
    listener: (event: WorkerEvent) => void,
  ): void;
  skipWaiting(): Promise<void>;
  clients: { claim(): Promise<void> };
};

const { hash, files } = KINFOLIO_APP;
const APP_CACHE = APP_CACHE_PREFIX + hash;

self.addEventListener('install', (event) => event.waitUntil(storeApp().then(() => self.skipWaiting())));
self.addEventListener('message', (event) => event.waitUntil(repairApp()));
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const url = new URL(request.url);
  if (request.method !== 'GET' || url.origin !== location.origin) return;
  // A browser shows its warning about a certificate only for a request that it sends itself.
  if (url.searchParams.has(CONNECT)) return;
  if (files.includes(url.pathname)) event.respondWith(appFile(url.pathname, request));
  else if (isOfPhoto(url.pathname) && request.mode !== 'navigate') event.respondWith(ofPhoto(url, request));
});

/** All files or none. That fails at a PC with another version, whose files have other names. */
async function storeApp(): Promise<void> {
  const cache = await caches.open(APP_CACHE);
  await cache.addAll(files.map((path) => new Request(path, { redirect: 'error' })));
}

/** The browser can delete the caches and keep the worker. */
async function repairApp(): Promise<void> {
  if (!(await caches.match('/', { cacheName: APP_CACHE, ignoreVary: true }))) await storeApp();
}

async function activate(): Promise<void> {
  for (const name of await caches.keys()) {
    if (name.startsWith(APP_CACHE_PREFIX) && name !== APP_CACHE) await caches.delete(name);
  }
  await self.clients.claim();
}

async function appFile(path: string, request: Request): Promise<Response> {
  const stored = await caches.match(path, { cacheName: APP_CACHE, ignoreVary: true }).catch(() => undefined);
  return stored ?? fetch(request);
}

async function ofPhoto(url: URL, request: Request): Promise<Response> {
  if (url.pathname.endsWith('/thumbnail')) {
    const isOnlyStored = url.searchParams.has(ONLY_STORED);
    const path = url.pathname + url.search.replace('&placeholder=true', '').replace(`&${ONLY_STORED}`, '');
    const stored = await storedPicture(path, isOnlyStored).catch(() => undefined);
    if (stored) return stored;
    if (isOnlyStored) return Response.error();
  }
  // The browser's own cache would keep a photo for a year, and the app could not drop it there once it is hidden.
  return fetch(request.url, { headers: request.headers, signal: request.signal, cache: 'no-store' });
}

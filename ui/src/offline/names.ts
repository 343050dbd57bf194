/** The names in the browser's storage, which the app and the service worker share. */

/** All caches begin with this. */
export const CACHE_PREFIX = 'kinfolio-';
export const LISTS_CACHE = `${CACHE_PREFIX}lists`;
/** Followed by a hash of the app's files. */
export const APP_CACHE_PREFIX = `${CACHE_PREFIX}app-`;

const PICTURES_CACHE_PREFIX = `${CACHE_PREFIX}pictures-`;
const PHOTOS_PATH = '/api/v1/photos/';

/** Chromium cannot list a cache with 20,000 entries, so the first digit of a photo's id chooses one of sixteen. */
export const PICTURES_CACHES = [...'0123456789abcdef'].map((digit) => PICTURES_CACHE_PREFIX + digit);

/** A parameter of a preview's address that only the service worker knows. It then never asks a PC. */
export const ONLY_STORED = 'stored';

/** A parameter of a page's address. The service worker leaves that page to the browser. `connecting.ts` says why. */
export const CONNECT = 'connect';

export const WORKER_PATH = '/worker.js';

export const isOfPhoto = (path: string): boolean => path.startsWith(PHOTOS_PATH);

/** The cache for the preview at this path. */
export function cacheOfPicture(path: string): string {
  return PICTURES_CACHE_PREFIX + path.charAt(PHOTOS_PATH.length);
}

/** The stored preview at this path. With `orSmall`, the small preview stands in for a missing large one. */
export async function storedPicture(path: string, orSmall: boolean): Promise<Response | undefined> {
  const options = { cacheName: cacheOfPicture(path), ignoreVary: true };
  const found = await caches.match(path, options);
  return found ?? (orSmall ? caches.match(path.replace('size=1080', 'size=256'), options) : undefined);
}

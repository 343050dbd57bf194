/** While the hidden photos are unlocked, the requests about photos carry the key. */
import type { Middleware } from 'openapi-fetch';

/** Lists such as tags and albums outlast the page Hidden, so they never get the key. */
const ABOUT_PHOTOS =
  /^\/api\/v1\/(photos|photo-list|edits|shift|rotate|purge|undo|redo|exports|downloads|search|held-changes)\b/;

export const unlocked: { key?: string } = {};

/** The address with the key, if it needs one. */
export function withKey(address: string): string {
  return unlocked.key ? `${address}${address.includes('?') ? '&' : '?'}hidden=${unlocked.key}` : address;
}

export const addKey: Middleware = {
  async onRequest({ request, schemaPath, params }) {
    if (!unlocked.key || !ABOUT_PHOTOS.test(schemaPath)) return undefined;
    // Other searches, such as that for "On this day", go on while the page is open.
    const query = params.query?.['q'];
    if (typeof query === 'string' && !query.includes('is:hidden')) return undefined;
    const { method, headers, signal } = request;
    const body = (await request.text()) || undefined;
    return new Request(withKey(request.url), { method, headers, signal, body });
  },
};

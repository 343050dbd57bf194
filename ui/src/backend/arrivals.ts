/** The calls about photos that arrive by themselves. `token` is the admin's, for those that throw `token_needed_again`. */
import { api, bearer, data, pageOf } from './http';
import type { SearchOptions } from './types';

export const arrivals = {
  watched: async () => (await data(api.GET('/api/v1/watched'))).folders,
  watch: async (path: string) => (await data(api.POST('/api/v1/watched', { body: { path } }))).folders,
  /** Watches a folder whose files stay in place. */
  follow: async (path: string) =>
    (await data(api.POST('/api/v1/watched', { body: { path, in_place: true } }))).folders,
  unwatch: async (path: string) =>
    (await data(api.DELETE('/api/v1/watched', { params: { query: { path } } }))).folders,
  /** The photos whose files in place somebody has deleted. */
  deletedFiles: async () => (await data(api.GET('/api/v1/deleted-files'))).ids,
  answerDeletedFiles: (ids: string[], trash: boolean) =>
    data(api.POST('/api/v1/deleted-files', { body: { ids, trash } })),
  /** The `DCIM` folder of each card that is plugged in, with the folders of its videos. */
  cards: async () => (await data(api.GET('/api/v1/cards'))).video_folders,

  /** The phones, links and devices from which photos have come. */
  senders: async () => (await data(api.GET('/api/v1/senders'))).senders,
  /** A page of the recently added photos, in the order of `batches`. */
  recent: async ({ limit, cursor, signal }: SearchOptions) => {
    const params = { query: { limit, from: Number(cursor ?? 0) } };
    const { page, ...about } = await data(api.GET('/api/v1/recently-added', { params, signal }));
    return { ...about, page: pageOf(page) };
  },

  phones: () => data(api.GET('/api/v1/phones')),
  allowPhones: (allowed: boolean, token?: string) =>
    data(api.PATCH('/api/v1/phones', { body: { allowed }, headers: bearer(token) })),
  connectPhone: (name: string, family: boolean, token?: string) =>
    data(api.POST('/api/v1/phones', { body: { name, family }, headers: bearer(token) })),
  thisPhone: (signal: AbortSignal) => data(api.GET('/api/v1/phone', { signal })),

  importFromImmich: (address: string, key: string) =>
    data(api.POST('/api/v1/imports', { body: { paths: [], immich: { address, key } } })),
};

/** The calls about the settings of albums, and about the links and TVs that show them. */
import { api, at, bearer, data, pageOf, state } from './http';
import type { AlbumChange, NewLinkBody, SearchOptions, Showing } from './types';

export const albums = {
  /** With `periods`, each album has the times of its first and last photo. */
  list: async (periods = false) =>
    (await data(api.GET('/api/v1/albums', { params: { query: { group: true, periods } } }))).albums,

  /** The count, period, area and cover of an album, including what its search finds. */
  overview: (name: string) => data(api.GET('/api/v1/albums/{name}/overview', at({ name }))),

  /** A page of an album in its order. Throws `label_unknown` if there is no such album. */
  photos: async (name: string, { limit, cursor, signal }: SearchOptions) => {
    const params = { path: { name }, query: { limit, from: Number(cursor ?? 0) } };
    return pageOf(await data(api.GET('/api/v1/albums/{name}/photos', { params, signal })));
  },

  change: (name: string, body: AlbumChange) =>
    state(api.PATCH('/api/v1/albums/{name}/settings', { ...at({ name }), body })),

  /** Moves photos before another one, or to the end. */
  reorder: (name: string, ids: string[], before: string | null) =>
    state(api.POST('/api/v1/albums/{name}/reorder', { ...at({ name }), body: { ids, before } })),
};

export const links = {
  list: () => data(api.GET('/api/v1/links')),
  create: (body: NewLinkBody) => data(api.POST('/api/v1/links', { body })),
  revoke: (id: string) => state(api.DELETE('/api/v1/links/{id}', at({ id }))),

  /** The albums whose links show this photo. */
  showing: async (id: string) => (await data(api.GET('/api/v1/photos/{id}/sharing', at({ id })))).albums,

  /** `size` is the longest edge of the pictures. Without it, they keep their size. */
  estimate: (showing: Showing, size?: number) =>
    data(api.POST('/api/v1/cloud-links/estimate', { body: { ...showing, size } })),
  /** Starts the upload. `list` has its progress, and finally the link. */
  upload: (showing: Showing, size?: number) =>
    data(api.POST('/api/v1/cloud-links', { body: { ...showing, size } })),
  /** With null, links go to the backup's cloud. */
  nameBucket: (bucket: string | null, token?: string) =>
    data(api.PUT('/api/v1/cloud-links/bucket', { body: { bucket }, headers: bearer(token) })),

  /**
   * The changes that are not shared yet. Without an album, also those that would show hidden photos again. All are
   * named by their ids, and the first `limit` are described.
   */
  held: (limit: number, album?: string) =>
    data(api.GET('/api/v1/held-changes', { params: { query: { limit, album } } })),
  /** Shares or applies changes, or else leaves them out or discards them. */
  answerHeld: (ids: string[], apply: boolean) =>
    data(api.POST('/api/v1/held-changes', { body: { ids, apply } })),
};

export const tv = {
  shows: () => data(api.GET('/api/v1/tv-shows')),
  play: (code: string, showing: Showing, title: string) =>
    data(api.POST('/api/v1/tv-shows', { body: { ...showing, code, title } })),
  stop: async (id: string): Promise<void> => {
    await api.DELETE('/api/v1/tv-shows/{id}', at({ id }));
  },
};

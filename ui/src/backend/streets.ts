/** The calls about the street maps on the library's device, and about the map server that it may ask. */
import type { StreetServerChange } from '../generated/api';
import { api, at, data } from './http';

export const streets = {
  list: async () => (await data(api.GET('/api/v1/streets'))).maps,

  /** Adds a file that the browser has read, or that at a path of the desktop. */
  add: async (source: File | string): Promise<void> => {
    const isPath = typeof source === 'string';
    const name = isPath ? (source.split(/[\\/]/).at(-1) ?? '') : source.name;
    await api.PUT('/api/v1/streets/{name}', {
      params: { path: { name }, query: isPath ? { path: source } : {} },
      headers: { 'content-type': 'application/octet-stream' },
      // The generated type of a binary body is a text.
      body: '',
      bodySerializer: () => (isPath ? '' : source),
    });
  },

  remove: (name: string) => data(api.DELETE('/api/v1/streets/{name}', at({ name }))),

  /** A vector tile. Null if the map has none there. */
  tile: async (name: string, zoom: number, x: number, y: number): Promise<ArrayBuffer | null> => {
    const options = { ...at({ name, zoom, x, y }), parseAs: 'arrayBuffer' } as const;
    return (await api.GET('/api/v1/streets/{name}/{zoom}/{x}/{y}', options)).data ?? null;
  },

  server: () => data(api.GET('/api/v1/street-server')),

  /** A null address stands for the default one, and without one it stays. Switching off deletes the cached tiles. */
  changeServer: (body: StreetServerChange) => data(api.PUT('/api/v1/street-server', { body })),

  /** A vector tile of the map server, from the library's cache if it is there. Null if the server has none. */
  servedTile: async (zoom: number, x: number, y: number): Promise<ArrayBuffer | null> => {
    const options = { ...at({ zoom, x, y }), parseAs: 'arrayBuffer' } as const;
    return (await api.GET('/api/v1/street-server/{zoom}/{x}/{y}', options)).data ?? null;
  },
};

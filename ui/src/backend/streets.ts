/** The calls about the street maps on the library's device. */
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
};

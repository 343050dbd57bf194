/** The settings and links of albums, and the street maps, of the library in memory. */
import { queryOf } from '../navigation/pages';
import type { AlbumCalls, LinkCalls } from './albums';
import { BackendError } from './backend';
import type { MemoryLibrary } from './memory-library';
import { found } from './memory-search';
import { rowOf } from './row';
import type { StreetCalls } from './streets';
import type { Album, AlbumChange, Card, Link, NewLinkBody, Photo, SearchOptions, StreetMap } from './types';

/** Runs an action like a request, which can be late or fail. */
export type Answer = <T>(act: () => T) => Promise<T>;

const cardOf = (photo: Photo): Card => ({ ...photo, motion: undefined, files: [] });

export class MemoryAlbums implements AlbumCalls {
  private readonly settings = new Map<string, AlbumChange & { sequence?: string[] }>();
  private readonly library: MemoryLibrary;
  private readonly links: MemoryLinks;
  private readonly answer: Answer;

  constructor(library: MemoryLibrary, links: MemoryLinks, answer: Answer) {
    this.library = library;
    this.links = links;
    this.answer = answer;
  }

  list = () =>
    this.answer(() =>
      this.library.labels('albums').map(({ name, count }): Album => {
        const { order, cover, folder, search } = this.settings.get(name) ?? {};
        const shared = this.links.all.some(({ album }) => album === name);
        const chosen = {
          cover: cover ? cardOf(this.library.photo(cover)) : undefined,
          folder: folder ?? undefined,
        };
        const query = search ?? queryOf({ name: 'album', label: name });
        return {
          name,
          count,
          query,
          order: order ?? 'oldest',
          search: search ?? undefined,
          shared,
          ...chosen,
        };
      }),
    );

  photos = (name: string, { limit, cursor }: SearchOptions) =>
    this.answer(() => {
      const [all, from] = [this.inOrder(name), Number(cursor ?? 0)];
      const next = from + limit < all.length ? String(from + limit) : null;
      return { total: all.length, photos: all.slice(from, from + limit).map(rowOf), next, facets: null };
    });

  change = (name: string, change: AlbumChange & { sequence?: string[] }) =>
    this.answer(() => {
      this.settings.set(name, { ...this.settings.get(name), ...change });
      return 'committed' as const;
    });

  reorder = (name: string, ids: string[], before: string | null) => {
    const sequence = this.inOrder(name).flatMap(({ id }) => (ids.includes(id) ? [] : [id]));
    sequence.splice(before === null ? sequence.length : sequence.indexOf(before), 0, ...ids);
    return this.change(name, { order: 'manual', sequence });
  };

  private inOrder(name: string) {
    const { order, search, sequence = [] } = this.settings.get(name) ?? {};
    const photos = found(this.library, search ?? queryOf({ name: 'album', label: name }));
    const place = (id: string) =>
      order === 'manual' && sequence.includes(id) ? sequence.indexOf(id) : sequence.length;
    return order === 'newest' ? photos : photos.toReversed().sort((a, b) => place(a.id) - place(b.id));
  }
}

export class MemoryLinks implements LinkCalls {
  address: string | null = null;
  all: Link[] = [];

  list = () => Promise.resolve({ public_address: this.address, links: [...this.all] });

  create = ({ album, expires, password, uploads = false, originals = false }: NewLinkBody) => {
    const [id, created_at] = [String(this.all.length).padStart(16, '0'), new Date().toISOString()];
    const expires_at = new Date(Date.now() + parseInt(expires) * 86_400_000).toISOString();
    const link = {
      id,
      album,
      created_at,
      expires_at,
      expired: false,
      has_password: !!password,
      uploads,
      originals,
    };
    this.all.push(link);
    return Promise.resolve({ url: `${this.address}/share#${id}`, link, state: 'committed' as const });
  };

  revoke = (id: string) => {
    this.all = this.all.filter((link) => link.id !== id);
    return Promise.resolve('committed' as const);
  };
}

/** Its maps have no tiles. Empty files count as damaged. */
export class MemoryStreets implements StreetCalls {
  private maps: StreetMap[] = [];

  list = () => Promise.resolve([...this.maps]);
  tile = () => Promise.resolve(null);

  add = (source: File | string) => {
    const { name, size } = typeof source === 'string' ? { name: source, size: 1 } : source;
    if (size === 0) return Promise.reject(new BackendError('bad_street_map', `${name} is damaged`));
    this.maps.push({ name, size, bbox: [43, 11, 44, 12], zooms: [0, 15] });
    return Promise.resolve();
  };

  remove = (name: string) => {
    this.maps = this.maps.filter((map) => map.name !== name);
    return Promise.resolve(undefined);
  };
}

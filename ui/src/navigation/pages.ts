/** All pages of the app in one table, and the part of the URL after `#` for each. Pure. */
import type { Component } from 'svelte';
import type { Permissions, Request } from '../access/permissions.svelte';
import type { IconName } from '../design/Icon.svelte';
import { LazyComponent } from '../design/lazy-component';
import type { PhotoActions } from '../selection/actions.svelte';

/**
 * Where the link to a page is. The sidebar has the first four groups, with `more` folded, and shows at most nine links.
 * A phone has `look` in its bottom bar, and all others in a menu.
 */
export type LinkGroup = 'look' | 'sort' | 'more' | 'below' | 'header';

interface Entry<Name extends string> {
  /** The page's URL is `#/NAME`. Its title is the text `page.NAME`, also in the menu and the list of shortcuts. */
  name: Name;
  icon: IconName;
  keys: string;
  /** Missing for the timeline, which is part of the first script. */
  load?: () => Promise<{ default: Component<Record<string, never>> }>;
  /** Whether the page needs photos. An empty library shows how to import some instead. */
  needsPhotos?: true;
  /** The request without which the page is of no use. Callers who may not send it get no link and no shortcut. */
  needs?: Request;
  /** Whether the page works with a phone's copy, while no PC answers. */
  inCopy?: true;
  group?: LinkGroup;
  /** The page that links to this one, instead of the sidebar. */
  within?: NoInfer<Name>;
  /** The action on photos that are dropped on the link. */
  drop?: (actions: PhotoActions) => unknown;
}

const table = <Name extends string>(pages: readonly Entry<Name>[]) =>
  pages.map((page) => ({ ...page, component: page.load && new LazyComponent(page.load) }));

/** In the order of the sidebar, the menu and the list of shortcuts. */
export const PAGES = table([
  {
    name: 'photos',
    icon: 'photo',
    keys: 'g p',
    inCopy: true,
    needsPhotos: true,
    group: 'look',
  },
  {
    name: 'years',
    icon: 'calendar',
    keys: 'g y',
    inCopy: true,
    load: () => import('../timeline/Overview.svelte'),
    needsPhotos: true,
    within: 'photos',
  },
  {
    name: 'albums',
    icon: 'album',
    keys: 'g a',
    inCopy: true,
    load: () => import('../organise/Albums.svelte'),
    group: 'look',
  },
  {
    name: 'people',
    icon: 'people',
    keys: 'g e',
    load: () => import('../people/People.svelte'),
    needsPhotos: true,
    group: 'look',
  },
  {
    name: 'map',
    icon: 'map',
    keys: 'g m',
    load: () => import('../map/MapPage.svelte'),
    needsPhotos: true,
    group: 'look',
    drop: (actions) => actions.ask('place'),
  },
  {
    name: 'places',
    icon: 'pin',
    keys: 'g o',
    load: () => import('../places/Places.svelte'),
    needsPhotos: true,
    within: 'map',
  },
  {
    name: 'favorites',
    icon: 'heart',
    keys: 'g f',
    inCopy: true,
    load: () => import('../organise/Favorites.svelte'),
    needsPhotos: true,
    group: 'look',
    drop: (actions) => actions.change({ favorite: true }),
  },
  {
    name: 'tags',
    icon: 'tag',
    keys: 'g k',
    load: () => import('../organise/TagsPage.svelte'),
    group: 'sort',
  },
  {
    name: 'tidy',
    icon: 'improve',
    keys: 'g u',
    load: () => import('../tidy/Tidy.svelte'),
    needsPhotos: true,
    needs: 'POST /api/v1/tidy',
    group: 'sort',
  },
  {
    name: 'alike',
    icon: 'alike',
    keys: 'g l',
    load: () => import('../alike/Alike.svelte'),
    needs: 'POST /api/v1/alike/keep',
    within: 'tidy',
  },
  {
    name: 'recent',
    icon: 'clock',
    keys: 'g n',
    load: () => import('../arrivals/Recent.svelte'),
    needsPhotos: true,
    group: 'more',
  },
  {
    name: 'videos',
    icon: 'play',
    keys: 'g v',
    load: () => import('../organise/Videos.svelte'),
    needsPhotos: true,
    group: 'more',
  },
  {
    name: 'folders',
    icon: 'folder',
    keys: 'g d',
    load: () => import('../folders/Folders.svelte'),
    group: 'more',
  },
  {
    name: 'files',
    icon: 'files',
    keys: 'g x',
    load: () => import('../folders/OtherFiles.svelte'),
    within: 'folders',
  },
  {
    name: 'archive',
    icon: 'box',
    keys: 'g r',
    load: () => import('../hidden/Archive.svelte'),
    group: 'more',
    drop: (actions) => actions.archive(true),
  },
  {
    name: 'hidden',
    icon: 'hidden',
    keys: 'g i',
    load: () => import('../hidden/Hidden.svelte'),
    needs: 'POST /api/v1/hidden/unlock',
    group: 'more',
    drop: (actions) => actions.ask('hide'),
  },
  {
    name: 'trash',
    icon: 'trash',
    keys: 'g t',
    load: () => import('../trash/Trash.svelte'),
    group: 'more',
    drop: (actions) => actions.trash(),
  },
  {
    name: 'household',
    icon: 'devices',
    keys: 'g h',
    load: () => import('../household/Household.svelte'),
    needs: 'GET /api/v1/devices',
    group: 'below',
  },
  {
    name: 'settings',
    icon: 'settings',
    keys: 'g s',
    inCopy: true,
    load: () => import('../settings/Settings.svelte'),
    group: 'header',
  },
]);

/** The pages of these groups that the caller can use. */
export function linksIn(groups: readonly LinkGroup[], may: Permissions['may']): typeof PAGES {
  return PAGES.filter(({ group, needs }) => group && groups.includes(group) && (!needs || may(needs)));
}

/** Pages of a single album or tag. */
const LABELLED = ['album', 'tag'] as const;

export type PlainName = (typeof PAGES)[number]['name'];
export type LabelledName = (typeof LABELLED)[number];
export type Page = { name: PlainName } | { name: LabelledName; label: string } | PersonPage | PathPage;

/** A country, region or town on the page Places, or a folder. Its path begins with `/`, and follows the page's URL. */
export type PathPage = { name: 'places' | 'folders'; path: string };

/** The page of a person, or of a group of faces without a name. Its URL is `#/people/GROUP`. */
export type PersonPage = { name: 'person'; group: string };

export const FIRST: Page = { name: 'photos' };

/** The page of a URL. Defaults to the first page. */
export function pageOf(hash: string): Page {
  const [place = ''] = hash.split('?', 1);
  const [name = '', ...rest] = place.replace(/^#?\/?/, '').split('/');
  const plain = PAGES.find((known) => known.name === name);
  if (plain && rest.length === 0) return { name: plain.name };
  const labelled = LABELLED.find((known) => known === name);
  const label = decoded(rest.join('/'));
  if (name === 'people' && label) return { name: 'person', group: label };
  if ((name === 'places' || name === 'folders') && label) return { name, path: `/${label}` };
  return labelled && label ? { name: labelled, label } : FIRST;
}

/** The search in a URL, or an empty string. */
export function searchedAt(hash: string): string {
  const [, query = ''] = hash.split('?');
  return new URLSearchParams(query).get('q') ?? '';
}

/** The photo in a URL, or an empty string. */
export function photoAt(hash: string): string {
  const [, query = ''] = hash.split('?');
  return new URLSearchParams(query).get('photo') ?? '';
}

export function addressOf(page: Page, searched = '', photo = ''): string {
  const place = placeOf(page);
  const over = Object.entries({ q: searched, photo }).filter(([, value]) => value !== '');
  if (over.length === 0) return place;
  return `${place}?${over.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&')}`;
}

function placeOf(page: Page): string {
  if ('path' in page) return `#/${page.name}${page.path.split('/').map(encodeURIComponent).join('/')}`;
  if ('group' in page) return `#/people/${encodeURIComponent(page.group)}`;
  return 'label' in page ? `#/${page.name}/${encodeURIComponent(page.label)}` : `#/${page.name}`;
}

/** The page of a person with this name. */
export function pageOfPerson(name: string): PersonPage {
  return { name: 'person', group: `person:${name}` };
}

/** The link that is marked while a page is open. */
export function linkOf(page: Page): PlainName {
  if ('group' in page) return 'people';
  if ('label' in page) return page.name === 'tag' ? 'tags' : 'albums';
  return PAGES.find(({ name }) => name === page.name)?.within ?? page.name;
}

export function samePage(a: Page, b: Page): boolean {
  return addressOf(a) === addressOf(b);
}

/** The query that finds the photos of an album or tag. */
export function queryOf(page: { name: LabelledName; label: string }): string {
  return `${page.name}:${quoted(page.label)}`;
}

/** Quotes a value for the query language. */
export function quoted(value: string): string {
  return `"${value.replace(/["\\]/g, '\\$&')}"`;
}

function decoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

/** What the empty search box offers, as pictures: people, trips, and a few searches that find something. */
import type { Backend } from '../backend/backend';
import type { HighlightsWanted, Row } from '../backend/types';
import type { IconName } from '../design/Icon.svelte';
import { t } from '../i18n/i18n';
import { queryOf, quoted } from '../navigation/pages';
import { daysOf, newestFirst } from '../organise/album-time';
import { shownName } from '../organise/shown-name';
import type { Offer } from './suggest';

const PEOPLE_MAX = 4;
const TRIPS_MAX = 4;

export async function starters(backend: Backend): Promise<Offer[]> {
  const offer = (icon: IconName, label: string, query: string, picture?: string): Offer[] =>
    picture ? [{ kind: 'starter', icon, label, note: '', count: null, query, picture }] : [];
  const pictureOf = ([row]: Row[]) => row && backend.thumbnailUrl(row.id, 256, row.adjusted);
  const cover = async (among: HighlightsWanted) =>
    pictureOf((await backend.highlights({ ...among, count: 1, purpose: 'cover' })).photos);

  const people = async () => {
    const [names, groups] = await Promise.all([backend.labels('people'), backend.people.groups()]);
    const offers = names
      .toSorted((a, b) => b.count - a.count)
      .slice(0, PEOPLE_MAX)
      .map(async ({ name }) => {
        const [q, face] = [`person:${quoted(name)}`, groups.find((group) => group.name === name)?.cover];
        return offer('person', name, q, face ? backend.people.faceUrl(face) : await cover({ q }));
      });
    return (await Promise.all(offers)).flat();
  };
  const trips = async () => {
    const latest = (await backend.albums.list(true)).filter(daysOf).sort(newestFirst).slice(0, TRIPS_MAX);
    const offers = latest.map(async ({ name }) =>
      offer('album', shownName(name), queryOf({ name: 'album', label: name }), await cover({ album: name })),
    );
    return (await Promise.all(offers)).flat();
  };
  const search = async (icon: IconName, label: string, q: string) =>
    offer(icon, label, q, await cover({ q }));
  // No document is a highlight, and many are in the archive.
  const documents = async (query: string) =>
    offer(
      'text',
      t('suggest.documents'),
      query,
      pictureOf((await backend.search(query, { limit: 1 })).photos),
    );

  const all = await Promise.allSettled([
    people(),
    trips(),
    search('calendar', t('suggest.summer'), t('suggest.summer')),
    search('heart', t('suggest.favorite'), 'is:favorite'),
    search('play', t('suggest.video'), 'is:video'),
    documents('thing:document'),
  ]);
  // Suggestions are optional. The app reports a lost connection elsewhere.
  return all.flatMap((one) => (one.status === 'fulfilled' ? one.value : []));
}

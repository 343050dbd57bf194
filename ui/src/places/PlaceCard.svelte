<script lang="ts">
  import { getConnection } from '../app/parts';
  import type { PlaceLevel } from '../backend/types';
  import { nearViewport } from '../design/near-viewport';
  import { t } from '../i18n/i18n';
  import CoverLink from '../organise/CoverLink.svelte';
  import type { QueryPreviews } from '../organise/query-previews.svelte';
  import { nameOf } from './places-state.svelte';

  interface Props {
    place: PlaceLevel;
    previews: QueryPreviews;
  }

  const { place, previews }: Props = $props();
  const connection = getConnection();

  let seen = $state(false);

  const query = $derived(place.query);
  const preview = $derived(previews.at(query));
  const years = $derived(preview?.value.years ?? []);
  const period = $derived(years.length > 1 ? [`${years.at(-1)}–${years[0]}`] : years);

  $effect(() => {
    if (seen && connection.online && (preview === null || preview.stale)) previews.want(query);
    return () => previews.forgo(query);
  });
</script>

<li data-testid="place-card" data-path={place.path} use:nearViewport={(now) => (seen = now)}>
  <CoverLink
    page={{ name: 'places', path: place.path }}
    name={nameOf(place)}
    note={[t('app.photos', { count: place.count }), ...period].join(' · ')}
    cover={preview?.value.row ?? null}
    icon={preview && 'pin'}
    testid="place-cover"
  />
</li>

<script lang="ts">
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import OfferField from '../design/OfferField.svelte';
  import { t } from '../i18n/i18n';
  import { base } from './base.svelte';
  import { boxOf } from './clusters';
  import { placesLike, type Family, type Place, type Sources } from './places';

  interface Props {
    testid: string;
    /** Called with a place that was found by name or by coordinates. */
    onchoose: (place: Place) => void;
    /** Called on Enter in an empty field. */
    onenter?: () => void;
    /** Called on Escape in an empty field. */
    onleave?: () => void;
    /** Whether the options cover the following content instead of moving it down. */
    floats?: boolean;
  }

  const { testid, onchoose, onenter, onleave, floats = false }: Props = $props();

  const { backend } = getConnection();

  const OFFERED_MAX = 7;
  /** At this zoom, a group of photos is at most 40 km wide. */
  const VISITED_ZOOM = 8;

  let field: ReturnType<typeof OfferField<Place>>;
  let typed = $state('');
  let names = $state.raw<Pick<Sources, 'towns' | 'areas'>>({ towns: null, areas: null });
  let family = $state.raw<Family | null>(null);
  let fault = $state<string | null>(null);

  const offered = $derived(placesLike(typed, { ...names, atlas: base.fullest, family }, OFFERED_MAX));
  const note = $derived.by(() => {
    if (typed.trim() === '' || offered.length > 0) return undefined;
    if (fault !== null) return t('map.find.failed', { reason: fault });
    return t(names.towns ? 'map.find.none' : 'map.find.busy');
  });

  /** Loads the place names when the field first gets the focus. After an error, the next focus tries again. */
  async function read() {
    try {
      fault = null;
      const [towns, areas] = await Promise.all([base.townSearch(), base.areaSearch()]);
      names = { towns, areas };
    } catch (error) {
      fault = messageOf(error);
    }
  }

  /** These change, so each focus reads them. If the library does not answer, other places are still found. */
  async function readFamily() {
    const [places, world] = await Promise.all([
      backend.ownPlaces().catch(() => []),
      backend.map([-90, -180, 90, 180], VISITED_ZOOM, new AbortController().signal).catch(() => null),
    ]);
    family = { places, visited: world?.clusters.map(({ bbox }) => boxOf(bbox)) ?? [] };
  }

  function take(place: Place | undefined): boolean {
    if (!place) return false;
    typed = '';
    onchoose(place);
    return true;
  }

  export function focus(): void {
    field.focus();
  }
</script>

<OfferField
  bind:this={field}
  bind:typed
  {testid}
  offerTestid="place-option"
  label={t('map.find')}
  {offered}
  keyOf={({ key }) => key}
  titleOf={({ name, where }) => (where === '' ? name : `${name}, ${where}`)}
  ontake={take}
  onfocus={() => void Promise.all([read(), readFamily()])}
  onenter={(took) => {
    if (!took) onenter?.();
  }}
  {onleave}
  {note}
  {floats}
>
  {#snippet offer(place)}
    <span dir="auto">{place.name}</span><small>{place.where}</small>
  {/snippet}
</OfferField>

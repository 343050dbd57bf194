<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import { Live } from '../backend/live.svelte';
  import Thumbnail from '../design/Thumbnail.svelte';
  import { t } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import { read, write } from '../settings/stored';

  interface Props {
    /** Opens the dialog for a new place at this position. */
    onname: (position: number[]) => void;
  }

  const { onname }: Props = $props();
  const connection = getConnection();

  const DECLINED_KEY = 'kinfolio.places.declined';
  /** The middle of a spot moves a little with each new photo. */
  const SAME_DEGREES = 0.004;
  const PICTURES = 3;

  let declined = read<number[][]>(DECLINED_KEY, []);
  const offer = new Live(connection, readOffer);

  async function readOffer() {
    const isDeclined = (position: number[]) =>
      declined.some((other) =>
        other.every((degrees, at) => Math.abs(degrees - (position[at] ?? 0)) < SAME_DEGREES),
      );
    const spot = (await connection.backend.placeOffers()).find(({ position }) => !isDeclined(position));
    if (!spot) return null;
    const query = `near:${spot.position.join()},150m -is:archived`;
    return { ...spot, photos: (await connection.backend.search(query, { limit: PICTURES })).photos };
  }

  function decline(position: number[]) {
    declined = [...declined, position];
    write(DECLINED_KEY, declined);
    void offer.load();
  }

  onMount(() => offer.follow());
</script>

<!-- Offers to name a spot with many photos, such as the family's home. -->
{#if offer.value}
  {@const { position, place, count, days, photos } = offer.value}
  <div class="offer" data-testid="place-offer">
    <div class="pictures">
      {#each photos as { id } (id)}<Thumbnail {id} />{/each}
    </div>
    <p>
      {t(place ? 'places.offer' : 'places.offer.at.sea', {
        photos: t('app.photos', { count }),
        days,
        place: shownName(place ?? '').split(', ')[0] ?? '',
      })}
    </p>
    <button class="button" data-testid="place-offer-no" onclick={() => decline(position)}
      >{t('places.offer.no')}</button
    >
    <button class="button" data-testid="place-offer-name" onclick={() => onname(position)}
      >{t('places.offer.name')}</button
    >
  </div>
{/if}

<style>
  .offer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
    margin: var(--space-4) var(--gutter);
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
  }

  .pictures {
    display: grid;
    grid-auto-columns: 52px;
    grid-auto-flow: column;
    gap: 2px;
  }

  p {
    flex: 1 1 150px;
  }
</style>

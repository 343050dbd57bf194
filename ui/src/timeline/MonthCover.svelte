<script lang="ts">
  import { getConnection } from '../app/parts';
  import { UNDATED } from '../backend/row';
  import type { Row } from '../backend/types';
  import { nearViewport } from '../design/near-viewport';
  import { t, texts } from '../i18n/i18n';
  import { periodName } from './period';
  import { colour } from './placeholder';

  interface Props {
    month: string;
    count: number;
    onopen: () => void;
  }

  const { month, count, onopen }: Props = $props();
  const { backend, trouble } = getConnection();

  let wasNear = $state(false);
  let cover = $state.raw<Row | null>(null);
  let isPlain = $state(false);

  /** Derived, so that new counts of other months do not load this cover again. */
  const q = $derived(month === UNDATED ? '-has:date' : `taken:${month} has:date`);
  const total = $derived(count);
  /** Scans of which only the year is known are filed under January. */
  const name = $derived(
    cover?.taken_precision === 'year' ? t('date.some.time') : texts.date(month, { month: 'short' }),
  );

  $effect(() => {
    if (!wasNear || total === 0) return;
    load(q).catch(trouble);
  });

  /** A month that has only failed shots or screenshots gets the colour of one, and no picture. */
  async function load(q: string) {
    const { photos, total } = await backend.highlights({ q, count: 1 });
    cover = photos[0] ?? (await backend.month(month, count >> 1, 1)).rows[0] ?? null;
    // The total is 0 while the search is being prepared.
    isPlain = total > 0 && photos.length === 0;
  }
</script>

<button
  data-testid="month-cover"
  data-month={month}
  title="{periodName(month)} · {t('app.photos', { count })}"
  aria-label={month === UNDATED ? periodName(month) : undefined}
  style:background-color={cover && colour(cover.thumbhash)}
  use:nearViewport={(near) => (wasNear ||= near)}
  onclick={onopen}
>
  {#if cover && !isPlain}
    <img
      src={backend.thumbnailUrl(cover.id, 256, cover.adjusted)}
      alt=""
      draggable="false"
      onerror={() => (isPlain = true)}
    />
  {/if}
  {#if month !== UNDATED}<span>{name}</span>{/if}
</button>

<style>
  button {
    position: relative;
    height: var(--cover-height);
    overflow: hidden;
    border-radius: var(--radius-tile);
    background: var(--placeholder);
  }

  button:focus-visible {
    z-index: 1;
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: cover;
  }

  button:hover img {
    filter: brightness(0.92);
  }

  span {
    position: absolute;
    inset: auto auto 5px 5px;
    padding: 1px 7px;
    border-radius: 10px;
    background: var(--badge);
    color: var(--badge-ink);
    font-size: 11px;
    font-weight: 600;
  }
</style>

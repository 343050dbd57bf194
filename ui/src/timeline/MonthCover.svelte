<script lang="ts">
  import { getConnection } from '../app/parts';
  import { UNDATED } from '../backend/row';
  import type { Row } from '../backend/types';
  import { nearViewport } from '../design/near-viewport';
  import { t, texts } from '../i18n/i18n';
  import { coverOf } from './cover';
  import { periodName } from './period';
  import { colour } from './placeholder';

  interface Props {
    month: string;
    count: number;
    onopen: () => void;
  }

  const { month, count, onopen }: Props = $props();
  const { backend, trouble } = getConnection();

  /** The cover is the best of this many photos from the middle of the month. */
  const CANDIDATES = 12;

  let wasNear = $state(false);
  let cover = $state.raw<Row | null>(null);
  let failed = $state(false);

  /** Derived, so that new counts of other months do not load this cover again. */
  const from = $derived(Math.max(0, (count - CANDIDATES) >> 1));
  const own = $derived(month);

  $effect(() => {
    if (!wasNear) return;
    backend.month(own, from, CANDIDATES).then(({ rows }) => {
      cover = coverOf(rows);
      failed = false;
    }, trouble);
  });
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
  {#if cover && !failed}
    <img
      src={backend.thumbnailUrl(cover.id, 256, cover.adjusted)}
      alt=""
      draggable="false"
      onerror={() => (failed = true)}
    />
  {/if}
  {#if month !== UNDATED}<span>{texts.date(month, { month: 'short' })}</span>{/if}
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

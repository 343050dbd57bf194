<script lang="ts">
  import { tick } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { sizeOf, type Placed } from './clusters';

  const connection = getConnection();
  const { backend } = connection;
  const { map } = getBrowsing();

  /** Pictures that failed to load. They are loaded again after a reconnect. */
  let failed = $state.raw<ReadonlySet<string>>(new Set());

  $effect(() => {
    if (connection.online) failed = new Set();
  });

  const compact = { notation: 'compact', maximumFractionDigits: 1 } as const;
  const shown = (count: number) => texts.number(count, count < 10_000 ? {} : compact);

  /** Shows the photos of a group, and zooms in if that splits it. */
  async function open({ group, x, y }: Placed) {
    map.openGroup(group);
    // Wait until the photos appear above the map.
    await tick();
    if (!map.zoomTo(group)) map.viewport.uncover({ x, y }, sizeOf(group.count));
  }

  /** Enter only zooms in, if that splits the group. */
  function onKey(event: KeyboardEvent, placed: Placed) {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    if (!map.zoomTo(placed.group)) void open(placed);
  }

  const isChosen = ({ group }: Placed) => map.panel?.kind === 'group' && map.panel.group === group.id;
</script>

{#each map.placed as place (place.key)}
  {@const { group, x, y } = place}
  {@const size = sizeOf(group.count)}
  <button
    class="cluster"
    class:chosen={isChosen(place)}
    data-testid="map-cluster"
    data-map-mark
    data-count={group.count}
    aria-label={t('map.group', { count: group.count })}
    aria-pressed={isChosen(place)}
    style:width="{size}px"
    style:height="{size}px"
    style:translate="{x - size / 2}px {y - size / 2}px"
    onclick={() => void open(place)}
    onkeydown={(event) => onKey(event, place)}
  >
    {#if failed.has(group.id)}
      <Icon name="photo" size={22} />
    {:else}
      <img
        src={backend.thumbnailUrl(group.id, 256, group.adjusted)}
        alt=""
        draggable="false"
        onerror={() => (failed = new Set([...failed, group.id]))}
      />
    {/if}
    {#if group.count > 1}<span>{shown(group.count)}</span>{/if}
  </button>
{/each}

<style>
  .cluster {
    position: absolute;
    left: 0;
    top: 0;
    display: grid;
    place-items: center;
    border: 3px solid var(--paper-raised);
    border-radius: 14px;
    background: var(--placeholder);
    color: var(--ink-soft);
    box-shadow: var(--shadow-near);
    cursor: pointer;
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    border-radius: 11px;
    object-fit: cover;
  }

  span {
    position: absolute;
    top: -8px;
    inset-inline-end: -10px;
    min-width: 24px;
    padding: 0 7px;
    border: 2px solid var(--paper-raised);
    border-radius: 13px;
    background: var(--accent);
    color: var(--accent-ink);
    font-size: var(--text-small);
    font-weight: 600;
    line-height: 20px;
    font-variant-numeric: tabular-nums;
  }

  .cluster:hover,
  .cluster:focus-visible {
    z-index: 2;
    border-color: var(--accent);
  }

  .cluster.chosen {
    z-index: 1;
    border-color: var(--accent);
    outline: 3px solid var(--accent);
    outline-offset: 0;
  }

  .cluster:focus-visible {
    outline: 3px solid var(--accent);
    outline-offset: 2px;
  }
</style>

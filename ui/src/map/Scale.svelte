<script lang="ts">
  import { t, texts } from '../i18n/i18n';
  import { base } from './base.svelte';
  import type { View } from './projection';
  import { nearestTowns, scaleOf } from './surroundings';

  interface Props {
    view: View;
    /** Whether to list the nearest towns. */
    towns: boolean;
  }

  const { view, towns }: Props = $props();

  const scale = $derived(scaleOf(view));
  const nearest = $derived(towns && base.gazetteer ? nearestTowns(base.gazetteer, view) : []);

  function distance(metres: number): string {
    const [value, unit] = metres < 1000 ? [metres, 'meter'] : [metres / 1000, 'kilometer'];
    return texts.number(value, { style: 'unit', unit, maximumSignificantDigits: 2 });
  }
</script>

<div class="scale" data-testid="map-scale">
  {#if nearest.length > 0}
    <ul aria-label={t('map.nearest')} data-testid="map-nearest">
      {#each nearest as { town, name, metres, bearing } (town)}
        <li>
          <span class="arrow" aria-hidden="true" style:rotate="{bearing}deg">↑</span><strong>{name}</strong>
          {#if metres >= 50}{distance(metres)}{/if}
        </li>
      {/each}
    </ul>
  {/if}
  <p style:width="{scale.pixels}px">{distance(scale.metres)}</p>
</div>

<style>
  .scale {
    position: absolute;
    inset-inline-start: var(--space-3);
    bottom: 22px;
    display: grid;
    gap: var(--space-1);
    padding: var(--space-1) var(--space-2) var(--space-2);
    border-radius: var(--radius-tile);
    background: var(--veil);
    font-size: var(--text-small);
    white-space: nowrap;
    pointer-events: none;
  }

  .arrow {
    display: inline-block;
    width: 1em;
    margin-inline-end: var(--space-1);
    text-align: center;
  }

  strong {
    font-weight: 600;
  }

  p {
    border-bottom: 2px solid var(--map-name);
  }
</style>

<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import type { Bounds } from '../backend/types';
  import { t } from '../i18n/i18n';
  import type { Position } from './projection';

  interface Props {
    position: Position;
    /** The area to show, if there is more than one place. */
    area?: Bounds;
  }

  const { position, area }: Props = $props();
  const browsing = getBrowsing();

  function open() {
    browsing.map.lookAt(position);
    browsing.show({ name: 'map' });
  }
</script>

<!--
  The map is loaded when it is needed, and its space is reserved. Its names are not part of the button's accessible
  name.
-->
<div class="small-map">
  {#await import('./SmallMapPicture.svelte') then { default: Picture }}
    <Picture {position} {area} />
  {:catch}
    <span aria-hidden="true">{t('map.small')}</span>
  {/await}
  <button data-testid="small-map" aria-label={t('map.small')} title={t('map.small')} onclick={open}></button>
</div>

<style>
  .small-map {
    position: relative;
    display: grid;
    place-items: center;
    width: 100%;
    height: 150px;
    margin-top: var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--map-water);
    overflow: hidden;
  }

  button {
    position: absolute;
    inset: 0;
    border-radius: inherit;
    cursor: pointer;
  }

  button:focus-visible {
    outline-offset: -2px;
  }

  .small-map:hover {
    border-color: var(--line-strong);
  }
</style>

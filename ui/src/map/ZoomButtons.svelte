<script lang="ts">
  import Icon, { type IconName } from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { ZOOM_MAX } from './projection';
  import type { Viewport } from './viewport.svelte';

  interface Props {
    viewport: Viewport;
    /** Zooms to all photos on the map. */
    onall?: () => void;
  }

  const { viewport, onall }: Props = $props();
</script>

{#snippet button(testid: string, icon: IconName, label: string, run: () => void, disabled = false)}
  <!-- `type="button"`, because it may be in a form. -->
  <button
    type="button"
    class="icon-button"
    data-testid={testid}
    aria-label={label}
    title={label}
    {disabled}
    onclick={run}
  >
    <Icon name={icon} />
  </button>
{/snippet}

<div class="buttons" role="group" aria-label={t('map.zoom')} data-on-map>
  {@render button(
    'map-zoom-in',
    'plus',
    t('command.map.zoom.in'),
    () => viewport.glideBy(1),
    viewport.view.zoom >= ZOOM_MAX,
  )}
  {@render button('map-zoom-out', 'minus', t('command.map.zoom.out'), () => viewport.glideBy(-1))}
  {@render button('map-world', 'world', t('map.world'), () => viewport.fit([]))}
  {#if onall}{@render button('map-all', 'fit', t('map.all'), onall)}{/if}
</div>

<style>
  .buttons {
    position: absolute;
    inset-inline-start: var(--space-3);
    top: var(--space-3);
    display: grid;
    padding: 3px;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--paper-raised);
    box-shadow: var(--shadow-near);
    cursor: default;
  }

  /* On a phone they lie at the bottom, where the panel with photos covers them. */
  @media (max-width: 699px) {
    .buttons {
      inset: auto var(--space-3) var(--space-6) auto;
    }
  }
</style>

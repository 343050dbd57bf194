<script lang="ts" module>
  /** An offer that was closed does not return until the app is reloaded. */
  let isDeclined = $state(false);
</script>

<script lang="ts">
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { AsyncAction } from '../design/async-action.svelte';
  import { restoreFocus } from '../design/focus';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import type { View } from './projection';
  import type { StreetTiles } from './street-tiles.svelte';
  import { CLOSE_FROM } from './surroundings';

  interface Props {
    tiles: StreetTiles;
    view: View;
  }

  const { tiles, view }: Props = $props();
  const { may } = getConnection();
  const agreeing = new AsyncAction();

  /** The fault that was closed. */
  let known = $state<string | null>(null);

  const fault = $derived(tiles.faultIn(view));
  const host = $derived(tiles.server?.address.split('/')[2] ?? '');

  async function agree() {
    await agreeing.run(
      () => tiles.agree(),
      (error) => texts.capitalised(messageOf(error)),
    );
    await restoreFocus();
  }
</script>

{#snippet close(onclick: () => void)}
  <button class="icon-button" type="button" aria-label={t('app.close')} {onclick}>
    <Icon name="close" size={18} />
  </button>
{/snippet}

<!-- Why the map has no streets here, and what can be done about that. The map may be in a form. -->
{#if tiles.damaged !== null}
  <div class="note" data-on-map data-testid="streets-damaged">
    <p role="alert">{t('streets.damaged', { name: texts.isolated(tiles.damaged) })}</p>
    {@render close(() => (tiles.damaged = null))}
  </div>
{:else if fault !== null && fault !== known}
  <div class="note" data-on-map data-testid="streets-fault">
    <div>
      <p role="alert"><strong>{t('streets.missing')}</strong> {fault}</p>
      <button class="button" type="button" data-testid="streets-retry" onclick={() => tiles.retry()}>
        {t('app.retry')}
      </button>
    </div>
    {@render close(() => (known = fault))}
  </div>
{:else if view.zoom >= CLOSE_FROM && tiles.isBlank(view)}
  <div class="note" data-on-map data-testid="streets-blank"><p>{t('streets.blank')}</p></div>
{:else if !isDeclined && view.zoom >= CLOSE_FROM && tiles.needsAgreement(view)}
  <div class="note" data-on-map data-testid="streets-offer">
    {#if may('PUT /api/v1/street-server')}
      <div>
        <p>{t('streets.offer', { server: host })}</p>
        <button
          class="button primary"
          type="button"
          data-testid="streets-show"
          disabled={agreeing.busy}
          onclick={() => void agree()}>{t('streets.show')}</button
        >
        {#if agreeing.fault}<p class="fault" role="alert">{agreeing.fault}</p>{/if}
      </div>
    {:else}
      <p>{t('streets.off')}</p>
    {/if}
    {@render close(() => (isDeclined = true))}
  </div>
{/if}

<style>
  /* Beside the zoom buttons, and clear of the panel with the photos. */
  .note {
    position: absolute;
    top: var(--space-3);
    inset-inline-start: 72px;
    z-index: 2;
    display: flex;
    align-items: start;
    max-width: min(520px, 100% - 72px - var(--space-3));
    padding: var(--space-1);
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--paper-raised);
    box-shadow: var(--shadow-near);
    color: var(--ink-soft);
    font-size: 13px;
    overflow-wrap: anywhere;
    cursor: default;
  }

  .note > :first-child {
    flex: 1;
    align-self: center;
    padding: var(--space-1) var(--space-2);
  }

  .note div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
  }

  div div p {
    flex: 1 1 220px;
  }

  strong,
  .button:not(.primary) {
    color: var(--ink);
  }

  @media (max-width: 699px) {
    .note {
      inset-inline-start: var(--space-3);
      max-width: calc(100% - 2 * var(--space-3));
      font-size: var(--text-small);
    }

    div div p {
      flex-basis: 150px;
    }
  }
</style>

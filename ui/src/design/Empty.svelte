<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getConnection } from '../app/parts';
  import { t } from '../i18n/i18n';
  import Icon, { type IconName } from './Icon.svelte';

  interface Props {
    testid: string;
    icon: IconName;
    title: string;
    /** Buttons or hints for the next step. */
    children?: Snippet;
  }

  const { testid, icon, title, children }: Props = $props();
  const connection = getConnection();
</script>

<div class="empty" data-testid={testid}>
  <span class="sign"><Icon name={icon} size={36} /></span>
  <!-- A PC that is catching up cannot say that there are no albums, for example. -->
  {#if connection.ledger?.proving}
    <h3>{t('empty.catching_up')}</h3>
    <p>{t('empty.catching_up.lead')}</p>
  {:else}
    <h3 dir="auto">{title}</h3>
    {@render children?.()}
  {/if}
</div>

<style>
  .empty {
    display: grid;
    align-content: center;
    justify-items: center;
    gap: var(--space-3);
    min-height: 100%;
    padding: var(--space-5) var(--space-5) var(--space-7);
    color: var(--ink-soft);
    text-align: center;
    text-wrap: balance;
  }

  .sign {
    display: grid;
    place-items: center;
    width: 76px;
    height: 76px;
    border-radius: 50%;
    background: var(--paper-sunken);
    color: var(--ink-faint);
  }

  h3 {
    max-width: 100%;
    color: var(--ink);
    font-size: var(--text-large);
    font-weight: 600;
    overflow-wrap: anywhere;
  }

  .empty :global(p) {
    max-width: 46ch;
  }

  .empty :global(.button) {
    margin-top: var(--space-1);
    color: var(--ink);
  }

  .empty :global(.button.primary) {
    color: var(--accent-ink);
  }
</style>

<script lang="ts">
  import type { OwnSafety } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import type { Item } from './sending.svelte';
  import { t } from './texts';

  const { safety, items }: { safety: OwnSafety; items: readonly Item[] } = $props();

  /** The PC counts only what this phone has added. A file that was there already may not be safe either. */
  const more = $derived.by(() => {
    const others = items.filter(({ fate, isCounted }) => fate === 'waiting' && !isCounted);
    return [...new Map(others.map(({ id, file }) => [id, file.name])).values()];
  });
  const { safe } = $derived(safety);
  const waiting = $derived(safety.waiting + more.length);
  const names = $derived([...more, ...safety.waiting_names]);
</script>

<!-- Which of the photos that this phone has sent are safe. -->
{#if safe + waiting > 0}
  <div data-testid="phone-safety" data-safe={safe} data-waiting={waiting} class:good={waiting === 0}>
    <Icon name={waiting === 0 ? 'check' : 'clock'} size={20} />
    <p>
      <strong>{waiting === 0 ? t('safe.all', { count: safe }) : t('safe.waiting', { count: waiting })}</strong
      >
    </p>
    <p class="soft">
      {t(waiting === 0 ? 'safe.means' : 'safe.keep')}
      {#if waiting > 0 && safe > 0}{t('safe.others', { count: safe })}{/if}
    </p>
    {#if waiting > 0}
      <details>
        <summary>{t('safe.which')}</summary>
        <p class="soft">{names.join(', ')}{waiting > names.length ? ' …' : ''}</p>
      </details>
    {/if}
  </div>
{/if}

<style>
  div {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 2px var(--space-2);
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    overflow-wrap: anywhere;
  }

  div > :is(p, details) {
    grid-column: 2;
  }

  .good > :global(svg) {
    color: var(--good);
  }

  .soft {
    color: var(--ink-soft);
  }

  summary {
    min-height: 44px;
    color: var(--accent);
  }
</style>

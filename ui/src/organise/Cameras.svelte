<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import type { Counted } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import { quoted } from '../navigation/pages';

  const { backend, trouble } = getConnection();
  const { search } = getBrowsing();
  const id = $props.id();

  let cameras = $state.raw<readonly Counted[]>([]);

  onMount(async () => {
    try {
      cameras = await backend.cameras();
    } catch (error) {
      trouble(error);
    }
  });

  function show(name: string) {
    search.type(`camera:${quoted(name)}`);
    search.enter();
  }
</script>

<!-- The cameras that took photos, the most used first. Each one searches for its photos. -->
{#if cameras.length > 0}
  <section aria-labelledby={id} data-testid="cameras-list">
    <h3 {id}>{t('facet.cameras')}</h3>
    <ul>
      {#each cameras as { name, count } (name)}
        <li>
          <button data-testid="camera" onclick={() => show(name)}>
            <span dir="auto">{name}</span>
            <span class="soft">{texts.number(count)}</span>
          </button>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section {
    flex: 1 1 240px;
    min-width: 0;
  }

  h3 {
    padding: var(--space-2) 0;
    font-size: var(--text-large);
    font-weight: 600;
  }

  button {
    display: flex;
    gap: var(--space-3);
    width: 100%;
    min-height: 36px;
    align-items: center;
    text-align: start;
    border-radius: var(--radius-control);
  }

  button:hover {
    background: var(--hover);
  }

  span:first-child {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .soft {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }
</style>

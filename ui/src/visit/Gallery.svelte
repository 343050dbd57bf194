<script lang="ts">
  import { onMount } from 'svelte';
  import Icon from '../design/Icon.svelte';
  import Download from './Download.svelte';
  import Lightbox from './Lightbox.svelte';
  import type { SharedAlbum } from './shared-album';
  import { dayOf, t } from './texts';
  import Tile from './Tile.svelte';

  const { visit }: { visit: SharedAlbum } = $props();

  let opened = $state.raw<{ first: number; plays: boolean } | null>(null);
  let input = $state<HTMLInputElement>();

  onMount(() => {
    const refreshing = setInterval(refresh, visit.refreshMs);
    return () => clearInterval(refreshing);
  });

  /** A page in the background asks nothing, and catches up when the visitor returns to it. */
  function refresh() {
    if (document.visibilityState === 'visible') void visit.refresh();
  }

  function add({ currentTarget }: { currentTarget: HTMLInputElement }) {
    void visit.adding?.add([...(currentTarget.files ?? [])]);
    currentTarget.value = '';
  }
</script>

<svelte:document onvisibilitychange={refresh} />

<header>
  <div>
    <h1 dir="auto">{visit.title || t('untitled')}</h1>
    <p data-testid="visit-count">
      {t('count', { count: visit.photos.length })} · {t('until', { day: dayOf(visit.expiresAt) })}
    </p>
  </div>
  {#if visit.photos.length > 1}
    <button class="button" data-testid="visit-play" onclick={() => (opened = { first: 0, plays: true })}>
      <Icon name="play" size={16} filled />{t('play')}
    </button>
  {/if}
  {#if visit.photos.length > 0}
    <Download testid="visit-download-all" label={t('download.all')} from={visit.download()} />
  {/if}
  {#if visit.adding}
    <button
      class="button primary"
      data-testid="visit-add"
      disabled={visit.adding.isBusy}
      onclick={() => input?.click()}
    >
      <Icon name="plus" size={18} />{t('add')}
    </button>
    <input
      bind:this={input}
      hidden
      type="file"
      multiple
      accept="image/*,video/*"
      data-testid="visit-files"
      onchange={add}
    />
  {/if}
</header>
<div class="notes" role="status" data-testid="visit-notes">
  {#if visit.note}<p>{visit.note}</p>{/if}
  {#each visit.faults as fault, at (at)}<p class="fault">{fault}</p>{/each}
  {#if visit.downloadRest}
    <Download testid="visit-download-rest" label={t('download.rest')} from={visit.downloadRest} />
  {/if}
  {#if visit.isIncomplete}<p class="fault">{t('incomplete')}</p>{/if}
  {#if visit.photos.length === 0}<p>{t('empty')}</p>{/if}
</div>
<ul>
  {#each visit.photos as photo, first (photo.id)}
    <Tile {visit} {photo} onopen={() => (opened = { first, plays: false })} />
  {/each}
</ul>
{#if opened}
  <Lightbox {visit} first={opened.first} plays={opened.plays} onclose={() => (opened = null)} />
{/if}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-6) var(--gutter) var(--space-3);
  }

  header div {
    flex: 1 1 20rem;
  }

  h1 {
    font-size: var(--text-display);
    font-weight: 600;
    line-height: 1.2;
    overflow-wrap: anywhere;
  }

  header p {
    color: var(--ink-soft);
  }

  .notes {
    display: grid;
    justify-items: start;
    gap: var(--space-2);
    padding: 0 var(--gutter);
    overflow-wrap: anywhere;
  }

  /* Rows that fill the width. The element after the last photo keeps its row from growing. */
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
    padding: var(--space-3) var(--gutter) var(--space-6);
  }

  ul::after {
    flex-grow: 1000;
    content: '';
  }
</style>

<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { getBrowsing, getEditing } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { isUnfocused } from '../design/focus';
  import { t } from '../i18n/i18n';
  import Albums from './Albums.svelte';
  import Cameras from './Cameras.svelte';
  import LabelDialogs from './LabelDialogs.svelte';
  import type { Ask } from './menu';
  import Tags from './Tags.svelte';
  import { above } from './tree';

  const browsing = getBrowsing();
  const { organise } = getEditing();

  let asking = $state.raw<Ask | null>(null);
  let columns = $state<HTMLElement>();

  onMount(() => organise.show());

  const unread = $derived(organise.albums === null || organise.tags === null);

  /** Keeps the focus in the list if the focused element was removed. */
  async function close() {
    const list = asking?.list;
    asking = null;
    await tick();
    if (!isUnfocused(document.activeElement)) return;
    const entry = list === 'tags' ? '[role=treeitem][tabindex="0"]' : '[data-testid=album-card] a';
    columns?.querySelector<HTMLElement>(entry)?.focus();
  }

  /** Opens a new album or tag, or scrolls to it. */
  function onDone({ what, list }: Ask, name: string | null) {
    if (name === null) return;
    if (list === 'tags') for (const path of above(name)) organise.toggle(path, true);
    if (what === 'make' && list === 'albums') browsing.show({ name: 'album', label: name });
  }
</script>

<Page testid="organise" title={t('page.albums')}>
  {#if unread && organise.fault}
    <Empty testid="organise-fault" icon="warning" title={t('organise.failed')}>
      <p role="alert">{organise.fault}</p>
      <button class="button" onclick={() => void organise.load()}>{t('app.retry')}</button>
    </Empty>
  {:else}
    <div bind:this={columns} class="columns" aria-busy={unread}>
      <Albums onask={(ask) => (asking = ask)} />
      <Tags onask={(ask) => (asking = ask)} />
      <Cameras />
    </div>
  {/if}
</Page>
{#if asking}
  <LabelDialogs ask={asking} onclose={() => void close()} ondone={onDone} />
{/if}

<style>
  .columns {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1.9fr) minmax(260px, 1fr);
  }

  .columns > :global(section:first-child) {
    grid-row: span 2;
  }

  .columns > :global(section) {
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr);
    align-items: start;
    padding: 0 var(--gutter);
    overflow: hidden auto;
  }

  .columns > :global(section + section) {
    border-inline-start: 1px solid var(--line);
  }

  .columns :global(header) {
    position: sticky;
    top: 0;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
    margin: 0 -4px var(--space-2);
    padding: var(--space-2) 4px;
    background: var(--paper);
    z-index: 3;
  }

  .columns :global(header h3) {
    margin-inline-end: auto;
    font-size: var(--text-large);
    font-weight: 600;
  }

  @media (max-width: 800px) {
    .columns {
      display: block;
      overflow: auto;
    }

    .columns > :global(section) {
      overflow: visible;
    }

    .columns > :global(section + section) {
      padding-top: var(--space-4);
      border-inline-start: 0;
      border-top: 1px solid var(--line);
    }
  }
</style>

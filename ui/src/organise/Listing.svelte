<script lang="ts" module>
  import type { IconName } from '../design/Icon.svelte';

  const NEW: Record<NameList, { testid: string; icon: IconName }> = {
    albums: { testid: 'new-album', icon: 'album' },
    tags: { testid: 'new-tag', icon: 'tag' },
  };
</script>

<script lang="ts">
  import { onMount, tick, type Snippet } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import { isUnfocused } from '../design/focus';
  import { nearViewport } from '../design/near-viewport';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import Filter from './Filter.svelte';
  import LabelDialogs from './LabelDialogs.svelte';
  import type { Ask } from './menu';
  import type { NameList } from './names';
  import { FILTERED_MIN } from './organise.svelte';
  import { above } from './tree';

  interface Props {
    list: NameList;
    /** The filter text. */
    typed: string;
    /** The number of entries to render. It grows while scrolling. */
    room: number;
    batch: number;
    /** The number of entries that match the filter. */
    found: number;
    /** The open dialog. */
    asking: Ask | null;
    /** Shown beside the list, or below it in a narrow window. */
    beside?: Snippet;
    children: Snippet;
  }

  let {
    list,
    typed = $bindable(),
    room = $bindable(),
    batch,
    found,
    asking = $bindable(),
    beside,
    children,
  }: Props = $props();
  const { may } = getConnection();
  const browsing = getBrowsing();
  const { organise } = getEditing();

  let element = $state<HTMLElement>();

  const labels = $derived(organise[list]);
  const count = $derived(labels?.length ?? 0);
  const mayMake = $derived(may(`POST /api/v1/${list}`));

  onMount(() => organise.show());

  /** Returns to where the list was left. */
  function restore(scroller: HTMLElement) {
    const left = organise.scrolled.get(list);
    if (!left) return;
    room = left.room;
    void tick().then(() => (scroller.scrollTop = left.top));
  }

  function remember({ currentTarget }: Event & { currentTarget: HTMLElement }) {
    if (typed === '') organise.scrolled.set(list, { top: currentTarget.scrollTop, room });
  }

  /** Keeps the focus in the list if the focused element was removed. */
  async function close() {
    asking = null;
    await tick();
    if (!isUnfocused(document.activeElement)) return;
    element?.querySelector<HTMLElement>('[role=treeitem][tabindex="0"], a')?.focus();
  }

  /** Opens a new album, or unfolds the parents of a tag. */
  function onDone({ what }: Ask, name: string | null) {
    if (name === null) return;
    if (list === 'tags') for (const path of above(name)) organise.toggle(path, true);
    else if (what === 'make') browsing.show({ name: 'album', label: name });
  }
</script>

{#snippet actions()}
  {#if count >= FILTERED_MIN}
    <Filter
      testid="{list}-filter"
      label={t(`organise.${list}.filter`)}
      bind:typed
      onchange={() => (room = batch)}
    />
  {/if}
  {#if mayMake}
    <button
      class="button"
      data-testid={NEW[list].testid}
      onclick={() => (asking = { what: 'make', list, name: '' })}
    >
      {t(`organise.${list}.new`)}
    </button>
  {/if}
{/snippet}

<!-- The page of all albums or all tags, with a filter and a button to create one. -->
<Page testid={list === 'albums' ? 'organise' : 'tags-page'} title={t(`organise.${list}`)} {actions}>
  {#if labels === null && organise.fault}
    <Empty testid="organise-fault" icon="warning" title={t('organise.failed')}>
      <p role="alert">{organise.fault}</p>
      <button class="button" onclick={() => void organise.load()}>{t('app.retry')}</button>
    </Empty>
  {:else}
    <div class="scroller" use:restore onscroll={remember}>
      <div bind:this={element} class="list" data-testid="{list}-list" aria-busy={labels === null}>
        {#if count > 0 && found === 0}
          <p class="none" role="status">{t('organise.filter.none', { text: typed.trim() })}</p>
        {:else if count > 0}
          {@render children()}
          {#if found > room}
            {#key room}
              <div class="further" use:nearViewport={(now) => now && (room += batch)}></div>
            {/key}
          {/if}
        {:else if labels}
          <Empty testid="{list}-empty" icon={NEW[list].icon} title={t(`organise.${list}.empty`)}>
            <p>{t(`organise.${list}.lead`)}</p>
            {#if mayMake}<p>{t(`organise.${list}.how`)}</p>{/if}
          </Empty>
        {/if}
      </div>
      {@render beside?.()}
    </div>
  {/if}
</Page>
{#if asking}
  <LabelDialogs ask={asking} onclose={() => void close()} ondone={onDone} />
{/if}

<style>
  .scroller {
    position: absolute;
    inset: 0;
    display: flex;
    flex-wrap: wrap;
    align-content: start;
    align-items: start;
    gap: var(--space-5) var(--space-7);
    padding: var(--space-1) var(--gutter) var(--space-6);
    overflow: hidden auto;
  }

  .list {
    flex: 2 1 360px;
    min-width: 0;
  }

  .none {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .further {
    height: 1px;
  }
</style>

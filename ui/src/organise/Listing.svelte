<script lang="ts" module>
  import type { IconName } from '../design/Icon.svelte';

  const NEW: Record<NameList, { testid: string; icon: IconName }> = {
    albums: { testid: 'new-album', icon: 'album' },
    tags: { testid: 'new-tag', icon: 'tag' },
  };
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getEditing } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import { nearViewport } from '../design/near-viewport';
  import { t } from '../i18n/i18n';
  import Filter from './Filter.svelte';
  import type { Ask } from './menu';
  import type { NameList } from './names';
  import { FILTERED_MIN } from './organise.svelte';

  interface Props {
    list: NameList;
    /** The filter text. */
    typed: string;
    /** The number of entries to render. It grows while scrolling. */
    room: number;
    batch: number;
    /** The number of entries that match the filter. */
    found: number;
    onask: (ask: Ask) => void;
    children: Snippet;
  }

  let { list, typed = $bindable(), room = $bindable(), batch, found, onask, children }: Props = $props();
  const { organise } = getEditing();

  const id = $props.id();
  const labels = $derived(organise[list]);
  const count = $derived(labels?.length ?? 0);
</script>

<!-- All albums or all tags, with a heading, a filter and a button to create one. -->
<section aria-labelledby={id} data-testid="{list}-list">
  <header>
    <h3 {id}>{t(`organise.${list}`)}</h3>
    {#if count >= FILTERED_MIN}
      <Filter
        testid="{list}-filter"
        label={t(`organise.${list}.filter`)}
        bind:typed
        onchange={() => (room = batch)}
      />
    {/if}
    <button
      class="button"
      data-testid={NEW[list].testid}
      onclick={() => onask({ what: 'make', list, name: '' })}
    >
      {t(`organise.${list}.new`)}
    </button>
  </header>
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
      <p>{t(`organise.${list}.how`)}</p>
    </Empty>
  {/if}
</section>

<style>
  .none {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .further {
    height: 1px;
  }
</style>

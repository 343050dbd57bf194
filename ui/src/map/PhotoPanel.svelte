<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import Icon from '../design/Icon.svelte';
  import { t, type Key } from '../i18n/i18n';
  import Lazy from '../design/Lazy.svelte';
  import { lazyPages } from '../lazy-pages';
  import { shownName } from '../organise/shown-name';
  import Grid from '../timeline/Grid.svelte';
  import type { Panel } from './map.svelte';

  interface Props {
    panel: Panel;
    onclose: () => void;
  }

  const { panel, onclose }: Props = $props();
  const { map, search } = getBrowsing();
  const { may } = getConnection();
  const { found } = map;

  const TITLES: Record<Panel['kind'], Key> = {
    group: 'map.side.group',
    box: 'map.side.box',
    unplaced: 'map.side.unplaced',
  };

  /** The place that all photos share. */
  const shared = $derived.by(() => {
    const [place] = found.facets?.places ?? [];
    return place && found.total > 0 && place.count === found.total ? shownName(place.name) : null;
  });
  const title = $derived(shared ?? t(TITLES[panel.kind]));
  /** Whether its photos can be dragged to their place. */
  const places = $derived(panel.kind === 'unplaced' && may('POST /api/v1/edits'));
  const answered = $derived(found.answered === panel.query);

  let isNaming = $state(false);

  function endNaming() {
    isNaming = false;
    return () => (isNaming = true);
  }

  function onKey(event: KeyboardEvent) {
    if (event.key !== 'Escape' || event.defaultPrevented) return;
    event.preventDefault();
    onclose();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<aside aria-label={title} data-testid="map-side" data-query={panel.query} onkeydown={onKey}>
  <div class="head">
    <h3 dir="auto" {title}>{shared?.split(', ')[0] ?? title}</h3>
    <p role="status" data-testid="map-side-count" data-count={answered ? found.total : undefined}>
      {answered ? t('app.photos', { count: found.total }) : t('search.busy')}
    </p>
    {#if places}<p class="hint">{t('map.side.unplaced.hint')}</p>{/if}
    {#if panel.kind === 'box'}
      <button class="button" data-testid="map-side-search" onclick={() => search.type(panel.query)}>
        <Icon name="search" size={17} />{t('map.side.search')}
      </button>
    {:else if panel.kind === 'group' && may('POST /api/v1/own-places')}
      <button
        class="icon-button name"
        data-testid="map-side-name"
        aria-label={t('places.name')}
        title={t('places.name')}
        onclick={() => (isNaming = true)}><Icon name="edit" size={18} /></button
      >
    {/if}
    <button
      class="icon-button close"
      data-testid="map-side-close"
      aria-label={t('app.close')}
      title={t('app.close')}
      onclick={onclose}><Icon name="close" size={18} /></button
    >
  </div>
  {#if found.fault}
    <div class="message" role="alert" data-testid="map-side-failed">
      <Icon name="warning" size={32} />
      <p>{t('search.failed', { reason: messageOf(found.fault.error) })}</p>
      <button class="button" onclick={() => void found.retry()}>{t('app.retry')}</button>
    </div>
  {:else if answered && found.total === 0}
    <div class="message" data-testid="map-side-empty">
      <Icon name={panel.kind === 'unplaced' ? 'check' : 'photo'} size={32} />
      <p>{t(panel.kind === 'unplaced' ? 'map.side.unplaced.none' : 'map.side.none')}</p>
    </div>
  {:else}
    <div class="grid">
      <Grid
        grid={found.grid}
        testid="map-photos"
        label={title}
        query={panel.query}
        total={found.total}
        carries={places}
      />
    </div>
  {/if}
</aside>
{#if isNaming}
  <Lazy
    component={lazyPages.ownPlace}
    props={{ query: panel.query, onclose: endNaming }}
    withdraw={endNaming}
  />
{/if}

<style>
  aside {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    background: var(--paper);
    box-shadow: var(--shadow-raised);
    overflow: hidden;
  }

  .head {
    position: relative;
    display: grid;
    gap: 2px;
    justify-items: start;
    padding: var(--space-3) var(--space-4);
    border-bottom: 1px solid var(--line);
  }

  h3 {
    max-width: 100%;
    padding-inline-end: 80px;
    overflow: hidden;
    font-size: var(--text-large);
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  p {
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }

  .hint {
    margin-top: var(--space-1);
    font-size: 13px;
    text-wrap: balance;
  }

  .head .button {
    margin-top: var(--space-2);
  }

  .icon-button {
    position: absolute;
    top: 8px;
    inset-inline-end: 8px;
  }

  .name {
    inset-inline-end: 52px;
  }

  /* The panel is narrower than a page and needs a smaller margin. */
  .grid {
    --gutter: var(--space-4);
    position: relative;
    min-height: 0;
  }

  .message {
    display: grid;
    justify-items: center;
    align-content: center;
    gap: var(--space-3);
    padding: var(--space-5);
    text-align: center;
    text-wrap: balance;
    overflow-wrap: anywhere;
  }

  .message > :global(svg) {
    color: var(--ink-faint);
  }
</style>

<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import Menu from '../design/Menu.svelte';
  import { nearViewport } from '../design/near-viewport';
  import { t, texts } from '../i18n/i18n';
  import { queryOf } from '../navigation/pages';
  import { dropTarget } from '../selection/drag.svelte';
  import { menuOf, type Ask } from './menu';
  import type { Line } from './tree';

  interface Props {
    line: Line;
    /** Whether the Tab key reaches this row. Only one row has this set. */
    reachable: boolean;
    onkey: (event: KeyboardEvent) => void;
    onfocus: () => void;
    onask: (ask: Ask) => void;
  }

  const { line, reachable, onkey, onfocus, onask }: Props = $props();
  const connection = getConnection();
  const browsing = getBrowsing();
  const { organise, actions } = getEditing();
  const { glances } = organise;

  let seen = $state(false);
  let hovered = $state(false);

  const branch = $derived(line.branch);
  const items = $derived(menuOf('tags', branch.path, onask, connection.may));
  const query = $derived(queryOf({ name: 'tag', label: branch.path }));
  /** The count of a parent tag includes its nested tags, so it needs a search. */
  const asks = $derived(branch.below.length > 0);
  const glance = $derived(asks ? glances.at(query) : null);
  const count = $derived(asks ? (glance?.value.total ?? null) : branch.own);

  $effect(() => {
    if (seen && asks && connection.online && (glance === null || glance.stale)) glances.want(query);
    return () => glances.forgo(query);
  });

  const onto = $derived({
    accepts: connection.may('POST /api/v1/edits'),
    drop: () => void actions.change({ add_tags: [branch.path] }),
  });

  function onClick(event: MouseEvent) {
    const within = event.target instanceof Element && event.target.closest('button, [role=menu]');
    if (!within) browsing.show({ name: 'tag', label: branch.path });
  }
</script>

<li
  role="treeitem"
  data-testid="tag-line"
  data-tag={branch.path}
  data-count={count}
  aria-level={line.level}
  aria-expanded={line.open ?? undefined}
  aria-selected="false"
  aria-label={count === null
    ? branch.name
    : t('organise.labelled', { name: branch.name, count: t('app.photos', { count }) })}
  tabindex={reachable ? 0 : -1}
  style:--level={line.level - 1}
  title={branch.path}
  use:nearViewport={(now) => (seen = now)}
  use:dropTarget={onto}
  onclick={onClick}
  onkeydown={onkey}
  {onfocus}
  onpointerenter={() => (hovered = true)}
  onpointerleave={() => (hovered = false)}
>
  {#if line.open !== null}
    <button
      class="twist"
      class:open={line.open}
      tabindex="-1"
      data-testid="tag-toggle"
      aria-label={t(line.open ? 'organise.close' : 'organise.unfold', { name: branch.name })}
      onclick={() => organise.toggle(branch.path, !line.open)}><Icon name="forward" size={14} /></button
    >
  {:else}
    <span class="leaf"><Icon name="tag" size={15} /></span>
  {/if}
  <span class="name" dir="auto">{branch.name}</span>
  <span class="count">{count === null ? '' : texts.number(count)}</span>
  <span class="more">
    {#if (hovered || reachable) && items.length > 0}
      <Menu testid="tag-menu" label={t('organise.menu', { name: branch.path })} look="icon-button" {items}>
        <Icon name="more" size={18} />
      </Menu>
    {/if}
  </span>
</li>

<style>
  li {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 36px;
    position: relative;
    padding-inline: calc(var(--level) * 20px + 4px) var(--space-3);
    border-radius: var(--radius-control);
  }

  li:hover {
    background: var(--hover);
  }

  li:focus-visible {
    outline-offset: -2px;
  }

  li:global(.drop-over) {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }

  .twist,
  .leaf {
    display: grid;
    flex: none;
    place-items: center;
    width: 26px;
    height: 26px;
    border-radius: 7px;
    color: var(--ink-faint);
  }

  .twist {
    color: var(--ink-soft);
  }

  .twist :global(svg) {
    transition: rotate var(--quick);
  }

  .twist.open :global(svg) {
    rotate: 90deg;
  }

  .twist:hover {
    background: var(--hover);
    color: var(--ink);
  }

  .name {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .count {
    margin-inline-start: auto;
    color: var(--ink-faint);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }

  /* The menu button replaces the count, which keeps the row's end aligned. */
  .more {
    position: absolute;
    inset-inline-end: 0;
    opacity: 0;
  }

  li:hover .more,
  li:focus-visible .more,
  li:focus-within .more {
    opacity: 1;
  }

  li:hover .count,
  li:focus-within .count {
    opacity: 0;
  }
</style>

<script lang="ts">
  import { tick } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { dropTarget } from '../selection/drag.svelte';
  import { t, texts } from '../i18n/i18n';
  import SavedList from '../search/SavedList.svelte';
  import { addressOf, linkOf, linksIn, type PAGES } from './pages';

  const { may } = getConnection();
  const browsing = getBrowsing();
  const { actions, conflicts } = getEditing();

  const id = $props.id();
  let unfolded = $state(false);

  const here = $derived(linkOf(browsing.navigation.page));
  const more = $derived(linksIn(['more'], may));
  /** Dragged photos can be dropped on the folded links too. */
  const isOpen = $derived(unfolded || browsing.drag.carried !== null);
  const hidesCurrent = $derived(!isOpen && !browsing.search.active && more.some(({ name }) => name === here));

  async function toggleMore() {
    unfolded = !unfolded;
    await tick();
    if (unfolded) document.getElementById(id)?.scrollIntoView({ block: 'nearest' });
  }
</script>

{#snippet entry({ name, icon, drop }: (typeof PAGES)[number])}
  <li>
    <a
      href={addressOf({ name })}
      data-testid="page-{name}"
      aria-current={here === name && !browsing.search.active ? 'page' : undefined}
      title={t(`page.${name}`)}
      draggable="false"
      use:dropTarget={{
        // Photos on the map can get another place.
        accepts: drop !== undefined && may('POST /api/v1/edits') && (name === 'map' || here !== name),
        drop: () => void drop?.(actions),
      }}
      onclick={(event) => browsing.follow(event, { name })}
    >
      <Icon name={icon} size={20} />
      <span>{t(`page.${name}`)}</span>
      {#if name === 'household' && conflicts.count}
        <b aria-hidden="true" data-testid="conflicts-badge">{texts.number(conflicts.count)}</b>
        <span class="visually-hidden">{t('household.conflicts.badge', { count: conflicts.count })}</span>
      {/if}
    </a>
  </li>
{/snippet}

<nav aria-label={t('page.navigation')} data-keys-of-grid>
  <ul>
    {#each linksIn(['look'], may) as page (page.name)}{@render entry(page)}{/each}
  </ul>
  <ul class="sort">
    {#each linksIn(['sort'], may) as page (page.name)}{@render entry(page)}{/each}
    <li>
      <button
        class:current={hidesCurrent}
        data-testid="more-links"
        aria-expanded={isOpen}
        aria-controls={id}
        title={t('page.more')}
        onclick={toggleMore}
      >
        <Icon name={isOpen ? 'down' : 'forward'} size={20} />
        <span>{t('page.more')}</span>
      </button>
    </li>
  </ul>
  <div {id} hidden={!isOpen}>
    <ul>
      {#each more as page (page.name)}{@render entry(page)}{/each}
    </ul>
    <SavedList />
  </div>
  <ul class="below">
    {#each linksIn(['below'], may) as page (page.name)}{@render entry(page)}{/each}
  </ul>
</nav>

<style>
  nav {
    display: flex;
    flex-direction: column;
    gap: 2px;
    min-height: 0;
    padding: var(--space-3) var(--space-2);
    overflow-y: auto;
    border-inline-end: 1px solid var(--line);
    background: var(--paper-sunken);
  }

  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
  }

  .sort {
    margin-top: var(--space-3);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }

  .below {
    margin-top: auto;
    padding-top: var(--space-3);
  }

  a,
  button {
    display: flex;
    width: 100%;
    align-items: center;
    gap: var(--space-3);
    min-height: 38px;
    padding: 0 var(--space-3);
    border-radius: var(--radius-control);
    color: var(--ink);
    text-decoration: none;
    transition: background var(--quick);
  }

  li :global(svg) {
    flex: none;
    color: var(--ink-soft);
  }

  span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  b {
    flex: none;
    margin-inline-start: auto;
    padding: 0 7px;
    border-radius: 10px;
    background: var(--accent);
    color: var(--accent-ink);
    font-size: 12px;
    font-weight: 600;
    line-height: 20px;
  }

  a:hover,
  button:hover {
    background: var(--hover);
  }

  a[aria-current='page'],
  button.current {
    background: var(--accent-soft);
    font-weight: 600;
  }

  a[aria-current='page'] :global(svg) {
    color: var(--accent);
  }

  :is(a, button):focus-visible {
    outline-offset: -2px;
  }

  a:global(.drop-over) {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }

  @media (pointer: coarse) {
    a,
    button {
      min-height: 44px;
    }
  }

  @media (max-width: 1000px) {
    a,
    button {
      position: relative;
      justify-content: center;
      padding: 0;
    }

    b {
      position: absolute;
      inset-block-start: 0;
      inset-inline-end: 0;
      padding: 0 5px;
      font-size: 11px;
      line-height: 16px;
    }

    span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>

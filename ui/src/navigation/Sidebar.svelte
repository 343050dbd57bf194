<script lang="ts">
  import { getBrowsing, getEditing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { dropTarget } from '../selection/drag.svelte';
  import { t, texts } from '../i18n/i18n';
  import SavedList from '../search/SavedList.svelte';
  import { addressOf, linkOf, LINKED } from './pages';

  const browsing = getBrowsing();
  const { actions, conflicts } = getEditing();

  const here = $derived(linkOf(browsing.navigation.page));
</script>

{#snippet entry({ name, icon, drop }: (typeof LINKED)[number])}
  <li>
    <a
      href={addressOf({ name })}
      data-testid="page-{name}"
      aria-current={here === name && !browsing.search.active ? 'page' : undefined}
      title={t(`page.${name}`)}
      draggable="false"
      use:dropTarget={{
        // Photos on the map can get another place.
        accepts: drop !== undefined && (name === 'map' || here !== name),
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
    {#each LINKED.filter(({ below }) => !below) as page (page.name)}{@render entry(page)}{/each}
  </ul>
  <SavedList />
  <ul class="below">
    {#each LINKED.filter(({ below }) => below) as page (page.name)}{@render entry(page)}{/each}
  </ul>
</nav>

<style>
  nav {
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    gap: var(--space-4);
    min-height: 0;
    padding: var(--space-3) var(--space-2);
    overflow-y: auto;
    border-inline-end: 1px solid var(--line);
    background: var(--paper-sunken);
  }

  ul {
    display: grid;
    gap: 2px;
  }

  a {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    min-height: 38px;
    padding: 0 var(--space-3);
    border-radius: var(--radius-control);
    color: var(--ink);
    text-decoration: none;
    transition: background var(--quick);
  }

  a :global(svg) {
    flex: none;
    color: var(--ink-soft);
  }

  a span {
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

  a:hover {
    background: var(--hover);
  }

  a[aria-current='page'] {
    background: var(--accent-soft);
    font-weight: 600;
  }

  a[aria-current='page'] :global(svg) {
    color: var(--accent);
  }

  a:focus-visible {
    outline-offset: -2px;
  }

  a:global(.drop-over) {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }

  @media (pointer: coarse) {
    a {
      min-height: 44px;
    }
  }

  @media (max-width: 1000px) {
    a {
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

    a span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>

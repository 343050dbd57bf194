<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import type { SavedSearch } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import Lazy from '../design/Lazy.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import { t } from '../i18n/i18n';
  import { lazyPages } from '../lazy-pages';
  import { makeSmartAlbum } from '../organise/smart-album';

  const { may } = getConnection();
  const browsing = getBrowsing();
  const { saved, search, selection } = browsing;
  const editing = getEditing();

  const id = $props.id();
  let renaming = $state.raw<SavedSearch | null>(null);

  const here = $derived(search.active ? saved.showing(search.text) : null);

  function withdraw() {
    const wanted = renaming;
    renaming = null;
    return () => (renaming = wanted);
  }

  function open(one: SavedSearch) {
    selection.clear();
    search.type(saved.open(one));
    search.enter();
  }

  function itemsOf(one: SavedSearch): MenuItem[] {
    return [
      {
        label: t('saved.rename'),
        icon: 'edit',
        testid: 'saved-rename',
        choose: () => (renaming = one),
      },
      {
        label: t('album.smart'),
        icon: 'album',
        testid: 'saved-album',
        choose: () => makeSmartAlbum(editing, browsing, one),
      },
      {
        label: t('saved.forget'),
        icon: 'trash',
        testid: 'saved-forget',
        choose: () => void saved.forget(one),
      },
    ];
  }
</script>

{#if saved.list.length > 0}
  <section class="saved" aria-labelledby={id} data-testid="saved-searches">
    <h2 {id}>{t('saved.title')}</h2>
    <ul>
      {#each saved.list as one (one.name)}
        <li class:here={one === here}>
          <button
            class="open"
            data-testid="saved-search"
            data-name={one.name}
            title={one.name}
            aria-current={one === here ? 'true' : undefined}
            onclick={() => open(one)}
          >
            <Icon name="bookmark" size={18} />
            <span dir="auto">{one.name}</span>
          </button>
          {#if may('POST /api/v1/searches')}
            <div class="more">
              <Menu
                testid="saved-menu"
                label={t('saved.menu', { name: one.name })}
                items={itemsOf(one)}
                look="icon-button"
              >
                <Icon name="more" size={16} />
              </Menu>
            </div>{/if}
        </li>
      {/each}
    </ul>
  </section>
  <div class="compact">
    <Menu
      testid="saved-compact"
      label={t('saved.title')}
      items={saved.list.map((one) => ({
        label: one.name,
        testid: `saved-${one.name}`,
        choose: () => open(one),
      }))}
      look="icon-button"
    >
      <Icon name="bookmark" />
    </Menu>
  </div>
{/if}
{#if renaming}
  {@const { query, name } = renaming}
  <Lazy
    component={lazyPages.saveSearch}
    props={{ query, name, rename: true, onclose: () => (renaming = null) }}
    {withdraw}
  />
{/if}

<style>
  section {
    margin-top: var(--space-4);
  }

  h2 {
    padding: 0 var(--space-3) var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 600;
  }

  ul {
    display: grid;
    gap: 2px;
  }

  li {
    display: flex;
    align-items: center;
    min-width: 0;
    border-radius: var(--radius-control);
    transition: background var(--quick);
  }

  li:hover {
    background: var(--hover);
  }

  li.here {
    background: var(--accent-soft);
    font-weight: 600;
  }

  .open {
    display: flex;
    flex: 1;
    align-items: center;
    gap: var(--space-3);
    min-width: 0;
    min-height: 34px;
    padding-inline-start: var(--space-3);
    border-radius: var(--radius-control);
    font-weight: inherit;
    text-align: start;
  }

  .open :global(svg) {
    flex: none;
    color: var(--ink-soft);
  }

  .here .open :global(svg) {
    color: var(--accent);
  }

  .open span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .open:focus-visible {
    outline-offset: -2px;
  }

  .more {
    flex: none;
    opacity: 0;
    transition: opacity var(--quick);
  }

  .more :global(.icon-button) {
    width: 30px;
    height: 30px;
  }

  li:hover .more,
  li:focus-within .more {
    opacity: 1;
  }

  @media (hover: none) {
    .more {
      opacity: 1;
    }
  }

  .compact {
    display: none;
    place-items: center;
    margin-top: var(--space-2);
  }

  /* The icons alone would not distinguish the searches. */
  @media (max-width: 1000px) {
    section {
      display: none;
    }

    .compact {
      display: grid;
    }
  }
</style>

<script lang="ts">
  import { getConnection, getEditing } from '../app/parts';
  import type { Album } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import Menu from '../design/Menu.svelte';
  import { nearViewport } from '../design/near-viewport';
  import { t } from '../i18n/i18n';
  import type { Page } from '../navigation/pages';
  import { dropTarget } from '../selection/drag.svelte';
  import { periodText } from './album-time';
  import CoverLink from './CoverLink.svelte';
  import { menuOf, type Ask } from './menu';
  import { shownName } from './shown-name';

  interface Props {
    album: Album;
    onask: (ask: Ask) => void;
  }

  const { album, onask }: Props = $props();
  const connection = getConnection();
  const { organise, actions } = getEditing();
  const { overviews } = organise;

  let seen = $state(false);

  const page = $derived<Page & { label: string }>({ name: 'album', label: album.name });
  const name = $derived(shownName(album.name));
  const known = $derived(overviews.at(album.name));
  /** The list says nothing about what the search of a smart album finds. */
  const whole = $derived((album.search ? known?.value : null) ?? album);
  const total = $derived(whole.count);
  const cover = $derived(total > 0 ? (album.cover ?? known?.value.cover ?? null) : null);
  const period = $derived(periodText(whole));
  const items = $derived(menuOf('albums', album.name, onask, connection.may));
  const count = $derived(t('app.photos', { count: total }));
  const facts = $derived(
    [period, count, album.search && t('album.is.smart'), album.shared && t('album.is.shared')].filter(
      Boolean,
    ),
  );

  // Runs again when the overview becomes stale and after a reconnect.
  $effect(() => {
    const { name } = album;
    const isNeeded = !!album.search || (album.count > 0 && !album.cover);
    if (seen && connection.canRead && isNeeded && (known === null || known.stale)) overviews.want(name);
    return () => overviews.forgo(name);
  });

  const onto = $derived({
    accepts: connection.may('POST /api/v1/edits'),
    drop: () => void actions.change({ add_albums: [album.name] }),
  });
</script>

<li
  data-testid="album-card"
  data-album={album.name}
  use:nearViewport={(now) => (seen = now)}
  use:dropTarget={onto}
>
  <CoverLink
    {page}
    {name}
    label={t('organise.labelled', { name, count: facts.join(', ') })}
    note={facts.join(' · ')}
    {cover}
    icon={known || album.count === 0 ? 'album' : null}
    testid="album-cover"
  />
  {#if items.length > 0}
    <div class="more">
      <Menu testid="album-menu" label={t('organise.menu', { name })} look="icon-button" {items}>
        <Icon name="more" />
      </Menu>
    </div>
  {/if}
</li>

<style>
  li {
    position: relative;
    min-width: 0;
    border-radius: var(--radius-control);
  }

  li:global(.drop-over) {
    outline: 3px solid var(--accent);
    outline-offset: 3px;
  }

  .more {
    position: absolute;
    top: var(--space-2);
    inset-inline-end: var(--space-2);
    opacity: 0;
    transition: opacity var(--quick);
  }

  .more :global(.icon-button),
  .more :global(.icon-button:hover:not(:disabled)) {
    border-radius: 50%;
    background: var(--badge);
    color: var(--badge-ink);
  }

  li:hover .more,
  li:focus-within .more {
    opacity: 1;
  }

  /* Fingers find the menu in the open album. */
  @media (hover: none) {
    li:not(:focus-within) .more {
      opacity: 0;
      pointer-events: none;
    }
  }
</style>

<script lang="ts">
  import { getApp } from '../app.svelte';
  import type { Album } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import Menu from '../design/Menu.svelte';
  import { nearViewport } from '../design/near-viewport';
  import { t, texts } from '../i18n/i18n';
  import { addressOf, type Page } from '../navigation/pages';
  import { dropTarget } from '../selection/drag.svelte';
  import { placeholder } from '../timeline/placeholder';
  import { menuOf, type Ask } from './menu';

  interface Props {
    album: Album;
    onask: (ask: Ask) => void;
  }

  const { album, onask }: Props = $props();
  const app = getApp();
  const { backend } = app;
  const { glances } = app.organise;

  let seen = $state(false);
  let failed = $state(false);

  const page = $derived<Page & { label: string }>({ name: 'album', label: album.name });
  const query = $derived(album.query);
  const glance = $derived(glances.at(query));
  const total = $derived(album.search ? (glance?.value.total ?? album.count) : album.count);
  const cover = $derived(total > 0 && !failed ? (album.cover ?? glance?.value.row ?? null) : null);
  const blurred = $derived(cover ? placeholder(cover.thumbhash) : null);
  const count = $derived(t('app.photos', { count: total }));
  const marks = $derived([
    ...(album.search ? [t('album.is.smart')] : []),
    ...(album.shared ? [t('album.is.shared')] : []),
  ]);
  const newest = $derived(glance?.value.row?.id);

  // Runs again when the preview becomes stale and after a reconnect.
  $effect(() => {
    const wanted =
      seen && app.online && (album.count > 0 || !!album.search) && (glance === null || glance.stale);
    if (wanted) glances.want(query);
    return () => glances.forgo(query);
  });

  $effect(() => {
    if (app.online && newest) failed = false;
  });

  const onto = $derived({
    accepts: true,
    drop: () => void app.actions.change({ add_albums: [album.name] }),
  });
</script>

<li
  data-testid="album-card"
  data-album={album.name}
  use:nearViewport={(now) => (seen = now)}
  use:dropTarget={onto}
>
  <a
    href={addressOf(page)}
    draggable="false"
    aria-label={t('organise.labelled', { name: album.name, count: [count, ...marks].join(', ') })}
    title={album.name}
    onclick={(event) => app.follow(event, page)}
  >
    <span class="cover" style:background-image={blurred ? `url("${blurred}")` : undefined}>
      {#if cover && cover.kind !== 'file'}
        <img
          src={backend.thumbnailUrl(cover.id, 256, cover.adjusted)}
          alt=""
          decoding="async"
          draggable="false"
          data-testid="album-cover"
          onerror={() => (failed = true)}
        />
      {:else if glance || album.count === 0}
        <Icon name={cover ? 'files' : 'album'} size={34} />
      {/if}
    </span>
    <strong dir="auto">{album.name}</strong>
    <small>{[texts.number(total), ...marks].join(' · ')}</small>
  </a>
  <div class="more">
    <Menu
      testid="album-menu"
      label={t('organise.menu', { name: album.name })}
      look="icon-button"
      items={menuOf('albums', album.name, onask)}
    >
      <Icon name="more" />
    </Menu>
  </div>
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

  a {
    display: grid;
    border-radius: var(--radius-control);
    color: var(--ink);
    text-decoration: none;
  }

  .cover {
    position: relative;
    display: grid;
    place-items: center;
    aspect-ratio: 4 / 3;
    overflow: hidden;
    border-radius: var(--radius-control);
    background: var(--paper-sunken) center / cover no-repeat;
    box-shadow: inset 0 0 0 1px var(--line);
    color: var(--ink-faint);
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: cover;
    transition: scale var(--calm);
  }

  a:hover img {
    scale: 1.03;
  }

  /* Similar album names often differ only at the end. */
  strong {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    margin-top: var(--space-2);
    margin-inline-end: 36px;
    overflow: hidden;
    font-weight: 600;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }

  small {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }

  .more {
    position: absolute;
    inset-inline-end: 0;
    bottom: 2px;
    opacity: 0;
    transition: opacity var(--quick);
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
</style>

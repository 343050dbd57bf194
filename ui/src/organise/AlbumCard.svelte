<script lang="ts">
  import { getConnection, getEditing } from '../app/parts';
  import type { Album } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import Menu from '../design/Menu.svelte';
  import { nearViewport } from '../design/near-viewport';
  import { t, texts } from '../i18n/i18n';
  import type { Page } from '../navigation/pages';
  import { dropTarget } from '../selection/drag.svelte';
  import CoverLink from './CoverLink.svelte';
  import { menuOf, type Ask } from './menu';

  interface Props {
    album: Album;
    onask: (ask: Ask) => void;
  }

  const { album, onask }: Props = $props();
  const connection = getConnection();
  const { organise, actions } = getEditing();
  const { glances } = organise;

  let seen = $state(false);

  const page = $derived<Page & { label: string }>({ name: 'album', label: album.name });
  const query = $derived(album.query);
  const glance = $derived(glances.at(query));
  const total = $derived(album.search ? (glance?.value.total ?? album.count) : album.count);
  const cover = $derived(total > 0 ? (album.cover ?? glance?.value.row ?? null) : null);
  const count = $derived(t('app.photos', { count: total }));
  const marks = $derived([
    ...(album.search ? [t('album.is.smart')] : []),
    ...(album.shared ? [t('album.is.shared')] : []),
  ]);

  // Runs again when the preview becomes stale and after a reconnect.
  $effect(() => {
    const wanted =
      seen && connection.online && (album.count > 0 || !!album.search) && (glance === null || glance.stale);
    if (wanted) glances.want(query);
    return () => glances.forgo(query);
  });

  const onto = $derived({
    accepts: true,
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
    name={album.name}
    label={t('organise.labelled', { name: album.name, count: [count, ...marks].join(', ') })}
    note={[texts.number(total), ...marks].join(' · ')}
    {cover}
    icon={glance || album.count === 0 ? 'album' : null}
    testid="album-cover"
  />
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

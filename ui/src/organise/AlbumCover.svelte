<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import type { Album, Bounds } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import type { Position } from '../map/projection';
  import SmallMap from '../map/SmallMap.svelte';
  import { placeholder } from '../timeline/placeholder';
  import { periodText } from './album-time';
  import { shownName } from './shown-name';

  interface Props {
    album: Album;
    total: number;
    /** Whether it has made room for the photos. */
    folded: boolean;
    onplay: () => void;
    /** Missing if the caller may not add photos. */
    onadd?: () => void;
  }

  const { album, total, folded, onplay, onadd }: Props = $props();
  const connection = getConnection();
  const { overviews } = getEditing().organise;

  /** The photo whose picture could not be loaded. */
  let failed = $state<string | null>(null);

  const known = $derived(overviews.at(album.name));
  const overview = $derived(known?.value);
  const cover = $derived(album.cover ?? overview?.cover);
  const blurred = $derived(cover && placeholder(cover.thumbhash));
  const area = $derived(overview?.bbox as Bounds | undefined);
  const position = $derived(
    (cover?.position as Position | undefined) ??
      (area && ([(area[0] + area[2]) / 2, (area[1] + area[3]) / 2] as Position)),
  );
  const facts = $derived([
    periodText(overview ?? album, 'long'),
    t('app.photos', { count: total }),
    album.shared && t('album.is.shared'),
  ]);

  $effect(() => {
    if (connection.canRead && (known === null || known.stale)) overviews.want(album.name);
  });

  // A photo may have got another place.
  onMount(() => connection.listen(({ type }) => type === 'photos' && overviews.touch(album.name)));
</script>

<!-- The top of an open album: its cover with the name and the period, and where it was. -->
<div class="banner" class:folded inert={folded} data-testid="album-banner">
  <div class="cover dark" style:background-image={blurred ? `url("${blurred}")` : undefined}>
    {#if cover && cover.id !== failed}
      <img
        src={connection.backend.thumbnailUrl(cover.id, 1080, cover.adjusted)}
        alt=""
        draggable="false"
        onerror={() => (failed = cover.id)}
      />
    {/if}
    <div class="words">
      <div>
        <p class="name" dir="auto" aria-hidden="true">{shownName(album.name)}</p>
        <p data-testid="album-period">{facts.filter(Boolean).join(' · ')}</p>
      </div>
      <div class="buttons">
        <button class="button play" data-testid="album-play" onclick={onplay}>
          <Icon name="play" size={16} filled />{t('slideshow.play')}
        </button>
        {#if onadd}
          <button class="button" data-testid="album-add-photos" onclick={onadd}>
            <Icon name="plus" size={16} />{t('album.add')}
          </button>
        {/if}
      </div>
    </div>
  </div>
  {#if position && !connection.isAway}<div class="map"><SmallMap {position} {area} /></div>{/if}
</div>

<style>
  .banner {
    position: relative;
    display: flex;
    gap: var(--space-1);
    height: clamp(150px, 36vh, 360px);
    margin: 0 var(--gutter) var(--space-3);
    overflow: hidden;
    border-radius: var(--radius-card);
    transition:
      height var(--calm),
      margin var(--calm);
  }

  .folded {
    height: 0;
    margin-bottom: 0;
  }

  .cover {
    position: relative;
    flex: 1;
    min-width: 0;
    background: var(--placeholder) center / cover;
  }

  /* Faces are more often in the upper half. */
  img {
    width: 100%;
    height: 100%;
    object-fit: cover;
    object-position: center 35%;
  }

  .words {
    position: absolute;
    inset: auto 0 0;
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    justify-content: space-between;
    gap: var(--space-3);
    padding: 72px var(--space-5) var(--space-5);
    background: linear-gradient(transparent, var(--badge) 55%, var(--badge-strong));
    color: var(--badge-ink);
    text-shadow: 0 1px 6px var(--badge);
  }

  .name {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    font-size: clamp(20px, min(6vw, 4vh), 36px);
    font-weight: 700;
    letter-spacing: -0.02em;
    line-height: 1.2;
    overflow-wrap: anywhere;
  }

  .buttons {
    display: flex;
    gap: var(--space-2);
  }

  .button {
    border-color: rgb(255 255 255 / 35%);
    border-radius: 22px;
    background: var(--badge);
  }

  .play,
  .button.play:hover {
    background: var(--ink);
    color: var(--paper);
  }

  .map {
    flex: 0 0 min(26%, 320px);
  }

  .map > :global(*) {
    height: 100%;
    margin: 0;
    border: 0;
    border-radius: 0;
  }

  @media (max-width: 860px) {
    .words {
      padding: var(--space-7) var(--space-4) var(--space-4);
    }

    .map {
      position: absolute;
      top: var(--space-3);
      inset-inline-end: var(--space-3);
      width: 136px;
      height: min(92px, 12vh);
      overflow: hidden;
      border-radius: var(--radius-control);
      box-shadow: var(--shadow-near);
    }
  }

  /* On a phone, the cover goes from edge to edge like the photos, and nothing lies over it. */
  @media (max-width: 499px) {
    .banner:not(.folded) {
      height: clamp(150px, 32vh, 360px);
    }

    .banner {
      margin: 0;
      border-radius: 0;
    }

    .map {
      display: none;
    }
  }

  /* In a low window it would cover the name. */
  @media (max-width: 860px) and (max-height: 560px) {
    .map {
      display: none;
    }
  }
</style>

<script lang="ts">
  import { untrack } from 'svelte';
  import type { SharedPhoto } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { nearViewport } from '../design/near-viewport';
  import { colour } from '../timeline/placeholder';
  import type { SharedAlbum } from './shared-album';
  import { t, takenOf } from './texts';

  interface Props {
    visit: SharedAlbum;
    photo: SharedPhoto;
    onopen: () => void;
  }

  const { visit, photo, onopen }: Props = $props();

  let isNear = $state(false);

  const ratio = $derived(photo.height > 0 ? Math.min(3, Math.max(0.5, photo.width / photo.height)) : 1.5);
  const small = $derived(visit.url(photo, 'small'));
  const large = $derived(visit.url(photo, 'large'));

  // Only the previews near the screen are in the memory, however many the album has.
  $effect(() => (isNear ? untrack(() => visit.hold?.(photo, 'small')) : undefined));
</script>

<li
  style:--ratio={ratio}
  style:background={colour(photo.thumbhash)}
  use:nearViewport={(near) => (isNear = near)}
>
  <button
    data-testid="visit-photo"
    aria-label={photo.caption || t(photo.kind === 'video' ? 'video' : 'photo', { day: takenOf(photo) })}
    onclick={onopen}
  >
    {#if small}<img
        src={small}
        srcset={large === small ? undefined : `${small} 1x, ${large} 2x`}
        alt=""
        loading="lazy"
      />{/if}
    {#if photo.kind === 'video'}<span><Icon name="play" size={16} filled /></span>{/if}
  </button>
</li>

<style>
  li {
    position: relative;
    flex: var(--ratio) 1 calc(var(--ratio) * clamp(92px, 14vw, 180px));
    aspect-ratio: var(--ratio);
    border-radius: var(--radius-tile);
    background: var(--placeholder);
  }

  li button,
  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    border-radius: inherit;
    object-fit: cover;
    cursor: pointer;
  }

  span {
    position: absolute;
    inset: 6px 6px auto auto;
    display: grid;
    padding: 5px;
    border-radius: 50%;
    background: var(--badge);
    color: var(--badge-ink);
  }
</style>

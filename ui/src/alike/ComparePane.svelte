<script lang="ts">
  import { getConnection } from '../app/parts';
  import type { Card, Photo } from '../backend/types';
  import { placeholder } from '../timeline/placeholder';
  import { browserShows } from '../viewer/facts';
  import type { Size, View } from '../viewer/zoom';

  interface Props {
    photo: Card;
    record: Photo | null;
    /** The picture's size before zooming. */
    size: Size;
    view: View;
    moving: boolean;
  }

  const { photo, record, size, view, moving }: Props = $props();
  const { backend } = getConnection();

  let loaded = $state(false);
  let original = $state<'none' | 'loaded' | 'failed'>('none');

  const blurred = $derived(placeholder(photo.thumbhash));
  /** Load the original only after zooming in. */
  const closer = $derived(
    view.scale > 1 &&
      record !== null &&
      record.kind === 'photo' &&
      browserShows(record.mime) &&
      original !== 'failed',
  );
</script>

<div
  class="picture"
  class:moving
  style:width="{size.width}px"
  style:height="{size.height}px"
  style:transform="translate({view.x}px, {view.y}px) scale({view.scale})"
  style:background-image={blurred && !loaded ? `url("${blurred}")` : undefined}
>
  <img
    src={backend.thumbnailUrl(photo.id, 1080, photo.adjusted)}
    alt={photo.name}
    draggable="false"
    onload={() => (loaded = true)}
  />
  {#if closer || original === 'loaded'}
    <img
      class="original"
      class:loaded={original === 'loaded'}
      src={photo.adjusted ? backend.pictureUrl(photo.id, photo.adjusted) : backend.originalUrl(photo.id)}
      alt=""
      decoding="async"
      draggable="false"
      onload={() => (original = 'loaded')}
      onerror={() => (original = 'failed')}
    />
  {/if}
</div>

<style>
  .picture {
    position: relative;
    background: var(--placeholder) center / 100% 100% no-repeat;
    transition: transform var(--quick);
  }

  .picture.moving {
    transition: none;
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: contain;
  }

  .original {
    opacity: 0;
  }

  .original.loaded {
    opacity: 1;
  }
</style>

<script lang="ts">
  import { getConnection } from '../app/parts';
  import type { ThumbnailSize } from '../backend/types';
  import Icon from './Icon.svelte';

  const { id, size = 256 }: { id: string; size?: ThumbnailSize } = $props();
  const { backend } = getConnection();

  let failed = $state(false);
</script>

<span>
  {#if failed}<Icon name="files" />{:else}<img
      src={backend.thumbnailUrl(id, size)}
      alt=""
      loading="lazy"
      onerror={() => (failed = true)}
    />{/if}
</span>

<style>
  span {
    position: relative;
    display: grid;
    place-items: center;
    aspect-ratio: 1;
    overflow: hidden;
    border-radius: var(--radius-tile);
    background: var(--paper-sunken);
    color: var(--ink-soft);
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: var(--fit, cover);
  }
</style>

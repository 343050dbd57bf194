<script lang="ts">
  import { getConnection } from '../app/parts';
  import type { FaceRef } from '../backend/types';
  import Icon from '../design/Icon.svelte';

  interface Props {
    face: FaceRef | null | undefined;
    /** In pixels. Without it, the face is as wide as its parent. */
    size?: number;
    square?: boolean;
  }

  const { face, size, square = false }: Props = $props();
  const { backend } = getConnection();

  let failed = $state('');
  const src = $derived(face ? backend.people.faceUrl(face) : '');
</script>

<!-- Decorative: the surrounding control has the accessible name. -->
<span class="face" class:square style:width={size && `${size}px`}>
  {#if src !== failed && src !== ''}
    <img {src} alt="" loading="lazy" draggable="false" onerror={() => (failed = src)} />
  {:else}
    <Icon name="person" />
  {/if}
</span>

<style>
  .face {
    position: relative;
    display: grid;
    flex: none;
    place-items: center;
    width: 100%;
    aspect-ratio: 1;
    overflow: hidden;
    border-radius: 50%;
    background: var(--placeholder);
    color: var(--ink-faint);
  }

  .square {
    border-radius: var(--radius-control);
  }

  img {
    position: absolute;
    width: 100%;
    height: 100%;
    object-fit: cover;
  }

  .face > :global(svg) {
    width: 42%;
    height: auto;
  }
</style>

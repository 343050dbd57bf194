<script lang="ts">
  import { getConnection } from '../app/parts';
  import type { Row } from '../backend/types';
  import { t } from '../i18n/i18n';
  import Pill from './Pill.svelte';
  import { Playback } from './playback.svelte';

  interface Props {
    row: Row;
    /** The file with the video, which can be the photo itself. */
    motion: string;
    /** Whether it plays because the pointer is on the photo: without sound and messages, again and again. */
    hovered?: boolean;
    onended?: () => void;
  }

  const { row, motion, hovered = false, onended }: Props = $props();
  const { backend } = getConnection();

  /** The delay before a video is loaded for a pointer that may only pass. */
  const HOVER_MS = 250;

  // These keep their values when the row is loaded again, so the video plays on.
  const id = $derived(motion);
  const isInside = $derived(motion === row.id);
  const playback = $derived(new Playback(backend, id, isInside));
  let playing = $state(false);

  $effect(() => {
    const started = playback;
    if (hovered && matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    const wait = setTimeout(() => void started.start(), hovered ? HOVER_MS : 0);
    return () => {
      clearTimeout(wait);
      started.stop();
    };
  });

  /** If a browser does not support the video codec, it plays only the sound. */
  function onMetadata({ currentTarget }: Event & { currentTarget: HTMLVideoElement }) {
    if (currentTarget.videoWidth === 0) void playback.onUnplayable();
    else if (!hovered) void playback.checkSound(currentTarget);
  }
</script>

{#if playback.url && !playback.fault}
  <video
    class:playing
    data-testid="motion"
    src={playback.url}
    autoplay
    playsinline
    muted={hovered}
    loop={hovered}
    disablepictureinpicture
    onloadedmetadata={onMetadata}
    onplaying={() => (playing = true)}
    onerror={() => void playback.onUnplayable()}
    {onended}
  ></video>
{:else if !hovered && playback.fault}
  <Pill role="status" data-testid="motion-fault">
    <p>{playback.fault.reason || t('viewer.unplayable')}</p>
  </Pill>
{:else if !hovered && playback.converting}
  <Pill role="status"><p>{t('viewer.preparing')}</p></Pill>
{/if}

<style>
  video {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: contain;
    opacity: 0;
    transition: opacity var(--quick);
    pointer-events: none;
  }

  :global(.photo) > video {
    object-fit: cover;
  }

  .playing {
    opacity: 1;
  }
</style>

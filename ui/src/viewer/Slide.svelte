<script lang="ts">
  import { untrack } from 'svelte';
  import { getConnection } from '../app/parts';
  import { t } from '../i18n/i18n';
  import { Playback } from './playback.svelte';
  import type { Shown } from './slides';
  import type { SlideshowState } from './slideshow-state.svelte';

  interface Props {
    slide: Shown;
    show: SlideshowState;
    /** False while the next slide fades in above it. */
    current: boolean;
  }

  const { slide, show, current }: Props = $props();
  const { backend } = getConnection();

  let shown = $state(false);
  /** Whether the browser plays nothing without a click. */
  let refused = $state(false);
  /** The number of failed pictures: first the original, then the preview. */
  let failed = $state(0);
  let video = $state<HTMLVideoElement>();
  let playback = $state.raw<Playback | null>(null);

  const id = $derived(slide.row.id);
  const preview = $derived(backend.thumbnailUrl(id, 1080, slide.row.adjusted));
  const source = $derived(failed === 0 ? slide.picture : preview);
  const lost = $derived(failed > 1 || (failed === 1 && slide.picture === preview));

  const playable = $derived(playback?.url);

  $effect(() => {
    if (slide.row.kind !== 'video') return;
    const started = new Playback(backend, id);
    void started.start();
    playback = started;
    return () => started.stop();
  });

  $effect(() => {
    if (!video) return;
    if (!current || !show.playing) {
      video.pause();
      return;
    }
    const playing = video;
    playing.play().catch(() => {
      // Some browsers do not autoplay videos with sound.
      playing.muted = true;
      playing.play().catch((error: unknown) => {
        refused = error instanceof DOMException && error.name === 'NotAllowedError';
      });
    });
  });

  $effect(() => {
    if (lost) appear();
  });

  $effect(() => {
    if (playback?.fault) untrack(() => show.onFailed(id));
  });

  /** If a browser does not support the video codec, it plays only the sound. */
  function onMetadata() {
    if (video?.videoWidth === 0) void playback?.onUnplayable();
    else if (video) void playback?.checkSound(video);
  }

  function appear() {
    shown = true;
    show.onShown(id);
  }
</script>

<div
  class="slide"
  class:shown
  data-testid="slide"
  data-photo-id={id}
  data-shown={shown}
  aria-hidden={!current}
>
  {#if playable && !refused}
    <!-- svelte-ignore a11y_media_has_caption -->
    <video
      bind:this={video}
      src={playable}
      poster={slide.picture}
      playsinline
      onloadstart={appear}
      onloadedmetadata={onMetadata}
      onplay={() => show.onPlay(id)}
      onended={() => show.onPlayed(id)}
      onerror={() => void playback?.onUnplayable()}
    ></video>
  {:else if lost}
    <p>{t('slideshow.lost')}</p>
  {:else}
    <img
      src={source}
      alt={slide.alt}
      draggable="false"
      data-testid={current ? 'slide-image' : undefined}
      onload={appear}
      onerror={() => (failed += 1)}
    />
  {/if}
</div>

<style>
  /* With automatic height, a portrait photo would be as high as its width requires. */
  .slide {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    place-items: center;
    background: #000;
    opacity: 0;
  }

  .shown {
    opacity: 1;
  }

  @media (prefers-reduced-motion: no-preference) {
    .shown {
      animation: fade 900ms ease-in-out;
    }
  }

  @keyframes fade {
    from {
      opacity: 0;
    }
  }

  img,
  video {
    width: 100%;
    height: 100%;
    object-fit: contain;
  }
</style>

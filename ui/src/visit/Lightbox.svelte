<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import Icon from '../design/Icon.svelte';
  import { passKeys } from '../design/video-keys';
  import Download from './Download.svelte';
  import type { SharedAlbum, Version } from './shared-album';
  import { t, takenOf } from './texts';

  interface Props {
    visit: SharedAlbum;
    /** The position of the first photo to show. */
    first: number;
    /** Whether it begins as a slideshow. */
    plays: boolean;
    onclose: () => void;
  }

  const { visit, first, plays, onclose }: Props = $props();

  /** A shorter movement of a finger, in pixels, is no swipe. */
  const SWIPE_PX = 60;
  /** The preview is enough while people browse quickly. */
  const LINGER_MS = 300;
  const SLIDE_MS = 5000;

  let dialog: HTMLDialogElement;
  // svelte-ignore state_referenced_locally
  let at = $state(first);
  // svelte-ignore state_referenced_locally
  let isPlaying = $state(plays);
  /** These three have the id of a photo. */
  let lingered = $state<string>();
  let loaded = $state<string>();
  let failed = $state<string>();
  let touched: number | null = null;

  /** The album gets shorter when a photo is withdrawn. */
  const photo = $derived(visit.photos[Math.min(at, visit.photos.length - 1)]);
  const next = $derived(visit.photos[at + 1]);
  const large = $derived(photo && visit.url(photo, 'large'));
  const screen = $derived(photo && visit.url(photo, 'screen'));
  const isVideo = $derived(photo?.kind === 'video');
  const hasFailed = $derived(failed === photo?.id || (isVideo ? screen : large) === null);
  const wantsScreen = $derived(isVideo || lingered === photo?.id);

  const hold = (one: typeof photo, version: Version) => one && untrack(() => visit.hold?.(one, version));
  $effect(() => hold(photo, 'large'));
  $effect(() => hold(next, 'large'));
  $effect(() => (wantsScreen ? hold(photo, 'screen') : undefined));

  // A video goes on to the next photo at its end.
  $effect(() => {
    if (!isPlaying || (!hasFailed && loaded !== photo?.id)) return;
    void at;
    const turn = setTimeout(playNext, SLIDE_MS);
    return () => clearTimeout(turn);
  });

  onMount(() => {
    dialog.showModal();
    // Back closes the photo, not the album.
    history.pushState(null, '');
  });

  $effect(() => {
    const shown = photo?.id;
    const wait = setTimeout(() => (lingered = shown), LINGER_MS);
    return () => clearTimeout(wait);
  });

  function step(by: number) {
    if (visit.photos[at + by]) at += by;
  }

  function playNext() {
    if (isPlaying) at = next ? at + 1 : 0;
  }

  function onKey({ key }: KeyboardEvent) {
    step(Number(key === 'ArrowRight') - Number(key === 'ArrowLeft'));
  }

  function onTouchEnd({ changedTouches }: TouchEvent) {
    const moved = touched === null ? 0 : (changedTouches[0]?.clientX ?? touched) - touched;
    if (Math.abs(moved) > SWIPE_PX && (visualViewport?.scale ?? 1) <= 1.01) step(-Math.sign(moved));
  }

  function onFailed() {
    failed = photo?.id;
    void visit.refresh();
  }
</script>

<svelte:window onkeydown={onKey} onpopstate={onclose} />

<dialog
  bind:this={dialog}
  data-testid="visit-lightbox"
  aria-labelledby="lightbox-title"
  onclose={() => history.back()}
  ontouchstart={({ touches, target }) =>
    (touched =
      touches.length === 1 && !(target instanceof HTMLVideoElement) ? (touches[0]?.clientX ?? null) : null)}
  ontouchend={onTouchEnd}
>
  {#if photo}
    <div class="bar">
      <button
        class="icon-button"
        data-testid="visit-close"
        aria-label={t('close')}
        onclick={() => dialog.close()}><Icon name="close" /></button
      >
      <h2 id="lightbox-title">{takenOf(photo) || t('loading')}</h2>
      {#if visit.photos.length > 1}
        <button
          class="icon-button"
          data-testid="visit-pause"
          aria-label={t(isPlaying ? 'pause' : 'play')}
          onclick={() => (isPlaying = !isPlaying)}><Icon name={isPlaying ? 'pause' : 'play'} /></button
        >
      {/if}
      <Download testid="visit-download" label={t('download')} from={visit.download(photo)} />
    </div>
    <div class="stage">
      {#key photo.id}
        {#if hasFailed}
          <p role="alert">{t('unavailable')}</p>
        {:else if isVideo && screen}
          <!-- svelte-ignore a11y_media_has_caption -->
          <video
            {@attach passKeys}
            src={screen}
            poster={large}
            controls
            autoplay
            playsinline
            onended={playNext}
            onerror={onFailed}
          ></video>
        {:else if isVideo}
          {#if large}<img src={large} alt="" />{/if}
          <p role="status">{t('loading')}</p>
        {:else if large}
          <img
            src={large}
            alt={photo.caption}
            data-testid="visit-picture"
            onload={() => (loaded = photo.id)}
            onerror={onFailed}
          />
          {#if wantsScreen && screen}<img src={screen} alt="" />{/if}
        {/if}
      {/key}
    </div>
    <div class="bar">
      <button class="icon-button" aria-label={t('previous')} disabled={at === 0} onclick={() => step(-1)}
        ><Icon name="back" size={24} /></button
      >
      <p dir="auto">{visit.hold ? (visit.note ?? visit.faults[0] ?? photo.caption) : photo.caption}</p>
      <button
        class="icon-button"
        data-testid="visit-next"
        aria-label={t('next')}
        disabled={!next}
        onclick={() => step(1)}><Icon name="forward" size={24} /></button
      >
    </div>
  {/if}
</dialog>

<style>
  dialog[open] {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    width: 100%;
    max-width: none;
    height: 100%;
    max-height: none;
    padding: 0;
    border: 0;
    background: var(--stage);
    color: var(--ink);
  }

  .bar {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
  }

  h2,
  .bar p {
    flex: 1;
    max-height: 6em;
    overflow: auto;
    font-size: var(--text-body);
    overflow-wrap: anywhere;
  }

  h2 {
    font-size: clamp(13px, 3.4vw, var(--text-body));
  }

  .bar p {
    text-align: center;
  }

  .stage p {
    z-index: 1;
    padding: var(--space-2) var(--space-4);
    border-radius: var(--radius-control);
    background: var(--stage);
  }

  .stage {
    position: relative;
    display: grid;
    place-items: center;
  }

  img,
  video {
    position: absolute;
    width: 100%;
    height: 100%;
    object-fit: contain;
  }
</style>

<script lang="ts">
  import { onMount } from 'svelte';
  import Icon from '../design/Icon.svelte';
  import { t, takenOf } from './texts';
  import type { VisitState } from './visit-state.svelte';

  interface Props {
    visit: VisitState;
    /** The position of the first photo to show. */
    first: number;
    onclose: () => void;
  }

  const { visit, first, onclose }: Props = $props();

  /** A shorter movement of a finger, in pixels, is no swipe. */
  const SWIPE_PX = 60;
  /** The preview is enough while people browse quickly. */
  const LINGER_MS = 300;

  let dialog: HTMLDialogElement;
  // svelte-ignore state_referenced_locally
  let at = $state(first);
  let lingered = $state(-1);
  let failed = $state(-1);
  let touched: number | null = null;

  const photo = $derived(visit.photos[at]);

  onMount(() => {
    dialog.showModal();
    // Back closes the photo, not the album.
    history.pushState(null, '');
  });

  $effect(() => {
    const shown = at;
    const wait = setTimeout(() => (lingered = shown), LINGER_MS);
    return () => clearTimeout(wait);
  });

  function step(by: number) {
    if (visit.photos[at + by]) at += by;
  }

  function onKey({ key, target }: KeyboardEvent) {
    if (!(target instanceof HTMLVideoElement))
      step(Number(key === 'ArrowRight') - Number(key === 'ArrowLeft'));
  }

  function onTouchEnd({ changedTouches }: TouchEvent) {
    const moved = touched === null ? 0 : (changedTouches[0]?.clientX ?? touched) - touched;
    if (Math.abs(moved) > SWIPE_PX && (visualViewport?.scale ?? 1) <= 1.01) step(-Math.sign(moved));
  }

  function onFailed() {
    failed = at;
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
      <h2 id="lightbox-title">{takenOf(photo)}</h2>
      <a class="button" data-testid="visit-download" href={visit.url(photo, 'download')} download
        ><Icon name="import" size={18} />{t('download')}</a
      >
    </div>
    <div class="stage">
      {#key photo.id}
        {#if failed === at}
          <p role="alert">{t('unavailable')}</p>
        {:else if photo.kind === 'video'}
          <!-- svelte-ignore a11y_media_has_caption -->
          <video
            src={visit.url(photo, 'screen')}
            poster={visit.url(photo, 'large')}
            controls
            autoplay
            playsinline
            onerror={onFailed}
          ></video>
        {:else}
          <img
            src={visit.url(photo, 'large')}
            alt={photo.caption}
            data-testid="visit-picture"
            onerror={onFailed}
          />
          {#if lingered === at}<img src={visit.url(photo, 'screen')} alt="" />{/if}
        {/if}
      {/key}
    </div>
    <div class="bar">
      <button class="icon-button" aria-label={t('previous')} disabled={at === 0} onclick={() => step(-1)}
        ><Icon name="back" size={24} /></button
      >
      <p dir="auto">{photo.caption}</p>
      <button
        class="icon-button"
        data-testid="visit-next"
        aria-label={t('next')}
        disabled={at === visit.photos.length - 1}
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

  .bar p {
    text-align: center;
  }

  a {
    color: inherit;
    text-decoration: none;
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

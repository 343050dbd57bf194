<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import type { Row } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { phone } from '../design/screen';
  import { t } from '../i18n/i18n';
  import { placeholder } from '../timeline/placeholder';
  import { browserShows, typeName } from './facts';
  import Fetching from './Fetching.svelte';
  import Motion from './Motion.svelte';
  import Pill from './Pill.svelte';
  import type { OriginalState } from './original.svelte';
  import type { PhotoRecord } from './record.svelte';
  import SaveOriginal from './SaveOriginal.svelte';
  import { PREVIEW_PX, screenUrl, type ScreenPictures } from './screen';
  import { Touches } from './touches';
  import Video from './Video.svelte';
  import { clamp, fit, FITTED, pixelScale, scaleMax, zoomAt, type Size } from './zoom';

  interface Props {
    row: Row;
    record: PhotoRecord;
    original: OriginalState;
    screens: ScreenPictures;
  }

  const { row, record, original, screens }: Props = $props();
  const connection = getConnection();
  const { backend } = connection;
  const { viewer } = getBrowsing();
  const { actions } = getEditing();

  /** The delay before the original is loaded. Previews are enough for browsing quickly. */
  const LINGER_MS = 250;
  const CONTROLS_PX = 72;
  /** Types that can be animations. A record does not say whether one is, and previews stand still. */
  const MAY_MOVE = ['image/gif', 'image/webp', 'image/png'];

  let width = $state(0);
  let height = $state(0);
  let view = $state.raw(FITTED);
  let moving = $state(false);
  let lingered = $state(false);
  let previewLoaded = $state(false);
  let previewFailed = $state(false);
  let loadedScreen = $state<string | null>(null);
  /** Whether the photo was in the library when it was opened. */
  let kept = $state(false);
  let element: HTMLElement;
  let last = { x: 0, y: 0 };
  /** How far the photo has followed a finger that swipes. */
  let pull = $state.raw({ x: 0, y: 0 });
  const touches = new Touches();

  const photo = $derived(record.photo);
  const stage = $derived<Size>({ width, height });
  /** Until the record is loaded, use the known ratio and the size of a preview. */
  const picture = $derived<Size>(
    photo && photo.width > 0
      ? { width: photo.width, height: photo.height }
      : { width: 4000, height: 4000 / (row.ratio || 1.5) },
  );
  /** A phone enlarges a small picture until it fills the screen. */
  const fitted = $derived(fit(picture, stage, phone.current ? 0 : devicePixelRatio));
  const limit = $derived(scaleMax(picture, fitted, devicePixelRatio));
  const gone = $derived(record.gone);
  const mayMove = $derived(photo !== null && MAY_MOVE.includes(photo.mime));
  /** Whether the original may have more than the preview: detail or movement. */
  const isFiner = $derived(
    photo !== null &&
      (Math.max(photo.width, photo.height) > PREVIEW_PX || !!photo.adjusted || mayMove) &&
      !gone &&
      lingered,
  );
  const isShown = $derived(photo !== null && photo.kind === 'photo' && browserShows(photo.mime));
  const mayLackFolder = $derived(
    Boolean(photo?.in_place_on?.length) &&
      Boolean(connection.ledger?.folder_questions || connection.ledger?.safety?.folders_away),
  );
  const originalUrl = $derived(original.url);
  const drawn = $derived(original.state.is === 'shown');
  const screen = $derived(screens.urlOf(row) ?? (photo && isFiner ? screenUrl(photo, backend) : null));
  const best = $derived(drawn ? 'original' : screen && screen === loadedScreen ? 'screen' : 'preview');
  /** Whether the neighbours can be drawn without delaying this photo or quick browsing. */
  const isSettled = $derived(lingered || best === 'screen');
  const blurred = $derived(placeholder(row.thumbhash));
  const vanished = $derived(kept && photo !== null && photo.trashed);

  $effect(() => {
    const wait = setTimeout(() => (lingered = true), LINGER_MS);
    return () => clearTimeout(wait);
  });

  $effect(() => {
    if (photo && !photo.trashed) kept = true;
  });

  $effect(() => {
    original.follow(row.adjusted);
    if (!photo || !isFiner) return;
    if (photo.adjusted || !isShown) {
      // The picture for the screen is enough until somebody zooms.
      if (view.scale > 1 && photo.kind !== 'video') original.wantPicture();
      else if (photo.kind !== 'video' && mayLackFolder) original.wantFolder();
    } else if (connection.ledger) original.want(photo, connection.ledger.device.id);
  });

  $effect(() => {
    if (!isSettled) return;
    const leaving = new AbortController();
    void screens.load([viewer.next, viewer.previous], leaving.signal);
    return () => leaving.abort();
  });

  // Load failed pictures again after a reconnect.
  $effect(() => {
    if (viewer.returns >= 0 && connection.online) previewFailed = false;
  });

  export function zoomBy(factor: number, at = { x: 0, y: 0 }) {
    view = clamp(zoomAt(view, factor, at, limit), fitted, stage);
  }

  export function reset() {
    view = FITTED;
  }

  function point(event: MouseEvent): { x: number; y: number } {
    const box = element.getBoundingClientRect();
    return { x: event.clientX - box.left - box.width / 2, y: event.clientY - box.top - box.height / 2 };
  }

  function onWheel(event: WheelEvent) {
    event.preventDefault();
    const lines = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 30 : 1;
    zoomBy(Math.exp((-event.deltaY * lines) / 400), point(event));
  }

  function onDouble(event: MouseEvent) {
    if (view.scale > 1.01) reset();
    else zoomBy(Math.max(2, pixelScale(picture, fitted, devicePixelRatio)), point(event));
  }

  function onDown(event: PointerEvent) {
    if (event.pointerType === 'touch') {
      // A video has its controls at its lower edge.
      const video = event.target instanceof HTMLVideoElement ? event.target.getBoundingClientRect() : null;
      if (video && event.clientY > video.bottom - CONTROLS_PX) return;
      touches.down(event.pointerId, point(event), view.scale > 1.01);
      moving = true;
      return;
    }
    if (event.button !== 0 || view.scale <= 1) return;
    element.setPointerCapture(event.pointerId);
    moving = true;
    last = { x: event.clientX, y: event.clientY };
  }

  function onFinger(event: PointerEvent) {
    const movement = touches.move(event.pointerId, point(event));
    if (!movement) return;
    pull = 'pull' in movement ? movement.pull : { x: 0, y: 0 };
    if ('pull' in movement || row.kind === 'video') return;
    const { scale, x, y } = zoomAt(view, movement.factor, movement.at, limit);
    view = clamp({ scale, x: x + movement.by.x, y: y + movement.by.y }, fitted, stage);
  }

  function onEnd(event: PointerEvent) {
    const swipe = touches.up(event.pointerId);
    moving = false;
    pull = { x: 0, y: 0 };
    if (swipe === null || event.type === 'pointercancel') return;
    if (swipe === 'previous' || swipe === 'next') viewer.step(swipe === 'next' ? 1 : -1);
    // Up opens the details. Down closes them first, and then the photo.
    else if (viewer.info === (swipe === 'down')) viewer.toggleInfo();
    else if (swipe === 'down') viewer.close();
  }

  function onMove(event: PointerEvent) {
    if (event.pointerType === 'touch') return onFinger(event);
    if (!moving) return;
    const moved = { ...view, x: view.x + event.clientX - last.x, y: view.y + event.clientY - last.y };
    view = clamp(moved, fitted, stage);
    last = { x: event.clientX, y: event.clientY };
  }

  // A passive listener could not stop the wheel from scrolling the page.
  $effect(() => {
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  });
</script>

<!-- The wheel, double click, drag and gestures have equivalent keys and buttons in the viewer. -->
<!-- svelte-ignore a11y_no_static_element_interactions -->
<div
  bind:this={element}
  bind:clientWidth={width}
  bind:clientHeight={height}
  class="stage"
  class:zoomed={view.scale > 1}
  class:moving
  ondblclick={onDouble}
  onpointerdown={onDown}
  onpointermove={onMove}
  onpointerup={onEnd}
  onpointercancel={onEnd}
>
  {#if gone}
    <div class="message" role="alert" data-testid="viewer-gone">
      <Icon name="photo" size={44} />
      <p>{t(photo?.purged ? 'where.purged' : 'viewer.gone')}</p>
    </div>
  {:else if row.kind === 'file' || (previewFailed && row.kind === 'photo')}
    <div class="message" data-testid="viewer-unshown">
      <Icon name="files" size={56} />
      {#if photo}<strong>{typeName(photo.mime, photo.name)}</strong>{/if}
      <p>
        {t(
          row.kind === 'file' ? 'viewer.nopreview' : connection.isAway ? 'offline.photo' : 'viewer.notshown',
        )}
      </p>
      {#if photo}<SaveOriginal {photo} />{/if}
    </div>
  {:else if row.kind === 'video' && photo && !connection.isAway}
    <Video {row} {photo} />
  {:else}
    <div
      class="picture"
      style:width="{fitted.width}px"
      style:height="{fitted.height}px"
      style:transform="translate({view.x + pull.x}px, {view.y + pull.y}px) scale({view.scale})"
      style:background-image={blurred && !previewLoaded ? `url("${blurred}")` : undefined}
    >
      <img
        src={backend.thumbnailUrl(row.id, 1080, row.adjusted)}
        alt={photo?.caption || photo?.name || ''}
        draggable="false"
        data-testid={best === 'preview' ? 'viewer-image' : undefined}
        data-quality="preview"
        data-loaded={previewLoaded}
        onload={() => (previewLoaded = true)}
        onerror={() => (previewFailed = true)}
      />
      {#if screen}
        <img
          class="original"
          class:loaded={screen === loadedScreen}
          src={screen}
          alt=""
          draggable="false"
          data-testid={best === 'screen' ? 'viewer-image' : undefined}
          data-quality="screen"
          data-loaded={screen === loadedScreen}
          onload={() => (loadedScreen = screen)}
        />
      {/if}
      {#if originalUrl && previewLoaded}
        <img
          class="original"
          class:loaded={drawn}
          class:opaque={mayMove}
          src={originalUrl}
          alt=""
          draggable="false"
          decoding="async"
          data-testid={drawn ? 'viewer-image' : undefined}
          data-quality="original"
          data-loaded={drawn}
          onload={() => original.onDrawn()}
          onerror={() => original.onUndrawn()}
        />
      {/if}
      {#if viewer.moving && row.motion}
        <Motion {row} motion={row.motion} onended={() => (viewer.moving = false)} />
      {/if}
    </div>
    {#if row.motion && !connection.isAway}
      <button
        class="motion"
        data-testid="viewer-motion"
        aria-pressed={viewer.moving}
        title={t('viewer.motion')}
        onclick={() => (viewer.moving = !viewer.moving)}
      >
        <Icon name="motion" size={18} />{t(row.motion === row.id ? 'badge.motion' : 'badge.live')}
      </button>
    {/if}
    {#if vanished}
      <Pill role="status" data-testid="viewer-trashed">
        <Icon name="trash" size={20} />
        <p>{t('viewer.trashed')}</p>
        {#if connection.may('POST /api/v1/edits')}
          <button class="button" data-testid="viewer-trashed-restore" onclick={() => void actions.restore()}>
            {t('bulk.restore')}
          </button>
        {/if}
      </Pill>
    {:else if connection.isAway}
      {#if row.kind === 'video'}
        <Pill role="status" data-testid="video-needs-pc"><p>{t('offline.video')}</p></Pill>
      {/if}
    {:else if photo}
      <Fetching {photo} {original} />
    {/if}
  {/if}
</div>

<style>
  .stage {
    grid-area: stage;
    position: relative;
    display: grid;
    place-items: center;
    overflow: hidden;
    touch-action: none;
    user-select: none;
  }

  .stage.zoomed {
    cursor: grab;
  }

  .stage.moving {
    cursor: grabbing;
  }

  .picture {
    position: relative;
    background: var(--placeholder) center / 100% 100% no-repeat;
  }

  .stage:not(.moving) .picture {
    transition: transform var(--quick);
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: contain;
  }

  /* White as in previews. Else the first frame would show through the transparent parts of an animation. */
  .opaque {
    background: #fff;
  }

  .original {
    opacity: 0;
  }

  .original.loaded {
    opacity: 1;
  }

  .motion {
    position: absolute;
    top: var(--space-4);
    inset-inline-start: var(--space-4);
    display: flex;
    align-items: center;
    gap: var(--space-1);
    min-height: 36px;
    padding: 0 var(--space-3);
    border: 1px solid var(--line);
    border-radius: 18px;
    background: var(--veil);
    color: inherit;
    font-size: var(--text-small);
    font-weight: 600;
    backdrop-filter: blur(12px);
    z-index: 1;
  }

  .motion[aria-pressed='true'] {
    color: var(--accent);
  }

  .message {
    display: grid;
    justify-items: center;
    gap: var(--space-3);
    padding: var(--space-5);
    color: var(--ink-soft);
    text-align: center;
  }
</style>

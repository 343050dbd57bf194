<script lang="ts">
  import type { Card } from '../backend/types';
  import Dialog from '../design/Dialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { clamp, fit, FITTED, pixelScale, scaleMax, zoomAt, type Size } from '../viewer/zoom';
  import type { AlikeState } from './alike-state.svelte';
  import AlikeFacts from './AlikeFacts.svelte';
  import ComparePane from './ComparePane.svelte';
  import { factsOf, standings } from './facts';

  interface Props {
    photos: readonly Card[];
    alike: AlikeState;
    kept: string;
    /** The photo that opened the comparison. */
    first: string;
    title: string;
    onchoose: (id: string) => void;
    onclose: () => void;
  }

  const { photos, alike, kept, first, title, onchoose, onclose }: Props = $props();

  /** The zoom factor for one key press, and the distance in pixels for Shift and an arrow key. */
  const STEP = 1.5;
  const MOVE = 80;

  let width = $state(0);
  let height = $state(0);
  let view = $state.raw(FITTED);
  let moving = $state(false);
  let last = { x: 0, y: 0 };
  let panes: HTMLElement;

  // On the left is the photo that was going to be kept. The right one changes.
  // svelte-ignore state_referenced_locally
  let left = $state(first === kept ? first : kept);
  // svelte-ignore state_referenced_locally
  let right = $state(first === kept ? (photos.find(({ id }) => id !== kept)?.id ?? kept) : first);

  const pair = $derived([left, right].flatMap((id) => photos.find((photo) => photo.id === id) ?? []));
  const others = $derived(photos.filter(({ id }) => id !== left));
  const at = $derived(others.findIndex(({ id }) => id === right));
  const stage = $derived<Size>({ width, height });
  const fitted = $derived(pair.map((photo) => fit(photo, stage, 0)));
  /** The area that both pictures fit into at this zoom. */
  const reach = $derived<Size>({
    width: Math.max(0, ...fitted.map((one) => one.width)),
    height: Math.max(0, ...fitted.map((one) => one.height)),
  });
  const limit = $derived(
    Math.max(4, ...pair.map((photo, index) => scaleMax(photo, fitted[index] ?? reach, devicePixelRatio))),
  );
  const facts = $derived(pair.map((photo) => factsOf(photo, alike.records.at(photo.id)?.value ?? null)));
  const standing = $derived(standings(facts));

  $effect(() => {
    for (const { id } of pair) alike.records.want(id);
  });

  function zoomBy(factor: number, point = { x: 0, y: 0 }) {
    view = clamp(zoomAt(view, factor, point, limit), reach, stage);
  }

  function moveBy(x: number, y: number) {
    view = clamp({ ...view, x: view.x + x, y: view.y + y }, reach, stage);
  }

  function step(by: number) {
    const next = others[(at + by + others.length) % others.length];
    if (next) right = next.id;
  }

  /** The mouse position relative to the centre of its pane. */
  function point(event: MouseEvent): { x: number; y: number } {
    const pane = event.target instanceof Element ? event.target.closest('[data-pane]') : null;
    const box = (pane ?? panes).getBoundingClientRect();
    return { x: event.clientX - box.left - box.width / 2, y: event.clientY - box.top - box.height / 2 };
  }

  function onWheel(event: WheelEvent) {
    event.preventDefault();
    const lines = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 30 : 1;
    zoomBy(Math.exp((-event.deltaY * lines) / 400), point(event));
  }

  function onDouble(event: MouseEvent) {
    const pixels = pair.map((photo, index) => pixelScale(photo, fitted[index] ?? reach, devicePixelRatio));
    if (view.scale > 1.01) view = FITTED;
    else zoomBy(Math.max(2, ...pixels), point(event));
  }

  function onDown(event: PointerEvent) {
    if (event.button !== 0 || view.scale <= 1) return;
    panes.setPointerCapture(event.pointerId);
    moving = true;
    last = { x: event.clientX, y: event.clientY };
  }

  function onMove(event: PointerEvent) {
    if (!moving) return;
    moveBy(event.clientX - last.x, event.clientY - last.y);
    last = { x: event.clientX, y: event.clientY };
  }

  function onKey(event: KeyboardEvent) {
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    const keys: Record<string, () => void> = event.shiftKey
      ? {
          ArrowLeft: () => moveBy(MOVE, 0),
          ArrowRight: () => moveBy(-MOVE, 0),
          ArrowUp: () => moveBy(0, MOVE),
          ArrowDown: () => moveBy(0, -MOVE),
          '+': () => zoomBy(STEP),
        }
      : {
          ArrowLeft: () => step(-1),
          ArrowRight: () => step(1),
          '+': () => zoomBy(STEP),
          '=': () => zoomBy(STEP),
          '-': () => zoomBy(1 / STEP),
          z: () => (view = FITTED),
        };
    const action = keys[event.key];
    if (!action) return;
    event.preventDefault();
    action();
  }

  // A passive listener could not stop the wheel from scrolling the page.
  $effect(() => {
    const surface = panes;
    surface.addEventListener('wheel', onWheel, { passive: false });
    return () => surface.removeEventListener('wheel', onWheel);
  });
</script>

<svelte:window onkeydown={onKey} />

<Dialog testid="alike-dialog" {title} full {onclose}>
  <div class="tools">
    <p>{t('alike.compare.keys')}</p>
    <button
      class="icon-button"
      data-testid="compare-previous"
      aria-label={t('alike.compare.previous')}
      disabled={others.length < 2}
      onclick={() => step(-1)}><Icon name="back" /></button
    >
    <span role="status" class="place" data-testid="compare-place">
      {t('alike.compare.place', { at: at + 1, count: others.length })}
    </span>
    <button
      class="icon-button"
      data-testid="compare-next"
      aria-label={t('alike.compare.next')}
      disabled={others.length < 2}
      onclick={() => step(1)}><Icon name="forward" /></button
    >
    <button class="icon-button" aria-label={t('viewer.zoom.out')} onclick={() => zoomBy(1 / STEP)}>
      <Icon name="minus" />
    </button>
    <button class="icon-button" aria-label={t('viewer.zoom.reset')} onclick={() => (view = FITTED)}>
      <Icon name="fit" />
    </button>
    <button
      class="icon-button"
      data-testid="compare-in"
      aria-label={t('viewer.zoom.in')}
      onclick={() => zoomBy(STEP)}
    >
      <Icon name="plus" />
    </button>
  </div>
  <!-- The wheel, double click and drag have equivalent keys and buttons. -->
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div
    bind:this={panes}
    class="panes"
    class:zoomed={view.scale > 1}
    class:moving
    data-scale={view.scale}
    ondblclick={onDouble}
    onpointerdown={onDown}
    onpointermove={onMove}
    onpointerup={() => (moving = false)}
    onpointercancel={() => (moving = false)}
  >
    {#each pair as photo, index (index)}
      <div class="pane" data-pane bind:clientWidth={width} bind:clientHeight={height}>
        {#key photo.id}
          <ComparePane
            {photo}
            record={alike.records.at(photo.id)?.value ?? null}
            size={fitted[index] ?? reach}
            {view}
            {moving}
          />
        {/key}
      </div>
    {/each}
  </div>
  <div class="below">
    {#each pair as photo, index (index)}
      <div class="about" data-testid="compare-photo" data-photo-id={photo.id}>
        <div>
          <strong dir="auto" title={photo.name}>{photo.name}</strong>
          {#if facts[index] && standing[index]}
            <AlikeFacts facts={facts[index]} standing={standing[index]} />
          {/if}
        </div>
        {#if photo.id === kept}
          <span class="kept"><Icon name="check" size={18} />{t('alike.kept')}</span>
        {:else}
          <button class="button" data-testid="compare-choose" onclick={() => onchoose(photo.id)}>
            {t('alike.compare.choose')}
          </button>
        {/if}
      </div>
    {/each}
  </div>
  <span class="visually-hidden" role="status">{texts.number(Math.round(view.scale * 100))} %</span>
</Dialog>

<style>
  .tools {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    margin-inline-end: -8px;
    margin-bottom: var(--space-2);
  }

  .tools p {
    flex: 1;
    color: var(--ink-soft);
  }

  .place {
    min-width: 60px;
    color: var(--ink-soft);
    text-align: center;
    font-variant-numeric: tabular-nums;
  }

  .panes {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--space-2);
    flex: 1;
    min-height: 120px;
    touch-action: none;
  }

  .panes.zoomed {
    cursor: grab;
  }

  .panes.moving {
    cursor: grabbing;
  }

  .pane {
    position: relative;
    display: grid;
    place-items: center;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
    border-radius: var(--radius-control);
    background: var(--stage);
  }

  .below {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--space-2);
    margin-top: var(--space-3);
  }

  .about {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: var(--space-3);
    min-width: 0;
  }

  .about > div {
    min-width: 0;
  }

  strong {
    display: block;
    overflow: hidden;
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .kept {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-height: 36px;
    color: var(--accent);
    font-weight: 600;
    white-space: nowrap;
  }

  @media (max-width: 700px) {
    .tools p {
      visibility: hidden;
    }

    .about {
      flex-direction: column;
    }
  }
</style>

<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import { commandOf, keyName } from '../commands/keymap';
  import Icon from '../design/Icon.svelte';
  import Page from '../design/Page.svelte';
  import PageTabs from '../design/PageTabs.svelte';
  import { isUnfocused } from '../design/focus';
  import { phone } from '../design/screen';
  import { t } from '../i18n/i18n';
  import { dropTarget } from '../selection/drag.svelte';
  import Clusters from './Clusters.svelte';
  import MapCanvas from './MapCanvas.svelte';
  import Pin from './Pin.svelte';
  import PlaceField from './PlaceField.svelte';
  import type { Place } from './places';
  import { onScreen, positionAt, rounded, toWorld, worldSize } from './projection';
  import PhotoPanel from './PhotoPanel.svelte';
  import ZoomButtons from './ZoomButtons.svelte';

  const connection = getConnection();
  const { map, selection } = getBrowsing();
  const { actions } = getEditing();
  const { viewport } = map;

  let room: HTMLElement;
  let canvas: MapCanvas;
  let finder: PlaceField;
  let side = $state<HTMLElement>();

  onMount(() => {
    void map.open();
    return () => map.close();
  });

  $effect(() => {
    void viewport.view;
    map.moved();
  });

  // The panel covers the map, so opening it does not move anything.
  $effect(() => {
    if (!map.panel || !side) viewport.covered = { right: 0, bottom: 0 };
    else {
      const below = side.offsetWidth > room.clientWidth * 0.7;
      viewport.covered = below
        ? { right: 0, bottom: side.offsetHeight + 12 }
        : { right: side.offsetWidth + 12, bottom: 0 };
    }
  });

  const mayPlace = $derived(connection.may('POST /api/v1/edits'));
  const note = $derived(map.total && !phone.current ? t('map.note', { count: map.total }) : undefined);

  /** The box that the user drew, if it is in view. */
  const drawn = $derived.by(() => {
    const { view } = viewport;
    if (map.panel?.kind !== 'box' || !map.panel.bounds) return [];
    const [south, west, north, east] = map.panel.bounds;
    const size = worldSize(view.zoom);
    const width = ((east - west + (east < west ? 360 : 0)) / 360) * size;
    const height = (toWorld([south, west]).y - toWorld([north, west]).y) * size;
    const middle = {
      x: toWorld([0, west]).x + width / 2 / size,
      y: toWorld([north, west]).y + height / 2 / size,
    };
    const points = onScreen(view, middle, Math.max(width, height));
    return points.map(({ x, y }) => ({ x: x - width / 2, y: y - height / 2, width, height }));
  });

  async function place(x: number, y: number) {
    const { left, top } = room.getBoundingClientRect();
    const position = rounded(positionAt(viewport.view, { x: x - left, y: y - top }));
    map.pin(position);
    if (await actions.change({ position })) selection.clear();
    else map.pin(null);
  }

  function startDrawing() {
    map.drawing = !map.drawing;
    // On the map, Enter selects everything in view.
    if (map.drawing) canvas.focus();
  }

  async function goTo({ position, zoom, bounds }: Place) {
    // Close the panel to show the new place.
    map.hidePanel();
    await tick();
    if (bounds) map.lookOver(bounds);
    else map.lookAt(position, zoom);
    canvas.focus();
  }

  async function closeSide() {
    map.hidePanel();
    selection.clear();
    await tick();
    canvas.focus();
  }

  const isFind = (event: KeyboardEvent) => commandOf(keyName(event), ['map']) === 'map.find';

  /** Handles keys when nothing has the focus, unless the photos in the panel use them. */
  function onWindowKey(event: KeyboardEvent) {
    if (event.defaultPrevented || room.closest('[inert]')) return;
    const isOurs = isUnfocused(event.target) && !map.panel;
    if (event.key === 'Escape' && map.drawing) map.drawing = false;
    else if ((isOurs || room.contains(event.target as Node)) && isFind(event)) {
      event.preventDefault();
      finder.focus();
    } else if (isOurs) canvas.onKey(event);
  }
</script>

<svelte:window onkeydown={onWindowKey} />

<Page testid="map-page" title={t('page.map')} {note}>
  {#snippet tabs()}<PageTabs names={['map', 'places']} />{/snippet}
  {#snippet actions()}
    <div class="find">
      <PlaceField
        bind:this={finder}
        testid="map-find"
        floats
        onchoose={(place) => void goTo(place)}
        onleave={() => canvas.focus()}
      />
    </div>
    <button
      class="icon-button"
      data-testid="map-draw"
      aria-label={t('map.draw')}
      aria-pressed={map.drawing}
      title={t('map.draw.hint')}
      onclick={() => startDrawing()}
    >
      <Icon name="box" />
    </button>
    <button
      class="button"
      data-testid="map-unplaced"
      aria-pressed={map.panel?.kind === 'unplaced'}
      onclick={() => (map.panel?.kind === 'unplaced' ? map.hidePanel() : map.openUnplaced())}
    >
      <Icon name="pin" size={18} /><span class="label">{t('map.unplaced')}</span>
    </button>
  {/snippet}
  <div class="room">
    <div
      class="world"
      bind:this={room}
      use:dropTarget={{ accepts: mayPlace, drop: (x, y) => void place(x, y) }}
    >
      <MapCanvas
        bind:this={canvas}
        {viewport}
        label={t('map.label')}
        draws={map.drawing}
        discs={map.discs}
        ondraw={(bounds) => map.openBox(bounds)}
      >
        {#each drawn as { x, y, width, height }, copy (copy)}
          <div
            class="drawn"
            data-testid="map-drawn"
            style:translate="{x}px {y}px"
            style:width="{width}px"
            style:height="{height}px"
          ></div>
        {/each}
        <Clusters />
        {#if map.pinnedAt}<Pin position={map.pinnedAt} view={viewport.view} drops testid="map-dropped" />{/if}
        <ZoomButtons {viewport} onall={() => void map.showAll()} />
      </MapCanvas>
    </div>
    {#if map.fault && connection.online}
      <div class="card fault" role="alert" data-testid="map-fault">
        <p>{t('map.failed', { reason: map.fault })}</p>
        <button class="button" onclick={() => map.reload()}>{t('app.retry')}</button>
      </div>
    {:else if map.drawing}
      <p class="card" class:beside={map.panel} role="status" data-testid="map-drawing">{t('map.drawing')}</p>
    {:else if map.total === 0 && !map.panel}
      <div class="card empty" data-testid="map-empty">
        <Icon name="map" size={36} />
        <h3>{t('map.empty')}</h3>
        {#if mayPlace}
          <p>{t('map.empty.hint')}</p>
          <button class="button primary" data-testid="map-empty-go" onclick={() => map.openUnplaced()}>
            {t('map.empty.go')}
          </button>
        {/if}
      </div>
    {/if}
    {#if map.panel}
      <div class="side" bind:this={side}>
        <PhotoPanel panel={map.panel} onclose={() => void closeSide()} />
      </div>
    {/if}
  </div>
</Page>

<style>
  .room,
  .world {
    position: absolute;
    inset: 0;
  }

  .world:global(.drop-over)::after {
    position: absolute;
    inset: 0;
    border: 3px solid var(--accent);
    content: '';
    pointer-events: none;
  }

  .find {
    width: 200px;
  }

  @media (max-width: 700px) {
    /* All of the page's bar fits into one row. */
    .find {
      align-self: center;
      width: 124px;
    }

    .label {
      position: absolute;
      clip-path: inset(50%);
      width: 1px;
      overflow: hidden;
    }

    .button:has(.label) {
      position: relative;
      padding-inline: var(--space-3);
    }

    /* The names of places need the whole line. */
    .find:has(:global(input:not(:placeholder-shown))) {
      width: calc(100vw - 2 * var(--gutter));
    }
  }

  /* As tall as the buttons next to it. */
  .find :global(.input) {
    width: 100%;
    min-height: 36px;
  }

  button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }

  .drawn {
    position: absolute;
    left: 0;
    top: 0;
    border: 2px solid var(--accent);
    border-radius: 3px;
    background: color-mix(in srgb, var(--accent) 9%, transparent);
    pointer-events: none;
  }

  .card {
    position: absolute;
    top: var(--space-4);
    left: 50%;
    display: flex;
    width: max-content;
    align-items: center;
    gap: var(--space-3);
    max-width: calc(100% - 2 * var(--space-4));
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    overflow-wrap: anywhere;
    translate: -50%;
  }

  /* Centred in the part of the map next to the panel. */
  .card.beside {
    left: calc((100% - 380px - var(--space-3)) / 2);
    max-width: calc(100% - 380px - 2 * 72px);
  }

  .card.fault {
    color: var(--danger);
  }

  .card.empty {
    top: 50%;
    display: grid;
    justify-items: center;
    width: 420px;
    padding: var(--space-5);
    border-radius: var(--radius-card);
    color: var(--ink-soft);
    text-align: center;
    text-wrap: balance;
    translate: -50% -50%;
  }

  .empty > :global(svg) {
    color: var(--ink-faint);
  }

  h3 {
    color: var(--ink);
    font-size: var(--text-title);
    font-weight: 600;
  }

  .side {
    position: absolute;
    inset: var(--space-3) var(--space-3) var(--space-5) auto;
    display: grid;
    width: 380px;
    max-width: calc(100% - 2 * var(--space-3));
  }

  @media (max-width: 900px) {
    /* Next to the buttons, so that it does not cover them. */
    .card:not(.empty) {
      left: 72px;
      max-width: calc(100% - 72px - var(--space-3));
      translate: 0;
    }

    .side {
      inset: auto var(--space-3) var(--space-5);
      width: auto;
      height: 46%;
    }
  }
</style>

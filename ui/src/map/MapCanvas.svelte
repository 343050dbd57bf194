<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import type { Bounds } from '../backend/types';
  import { commandOf, keyName, type CommandId } from '../commands/keymap';
  import { t } from '../i18n/i18n';
  import { base } from './base.svelte';
  import { Gestures } from './gestures.svelte';
  import { Painter, type Colours } from './paint';
  import { boundsBetween, boundsOf, positionAt, type Point, type Position, type View } from './projection';
  import Scale from './Scale.svelte';
  import { StreetTiles } from './street-tiles.svelte';
  import StreetNote from './StreetNote.svelte';
  import { SERVER } from './streets';
  import { CLOSE_FROM } from './surroundings';
  import type { Viewport } from './viewport.svelte';
  import type { Disc } from './name-placement';

  interface Props {
    viewport: Viewport;
    label: string;
    /** A static map without interaction. */
    still?: boolean;
    /** Whether the next drag draws a box. With Shift, it always does if `ondraw` is set. */
    draws?: boolean;
    ondraw?: (bounds: Bounds) => void;
    /** Called on a click, or on Enter for the centre. */
    onpick?: (position: Position) => void;
    /** Called on Enter after a position was picked. */
    ondone?: () => void;
    /** Photos on the map. Names are not written under them. */
    discs?: readonly Disc[];
    /** Elements on the map. */
    children?: Snippet;
  }

  const REST_MS = 120;
  const OSM = '© OpenStreetMap';
  const NOTHING: readonly Disc[] = [];
  const {
    viewport,
    label,
    still = false,
    draws = false,
    ondraw,
    onpick,
    ondone,
    discs = NOTHING,
    children,
  }: Props = $props();
  const connection = getConnection();
  const { preferences } = getBrowsing();

  let surface: HTMLElement;
  let canvas: HTMLCanvasElement;
  let ratio = $state(1);
  /** Increases when colours or fonts change. */
  let looks = $state(0);
  /** Whether the keyboard is moving a crosshair in the centre. */
  let aiming = $state(false);
  /** The last view that stood still for a moment. */
  let rested = $state.raw<View>();

  // The properties do not change while the map is shown.
  // svelte-ignore state_referenced_locally
  const gestures = new Gestures(viewport, {
    draws: () => draws,
    drawn: ondraw && ((from, to) => ondraw(boundsBetween(viewport.view, from, to))),
    picked: onpick && ((at) => pick(at)),
  });
  let painter: Painter;
  const tiles = new StreetTiles(connection.backend);

  const view = $derived(viewport.view);
  const atlas = $derived(base.at(view.zoom));
  const streets = $derived(tiles.within(view));
  const credit = $derived.by(() => {
    const ofServer = tiles.server?.attribution || OSM;
    const sources = new Set(streets.map(({ map }) => (map === SERVER ? ofServer : OSM)));
    return [...sources, t('map.credit')].join(' · ');
  });

  /** A canvas cannot read CSS variables, so take their computed values. */
  const colours = $derived.by((): Colours => {
    void [looks, preferences.theme];
    const of = (name: string) => {
      canvas.style.setProperty('color', `var(--map-${name})`);
      return getComputedStyle(canvas).color;
    };
    const streetColours = {
      green: of('green'),
      building: of('building'),
      road: of('road'),
      highway: of('highway'),
    };
    return {
      land: of('land'),
      water: of('water'),
      border: of('border'),
      country: of('name'),
      town: of('town'),
      ...streetColours,
    };
  });

  onMount(() => {
    painter = new Painter(getComputedStyle(canvas).fontFamily);
    const measure = () => {
      ratio = devicePixelRatio || 1;
      viewport.resize(surface.clientWidth, surface.clientHeight);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(surface);
    const scheme = globalThis.matchMedia?.('(prefers-color-scheme: dark)');
    const again = () => (looks += 1);
    scheme?.addEventListener('change', again);
    const wheel = (event: WheelEvent) => gestures.wheel(event, surface);
    if (!still) surface.addEventListener('wheel', wheel, { passive: false });
    return () => {
      observer.disconnect();
      scheme?.removeEventListener('change', again);
      surface.removeEventListener('wheel', wheel);
      gestures.leave();
      viewport.stop();
    };
  });

  $effect(() => void base.need(view.zoom));
  $effect(() => tiles.need(view, view === rested));

  $effect(() => {
    const now = view;
    const timer = setTimeout(() => (rested = now), REST_MS);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    if (connection.online && !still) void tiles.open();
  });

  // The map data comes from the same server as the library. Load it again after a reconnect.
  let missed = false;
  $effect(() => {
    if (!connection.online) missed = true;
    else if (missed) {
      missed = false;
      if (base.fault !== null) void base.retry(view.zoom);
    }
  });

  $effect(() => {
    const [width, height] = [Math.round(view.width * ratio), Math.round(view.height * ratio)];
    if (!atlas || width === 0 || height === 0) return;
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    const context = canvas.getContext('2d');
    if (!context) return;
    const scene = { atlas, streets, towns: base.gazetteer, discs, whole: still };
    painter.paint(context, scene, view, colours, ratio);
  });

  /** Pixels per key press. Positioning a pin uses small steps. Shift makes them longer. */
  const STEP = 120;
  const AIMED_STEP = 20;
  const FAR = 6;
  const MOVES: Partial<Record<CommandId, (step: number) => void>> = {
    'map.left': (step) => viewport.glidePan(step, 0),
    'map.right': (step) => viewport.glidePan(-step, 0),
    'map.up': (step) => viewport.glidePan(0, step),
    'map.down': (step) => viewport.glidePan(0, -step),
    'map.zoom.in': () => viewport.glideBy(1),
    'map.zoom.out': () => viewport.glideBy(-1),
  };

  function pick(at: Point) {
    aiming = false;
    onpick?.(positionAt(viewport.view, at));
  }

  export function focus() {
    surface.focus();
  }

  export function onKey(event: KeyboardEvent) {
    if (event.defaultPrevented || still) return;
    const command = commandOf(keyName(event), ['map']);
    const move = command && MOVES[command];
    if (move) {
      move((onpick ? AIMED_STEP : STEP) * (event.shiftKey ? FAR : 1));
      aiming = true;
    } else if (event.key !== 'Enter' || event.target !== surface) return;
    else if (onpick && aiming) {
      viewport.arrive();
      pick({ x: view.width / 2, y: view.height / 2 });
    } else if (ondone) ondone();
    else if (draws) ondraw?.(boundsOf(view));
    else return;
    event.preventDefault();
  }

  function onDown(event: PointerEvent) {
    if (!still && !(event.target as Element).closest('[data-on-map]')) gestures.down(event, surface);
  }

  /** Ignores clicks after a drag that started on an element on the map. */
  function onClickFirst(event: MouseEvent) {
    if (!(event.target as Element).closest('[data-map-mark]')) return;
    if (gestures.endedDrag()) event.stopPropagation();
  }

  function onClick(event: MouseEvent) {
    if (!still && event.target === surface) gestures.click(event, surface);
  }

  function onDouble(event: MouseEvent) {
    if (still || onpick || event.target !== surface) return;
    const { left, top } = surface.getBoundingClientRect();
    viewport.glideBy(1, { x: event.clientX - left, y: event.clientY - top });
  }

  const box = $derived.by(() => {
    if (!gestures.box) return null;
    const { from, to } = gestures.box;
    const [x, y] = [Math.min(from.x, to.x), Math.min(from.y, to.y)];
    return { x, y, width: Math.abs(from.x - to.x), height: Math.abs(from.y - to.y) };
  });
</script>

<!-- The map handles the focus and the keys. The elements on it are separate controls. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  bind:this={surface}
  class="map"
  class:still
  class:draws={draws && ondraw}
  class:picks={onpick}
  class:dragging={gestures.dragging}
  data-testid="map"
  data-zoom={view.zoom}
  data-street-tiles={streets.length}
  role={still ? 'img' : 'application'}
  aria-label={label}
  tabindex={still ? undefined : 0}
  onkeydown={onKey}
  onpointerdown={onDown}
  onclickcapture={onClickFirst}
  onclick={onClick}
  ondblclick={onDouble}
  onfocus={() => (aiming = true)}
  onblur={() => (aiming = false)}
>
  <canvas bind:this={canvas}></canvas>
  {@render children?.()}
  {#if box}
    <div
      class="box"
      data-testid="map-box"
      style:left="{box.x}px"
      style:top="{box.y}px"
      style:width="{box.width}px"
      style:height="{box.height}px"
    ></div>
  {/if}
  {#if onpick && aiming}<div class="cross" aria-hidden="true"></div>{/if}
  {#if base.fault !== null && !atlas}
    <p class="failed" role="alert" data-on-map data-testid="map-failed">
      <span>{t('map.base.failed', { reason: base.fault })}</span>
      {#if !still}
        <button class="button" type="button" onclick={() => void base.retry(view.zoom)}>
          {t('app.retry')}
        </button>
      {/if}
    </p>
  {:else if !still && !draws}
    <StreetNote {tiles} {view} />
  {/if}
  {#if !still}<Scale {view} towns={view.zoom >= CLOSE_FROM && streets.length === 0} />{/if}
  <p class="credit" data-testid="map-credit">{credit}</p>
</div>

<style>
  .map {
    position: absolute;
    inset: 0;
    overflow: hidden;
    isolation: isolate;
    background: var(--map-water);
    cursor: grab;
    touch-action: none;
    user-select: none;
  }

  .map.still,
  .map.still .credit {
    cursor: inherit;
  }

  .map.draws,
  .map.picks {
    cursor: crosshair;
  }

  .map.dragging {
    cursor: grabbing;
  }

  .map:focus-visible {
    outline-offset: -2px;
  }

  canvas {
    display: block;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }

  .box {
    position: absolute;
    border: 2px solid var(--accent);
    border-radius: 3px;
    background: color-mix(in srgb, var(--accent) 16%, transparent);
    pointer-events: none;
  }

  .cross {
    position: absolute;
    left: calc(50% - 12px);
    top: calc(50% - 12px);
    width: 24px;
    height: 24px;
    background:
      linear-gradient(var(--accent), var(--accent)) center / 2px 100% no-repeat,
      linear-gradient(var(--accent), var(--accent)) center / 100% 2px no-repeat;
    pointer-events: none;
  }

  .failed {
    position: absolute;
    inset: auto 0 40px;
    display: grid;
    justify-items: center;
    gap: var(--space-2);
    width: fit-content;
    max-width: calc(100% - 32px);
    margin: 0 auto;
    padding: var(--space-3) var(--space-4);
    border-radius: var(--radius-control);
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    overflow-wrap: anywhere;
    cursor: default;
  }

  .credit {
    position: absolute;
    inset-inline-end: 0;
    bottom: 0;
    padding: 1px var(--space-2);
    border-start-start-radius: var(--radius-tile);
    background: var(--veil);
    color: var(--ink-soft);
    font-size: 11px;
    line-height: 16px;
    overflow-wrap: anywhere;
    pointer-events: none;
  }

  @media (max-width: 699px) {
    .credit {
      font-size: 9px;
      line-height: 11px;
    }
  }
</style>

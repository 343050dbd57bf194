<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import type { Row } from '../backend/types';
  import { onMenuCommand } from '../commands/menu-commands';
  import { commandOf, isAllowed, isTyping, keyName, type CommandId } from '../commands/keymap';
  import { isUnfocused, restoreFocus } from '../design/focus';
  import { t } from '../i18n/i18n';
  import { allRows, LISTED_MAX } from '../selection/all-rows';
  import { headingOf } from './render-budget';
  import DayHeading from './DayHeading.svelte';
  import type { GridState } from './grid-state.svelte';
  import type { Box } from './layout';
  import { periodName } from './period';
  import { pinch } from './pinch';
  import { colour } from './placeholder';
  import { Press } from './press.svelte';
  import Tile from './Tile.svelte';

  interface Props {
    grid: GridState;
    testid: string;
    label: string;
    /** The query that finds all photos of the grid, and their number. */
    query: string;
    total: number;
    /** Whether there are headings for months and days, and space for the scrubber. */
    dated?: boolean;
    /** Whether photos can be dragged without being selected first. */
    carries?: boolean;
    /** The typical place of a day. */
    placeOf?: (day: string) => string | null;
    /** Called when the user zooms out although the photos have their smallest size. */
    onzoomout?: () => void;
  }

  const {
    grid,
    testid,
    label,
    query,
    total,
    dated = false,
    carries = false,
    placeOf,
    onzoomout,
  }: Props = $props();
  const { viewer, selection, drag, zoom } = getBrowsing();
  const { may, backend } = getConnection();
  const editing = getEditing();
  const { actions } = editing;

  const mayKeep = $derived(!selection.isActive && may('POST /api/v1/alike/keep'));

  let scroller: HTMLElement;
  let space: HTMLElement;

  // The properties do not change while the component exists.
  // svelte-ignore state_referenced_locally
  const press = new Press(grid, selection, drag, () => carries);

  $effect(() => selection.recount(grid, query, total));

  onMount(() => {
    // The rows are as wide as the space between the margins. The scroller defines the visible height.
    const measure = () => grid.resize(space.clientWidth, scroller.clientHeight);
    measure();
    const detach = grid.attach(scroller);
    const observer = new ResizeObserver(measure);
    observer.observe(scroller);
    const unchosen = onMenuCommand((command) => {
      if (!scroller.closest('[inert]')) void carryOut(command);
    });
    return () => {
      unchosen();
      observer.disconnect();
      detach();
      press.leave();
      void restoreFocus();
    };
  });

  $effect(() => grid.zoomTo(zoom.scale));

  /** A single style attribute, because fast scrolling creates hundreds of them per second. */
  function sketch({ thumbhash }: Row, { left, top, width, height }: Box): string {
    const place = `left:${left}px;top:${top}px;width:${width}px;height:${height}px`;
    return `${place};background:${colour(thumbhash) ?? 'var(--placeholder)'}`;
  }

  /** The tile that the Tab key reaches: the last focused one if it is rendered, otherwise the first visible one. */
  const entry = $derived.by(() => {
    const kept = grid.drawn.some((section) => section.tiles.some((tile) => tile.row.id === grid.focused));
    return kept ? grid.focused : grid.entry();
  });

  const MOVES: Partial<Record<CommandId, { step: -1 | 1; across: boolean; extend?: boolean }>> = {
    'move.left': { step: -1, across: false },
    'move.right': { step: 1, across: false },
    'move.up': { step: -1, across: true },
    'move.down': { step: 1, across: true },
    'select.left': { step: -1, across: false, extend: true },
    'select.right': { step: 1, across: false, extend: true },
    'select.up': { step: -1, across: true, extend: true },
    'select.down': { step: 1, across: true, extend: true },
  };

  async function onKey(event: KeyboardEvent) {
    if (event.key === 'Shift' && hovered) void selection.previewTo(grid, hovered);
    if (event.defaultPrevented) return;
    const command = commandOf(keyName(event), ['grid', 'photo']);
    if (!command || (event.repeat && !(command in MOVES))) return;
    if (command.startsWith('photo.')) {
      if (!selection.isPicking && isAllowed(command, may) && actions.run(command)) event.preventDefault();
      return;
    }
    if (command === 'select.none' && selection.count === 0) return;
    event.preventDefault();
    await carryOut(command);
  }

  async function carryOut(command: CommandId) {
    const from = entry;
    const move = MOVES[command];
    if (move && from !== null) await step(from, move);
    else if (command === 'move.first') grid.jumpTo(0);
    else if (command === 'move.last') grid.jumpTo(grid.total);
    else if (command === 'select.all') selectAll();
    else if (command === 'select.none') selection.clear();
    else if (command === 'select.toggle' && from !== null) selection.toggle(grid, grid.photosOf(from));
    else if (command === 'burst' && from !== null) await toggleBurst(from);
    else if (command === 'grid.larger') zoomBy(1);
    else if (command === 'grid.smaller') zoomBy(-1);
  }

  function zoomBy(step: -1 | 1) {
    if (step === 1 || zoom.size > 0) zoom.step(step);
    // Leaving the grid would end the selection.
    else if (selection.count === 0) onzoomout?.();
  }

  function onPinch(step: -1 | 1) {
    press.leave();
    if (!zoom.pinch(step) && step === -1 && selection.count === 0) onzoomout?.();
  }

  function selectAll() {
    if (!selection.isPicking) selection.selectAll(grid, query, total);
    else if (total > LISTED_MAX) editing.notices.notify(t('pick.too.many', { max: LISTED_MAX }));
    else if (total === 0) selection.set([...grid.guessed.values()], true);
    else editing.attempt(() => selection.pickAll(() => allRows(backend, query)));
  }

  $effect(() => selection.offerAll(grid, selectAll));

  async function step(from: string, move: { step: -1 | 1; across: boolean; extend?: boolean }) {
    const row = move.across
      ? await grid.across(from, move.step)
      : await grid.neighbour(from, move.step, 'tile');
    if (!row) return;
    if (move.extend) {
      if (selection.count === 0) selection.toggle(grid, grid.photosOf(from));
      await selection.extend(grid, row);
    }
    await focusTile(row.id);
  }

  /** Handles keys when nothing has the focus, for example after the focused tile was scrolled away. */
  function onWindowKey(event: KeyboardEvent) {
    if (viewer.row || scroller.closest('[inert]') || isTyping(event.target)) return;
    // A dialog may lose its focused element. Its keys must still not reach the photos behind it.
    if (document.querySelector('dialog[open]')) return;
    const bulk = event.target instanceof Element && event.target.closest('[data-keys-of-grid]');
    if (isUnfocused(event.target) || bulk) void onKey(event);
  }

  function onWindowKeyUp(event: KeyboardEvent) {
    if (event.key === 'Shift') selection.unpreview();
  }

  let hovered: Row | null = null;

  function onOver(event: PointerEvent, row: Row) {
    hovered = row;
    if (event.shiftKey) void selection.previewTo(grid, row);
  }

  /** A closed stack stands for all its shots, but an album wants only the best one. */
  const photosOf = (row: Row) => (selection.isPicking ? [row] : grid.photosOf(row.id));

  function open(event: MouseEvent, row: Row) {
    if (press.endedDrag()) return;
    grid.focused = row.id;
    const selecting = selection.isActive;
    if (event.shiftKey && selecting) void selection.extend(grid, row);
    else if (event.ctrlKey || event.metaKey || event.shiftKey || (selecting && event.detail > 0))
      selection.toggle(grid, photosOf(row));
    else viewer.open(row, grid);
  }

  function tickOff(event: MouseEvent, row: Row) {
    if (press.endedDrag()) return;
    grid.focused = row.id;
    if (event.shiftKey && selection.count > 0) void selection.extend(grid, row);
    else selection.toggle(grid, photosOf(row));
  }

  /** Ctrl and the wheel change the size of the photos. */
  function onWheel(event: WheelEvent) {
    if (!event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    const step = zoom.turn(-event.deltaY);
    if (step) zoomBy(step);
  }

  // A passive listener could not stop the wheel from zooming the page.
  $effect(() => {
    scroller.addEventListener('wheel', onWheel, { passive: false });
    return () => scroller.removeEventListener('wheel', onWheel);
  });

  async function focusTile(id: string) {
    grid.focusOn(id);
    await focusDrawn(`[data-photo-id="${grid.focused}"]`);
  }

  /** Keeps the tile in place on the screen, and the focus on the tile or on its badge. */
  async function toggleBurst(id: string) {
    const onBadge = document.activeElement?.matches('[data-burst-of]');
    const stand = grid.toggleBurst(id);
    if (!stand) return;
    await focusDrawn(`[data-${onBadge ? 'burst-of' : 'photo-id'}="${stand.id}"]`);
  }

  async function focusDrawn(control: string) {
    await tick();
    scroller.querySelector<HTMLElement>(control)?.focus({ preventScroll: true });
  }

  // When the focused photo leaves the grid, the focus moves to the photo that takes its place.
  $effect(() => {
    if (grid.passedOn > 0) void restoreFocus();
  });

  // The neighbours of a photo that was opened through its URL are in this grid.
  $effect(() => {
    if (viewer.row && grid.drawn.length > 0) viewer.findIn(grid);
  });

  // When the viewer closes, the focus moves to the last photo that was open.
  let looking = false;
  $effect(() => {
    if (viewer.row) looking = true;
    else if (looking) {
      looking = false;
      if (grid.focused) void focusTile(grid.focused);
    }
  });
</script>

<svelte:window onkeydown={onWindowKey} onkeyup={onWindowKeyUp} />

<!-- Arrow keys move between the tiles, which are the controls. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div
  bind:this={scroller}
  class="scroller"
  class:dated
  class:selecting={selection.isActive}
  data-testid={testid}
  id="photos-{testid}"
  role="region"
  aria-label={label}
  onscroll={(event) => grid.scrolled(event.currentTarget.scrollTop)}
  {@attach pinch(onPinch)}
  onkeydown={onKey}
  onpointerdown={(event) => press.down(event, { scroller, space })}
>
  <div bind:this={space} class="space" style:height="{grid.space}px">
    {#each grid.drawn as section (section.key)}
      <section style:top="{section.top}px" style:height="{section.height}px">
        {#if section.heading}
          <h2 data-testid="month-heading">{periodName(section.heading)}</h2>
        {:else if section.guessed}
          <h2 class="guessed" data-testid="guesses-heading">{section.guessed}</h2>
        {:else if section.stop}
          <h2 class="stop" data-testid="stop-heading">
            <bdi>{section.stop.name}</bdi> <span>{section.stop.period}</span>
          </h2>
        {/if}
        {#if !section.loaded}
          <div
            class="unloaded"
            class:headed={section.heading}
            style:--row="{grid.measures.rowHeight}px"
            aria-busy="true"
          ></div>
        {/if}
        {#each section.days as day (day.day + day.first)}
          {#if grid.whole.has(headingOf(section.key, day))}
            <DayHeading
              {day}
              place={placeOf?.(day.day) ?? null}
              {grid}
              section={section.key}
              gathered={section.gathered}
            />
          {/if}
        {/each}
        {#each section.tiles as { row, stack, box } (row.id)}
          {#if grid.whole.has(row.id)}
            <Tile
              {row}
              {stack}
              {box}
              fast={grid.fast}
              reachable={row.id === entry}
              selected={selection.has(row.id)}
              previewed={selection.preview.has(row.id)}
              onopen={(event) => open(event, row)}
              ontick={(event) => tickOff(event, row)}
              onover={(event) => onOver(event, row)}
              ontoggle={() => void toggleBurst(row.id)}
              onenlarge={selection.isPicking ? () => viewer.open(row, grid) : undefined}
              onkeep={stack && mayKeep ? () => void actions.keepOnly(row, stack.photos) : undefined}
            />
          {:else}
            <div class="sketch" style={sketch(row, box)}></div>
          {/if}
        {/each}
      </section>
    {/each}
    {#if press.rubber}
      {@const { left, top, right, bottom } = press.rubber}
      <div
        class="rubber"
        style:left="{left}px"
        style:top="{top}px"
        style:width="{right - left}px"
        style:height="{bottom - top}px"
      ></div>
    {/if}
  </div>
  {#if grid.drawn.length === 0}<span class="visually-hidden">{t('viewer.loading')}</span>{/if}
</div>
{#if grid.passing}<p class="passing" aria-hidden="true">{periodName(grid.passing)}</p>{/if}

<style>
  .scroller {
    position: absolute;
    inset: 0;
    overflow-x: hidden;
    overflow-y: scroll;
    overflow-anchor: none;
    overscroll-behavior: contain;
    scrollbar-gutter: stable;
    touch-action: pan-y;
  }

  .scroller.dated {
    scrollbar-width: none;
  }

  .scroller.dated::-webkit-scrollbar {
    display: none;
  }

  .space {
    position: relative;
    /* The scroll bar takes 10 px of the right margin. */
    margin: 0 calc(var(--gutter) - 10px) 0 var(--gutter);
    overflow: clip;
    overflow-clip-margin: 4px;
  }

  .dated .space {
    margin-right: 72px;
  }

  @media (max-width: 699px) {
    .space {
      margin-right: var(--gutter);
    }

    .dated .space {
      margin-right: 24px;
    }
  }

  section {
    position: absolute;
    left: 0;
    right: 0;
  }

  h2,
  .passing {
    height: 48px;
    padding-top: var(--space-3);
    font-size: var(--text-title);
    font-weight: 600;
    letter-spacing: -0.015em;
    pointer-events: none;
  }

  h2.guessed,
  h2.stop {
    overflow: hidden;
    font-size: var(--text-large);
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  h2.stop span {
    margin-inline-start: var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-body);
    font-weight: 400;
  }

  .passing {
    position: absolute;
    inset: 0 72px auto var(--gutter);
    background: linear-gradient(var(--paper) 78%, transparent);
    z-index: 2;
  }

  @media (max-width: 699px) {
    .passing {
      right: 24px;
    }
  }

  /* The photos go from edge to edge, and only the headings keep their margin. */
  @media (max-width: 499px) {
    .scroller {
      --radius-tile: 0px;
      scrollbar-width: none;
      scrollbar-gutter: auto;
    }

    .space,
    .dated .space {
      margin: 0;
    }

    h2,
    .passing {
      inset-inline: 0;
      padding-inline: var(--gutter);
    }
  }

  .unloaded {
    position: absolute;
    inset: 32px 0 12px;
    background:
      repeating-linear-gradient(to right, transparent 0 344px, var(--paper) 344px 348px),
      repeating-linear-gradient(
        var(--placeholder) 0 var(--row),
        transparent var(--row) calc(var(--row) + 4px)
      );
    border-radius: var(--radius-tile);
    opacity: 0.7;
  }

  .unloaded.headed {
    top: 80px;
  }

  .sketch {
    position: absolute;
    border-radius: var(--radius-tile);
  }

  .rubber {
    position: absolute;
    border: 1px solid var(--accent);
    border-radius: 3px;
    background: color-mix(in srgb, var(--accent) 16%, transparent);
    pointer-events: none;
    z-index: 4;
  }
</style>

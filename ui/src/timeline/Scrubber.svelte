<script lang="ts">
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { periodName } from './period';
  import { meant, Track } from './scrubber';
  import type { TimelineState } from './timeline-state.svelte';

  interface Props {
    timeline: TimelineState;
  }

  const { timeline }: Props = $props();

  /** Space above and below the track for the first and last label. */
  const MARGIN = 14;

  /** The height of a year's label, with some room around it. */
  const LABEL = 22;

  /** How long the handle stays on a phone after the photos have stopped moving. */
  const HANDLE_MS = 1500;

  let element: HTMLElement;
  let height = $state(0);
  let pointer = $state<number | null>(null);
  let dragging = $state(false);
  let hasMoved = $state(false);
  let asked = 0;

  const track = $derived(new Track(timeline.groups));
  /** The same track, divided into months, for its labels. */
  const months = $derived(new Track(timeline.months));
  const room = $derived(Math.max(1, height - 2 * MARGIN));
  const position = $derived(track.fraction(timeline.grid.spot));
  const years = $derived(months.years(room, LABEL));
  const ticks = $derived(months.ticks(room));
  const here = $derived(monthName(position));

  $effect(() => {
    hasMoved = position > 0;
    const wait = setTimeout(() => (hasMoved = false), HANDLE_MS);
    return () => clearTimeout(wait);
  });

  function monthName(fraction: number): string {
    const month = months.monthAt(fraction);
    return month ? periodName(month, 'short') : '';
  }

  function at(event: PointerEvent): number {
    const top = element.getBoundingClientRect().top + MARGIN;
    return Math.min(1, Math.max(0, (event.clientY - top) / room));
  }

  const aimed = (fraction: number) => meant(fraction, years, (LABEL / 2 - 1) / room);

  /** Jumps at most once per frame. */
  function go(fraction: number) {
    cancelAnimationFrame(asked);
    asked = requestAnimationFrame(() => {
      const spot = track.spot(aimed(fraction));
      if (spot) timeline.grid.jumpToSpot(spot);
    });
  }

  function onDown(event: PointerEvent) {
    if (event.button !== 0) return;
    element.setPointerCapture(event.pointerId);
    dragging = true;
    pointer = at(event);
    timeline.grid.setFast(true);
    go(pointer);
  }

  function onMove(event: PointerEvent) {
    pointer = at(event);
    if (dragging) go(pointer);
  }

  function onUp() {
    dragging = false;
    timeline.grid.setFast(false);
  }

  function onKey(event: KeyboardEvent) {
    const { grid } = timeline;
    const sections = timeline.groups.length;
    const { section, within } = grid.spot;
    const page = grid.viewport * 0.9;
    const moves: Record<string, () => void> = {
      ArrowDown: () => grid.jumpTo(grid.virtualTop + grid.measures.rowHeight),
      ArrowUp: () => grid.jumpTo(grid.virtualTop - grid.measures.rowHeight),
      PageDown: () => grid.jumpToSpot({ section: Math.min(sections - 1, section + 1), within: 0 }),
      PageUp: () =>
        grid.jumpToSpot({ section: within > 0.01 ? section : Math.max(0, section - 1), within: 0 }),
      Home: () => grid.jumpTo(0),
      End: () => grid.jumpTo(grid.total),
      ' ': () => grid.jumpTo(grid.virtualTop + (event.shiftKey ? -page : page)),
    };
    const move = moves[event.key];
    if (!move) return;
    event.preventDefault();
    move();
  }
</script>

<div
  bind:this={element}
  bind:clientHeight={height}
  class="scrubber"
  class:dragging
  class:moved={hasMoved}
  data-testid="scrubber"
  role="scrollbar"
  tabindex="0"
  aria-label={t('scrubber.label')}
  aria-controls="photos-timeline"
  aria-orientation="vertical"
  aria-valuemin="0"
  aria-valuemax="100"
  aria-valuenow={Math.round(position * 100)}
  aria-valuetext={here}
  onpointerdown={onDown}
  onpointermove={onMove}
  onpointerup={onUp}
  onpointercancel={onUp}
  onpointerleave={() => (pointer = dragging ? pointer : null)}
  onkeydown={onKey}
>
  {#each ticks as tick (tick)}
    <i style:top="{MARGIN + tick * room}px"></i>
  {/each}
  {#each years as { year, at } (year)}
    <span class="year" style:top="{MARGIN + at * room}px">{year}</span>
  {/each}
  <div class="thumb" style:top="{MARGIN + position * room}px"><Icon name="scroll" size={18} /></div>
  {#if pointer !== null && track.total > 0}
    <div class="label" style:top="{MARGIN + pointer * room}px">{monthName(aimed(pointer))}</div>
  {/if}
</div>

<style>
  .scrubber {
    position: absolute;
    top: 0;
    right: 0;
    bottom: 0;
    width: 64px;
    touch-action: none;
    user-select: none;
    z-index: 3;
  }

  .scrubber:focus-visible {
    outline-offset: -3px;
    border-radius: var(--radius-control);
  }

  i {
    position: absolute;
    right: 10px;
    width: 3px;
    height: 3px;
    margin-top: -1.5px;
    border-radius: 50%;
    background: var(--line-strong);
  }

  .year {
    position: absolute;
    right: 18px;
    translate: 0 -50%;
    padding: 1px 4px;
    border-radius: 5px;
    background: var(--paper);
    color: var(--ink-faint);
    font-size: 11px;
    font-variant-numeric: tabular-nums;
    pointer-events: none;
    transition: color var(--quick);
  }

  .scrubber:hover .year {
    color: var(--ink-soft);
  }

  .thumb {
    position: absolute;
    right: 4px;
    width: 16px;
    height: 4px;
    margin-top: -2px;
    border-radius: 2px;
    background: var(--accent);
  }

  .thumb > :global(svg) {
    display: none;
  }

  .label {
    position: absolute;
    right: 26px;
    translate: 0 -50%;
    padding: 4px 10px;
    border-radius: var(--radius-control);
    background: var(--ink);
    color: var(--paper);
    font-size: var(--text-small);
    font-weight: 500;
    white-space: nowrap;
    pointer-events: none;
    box-shadow: var(--shadow-raised);
  }

  @media (max-width: 699px) {
    .scrubber {
      width: 24px;
    }

    /* The years lie over the photos, so they appear only while the scrubber is used. */
    .year {
      right: 20px;
    }

    .scrubber:not(.dragging, :focus-visible) .year {
      display: none;
    }

    i {
      right: 10px;
    }

    .thumb {
      right: 8px;
      width: 7px;
      height: 28px;
      margin-top: -12px;
      border-radius: 4px;
    }
  }

  /* The track lies over the photos, so only its handle takes a finger, and only while the photos move. */
  @media (max-width: 499px) {
    .scrubber {
      pointer-events: none;
    }

    i {
      display: none;
    }

    .thumb {
      right: 0;
      display: grid;
      place-items: center;
      width: 36px;
      height: 48px;
      margin-top: -14px;
      border-radius: 24px 0 0 24px;
      background: var(--paper-raised);
      box-shadow: var(--shadow-raised);
      opacity: 0;
      touch-action: none;
      transition: opacity var(--calm);
    }

    .thumb > :global(svg) {
      display: block;
    }

    .scrubber:is(.moved, .dragging, :focus-visible) .thumb {
      opacity: 1;
      pointer-events: auto;
    }

    .year {
      right: 44px;
    }

    .label {
      right: 88px;
    }
  }

  .scrubber.dragging .label {
    font-size: var(--text-large);
    padding: 6px 14px;
  }
</style>

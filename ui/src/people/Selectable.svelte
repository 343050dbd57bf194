<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte';
  import { getConnection } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { afterLongPress } from '../design/long-press';

  interface Props {
    /** The accessible name of the tick. */
    label: string;
    selected: boolean;
    /** Whether anything on the page is selected. All ticks are visible then. */
    selecting: boolean;
    ontoggle: (event: MouseEvent) => void;
    children: Snippet;
  }

  const { label, selected, selecting, ontoggle, children }: Props = $props();
  const { may } = getConnection();

  /** Faces are selected in order to decide about them. */
  const maySelect = $derived(may('POST /api/v1/face-decisions'));

  let stopWaiting: (() => void) | undefined;
  /** Whether the next click only ends a long press. */
  let wasHeld = false;

  function onPointerDown(event: PointerEvent) {
    wasHeld = false;
    stopWaiting?.();
    if (event.pointerType !== 'touch' || !maySelect) return;
    stopWaiting = afterLongPress(() => {
      wasHeld = true;
      ontoggle(event);
    });
  }

  function onClick(event: MouseEvent) {
    if (!wasHeld) return;
    wasHeld = false;
    event.preventDefault();
    event.stopPropagation();
  }

  onDestroy(() => stopWaiting?.());
</script>

<!-- A face with a tick in its corner. -->
<div
  class:selected
  class:selecting
  role="presentation"
  onpointerdown={onPointerDown}
  onclickcapture={onClick}
>
  {@render children()}
  {#if maySelect}
    <button
      role="checkbox"
      aria-checked={selected}
      aria-label={label}
      data-testid="face-tick"
      onclick={ontoggle}
    >
      <span><Icon name="check" size={14} /></span>
    </button>
  {/if}
</div>

<style>
  div {
    position: relative;
  }

  .selected :global(.face) {
    outline: 3px solid var(--accent);
    outline-offset: 2px;
  }

  button {
    position: absolute;
    inset-block-start: -4px;
    inset-inline-start: -4px;
    display: grid;
    place-items: center;
    width: 44px;
    height: 44px;
    border-radius: 50%;
    outline-offset: -8px;
    opacity: 0;
    transition: opacity var(--quick);
  }

  div:hover button,
  div:focus-within button,
  .selecting button {
    opacity: 1;
  }

  /* A long press begins a selection there. */
  @media (pointer: coarse) {
    div {
      -webkit-touch-callout: none;
    }

    div:not(.selecting) button {
      visibility: hidden;
    }
  }

  span {
    display: grid;
    place-items: center;
    width: 22px;
    height: 22px;
    border: 1.5px solid var(--ink-faint);
    border-radius: 50%;
    background: var(--veil);
    color: transparent;
  }

  .selected span {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--accent-ink);
  }
</style>

<script lang="ts">
  import Icon, { type IconName } from '../design/Icon.svelte';

  interface Props {
    testid: string;
    icon: IconName;
    label: string;
    showsLabel?: boolean;
    /** Whether a touch screen has it, where nothing can be pointed at first. */
    onTouch?: boolean;
    /** Whether the Tab key reaches it. */
    reachable: boolean;
    onclick: () => void;
  }

  const { testid, icon, label, showsLabel = false, onTouch = true, reachable, onclick }: Props = $props();
</script>

<!-- A button in the corner of a tile, which appears with the pointer or the focus. A double click acts once. -->
<button
  class:touch={onTouch}
  data-testid={testid}
  tabindex={reachable ? 0 : -1}
  aria-label={label}
  title={label}
  onclick={({ detail }) => detail < 2 && onclick()}
>
  {#if showsLabel}{label}{:else}<Icon name={icon} size={14} />{/if}
</button>

<style>
  button {
    position: absolute;
    right: calc(8px + var(--drawn, 0px));
    bottom: calc(8px + var(--drawn, 0px));
    display: grid;
    place-items: center;
    min-width: 28px;
    max-width: calc(100% - 16px);
    min-height: 28px;
    padding: 3px 8px;
    border-radius: 14px;
    background: var(--badge-strong);
    color: var(--badge-ink);
    font-size: var(--text-small);
    font-weight: 600;
    line-height: 1.2;
    opacity: 0;
    transition: opacity var(--quick);
    z-index: 1;
  }

  :global(.tile:hover) > button,
  :global(.tile:has(:focus-visible)) > button {
    opacity: 1;
  }

  @media (pointer: coarse) {
    button {
      opacity: 1;
    }

    button:not(.touch) {
      display: none;
    }
  }
</style>

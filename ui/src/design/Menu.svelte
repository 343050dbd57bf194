<script lang="ts" module>
  import type { IconName } from './Icon.svelte';

  export interface MenuItem {
    label: string;
    /** An explanation below the text. */
    hint?: string;
    icon?: IconName;
    testid: string;
    danger?: boolean;
    disabled?: boolean;
    choose: () => void;
  }
</script>

<script lang="ts">
  import { autoUpdate, computePosition, flip, hide, limitShift, offset, shift } from '@floating-ui/dom';
  import { tick, type Snippet } from 'svelte';
  import Icon from './Icon.svelte';

  interface Props {
    testid: string;
    label: string;
    items: readonly MenuItem[];
    /** The button's class. */
    look: 'button' | 'icon-button' | 'tool';
    disabled?: boolean;
    children: Snippet;
  }

  const { testid, label, items, look, disabled = false, children }: Props = $props();

  /** The space between the menu and its button, and between the menu and the screen's edges. */
  const GAP_PX = 6;

  let open = $state(false);
  let button: HTMLButtonElement;
  let menu = $state<HTMLElement>();

  async function show() {
    open = !open;
    await tick();
    if (open) menu?.querySelector<HTMLElement>('[role=menuitem]')?.focus();
  }

  /** Keeps the open menu below its button, or above it if it fits only there, until the button is scrolled away. */
  function followButton(sheet: HTMLElement) {
    let wasInSight = false;
    return autoUpdate(button, sheet, async () => {
      const { x, y, middlewareData } = await computePosition(button, sheet, {
        strategy: 'fixed',
        placement: 'bottom-end',
        middleware: [
          offset(GAP_PX),
          flip({ padding: GAP_PX }),
          // A menu that fits on neither side, as on a phone held sideways, covers its button and stays whole.
          shift({ padding: GAP_PX, crossAxis: true, limiter: limitShift() }),
          hide(),
        ],
      });
      sheet.style.left = `${x}px`;
      sheet.style.top = `${y}px`;
      const isInSight = !middlewareData.hide?.referenceHidden;
      if (open && wasInSight && !isInSight) close();
      wasInSight = isInSight;
    });
  }

  function close() {
    open = false;
    button.focus({ preventScroll: true });
  }

  function choose(item: MenuItem) {
    if (item.disabled) return;
    close();
    item.choose();
  }

  function onKey(event: KeyboardEvent) {
    // No key reaches the page behind the menu, where Delete would move a photo to the trash.
    event.stopPropagation();
    const entries = [...(menu?.querySelectorAll('button') ?? [])];
    const at = entries.indexOf(document.activeElement as HTMLButtonElement);
    const targets: Record<string, number> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1 + entries.length,
      Home: 0,
      End: entries.length - 1,
    };
    const target = targets[event.key];
    if (event.key === 'Escape') close();
    else if (event.key === 'Tab') open = false;
    else if (target !== undefined) entries[target % entries.length]?.focus();
    else return;
    if (event.key !== 'Tab') event.preventDefault();
  }

  function onOutside(event: PointerEvent) {
    const inside =
      event.target instanceof Node && (menu?.contains(event.target) || button.contains(event.target));
    if (!inside) open = false;
  }
</script>

<svelte:window onpointerdown={open ? onOutside : undefined} />

<div class="place">
  <button
    bind:this={button}
    class={look}
    data-testid={testid}
    aria-label={look === 'icon-button' ? label : undefined}
    aria-haspopup="menu"
    aria-expanded={open}
    {disabled}
    title={look === 'button' ? undefined : label}
    onclick={show}
  >
    {@render children()}
  </button>
  {#if open}
    <div
      bind:this={menu}
      class="menu"
      {@attach followButton}
      role="menu"
      tabindex="-1"
      onkeydown={onKey}
      aria-label={label}
    >
      {#each items as item (item.testid)}
        <button
          role="menuitem"
          class:danger={item.danger}
          data-testid={item.testid}
          aria-disabled={item.disabled}
          onclick={() => choose(item)}
        >
          {#if item.icon}<Icon name={item.icon} size={18} />{/if}
          <span>
            {item.label}
            {#if item.hint}<small>{item.hint}</small>{/if}
          </span>
        </button>
      {/each}
    </div>
  {/if}
</div>

<style>
  .place {
    position: relative;
  }

  /* Fixed, so that a scrolling area around the button, such as the sidebar, does not cut it off. */
  .menu {
    position: fixed;
    top: 0;
    left: 0;
    width: max-content;
    min-width: 210px;
    max-width: min(320px, 100vw - 12px);
    max-height: calc(100dvh - 72px);
    overflow-y: auto;
    padding: 6px;
    border-radius: 13px;
    border: 1px solid var(--line);
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    z-index: 20;
  }

  .menu button {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    width: 100%;
    min-height: 38px;
    padding: var(--space-1) var(--space-3);
    border-radius: 8px;
    text-align: start;
  }

  .menu button:hover,
  .menu button:focus-visible {
    background: var(--hover);
    outline: none;
  }

  .menu button[aria-disabled='true'] {
    color: var(--ink-faint);
  }

  .menu button.danger {
    color: var(--danger);
  }

  .menu :global(svg) {
    flex: none;
    color: var(--ink-soft);
  }

  .menu .danger :global(svg) {
    color: inherit;
  }

  @media (pointer: coarse) {
    .menu button {
      min-height: 44px;
    }
  }

  small {
    display: block;
    margin: 1px 0 var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-small);
    line-height: 1.4;
    text-wrap: pretty;
  }
</style>

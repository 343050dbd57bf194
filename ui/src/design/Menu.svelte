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
  import { tick, type Snippet } from 'svelte';
  import Icon from './Icon.svelte';

  interface Props {
    testid: string;
    label: string;
    items: readonly MenuItem[];
    /** The button's class. */
    look: 'button' | 'icon-button' | 'tool';
    disabled?: boolean;
    /** Whether the menu opens above surrounding content, for a button in a scrolling area. */
    above?: boolean;
    children: Snippet;
  }

  const { testid, label, items, look, disabled = false, above = false, children }: Props = $props();

  let open = $state(false);
  let button: HTMLButtonElement;
  let menu = $state<HTMLElement>();

  async function show() {
    open = !open;
    await tick();
    if (above && menu) lift(menu);
    // Scroll to the last entry of a long menu at the end of a page.
    else menu?.scrollIntoView({ block: 'nearest' });
    if (menu) keepOnScreen(menu);
    if (open) menu?.querySelector<HTMLElement>('[role=menuitem]')?.focus();
  }

  /** Places the menu below the button, or above it if there is more space. */
  function lift(sheet: HTMLElement) {
    const { left, top, bottom } = button.getBoundingClientRect();
    const fits = bottom + 6 + sheet.offsetHeight <= innerHeight;
    sheet.style.insetInlineStart = `${left}px`;
    sheet.style.top = `${fits ? bottom + 6 : Math.max(6, top - 6 - sheet.offsetHeight)}px`;
  }

  function keepOnScreen(sheet: HTMLElement) {
    const { left, right } = sheet.getBoundingClientRect();
    sheet.style.translate = `${Math.max(6 - left, Math.min(0, innerWidth - 6 - right))}px`;
  }

  function close() {
    open = false;
    button.focus();
  }

  function choose(item: MenuItem) {
    if (item.disabled) return;
    close();
    item.choose();
  }

  function onKey(event: KeyboardEvent) {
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
    event.stopPropagation();
  }

  function onOutside(event: PointerEvent) {
    const inside =
      event.target instanceof Node && (menu?.contains(event.target) || button.contains(event.target));
    if (!inside) open = false;
  }
</script>

<svelte:window
  onpointerdown={open ? onOutside : undefined}
  onresize={open && above ? () => (open = false) : undefined}
/>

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
      class:above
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

  .menu {
    position: absolute;
    top: calc(100% + 6px);
    inset-inline-end: 0;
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

  .menu.above {
    position: fixed;
    inset-inline-end: auto;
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

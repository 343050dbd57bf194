<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getBrowsing } from '../app/parts';
  import { isTyping } from '../commands/keymap';
  import { restoreFocus } from '../design/focus';
  import Icon from '../design/Icon.svelte';
  import type { MenuItem } from '../design/Menu.svelte';
  import { t } from '../i18n/i18n';

  interface Props {
    count: number;
    items: readonly MenuItem[];
    onclear: () => void;
  }

  const { count, items, onclear }: Props = $props();
  const { viewer } = getBrowsing();

  onDestroy(() => void restoreFocus());

  function onKey(event: KeyboardEvent) {
    if (event.key !== 'Escape' || event.defaultPrevented || isTyping(event.target)) return;
    if (!viewer.row && !document.querySelector('dialog[open]')) onclear();
  }
</script>

<svelte:window onkeydown={onKey} />

<!-- Covers the title of the page, so that the faces stay in place. -->
<div role="toolbar" aria-label={t('people.selection')} data-testid="face-selection">
  <button
    class="icon-button"
    data-testid="face-selection-clear"
    aria-label={t('people.selection.clear')}
    title={t('people.selection.clear')}
    onclick={onclear}><Icon name="close" /></button
  >
  <p role="status">
    <span class="long">{t('people.selected', { count })}</span><span class="short" aria-hidden="true"
      >{count}</span
    >
  </p>
  {#each items as { testid, label, icon, disabled, choose } (testid)}
    <button class="button" data-testid={testid} {disabled} onclick={choose}>
      {#if icon}<Icon name={icon} size={17} />{/if}{label}
    </button>
  {/each}
</div>

<style>
  div {
    position: absolute;
    z-index: 6;
    inset: 0 0 auto;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 56px;
    padding: 0 var(--gutter) 0 calc(var(--gutter) - 8px);
    background: var(--accent-soft);
  }

  p {
    margin-inline-end: auto;
    font-weight: 600;
    white-space: nowrap;
  }

  .short {
    display: none;
  }

  @media (max-width: 860px) {
    div {
      gap: 2px;
      padding-inline-end: var(--space-1);
    }

    .long {
      position: absolute;
      clip-path: inset(50%);
      pointer-events: none;
    }

    .short {
      display: inline;
      padding-inline-end: var(--space-2);
    }

    .button {
      flex-direction: column;
      align-self: stretch;
      justify-content: start;
      gap: 2px;
      padding: 9px 6px 4px;
      border: 0;
      background: none;
      font-size: 11px;
      line-height: 1.1;
      white-space: normal;
    }
  }
</style>

<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { t } from '../i18n/i18n';
  import { raised } from './dialogs.svelte';
  import { CONTROLS, restoreFocus } from './focus';
  import Icon from './Icon.svelte';

  interface Props {
    testid: string;
    title: string;
    /** Called on Escape, on the close button and on a click beside an untouched dialog. The caller then removes the dialog. */
    onclose: () => void;
    wide?: boolean;
    /** Whether the dialog fills the window. */
    full?: boolean;
    /** Whether it lies at the lower edge of a phone. That suits a dialog without a keyboard. */
    low?: boolean;
    children: Snippet;
  }

  const { testid, title, onclose, wide = false, full = false, low = false, children }: Props = $props();

  const id = $props.id();
  let dialog: HTMLDialogElement;
  let sheet: HTMLElement;
  /** Whether somebody has typed or clicked in it. A click beside it must not discard that work. */
  let isTouched = false;
  let isWanted = true;
  const touch = () => (isTouched = true);

  onMount(() => {
    const before = document.activeElement;
    dialog.showModal();
    // A scrollable dialog takes the focus itself. Move it to the first control.
    if (document.activeElement === sheet) sheet.querySelector<HTMLElement>(CONTROLS)?.focus();
    const lowered = raised(dialog);
    return () => {
      isWanted = false;
      lowered();
      dialog.close();
      if (before instanceof HTMLElement && before.isConnected) before.focus();
      // The element that opened the dialog may be gone.
      void restoreFocus();
    };
  });

  function onCancel(event: Event) {
    event.preventDefault();
    onclose();
  }

  /** A browser closes a dialog on the second Escape in a row, even if its caller keeps it in order to ask first. */
  function reopen({ currentTarget }: Event & { currentTarget: HTMLDialogElement }) {
    if (isWanted && !currentTarget.open) currentTarget.showModal();
  }
</script>

<!-- Back leads to another page, so the dialog closes. -->
<svelte:window onhashchange={onclose} />

<!-- A dialog reports Escape as `cancel`. -->
<dialog
  bind:this={dialog}
  class:wide
  class:full
  class:low
  data-testid={testid}
  aria-labelledby={id}
  oncancel={onCancel}
  onclose={reopen}
  onclick={(event) => event.target === dialog && !isTouched && onclose()}
>
  <div
    bind:this={sheet}
    class="sheet"
    onpointerdowncapture={touch}
    onkeydowncapture={touch}
    oninputcapture={touch}
  >
    <h2 {id} dir="auto">{title}</h2>
    {@render children()}
    <!-- Last in the tab order, so that the dialog starts with its content. -->
    <button class="icon-button" aria-label={t('app.close')} onclick={onclose}>
      <Icon name="close" size={18} />
    </button>
  </div>
</dialog>

<style>
  /*
   * Fills the window, with the sheet in the centre. Notices have their own row at the end. The sheet shrinks as needed,
   * so that they never cover its buttons.
   */
  dialog[open] {
    display: grid;
    grid-template: minmax(24px, 1fr) minmax(0, auto) minmax(min-content, 1fr) / minmax(0, 1fr);
    justify-items: center;
    width: 100%;
    max-width: none;
    height: 100%;
    max-height: none;
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink);
    overflow: hidden;
    user-select: none;
  }

  dialog.full {
    grid-template-rows: 16px minmax(0, 1fr) min-content;
  }

  dialog:focus-visible {
    outline: none;
  }

  dialog::backdrop {
    background: light-dark(rgb(40 30 20 / 32%), rgb(0 0 0 / 60%));
  }

  .sheet {
    position: relative;
    grid-row: 2;
    width: min(440px, calc(100vw - 32px));
    padding: var(--space-5);
    border: 1px solid var(--line);
    border-radius: 20px;
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    overflow: auto;
  }

  .wide .sheet {
    width: min(720px, calc(100vw - 32px));
  }

  .full .sheet {
    display: flex;
    flex-direction: column;
    width: calc(100vw - 32px);
  }

  @media (max-width: 560px) {
    .full .sheet {
      padding-inline: var(--space-2);
    }
  }

  @media (max-width: 499px) {
    dialog.low {
      grid-template-rows: minmax(24px, 1fr) minmax(0, auto) min-content;
    }

    .low .sheet {
      width: 100%;
      border-width: 1px 0 0;
      border-radius: 20px 20px 0 0;
    }

    /* Without a notice, the sheet reaches the bottom edge. */
    .low > :global(.notices) {
      min-height: 0;
    }
  }

  @media (prefers-reduced-motion: no-preference) {
    .sheet {
      animation: rise 180ms cubic-bezier(0.2, 0, 0, 1);
    }

    @keyframes rise {
      from {
        opacity: 0;
        translate: 0 10px;
      }
    }
  }

  .sheet > .icon-button {
    position: absolute;
    top: 18px;
    inset-inline-end: 16px;
  }

  h2 {
    margin-bottom: var(--space-3);
    padding-inline-end: var(--space-6);
    font-size: var(--text-title);
    font-weight: 600;
    letter-spacing: -0.01em;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
</style>

<script lang="ts">
  import { onDestroy, tick } from 'svelte';
  import { restoreFocus } from '../design/focus';
  import { t } from '../i18n/i18n';
  import NameField from './NameField.svelte';

  interface Props {
    onname: (name: string) => Promise<unknown>;
    /** Called when the field opens and when it closes. */
    ontyping?: (typing: boolean) => void;
  }

  const { onname, ontyping }: Props = $props();

  let typing = $state(false);
  /** The name while it is being saved. */
  let saving = $state<string | null>(null);
  let button = $state<HTMLElement>();

  onDestroy(() => {
    if (typing) ontyping?.(false);
  });

  function setTyping(now: boolean) {
    typing = now;
    ontyping?.(now);
  }

  async function leave() {
    setTyping(false);
    await tick();
    button?.focus();
  }

  async function choose(name: string) {
    saving = name;
    await leave();
    await onname(name);
    saving = null;
    await restoreFocus();
  }

  /** The field stays open while another window has the focus. */
  function onFocusOut({ target }: FocusEvent) {
    if (!(target instanceof HTMLInputElement)) return;
    queueMicrotask(() => typing && document.activeElement !== target && setTyping(false));
  }
</script>

<!-- A button that turns into a field for a name. -->
<div class="add" onfocusout={onFocusOut}>
  {#if typing}
    <NameField
      label={t('organise.name')}
      onchoose={(name) => void choose(name)}
      onleave={() => void leave()}
    />
  {:else}
    <button
      bind:this={button}
      data-testid="face-add-name"
      dir="auto"
      aria-disabled={saving !== null}
      onclick={() => saving === null && setTyping(true)}>{saving ?? t('people.name.add')}</button
    >
  {/if}
</div>

<style>
  .add {
    min-width: 0;
  }

  button {
    display: block;
    width: 100%;
    min-height: 36px;
    padding: 0 var(--space-2);
    overflow: hidden;
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-control);
    color: var(--accent);
    font-weight: 500;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  button:hover {
    background: var(--hover);
  }

  .add :global(.input) {
    min-height: 36px;
  }

  /* The options stay on the screen in the last column. */
  .add :global(.floats ul[role='listbox']) {
    max-width: 100%;
    text-align: start;
  }

  @media (pointer: coarse) {
    button,
    .add :global(.input),
    .add :global(li[role='option']) {
      min-height: 44px;
    }
  }
</style>

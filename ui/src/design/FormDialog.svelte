<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte';
  import { getConnection, getNotices } from '../app/parts';
  import { t } from '../i18n/i18n';
  import { AsyncAction } from './async-action.svelte';
  import Dialog from './Dialog.svelte';

  interface Props {
    /** The prefix of its `data-testid`s. */
    name: string;
    /** The `data-testid` of the dialog itself. */
    testid?: string;
    title: string;
    wide?: boolean;
    /** The text of the submit button, and its text while the action runs. */
    go: string;
    going?: string;
    /** The text of the button that closes the dialog, if "Cancel" would mislead. */
    decline?: string;
    disabled?: boolean;
    /** Called before `act`. Returns false if the input has to be corrected first. */
    ready?: () => boolean;
    /** The action. The dialog closes after it succeeds. */
    act: () => Promise<void>;
    /** Converts an error of `act` to a message. The dialog stays open for another try. */
    why: (error: unknown) => string;
    onclose: () => void;
    /** Whether the hint is an error message. */
    wrong?: boolean;
    /** Shown below the fields. They refer to it as `NAME-hint`. */
    hint?: Snippet;
    /** Another action, at the opposite end of the button row. */
    other?: Snippet;
    children: Snippet;
  }

  const {
    name,
    testid = `${name}-dialog`,
    title,
    wide = false,
    go,
    going = go,
    decline,
    disabled,
    ready = () => true,
    act,
    why,
    onclose,
    wrong = false,
    hint,
    other,
    children,
  }: Props = $props();

  const connection = getConnection();
  const notices = getNotices();
  const acting = new AsyncAction();
  let form: HTMLFormElement;
  let closed = false;
  const isUnstoppable = $derived(acting.busy && connection.ledger?.changing);

  onDestroy(() => (closed = true));

  /** Like a click on the submit button. */
  export function submit(): void {
    form.requestSubmit();
  }

  /** Runs another action. The dialog closes after it succeeds. */
  export async function run(what: () => Promise<void>): Promise<void> {
    const done = await acting.run(what, why);
    if (done && !closed) onclose();
    // The dialog was closed in the meantime, so a notice shows the error.
    if (closed && acting.fault) notices.notify(acting.fault);
  }

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    if (!acting.busy && !disabled && ready()) void run(act);
  }
</script>

<!-- A dialog with a small form, its validation messages and its errors. -->
<Dialog {testid} {title} {wide} {onclose}>
  <form bind:this={form} novalidate aria-busy={acting.busy} {onsubmit}>
    {@render children()}
    {#if hint}
      <p id="{name}-hint" class="hint" class:fault={wrong} role="status" data-testid="{name}-hint">
        {@render hint()}
      </p>
    {/if}
    <div class="end">
      <!-- It stays in view with the buttons while a tall dialog scrolls. -->
      {#if acting.fault}<p class="fault" role="alert" data-testid="{name}-fault">{acting.fault}</p>{/if}
      {#if other}<div class="other">{@render other()}</div>{/if}
      <button class="button" type="button" onclick={onclose}
        >{isUnstoppable ? t('app.close') : (decline ?? t('ask.cancel'))}</button
      >
      <button class="button primary" data-testid="{name}-go" disabled={acting.busy || disabled}>
        {acting.busy ? going : go}
      </button>
    </div>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  p {
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .end > .fault {
    flex-basis: 100%;
  }

  .other {
    margin-inline-end: auto;
  }

  .hint {
    min-height: 1.45em;
    color: var(--ink-soft);
  }

  .hint.fault {
    color: var(--danger);
  }
</style>

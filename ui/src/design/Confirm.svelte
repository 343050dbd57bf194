<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getConnection } from '../app/parts';
  import { t } from '../i18n/i18n';
  import { AsyncAction } from './async-action.svelte';
  import Dialog from './Dialog.svelte';

  interface Props {
    testid: string;
    title: string;
    /** The text of the confirm button, and its text while the action runs. */
    go: string;
    going?: string;
    /** The action. The dialog closes after it succeeds. */
    act: () => Promise<void>;
    /** Converts an error of `act` to a message. The dialog stays open for another try. */
    why: (error: unknown) => string;
    onclose: () => void;
    /** A description of the consequences. */
    children: Snippet;
  }

  const { testid, title, go, going = go, act, why, onclose, children }: Props = $props();

  const connection = getConnection();
  const acting = new AsyncAction();
  const isUnstoppable = $derived(acting.busy && connection.ledger?.changing);

  async function confirm() {
    if (await acting.run(act, why)) onclose();
  }
</script>

<!-- Asks for confirmation before something is removed, runs the action and shows errors. -->
<Dialog {testid} {title} {onclose}>
  <div class="meaning">{@render children()}</div>
  {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
  <div class="end">
    <button class="button" onclick={onclose}>{t(isUnstoppable ? 'app.close' : 'ask.cancel')}</button>
    <button class="button danger" data-testid="{testid}-go" disabled={acting.busy} onclick={confirm}>
      {acting.busy ? going : go}
    </button>
  </div>
</Dialog>

<style>
  .meaning {
    display: grid;
    gap: var(--space-2);
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .fault {
    margin-top: var(--space-3);
  }
</style>

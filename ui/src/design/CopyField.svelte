<script lang="ts">
  import { onMount } from 'svelte';
  import { commandKey } from '../commands/key-labels';
  import { t } from '../i18n/i18n';
  import Icon from './Icon.svelte';

  interface Props {
    /** The prefix of its `data-testid`s. */
    name: string;
    label: string;
    text: string;
    rows?: number;
    /** Whether the button gets the focus when it appears. */
    focused?: boolean;
  }

  const { name, label, text, rows = 1, focused = false }: Props = $props();

  const COPIED_MS = 2500;

  let copied = $state<'not yet' | 'yes' | 'failed'>('not yet');
  let field: HTMLTextAreaElement;
  let button: HTMLButtonElement;
  let forgetting: ReturnType<typeof setTimeout> | undefined;

  onMount(() => {
    if (focused) button.focus();
    return () => clearTimeout(forgetting);
  });

  async function copy() {
    copied = (await copyText()) ? 'yes' : 'failed';
    if (copied === 'failed') field.select();
    clearTimeout(forgetting);
    forgetting = setTimeout(() => (copied = 'not yet'), COPIED_MS);
  }

  /** The clipboard API needs a secure page, which is rare in a home network. */
  async function copyText(): Promise<boolean> {
    try {
      await navigator.clipboard.writeText(text);
      return true;
    } catch {
      field.select();
      const done = document.execCommand('copy');
      if (done) button.focus();
      return done;
    }
  }
</script>

<!-- A text with a copy button. -->
<div>
  <textarea
    bind:this={field}
    class="input"
    {rows}
    readonly
    spellcheck="false"
    dir="ltr"
    data-testid="{name}-text"
    aria-label={label}
    value={text}
    onfocus={(event) => event.currentTarget.select()}></textarea>
  <button bind:this={button} class="button" type="button" data-testid="{name}-copy" onclick={copy}>
    <Icon name={copied === 'yes' ? 'check' : 'copy'} size={18} />
    <span aria-live="polite">
      {t(copied === 'yes' ? 'invite.copied' : copied === 'failed' ? 'invite.copy.failed' : 'invite.copy', {
        key: commandKey(),
      })}
    </span>
  </button>
</div>

<style>
  div {
    display: grid;
    justify-items: start;
    gap: var(--space-3);
    width: 100%;
  }

  textarea {
    padding: var(--space-2) var(--space-3);
    background: var(--paper-sunken);
    font-family: var(--font-fixed);
    font-size: 13px;
    line-height: 1.5;
    resize: none;
    overflow-wrap: anywhere;
    word-break: break-all;
    user-select: text;
  }
</style>

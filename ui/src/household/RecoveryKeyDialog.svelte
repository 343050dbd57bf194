<script lang="ts">
  import { getConnection, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { RecoveryKey } from '../backend/types';
  import CopyField from '../design/CopyField.svelte';
  import Dialog from '../design/Dialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { pictureUrl } from './invitation';
  import { fileName, grouped } from './recovery-key';

  interface Props {
    household: string;
    /** Shows the next key, which replaces the current one once it is saved. */
    replaces?: boolean;
    /** Called when the key is in a file. */
    onsaved?: () => void;
    onclose: () => void;
  }

  const { household, replaces = false, onsaved, onclose }: Props = $props();

  const { backend } = getConnection();
  const notices = getNotices();
  const { desktop } = backend;

  let key = $state.raw<RecoveryKey | null>(null);
  let busy = $state(false);
  let fault = $state<string | null>(null);
  let saved = $state<string | null>(null);
  let isKept = $state(false);

  async function replace() {
    if (!desktop || !key) return;
    busy = true;
    fault = null;
    try {
      const { state } = await desktop.replaceRecoveryKey(key.recovery_key);
      if (state === 'pending') notices.notify(t('theft.key.pending'));
      onclose();
    } catch (error) {
      // The next attempt may offer another key, which has to be saved again.
      [key, saved, isKept] = [null, null, false];
      fault = texts.capitalised(messageOf(error));
    } finally {
      busy = false;
    }
  }

  async function show() {
    busy = true;
    fault = null;
    try {
      key = await (replaces && desktop ? desktop.nextRecoveryKey() : backend.recoveryKey());
    } catch (error) {
      fault = t('key.failed', { reason: messageOf(error) });
    } finally {
      busy = false;
    }
  }

  async function save() {
    if (!desktop) return;
    busy = true;
    fault = null;
    try {
      const path = await desktop.chooseSave(t('key.save.title'), fileName(t('key.file'), household));
      if (path === null) return;
      await desktop.saveRecoveryKey(path, replaces);
      saved = path;
      onsaved?.();
    } catch (error) {
      fault = t('key.save.failed', { reason: messageOf(error) });
    } finally {
      busy = false;
    }
  }
</script>

<Dialog
  testid="key-dialog"
  title={t(replaces ? 'theft.key.title' : 'key.title')}
  {onclose}
  wide={key !== null}
>
  {#if key}
    <div class="sheet-of-paper">
      <p class="only-paper household" dir="auto">{household}</p>
      <p class="only-paper">{t('key.paper')}</p>
      <div class="shown">
        <p class="key" data-testid="recovery-key" data-key={key.recovery_key} translate="no">
          {#each grouped(key.recovery_key) as group, place (place)}<span>{group}</span>{/each}
        </p>
        <img src={pictureUrl(key.qr)} alt={t('key.qr')} width="196" height="196" />
      </div>
    </div>
    <p class="lead">{t('key.keep')}</p>
    {#if saved}
      <p class="saved" role="status" data-testid="key-saved">
        {t('key.saved', { file: texts.isolated(saved) })}
      </p>
    {/if}
    {#if replaces}
      <label class="choice">
        <input type="checkbox" data-testid="key-kept" bind:checked={isKept} />
        <span>{t('theft.key.kept')}<small>{t('theft.key.kept.hint')}</small></span>
      </label>
    {/if}
    {#if fault}<p class="fault" role="alert">{fault}</p>{/if}
    <div class="end">
      <button class="button" data-testid="key-print" onclick={() => window.print()}>
        <Icon name="print" size={18} />
        {t('key.print')}
      </button>
      <button class="button" data-testid="key-save" disabled={busy} onclick={save}>
        <Icon name="import" size={18} />
        {t('key.save')}
      </button>
      {#if replaces}
        <button class="button primary" data-testid="key-replace" disabled={busy || !isKept} onclick={replace}>
          {t('theft.key.use')}
        </button>
      {:else}
        <button class="button primary" onclick={onclose}>{t('app.close')}</button>
      {/if}
    </div>
  {:else}
    <ul>
      <li>{t('key.why.back')}</li>
      <li>{t('key.why.read')}</li>
      <li>{t('key.why.where')}</li>
    </ul>
    {#if !desktop}
      <div class="elsewhere">
        <p>{t('key.elsewhere')}</p>
        <CopyField
          name="key-command"
          label={t('command.to.run')}
          text="kinfolio recovery-key{replaces ? ' --replace' : ''}"
        />
      </div>
    {/if}
    {#if fault}<p class="fault" role="alert" data-testid="key-fault">{fault}</p>{/if}
    <div class="end">
      {#if desktop}
        <button class="button" onclick={onclose}>{t('ask.cancel')}</button>
        <button class="button primary" data-testid="key-show" disabled={busy} onclick={show}>
          {t('key.show')}
        </button>
      {:else}
        <button class="button primary" onclick={onclose}>{t('app.close')}</button>
      {/if}
    </div>
  {/if}
</Dialog>

<style>
  ul {
    display: grid;
    gap: var(--space-3);
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .elsewhere {
    display: grid;
    gap: var(--space-3);
    margin-top: var(--space-4);
    text-wrap: pretty;
  }

  .shown {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-5);
  }

  .key {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-4);
    padding: var(--space-4);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    font-family: var(--font-fixed);
    font-size: var(--text-large);
    user-select: text;
  }

  .only-paper {
    display: none;
  }

  /* White in dark mode too: a camera needs the white border. */
  img {
    display: block;
    padding: var(--space-2);
    border-radius: var(--radius-control);
    border: 1px solid var(--line);
    background: #fff;
  }

  .lead,
  .saved {
    margin-top: var(--space-4);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .saved {
    color: var(--good);
  }

  .choice,
  .fault {
    margin-top: var(--space-3);
  }

  @media (max-width: 620px) {
    .shown {
      grid-template-columns: 1fr;
      justify-items: center;
    }
  }

  /* Print only the key and its description. */
  @media print {
    :global(body *) {
      visibility: hidden;
    }

    .sheet-of-paper {
      position: fixed;
      inset: 0;
      background: #fff;
      color: #000;
    }

    .sheet-of-paper,
    .sheet-of-paper :global(*) {
      visibility: visible;
    }

    .shown {
      max-width: 16cm;
    }

    .only-paper {
      display: block;
      margin-bottom: 12pt;
    }

    .household {
      font-size: 20pt;
      font-weight: 600;
    }

    .key {
      border: 1px solid #000;
      background: none;
    }
  }
</style>

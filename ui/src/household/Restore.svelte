<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { getConnection, getHousehold } from '../app/parts';
  import { codeOf, messageOf } from '../backend/backend';
  import type { Restored, RestoreProgress } from '../backend/types';
  import IndefiniteProgress from '../design/IndefiniteProgress.svelte';
  import { t, texts } from '../i18n/i18n';
  import { isTooLong } from './device';
  import DeviceField from './DeviceField.svelte';
  import { LocationForm } from './location.svelte';
  import LocationFields from './LocationFields.svelte';
  import { KEY_FILE_BYTES_MAX, keyFileText, looksLikeKey, pastedKey } from './recovery-key';

  interface Props {
    device: string;
    busy: boolean;
    onrestored: (restored: Restored, isReadOnly: boolean) => void;
  }

  let { device = $bindable(), busy = $bindable(), onrestored }: Props = $props();

  const connection = getConnection();
  const household = getHousehold();
  const id = $props.id();
  const LOOK_MS = 500;
  const USES = ['family', 'spare'] as const;

  type At = 'bucket' | 'key' | 'device';
  const ABOUT_KEY = ['bad_key', 'wrong_key', 'key_replaced'];
  const ABOUT_NAME = ['bad_name', 'name_taken'];

  let form = $state(new LocationForm());
  let key = $state('');
  /** Nothing is chosen at first: a spare PC that goes on as the family's PC takes the place of the real one. */
  let use = $state<(typeof USES)[number]>();
  let fault = $state<{ at: At; message: string } | null>(null);
  let progress = $state.raw<RestoreProgress | null>(null);
  /** Whether an earlier page started this restore. This page then has to read the result. */
  let taken = $state(false);
  let stopping = $state(false);
  let backupField = $state<LocationFields>();
  let keyField = $state<HTMLTextAreaElement>();
  let deviceField = $state<DeviceField>();

  const complete = $derived(
    [form.name, key, device].every((one) => one.trim() !== '') && !isTooLong(device) && use !== undefined,
  );

  // An error is about the place that was entered then.
  $effect(() => {
    void form.value;
    fault = null;
  });

  onMount(() => {
    backupField?.focus();
    void look();
    const looking = setInterval(() => {
      if (busy) void look();
    }, LOOK_MS);
    return () => clearInterval(looking);
  });

  async function look() {
    try {
      const now = await connection.backend.welcome.restoring();
      if (now.running) {
        progress = now;
        taken ||= !busy;
        busy = true;
      } else if (taken) {
        taken = false;
        busy = false;
        await connection.check();
      }
    } catch {
      // The library is open now and reports its own status.
      if (taken) await connection.check();
    }
  }

  async function restore(event: SubmitEvent) {
    event.preventDefault();
    if (!complete || busy) return;
    fault = null;
    const recovery_key = pastedKey(key);
    if (!looksLikeKey(recovery_key)) {
      void fail('key', t('restore.wrong.beginning'));
      return;
    }
    busy = true;
    progress = null;
    stopping = false;
    try {
      const source = {
        ...form.value,
        recovery_key,
        device: device.trim(),
        read_only: use === 'spare',
        ask_for_folders: true,
      };
      onrestored(await connection.backend.welcome.restoreHousehold(source), source.read_only);
    } catch (error) {
      const code = codeOf(error);
      busy = false;
      const at = ABOUT_KEY.includes(code) ? 'key' : ABOUT_NAME.includes(code) ? 'device' : 'bucket';
      void fail(at, why(error));
    } finally {
      busy = false;
    }
  }

  async function stop() {
    stopping = true;
    try {
      await connection.backend.welcome.stopRestoring();
    } catch (error) {
      stopping = false;
      void fail('bucket', t('restore.failed', { reason: messageOf(error) }));
    }
  }

  async function read(event: Event & { currentTarget: HTMLInputElement }) {
    const { currentTarget: chooser } = event;
    const [file] = chooser.files ?? [];
    if (!file) return;
    fault = null;
    if (file.size > KEY_FILE_BYTES_MAX) void fail('key', t('restore.wrong.file'));
    else
      try {
        key = keyFileText(new Uint8Array(await file.arrayBuffer()));
      } catch (error) {
        void fail('key', t('restore.failed', { reason: messageOf(error) }));
      }
    chooser.value = '';
  }

  function why(error: unknown): string {
    const known = texts.errorIn(['restore', 'name'], codeOf(error)) ?? form.why(error);
    return known ?? t('restore.failed', { reason: messageOf(error) });
  }

  async function fail(at: At, message: string) {
    fault = { at, message };
    // The fields reappear once the restore has stopped.
    await tick();
    ({ bucket: backupField, key: keyField, device: deviceField })[at]?.focus();
  }

  function told(now: RestoreProgress | null): string {
    return now?.blocks ? t('restore.blocks', { count: now.blocks }) : t('restore.opening');
  }
</script>

<form class="sheet" onsubmit={restore} aria-busy={busy}>
  {#if busy}
    <div class="progress" data-testid="restore-progress">
      <IndefiniteProgress label={t('restore.going')} />
      <p role="status">{told(progress)}</p>
      <button class="button" type="button" data-testid="restore-stop" disabled={stopping} onclick={stop}>
        {t(stopping ? 'restore.stopping' : 'restore.stop')}
      </button>
    </div>
  {:else}
    <LocationFields
      bind:this={backupField}
      bind:form
      token={household.token}
      restoring
      fault={fault?.at === 'bucket' ? fault.message : null}
      testid="restore-fault"
    />
    <label class="field">
      <span>{t('key.title')}</span>
      <textarea
        bind:this={keyField}
        bind:value={key}
        class="input"
        name="key"
        rows="3"
        placeholder="kinfolio-key1…"
        maxlength="5000"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        aria-invalid={fault?.at === 'key'}
        aria-describedby="{id}-key"
        required
        oninput={() => (fault = null)}></textarea>
    </label>
    <div class="beneath row" id="{id}-key">
      {#if fault?.at === 'key'}
        <span class="fault" role="alert" data-testid="restore-fault">{fault.message}</span>
      {:else}
        <span>{t('restore.key.how')}</span>
      {/if}
      <label class="file">
        {t('restore.key.file')}
        <input class="visually-hidden" type="file" name="key-file" accept=".txt,text/plain" onchange={read} />
      </label>
    </div>
    <DeviceField
      bind:this={deviceField}
      bind:device
      fault={fault?.at === 'device' ? fault.message : null}
      testid="restore-fault"
    />
    <div class="uses" role="radiogroup" aria-labelledby="{id}-use">
      <span id="{id}-use">{t('restore.use')}</span>
      {#each USES as value (value)}
        <label class="choice">
          <input type="radio" name="use" {value} data-testid="restore-{value}" required bind:group={use} />
          <span>{t(`restore.use.${value}`)}<small>{t(`restore.use.${value}.hint`)}</small></span>
        </label>
      {/each}
    </div>
    <button class="button primary" type="submit" disabled={!complete}>{t('restore.go')}</button>
  {/if}
</form>

<style>
  textarea {
    padding: var(--space-2) var(--space-3);
    font-family: var(--font-fixed);
    font-size: 13px;
    line-height: 1.5;
    resize: none;
    overflow-wrap: anywhere;
    word-break: break-all;
  }

  .row {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: var(--space-4);
  }

  .file {
    flex: none;
    border-radius: 4px;
    color: var(--accent);
    font-weight: 500;
  }

  .file:hover {
    text-decoration: underline;
  }

  .file:has(:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }

  .uses {
    display: grid;
    gap: var(--space-2);
  }

  .uses > span {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 500;
  }

  .progress {
    display: grid;
    gap: var(--space-3);
    margin-top: var(--space-1);
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
    text-align: center;
  }

  .progress .button {
    justify-self: center;
    color: var(--ink);
  }
</style>

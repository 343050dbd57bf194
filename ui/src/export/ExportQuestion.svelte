<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getApp } from '../app.svelte';
  import type { ExportJob, FileFormat } from '../backend/types';
  import CopyField from '../design/CopyField.svelte';
  import Dialog from '../design/Dialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import type { Subject } from '../selection/actions.svelte';
  import { exportCommand } from './command';
  import { DOWNLOADS_MAX, FILINGS, type Filing } from './export.svelte';
  import ShareForm from './ShareForm.svelte';

  interface Props {
    subject: Subject;
    /** Whether to offer JPEG copies instead of originals. */
    sharing: boolean;
  }

  const { subject, sharing }: Props = $props();
  const app = getApp();
  const { actions, backend, exports } = app;
  const { desktop } = backend;

  let filing = $state<Filing>('plain');
  let sidecars = $state(false);
  let adobeNames = $state(false);
  let embed = $state(false);
  let originals = $state(false);
  let listed = $state(false);
  let tooMany = $state(false);
  const leaving = new AbortController();

  const job = $derived(exports.job);
  const leftOut = $derived('except' in subject.which && (subject.which.except?.length ?? 0) > 0);
  const share = $derived(job && job.found > 0 ? job.processed / job.found : 0);

  onDestroy(() => leaving.abort());

  function close() {
    exports.forget();
    actions.dismiss();
  }

  async function go(files: FileFormat) {
    actions.settle();
    if (!desktop) return downloadAll(files);
    const to = await desktop.chooseFolder(t('export.folder'));
    const details = { sidecars, adobe_names: sidecars && adobeNames, embed, files };
    if (to !== null) await exports.start(subject.which, to, filing, details);
  }

  async function saveList() {
    listed = await exports.saveList(subject.which, t('export.list.title'), t('export.list.file'));
  }

  async function downloadAll(files: FileFormat) {
    const ids = await exports.named(subject.which, leaving.signal);
    tooMany = ids === null;
    if (!ids || ids.length === 0) return;
    // The downloads continue after the dialog is closed.
    const done = await exports.download(ids, files, app.ledger);
    if (done.state === 'done' && done.failed_count === 0) {
      if (leaving.signal.aborted) exports.forget();
      else close();
    } else if (leaving.signal.aborted) tell(done);
  }

  /** Shows errors in a notice if the dialog is closed. */
  function tell({ error, failed_count: count }: ExportJob) {
    if (!error && count === 0) return;
    const text = error ? t('export.failed', { reason: error }) : t('export.missing.said', { count });
    app.notify(text, 'warning', { label: t('export.show'), run: () => actions.ask('export', subject) });
  }
</script>

<Dialog
  testid="ask-export"
  title={t(sharing ? 'ask.share' : 'ask.export', { count: subject.count })}
  onclose={close}
>
  {#if job}
    <div role="status" data-testid="export-state" data-state={job.state}>
      {#if job.state === 'running'}
        <p>{t('export.running', { processed: job.processed, found: job.found })}</p>
        <progress value={share} aria-label={t('export.progress')}></progress>
        <p class="soft" dir="auto">{job.current ?? ''}</p>
      {:else}
        <p class="sum">
          <Icon name={job.failed_count > 0 || job.error ? 'warning' : 'check'} />{t(
            desktop ? 'export.done' : 'export.done.browser',
            { count: job.exported },
          )}
        </p>
        {#if job.edited}<p>{t('export.edited', { count: job.edited })}</p>{/if}
        {#if job.present > 0}<p>{t('export.present', { count: job.present })}</p>{/if}
        {#if job.sidecars_left > 0}<p>{t('export.sidecars.left', { count: job.sidecars_left })}</p>{/if}
        {#if job.not_embedded}<p>{t('export.embed.not', { count: job.not_embedded })}</p>{/if}
        {#if job.sidecars_damaged}
          <p>{t('export.sidecars.damaged', { count: job.sidecars_damaged })}</p>
        {/if}
        {#if job.state === 'cancelled'}<p>{t('export.cancelled')}</p>{/if}
        {#if job.error}<p class="fault">
            {t('export.failed', { reason: texts.problem(job.code ?? '', null, job.error) })}
          </p>{/if}
        <p class="soft" dir="auto">{job.to}</p>
      {/if}
    </div>
    {#if job.failed_count > 0}
      <p class="fault">{t('export.missing', { count: job.failed_count })}</p>
      <ul>
        {#each job.failed.slice(0, 50) as { id, name, reason, code } (id)}
          <li data-testid="export-failed">
            <strong dir="auto">{name}</strong><span>{texts.problem(code ?? '', null, reason)}</span>
          </li>
        {/each}
      </ul>
    {/if}
    <div class="end">
      {#if job.state === 'running'}
        <button class="button" data-testid="export-cancel" onclick={() => void exports.cancel()}>
          {t('ask.cancel')}
        </button>
        <button class="button primary" onclick={() => actions.dismiss()}>{t('export.background')}</button>
      {:else}
        <button class="button primary" data-testid="export-close" onclick={close}>{t('app.close')}</button>
      {/if}
    </div>
  {:else if sharing}
    <ShareForm {subject} onsave={(files) => void go(files)} />
    {#if tooMany}
      <p class="fault many" role="alert">{t('share.many', { max: texts.number(DOWNLOADS_MAX) })}</p>
    {/if}
    {#if exports.fault}<p class="fault" role="alert">{t('export.failed', { reason: exports.fault })}</p>{/if}
  {:else}
    <form
      onsubmit={(event) => {
        event.preventDefault();
        void go({ format: originals ? 'originals' : 'shown' });
      }}
    >
      <p class="soft">{t(desktop ? 'export.lead' : 'export.lead.browser')}</p>
      {#if desktop}
        <fieldset>
          <legend>{t('export.filing')}</legend>
          {#each Object.keys(FILINGS) as Filing[] as name (name)}
            <label class="choice">
              <input type="radio" name="filing" value={name} bind:group={filing} />
              <span>{t(`export.filing.${name}`)}</span>
            </label>
          {/each}
        </fieldset>
        <label class="choice">
          <input type="checkbox" data-testid="export-sidecars" bind:checked={sidecars} />
          <span>{t('export.sidecars')}<small>{t('export.sidecars.hint')}</small></span>
        </label>
        {#if sidecars}
          <label class="choice">
            <input type="checkbox" data-testid="export-adobe-names" bind:checked={adobeNames} />
            <span>{t('export.adobe')}<small>{t('export.adobe.hint')}</small></span>
          </label>
        {/if}
        <label class="choice">
          <input type="checkbox" data-testid="export-embed" bind:checked={embed} />
          <span>{t('export.embed')}<small>{t('export.embed.hint')}</small></span>
        </label>
      {/if}
      <label class="choice" class:many={!desktop}>
        <input type="checkbox" data-testid="export-originals" bind:checked={originals} />
        <span>{t('export.originals')}<small>{t('export.originals.hint')}</small></span>
      </label>
      {#if tooMany}
        <p class="fault many" role="alert">{t('export.many', { max: texts.number(DOWNLOADS_MAX) })}</p>
      {/if}
      {#if !desktop}
        <details open={tooMany} data-testid="export-elsewhere">
          <summary><Icon name="forward" size={14} />{t('export.elsewhere')}</summary>
          <p class="soft">{t('export.elsewhere.how')}</p>
          <CopyField
            name="export-command"
            label={t('command.to.run')}
            text={exportCommand(subject.which)}
            rows={2}
          />
          {#if leftOut}<p class="soft">{t('export.elsewhere.all')}</p>{/if}
        </details>
      {/if}
      {#if exports.fault}
        <p class="fault" role="alert">{t('export.failed', { reason: exports.fault })}</p>
      {/if}
      {#if listed}<p class="soft" role="status">{t('export.list.done')}</p>{/if}
      <div class="end">
        <button class="button" type="button" data-testid="export-list" onclick={() => void saveList()}>
          {t('export.list')}
        </button>
        <button class="button" type="button" onclick={close}>{t('ask.cancel')}</button>
        <button class="button primary" data-testid="ask-go">
          {t(desktop ? 'export.choose' : 'export.download')}
        </button>
      </div>
    </form>
  {/if}
</Dialog>

<style>
  .soft {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .sum {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    font-weight: 600;
  }

  details {
    margin-block: var(--space-4);
  }

  summary {
    border-radius: 4px;
  }

  details > :global(* + *) {
    margin-top: var(--space-3);
  }

  .many {
    margin-top: var(--space-3);
  }

  fieldset {
    display: grid;
    gap: var(--space-2);
    margin: var(--space-4) 0;
    padding: 0;
    border: 0;
  }

  legend {
    margin-bottom: var(--space-2);
    padding: 0;
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 500;
  }

  progress {
    width: 100%;
    height: 6px;
    margin: var(--space-2) 0;
    accent-color: var(--accent);
  }

  ul {
    max-height: 180px;
    margin-top: var(--space-2);
    overflow: auto;
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
  }

  li {
    padding: var(--space-2) var(--space-3);
    overflow-wrap: anywhere;
  }

  li span {
    display: block;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  form .end {
    margin-top: var(--space-5);
  }
</style>

<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getBrowsing, getConnection, getEditing, getExports, getNotices } from '../app/parts';
  import type { FileFormat } from '../backend/types';
  import Dialog from '../design/Dialog.svelte';
  import { t } from '../i18n/i18n';
  import type { Subject } from '../selection/actions.svelte';
  import { FILINGS, type Filing } from './export.svelte';
  import ExportProgress from './ExportProgress.svelte';
  import ShareForm from './ShareForm.svelte';

  interface Props {
    subject: Subject;
    /** Whether to offer JPEG copies instead of originals. */
    sharing: boolean;
  }

  const { subject, sharing }: Props = $props();
  const { backend } = getConnection();
  const notices = getNotices();
  const { search, navigation } = getBrowsing();
  const { actions } = getEditing();
  const exports = getExports();
  const { desktop } = backend;

  let filing = $state<Filing>('plain');
  let sidecars = $state(false);
  let adobeNames = $state(false);
  let embed = $state(false);
  let originals = $state(false);
  let listed = $state(false);
  let preparing = $state(false);
  const leaving = new AbortController();

  const job = $derived(exports.job);
  const page = $derived(search.active ? null : navigation.page);
  const album = $derived(page?.name === 'album' ? page.label : undefined);

  onDestroy(() => leaving.abort());

  function close() {
    exports.forget();
    actions.dismiss();
  }

  async function go(files: FileFormat) {
    actions.settle();
    if (!desktop) return download(files);
    const to = await desktop.chooseFolder(t('export.folder'));
    const details = {
      sidecars,
      adobe_names: sidecars && adobeNames,
      embed,
      album,
      files,
    };
    if (to !== null) await exports.start(subject.which, to, filing, details);
  }

  async function saveList() {
    listed = await exports.saveList(subject.which, t('export.list.title'), t('export.list.file'));
  }

  async function download(files: FileFormat) {
    if (preparing) return;
    preparing = true;
    const isStarted = await exports.download(subject.which, files, album ?? t('export.zip'), leaving.signal);
    preparing = false;
    if (!isStarted || leaving.signal.aborted) return;
    if (subject.count > 1) notices.notify(t('export.zip.started'), 'done');
    close();
  }
</script>

<Dialog
  testid="ask-export"
  low={sharing}
  title={t(sharing ? 'ask.share' : 'ask.export', { count: subject.count })}
  onclose={close}
>
  {#if job}
    <ExportProgress {job} onclose={close} />
  {:else if sharing}
    <ShareForm {subject} onsave={(files) => void go(files)} />
    {#if preparing}<p class="soft" role="status">{t('share.preparing')}</p>{/if}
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

  .many {
    margin-block: var(--space-3);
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

  form .end {
    margin-top: var(--space-5);
  }
</style>

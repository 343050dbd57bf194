<script lang="ts">
  import { getBrowsing, getConnection, getEditing, getExports } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Photo, VersionBody, VersionChoice } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Dialog from '../design/Dialog.svelte';
  import { download } from '../export/download';
  import ExportProgress from '../export/ExportProgress.svelte';
  import { t, texts } from '../i18n/i18n';
  import { pixels } from './facts';

  interface Props {
    photo: Photo;
    version: VersionBody;
    title: string;
    onclose: () => void;
  }

  const { photo, version, title, onclose }: Props = $props();
  const { backend, may } = getConnection();
  const { viewer } = getBrowsing();
  const { actions } = getEditing();
  const exports = getExports();
  const saving = new AsyncAction();

  let isExporting = $state(false);
  let hasPreview = $state(true);

  const mayChoose = $derived(!photo.trashed && may('POST /api/v1/photos/{id}/versions'));

  async function choose(choice: VersionChoice) {
    const { id } = version;
    // The question about links and the notice appear where the dialog was.
    onclose();
    if (await actions.chooseVersion(id, choice)) await viewer.load();
  }

  async function save() {
    if (!backend.desktop) return download(backend, version.id, new AbortController().signal);
    const to = await backend.desktop.chooseFolder(t('export.folder'));
    if (to !== null) isExporting = await exports.follow(backend.changedFiles.saveVersion(version.id, to));
  }

  function close() {
    exports.forget();
    onclose();
  }
</script>

<Dialog testid="version-dialog" {title} wide onclose={close}>
  {#if isExporting && exports.job}
    <ExportProgress job={exports.job} onclose={close} />
  {:else}
    {#if hasPreview}
      <img
        src={backend.thumbnailUrl(version.id, 1080)}
        alt={photo.name}
        onerror={() => (hasPreview = false)}
      />
    {/if}
    <p class="soft">
      {[version.width > 0 && pixels(version), texts.bytes(version.size)].filter(Boolean).join(' · ')}
    </p>
    {#if !version.available}<p data-testid="version-gone">{t('version.gone')}</p>{/if}
    {#if saving.fault ?? exports.fault}
      <p class="fault" role="alert">{t('export.failed', { reason: saving.fault ?? exports.fault ?? '' })}</p>
    {/if}
    <div class="end">
      {#if version.available}
        <button class="button" data-testid="version-save" onclick={() => void saving.run(save, messageOf)}>
          {t('version.save')}
        </button>
      {/if}
      {#if version.separable && mayChoose}
        <button class="button" data-testid="version-separate" onclick={() => void choose('separate')}>
          {t('version.separate')}
        </button>
      {/if}
      {#if version.available && !version.shown && mayChoose}
        <button class="button primary" data-testid="version-use" onclick={() => void choose('use')}>
          {t('version.use')}
        </button>
      {/if}
    </div>
  {/if}
</Dialog>

<style>
  img {
    width: 100%;
    height: min(50vh, 420px);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    object-fit: contain;
  }

  .soft {
    color: var(--ink-soft);
  }

  .end {
    flex-wrap: wrap;
  }
</style>

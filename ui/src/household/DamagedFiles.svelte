<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getExports } from '../app/parts';
  import { messageOf, type Desktop } from '../backend/backend';
  import { Live } from '../backend/live.svelte';
  import type { DamagedFolder } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Dialog from '../design/Dialog.svelte';
  import ExportProgress from '../export/ExportProgress.svelte';
  import { t, texts } from '../i18n/i18n';
  import Attention from './Attention.svelte';

  const connection = getConnection();
  const { changedFiles, desktop } = connection.backend;
  const exports = getExports();
  const folders = new Live(connection, changedFiles.damaged);
  const answering = new AsyncAction();

  /** Most files that are named for one folder. */
  const NAMES_MAX = 3;

  let isExporting = $state(false);

  const fault = $derived(answering.fault ?? exports.fault ?? folders.fault);

  onMount(() => folders.follow());

  function describe({ path, files, names, good, lost, stopped }: DamagedFolder): string {
    const named = names.slice(0, NAMES_MAX).map((name) => texts.isolated(name));
    const list = texts.list(named, 'conjunction');
    return [
      t('damage.files', { count: files, folder: texts.isolated(path) }),
      named.length > 0 && t(files > named.length ? 'damage.names.some' : 'damage.names', { list }),
      lost > 0 ? t('damage.lost', { count: lost }) : t('damage.kept', { count: files }),
      stopped && t('damage.stopped'),
      !desktop && good > 0 && t('damage.there'),
    ]
      .filter(Boolean)
      .join(' ');
  }

  async function getBack({ path }: DamagedFolder, window: Desktop) {
    const to = await window.chooseFolder(t('damage.choose'));
    if (to !== null) isExporting = await exports.follow(changedFiles.getBack(path, to));
  }

  async function dismiss({ path }: DamagedFolder) {
    await changedFiles.dismissDamage(path);
    await Promise.all([folders.load(), connection.check()]);
  }

  function close() {
    exports.forget();
    isExporting = false;
  }
</script>

{#each folders.value ?? [] as folder (folder.path)}
  <Attention testid="damaged-files" count={folder.files} text={describe(folder)}>
    {#if connection.may('POST /api/v1/damaged-files/dismiss')}
      <button
        class="button"
        data-testid="damage-dismiss"
        disabled={answering.busy}
        onclick={() => answering.run(() => dismiss(folder), messageOf)}
        >{t(folder.stopped ? 'damage.follow' : 'damage.dismiss')}</button
      >
    {/if}
    {#if desktop && folder.good > 0}
      <button
        class="button primary"
        data-testid="damage-get-back"
        disabled={answering.busy}
        onclick={() => answering.run(() => getBack(folder, desktop), messageOf)}>{t('damage.back')}</button
      >
    {/if}
  </Attention>
{/each}
{#if fault}<p class="fault" role="alert">{fault}</p>{/if}

{#if isExporting && exports.job}
  <Dialog testid="damage-export" title={t('damage.back.title')} onclose={close}>
    <ExportProgress job={exports.job} onclose={close} />
  </Dialog>
{/if}

<script lang="ts">
  import { getConnection, getImports } from '../app/parts';
  import Dialog from '../design/Dialog.svelte';
  import { shownAddress } from '../household/location.svelte';
  import StartOverDialog from '../household/StartOverDialog.svelte';
  import { t } from '../i18n/i18n';
  import type { ImportQuestion } from './import.svelte';

  interface Props {
    question: ImportQuestion;
  }

  const { question }: Props = $props();

  const connection = getConnection();
  const imports = getImports();

  /** More would only be further disks that take turns, or copies of one. */
  const PATHS_MAX = 3;

  let startsOver = $state(false);

  const backups = $derived(question.room.backups ?? []);
  const isEncrypted = $derived(backups.every(({ encrypted }) => encrypted));
  /** Whether there are files that an import would take. */
  const hasMore = $derived(question.room.files > 0 || !question.room.complete);
  const isOwn = $derived.by(() => {
    const own = shownAddress(connection.ledger?.bucket?.bucket ?? '');
    return backups.every(({ path }) => path === own);
  });

  function close() {
    imports.withBackups = imports.withBackups.slice(1);
  }

  function importFiles() {
    void imports.startMeasured(question);
    close();
  }
</script>

<!-- Says what a backup is, instead of importing it. -->
{#if startsOver}
  <StartOverDialog onclose={close} />
{:else}
  <Dialog
    testid="backup-dropped"
    title={t(isEncrypted && hasMore ? 'dropped.title.among' : 'dropped.title')}
    onclose={close}
  >
    <div class="meaning">
      {#each backups.slice(0, PATHS_MAX) as { path } (path)}<p class="path">
          <bdi dir="ltr">{path}</bdi>
        </p>{/each}
      <p>{t(isEncrypted ? 'dropped.encrypted' : 'dropped.plain')}</p>
      <p>{t(isOwn ? 'dropped.own' : 'dropped.restore')}</p>
    </div>
    <div class="end">
      <button class="button" data-testid="backup-dropped-close" onclick={close}>
        {t(hasMore ? 'ask.cancel' : 'app.close')}
      </button>
      {#if !isOwn}
        <button class="button" data-testid="backup-dropped-start-over" onclick={() => (startsOver = true)}>
          {t('over.open')}
        </button>
      {/if}
      {#if hasMore}
        <button
          class="button"
          class:primary={isEncrypted}
          data-testid="backup-dropped-import"
          onclick={importFiles}
        >
          {t(isEncrypted ? 'dropped.import.others' : 'dropped.import.anyway')}
        </button>
      {/if}
    </div>
  </Dialog>
{/if}

<style>
  .meaning {
    display: grid;
    gap: var(--space-2);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .path {
    color: var(--ink);
  }
</style>

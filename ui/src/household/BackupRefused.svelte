<script lang="ts">
  import { getConnection, getHousehold } from '../app/parts';
  import type { BackupDisk, BackupState, HouseholdSettingsChange } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t } from '../i18n/i18n';
  import { diskName, isNewDisk } from './backup';
  import { whyNot } from './household-state.svelte';

  interface Props {
    bucket: BackupState;
    refused: NonNullable<BackupState['refused']>;
    /** Asks before originals are given up that only this disk has. */
    onreplace: (old: BackupDisk) => void;
  }

  const { bucket, refused, onreplace }: Props = $props();

  const { may } = getConnection();
  const household = getHousehold();
  const starting = new AsyncAction();

  let asking = $state(false);

  const disks = $derived(bucket.disks ?? []);
  const canAnswer = $derived(may('PATCH /api/v1/household'));
  /** Another household's backup is never overwritten. */
  const canStart = $derived(canAnswer && refused !== 'other_household');

  function start(change: HouseholdSettingsChange) {
    void starting.run(
      async () => {
        await household.settings.change(change);
        asking = false;
      },
      (error) => t('disk.failed', { reason: whyNot(error) }),
    );
  }

  function replace(old: BackupDisk | undefined) {
    if (old?.sole_originals) onreplace(old);
    else start({ replace_disk: old?.disk ?? 'old' });
  }
</script>

{#snippet replaces(old: BackupDisk | undefined, text: string)}
  <button class="button" data-testid="disk-replace" disabled={starting.busy} onclick={() => replace(old)}
    >{text}</button
  >
{/snippet}

<!-- Explains why nothing is backed up to the folder, and what to do. -->
<div class="refused">
  {#if isNewDisk(bucket)}
    <p role="alert" data-testid="disk-new">{t('disk.new')}</p>
    {#if canAnswer}
      <div class="ends">
        {#if disks.length > 1}
          {#each disks as old, at (at)}
            {@render replaces(old, t('disk.new.replaces.one', { disk: diskName(old) }))}
          {/each}
        {:else}
          {@render replaces(disks[0], t('disk.new.replaces'))}
        {/if}
        <button
          class="button"
          data-testid="disk-turns"
          disabled={starting.busy}
          onclick={() => start({ add_disk: true })}
        >
          {t('disk.new.turns')}
        </button>
      </div>
    {/if}
  {:else}
    <p role={bucket.disconnected ? undefined : 'alert'} data-testid="disk-refused">
      {t(`disk.refused.${refused}`)}
    </p>
    {#if canStart && !asking}
      <button class="button" data-testid="disk-add" onclick={() => (asking = true)}>{t('disk.add')}</button>
    {:else if canStart}
      <p>{t('disk.add.ask')}</p>
      <div class="ends">
        <button class="button" disabled={starting.busy} onclick={() => (asking = false)}
          >{t('ask.cancel')}</button
        >
        <button
          class="button primary"
          data-testid="disk-add-now"
          disabled={starting.busy}
          onclick={() => start({ add_disk: true })}
        >
          {t('disk.add.go')}
        </button>
      </div>
    {/if}
  {/if}
  {#if starting.fault}<p class="fault" role="alert">{starting.fault}</p>{/if}
</div>

<style>
  .refused {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: start;
    gap: var(--space-3);
    margin-bottom: var(--space-2);
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--danger-soft);
    text-wrap: pretty;
  }

  .ends {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>

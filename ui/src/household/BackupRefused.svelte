<script lang="ts">
  import { getApp } from '../app.svelte';
  import type { BucketState } from '../backend/types';
  import { t } from '../i18n/i18n';
  import { whyNot } from './household-state.svelte';

  interface Props {
    refused: NonNullable<BucketState['refused']>;
  }

  const { refused }: Props = $props();

  const { household } = getApp();

  let asking = $state(false);
  let busy = $state(false);
  let fault = $state<string | null>(null);

  /** Another household's backup is never overwritten. */
  const canStart = $derived(refused !== 'other_household');

  async function start() {
    busy = true;
    fault = null;
    try {
      await household.settings.change({ add_disk: true });
      asking = false;
    } catch (error) {
      fault = t('disk.failed', { reason: whyNot(error) });
    } finally {
      busy = false;
    }
  }
</script>

<!-- Explains why nothing is backed up to the folder, and what to do. -->
<div class="refused">
  <p role="alert" data-testid="disk-refused">{t(`disk.refused.${refused}`)}</p>
  {#if canStart && !asking}
    <button class="button" data-testid="disk-add" onclick={() => (asking = true)}>{t('disk.add')}</button>
  {:else if canStart}
    <p>{t('disk.add.ask')}</p>
    {#if fault}<p class="fault" role="alert">{fault}</p>{/if}
    <div class="ends">
      <button class="button" disabled={busy} onclick={() => (asking = false)}>{t('ask.cancel')}</button>
      <button class="button primary" data-testid="disk-add-now" disabled={busy} onclick={start}>
        {t('disk.add.go')}
      </button>
    </div>
  {/if}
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

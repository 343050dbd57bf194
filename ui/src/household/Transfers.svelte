<script lang="ts">
  import { getConnection } from '../app/parts';
  import type { TransfersChange } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t } from '../i18n/i18n';
  import { whyNot } from './household-state.svelte';
  import { limits, remaining, speed, type TransferState } from './transfers';

  const { transfers }: { transfers: TransferState } = $props();

  const { backend, status } = getConnection();
  const id = $props.id();
  const acting = new AsyncAction();

  const change = (update: TransfersChange) =>
    acting.run(async () => {
      await backend.changeTransfers(update);
      await status.refresh();
    }, whyNot);

  async function limit(select: HTMLSelectElement) {
    await change({ upload_limit: Number(select.value) });
    select.value = String(transfers.upload_limit);
  }
</script>

<section data-testid="transfers" aria-labelledby="{id}-title">
  <div>
    <h3 id="{id}-title">{t('transfers.title')}</h3>
    {#if transfers.paused}<p class="paused" role="status">{t('transfers.paused')}</p>
    {:else if !transfers.sending && !transfers.receiving}<p>{t('transfers.idle')}</p>{/if}
    {#each ['sending', 'receiving'] as const as way (way)}
      {@const flow = transfers[way]}
      {#if flow}<p data-testid="transfers-{way}">{t(`transfers.${way}`, { left: remaining(flow) })}</p>{/if}
    {/each}
    {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
  </div>
  <label>
    {t('transfers.limit')}
    <select class="input" value={transfers.upload_limit} onchange={(event) => limit(event.currentTarget)}>
      {#each limits(transfers.upload_limit) as value (value)}<option {value}
          >{value ? speed(value) : t('transfers.limit.none')}</option
        >{/each}
    </select>
  </label>
  <button class="button" data-testid="transfers-pause" onclick={() => change({ paused: !transfers.paused })}
    >{t(transfers.paused ? 'transfers.resume' : 'transfers.pause')}</button
  >
</section>

<style>
  section,
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3);
  }

  section {
    padding: var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
  }

  div {
    flex: 1 1 320px;
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }

  h3 {
    color: var(--ink);
    font-size: var(--text-body);
    font-weight: 600;
  }

  .paused {
    color: var(--accent);
  }

  select.input {
    width: auto;
    min-height: 36px;
  }
</style>

<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import { Live } from '../backend/live.svelte';
  import { t } from '../i18n/i18n';
  import ModelDownload from '../people/ModelDownload.svelte';
  import { timeLeft } from '../people/time-left';

  interface Props {
    /** Whether to offer a missing model. Beside results, that would be in the way. */
    offers?: boolean;
  }

  const { offers = false }: Props = $props();
  const connection = getConnection();
  const { search } = getBrowsing();
  const status = new Live(connection, connection.backend.people.recognition);

  const job = $derived(status.value?.jobs.find(({ job, enabled }) => job === 'scenes' && enabled));
  const download = $derived(status.value?.download);
  const { fault } = $derived(search.found.guesses);

  onMount(() => status.follow());
</script>

<!-- Why a description may find fewer photos than there are. -->
{#if job && download?.jobs.includes('scenes')}
  {#if offers}
    <div class="offer">
      <h3>{t('guesses.offer')}</h3>
      <ModelDownload {download} reload={() => status.load()} />
    </div>
  {/if}
{:else if job?.problem?.code === 'unusable'}
  <p data-testid="guesses-fault">{t('guesses.unusable')}</p>
{:else if fault}
  <p data-testid="guesses-fault">{t('guesses.failed', { reason: fault })}</p>
{:else if job && !job.problem && job.done < job.total}
  <p data-testid="guesses-progress">
    {t('guesses.progress', { done: job.done, total: job.total })}
    {timeLeft(job)}
  </p>
{/if}

<style>
  p {
    flex-basis: 100%;
    order: 1;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .offer {
    display: grid;
    gap: var(--space-1);
    width: min(440px, 100%);
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    background: var(--paper-raised);
    text-align: start;
  }

  h3 {
    color: var(--ink);
    font-size: var(--text-body);
    font-weight: 600;
  }
</style>

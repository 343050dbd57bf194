<script lang="ts">
  import type { JobStatus, RecognitionStatus } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import Progress from './Progress.svelte';
  import { timeLeft } from './time-left';

  interface Props {
    job: JobStatus;
    status: RecognitionStatus;
  }

  const { job, status }: Props = $props();

  const { done, total, problem, other_models: others } = $derived(job);
  const folder = $derived(texts.isolated(status.folder));
  const progress = $derived(t('recognition.progress', { done, total }));
  const isOffered = $derived(status.download?.jobs.includes(job.job) ?? false);
</script>

<!-- How far one kind of recognition is, and what keeps it from working. -->
<div class="state" data-testid="recognition-{job.job}-state" data-done={done} data-total={total}>
  {#if isOffered}
    <p data-testid="recognition-problem">{t('recognition.needs.download')}</p>
  {:else if problem}
    <p class:fault={problem.code === 'unusable'} data-testid="recognition-problem">
      {t(`recognition.${problem.code}`, { folder })}
    </p>
    <p>{t('recognition.others')}</p>
    {#if problem.detail}
      <details>
        <summary><Icon name="forward" size={14} />{t('recognition.details')}</summary>
        <p lang="en">{problem.detail}</p>
      </details>
    {/if}
  {/if}
  {#if done < total && (done > 0 || !problem)}
    <Progress label={progress} {done} {total} />
    {#if status.waiting_for && !problem}
      <p data-testid="recognition-waits">{t(`recognition.waits.${status.waiting_for}`)}</p>
    {:else if timeLeft(job)}
      <p data-testid="recognition-left">{timeLeft(job)}</p>
    {/if}
  {:else if done > 0}
    <p>{t('recognition.done', { count: total })}</p>
  {/if}
  {#if others.length > 0}
    {@const names = texts.list(others.map(texts.isolated), 'conjunction')}
    <p>{t('recognition.other.models', { count: others.length, names })}</p>
  {/if}
</div>

<style>
  .state {
    display: grid;
    gap: var(--space-1);
    color: var(--ink-soft);
    font-size: 13px;
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
    user-select: text;
  }

  summary {
    min-height: 24px;
  }

  @media (pointer: coarse) {
    summary {
      min-height: 44px;
    }
  }
</style>

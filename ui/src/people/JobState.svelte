<script lang="ts">
  import type { JobStatus, RecognitionStatus } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    job: JobStatus;
    status: RecognitionStatus;
  }

  const { job, status }: Props = $props();

  const { done, total, problem, other_models: others } = $derived(job);
  const folder = $derived(texts.isolated(status.folder));
  const progress = $derived(t('recognition.progress', { done, total }));
  /** No package includes a model for scenes. */
  const isOptional = $derived(job.job === 'scenes' && problem?.code === 'no_model');
</script>

<!-- How far one kind of recognition is, and what keeps it from working. -->
<div class="state" data-testid="recognition-{job.job}-state" data-done={done} data-total={total}>
  {#if isOptional}
    <p>{t('recognition.scenes.how', { folder })}</p>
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
    <p>{progress}</p>
    <div
      role="progressbar"
      aria-label={progress}
      aria-valuemin="0"
      aria-valuemax={total}
      aria-valuenow={done}
    >
      <div style:width="{(done / total) * 100}%"></div>
    </div>
    {#if status.waiting_for && !problem}
      <p data-testid="recognition-waits">{t(`recognition.waits.${status.waiting_for}`)}</p>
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

  [role='progressbar'] {
    max-width: 420px;
    height: 4px;
    overflow: hidden;
    border-radius: 2px;
    background: var(--line);
  }

  [role='progressbar'] > div {
    height: 100%;
    background: var(--accent);
    transition: width var(--calm);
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

<script lang="ts">
  import { getExports } from '../app/parts';
  import type { ExportJob } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    job: ExportJob;
    /** Called when the dialog may close. A running export goes on. */
    onclose: () => void;
  }

  const { job, onclose }: Props = $props();
  const exports = getExports();

  const share = $derived(job.found > 0 ? job.processed / job.found : 0);
</script>

{#snippet reasons(files: ExportJob['failed'], testid: string)}
  <ul>
    {#each files.slice(0, 50) as { name, reason, code }, at (at)}
      <li data-testid={testid}>
        <strong dir="auto">{name}</strong><span>{texts.problem(code ?? '', null, reason)}</span>
      </li>
    {/each}
  </ul>
{/snippet}

<!-- The content of a dialog while an export runs, and afterwards. -->
<div role="status" data-testid="export-state" data-state={job.state}>
  {#if job.state === 'running'}
    <p>{t('export.running', { processed: job.processed, found: job.found })}</p>
    <progress value={share} aria-label={t('export.progress')}></progress>
    <p class="soft" dir="auto">{job.current ?? ''}</p>
  {:else}
    <p class="sum">
      <Icon name={job.failed_count > 0 || job.error ? 'warning' : 'check'} />{t('export.done', {
        count: job.exported,
      })}
    </p>
    {#if job.hidden}<p>{t('export.hidden', { count: job.hidden })}</p>{/if}
    {#if job.edited}<p>{t('export.edited', { count: job.edited })}</p>{/if}
    {#if job.present > 0}<p>{t('export.present', { count: job.present })}</p>{/if}
    {#if job.sidecars_left > 0}<p>{t('export.sidecars.left', { count: job.sidecars_left })}</p>{/if}
    {#if job.not_embedded}<p>{t('export.embed.not', { count: job.not_embedded })}</p>{/if}
    {#if job.sidecars_damaged}
      <p>{t('export.sidecars.damaged', { count: job.sidecars_damaged })}</p>
    {/if}
    {#if job.state === 'cancelled'}<p>{t('export.cancelled')}</p>{/if}
    {#if job.error}<p class="fault">
        {t('export.failed', { reason: texts.problem(job.code ?? '', null, job.error) })}
      </p>{/if}
    <p class="soft" dir="auto">{job.to}</p>
  {/if}
</div>
{#if job.failed_count > 0}
  <p class="fault">{t('export.missing', { count: job.failed_count })}</p>
  {@render reasons(job.failed, 'export-failed')}
{/if}
{#if job.warned?.length}
  <p class="many">{t('export.warned')}</p>
  {@render reasons(job.warned, 'export-warned')}
{/if}
<div class="end">
  {#if job.state === 'running'}
    <button class="button" data-testid="export-cancel" onclick={() => void exports.cancel()}>
      {t('ask.cancel')}
    </button>
    <button class="button primary" onclick={onclose}>{t('export.background')}</button>
  {:else}
    <button class="button primary" data-testid="export-close" onclick={onclose}>{t('app.close')}</button>
  {/if}
</div>

<style>
  .soft {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .sum {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    font-weight: 600;
  }

  .many {
    margin-block: var(--space-3);
  }

  progress {
    width: 100%;
    height: 6px;
    margin: var(--space-2) 0;
    accent-color: var(--accent);
  }

  ul {
    max-height: 180px;
    margin-top: var(--space-2);
    overflow: auto;
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
  }

  li {
    padding: var(--space-2) var(--space-3);
    overflow-wrap: anywhere;
  }

  li span {
    display: block;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>

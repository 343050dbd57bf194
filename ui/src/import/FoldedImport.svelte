<script lang="ts">
  import { getImports } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { counted, isOver, share } from './progress';

  const imports = getImports();

  const job = $derived(imports.minimised ? imports.job : null);
</script>

<!-- The folded panel of an import. It is in the status bar, where it covers no button of a page. -->
{#if job}
  {@const rejected = job.rejected_count ?? 0}
  <button
    data-testid="import-disc"
    data-needs-footer
    aria-label={t('import.restore', { count: rejected })}
    onclick={() => (imports.minimised = false)}
  >
    <Icon name={isOver(job.state) ? 'check' : 'import'} size={14} />
    {isOver(job.state) ? t('import.panel') : texts.number(share(counted(job)), { style: 'percent' })}
    {#if rejected > 0}<span>{texts.number(rejected)}</span>{/if}
  </button>
{/if}

<style>
  button {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 6px;
    height: 24px;
    margin-inline-end: auto;
    padding: 0 var(--space-2);
    border-radius: 12px;
    background: var(--accent-soft);
    color: var(--ink);
  }

  span {
    padding: 0 6px;
    border-radius: 8px;
    background: var(--danger);
    color: var(--paper-raised);
    font-weight: 700;
  }
</style>

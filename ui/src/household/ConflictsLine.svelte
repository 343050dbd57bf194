<script lang="ts">
  import { getApp } from '../app.svelte';
  import { t } from '../i18n/i18n';
  import Attention from './Attention.svelte';
  import { CONFLICTS_QUERY } from './conflicts.svelte';

  const app = getApp();
  const { conflicts } = app;
</script>

{#if conflicts.count}
  <!-- The trailing space completes the term, so the search box shows it as a chip. -->
  <Attention
    testid="household-conflicts"
    count={conflicts.count}
    text={t('household.conflicts', { count: conflicts.count })}
  >
    <button
      class="button"
      data-testid="household-conflicts-go"
      onclick={() => app.search.type(`${CONFLICTS_QUERY} `)}
    >
      {t('household.conflicts.show')}
    </button>
  </Attention>
{/if}

<script lang="ts">
  import { getBrowsing, getEditing } from '../app/parts';
  import { t } from '../i18n/i18n';
  import Attention from './Attention.svelte';
  import { CONFLICTS_QUERY } from './conflicts.svelte';

  const { search } = getBrowsing();
  const { conflicts } = getEditing();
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
      onclick={() => search.type(`${CONFLICTS_QUERY} `)}
    >
      {t('household.conflicts.show')}
    </button>
  </Attention>
{/if}

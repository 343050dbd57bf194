<script lang="ts">
  import { getConnection } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import { sayIndexing } from '../household/status-text';
  import { t } from '../i18n/i18n';

  const connection = getConnection();
  const progress = $derived(connection.ledger && sayIndexing(connection.ledger, { t }));
</script>

<!-- Stands in for the content of a page that waits for the search index. -->
{#if progress}
  <Empty testid="indexing" icon="clock" title={progress}><p>{t('indexing.lead')}</p></Empty>
{/if}

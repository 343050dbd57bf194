<script lang="ts">
  import { getConnection } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';

  const { backend, trouble } = getConnection();
  const found = new Found(backend, trouble);
</script>

{#snippet empty()}
  <Empty testid="files-empty" icon="files" title={t('files.empty')}><p>{t('files.how')}</p></Empty>
{/snippet}

<Page testid="files" title={t('page.files')}>
  <FoundGrid {found} query="is:file" testid="files-grid" label={t('page.files')} {empty} />
</Page>

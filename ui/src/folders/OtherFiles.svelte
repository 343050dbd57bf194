<script lang="ts">
  import { getApp } from '../app.svelte';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';

  const app = getApp();
  const found = new Found(app.backend, (error) => app.trouble(error));
</script>

{#snippet empty()}
  <Empty testid="files-empty" icon="files" title={t('files.empty')}><p>{t('files.how')}</p></Empty>
{/snippet}

<Page testid="files" title={t('page.files')}>
  <FoundGrid {found} query="is:file" testid="files-grid" label={t('page.files')} {empty} />
</Page>

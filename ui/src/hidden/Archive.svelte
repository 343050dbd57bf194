<script lang="ts">
  import { getConnection } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';

  const { backend, trouble } = getConnection();
  const found = new Found(backend, trouble);
  const note = $derived(found.total > 0 ? t('app.photos', { count: found.total }) : undefined);
</script>

{#snippet empty()}
  <Empty testid="archive-empty" icon="box" title={t('archive.empty')}><p>{t('archive.how')}</p></Empty>
{/snippet}

<Page testid="archive" title={t('page.archive')} {note}>
  <FoundGrid {found} query="is:archived" testid="archive-photos" label={t('page.archive')} {empty} />
</Page>

<script lang="ts">
  import { getConnection } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';

  const { backend, trouble } = getConnection();
  const found = new Found(backend, trouble);
  const note = $derived(found.total > 0 ? t('page.videos.count', { count: found.total }) : undefined);
</script>

{#snippet empty()}
  <Empty testid="videos-empty" icon="play" title={t('page.videos.empty')}>
    <p>{t('page.videos.how')}</p>
  </Empty>
{/snippet}

<Page testid="videos" title={t('page.videos')} {note}>
  <FoundGrid {found} query="is:video" testid="videos-grid" label={t('page.videos')} {empty} />
</Page>

<script lang="ts">
  import { getApp } from '../app.svelte';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';

  const app = getApp();
  const found = new Found(app.backend, (error) => app.trouble(error));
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

<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';

  const { backend, trouble } = getConnection();
  const browsing = getBrowsing();
  const found = new Found(backend, trouble);
  const note = $derived(found.total > 0 ? t('app.photos', { count: found.total }) : undefined);
</script>

{#snippet empty()}
  <Empty testid="favorites-empty" icon="heart" title={t('page.favorites.empty')}>
    <p>{t('page.favorites.how')}</p>
    <button class="button" onclick={() => browsing.show({ name: 'photos' })}>{t('organise.to.photos')}</button
    >
  </Empty>
{/snippet}

<Page testid="favorites" title={t('page.favorites')} {note}>
  <FoundGrid {found} query="is:favorite" testid="favorites-photos" label={t('page.favorites')} {empty} />
</Page>

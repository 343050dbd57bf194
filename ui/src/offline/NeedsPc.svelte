<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import { t } from '../i18n/i18n';

  const browsing = getBrowsing();
</script>

<!-- In place of a page that the copy cannot show. -->
<h2 class="visually-hidden">{t('offline.page')}</h2>
<Empty testid="needs-pc" icon="device" title={t('offline.page')}>
  <p>{t('offline.page.how')}</p>
  <button class="button" onclick={() => browsing.show({ name: 'photos' })}>{t('organise.to.photos')}</button>
</Empty>

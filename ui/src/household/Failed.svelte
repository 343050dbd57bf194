<script lang="ts">
  import { getConnection } from '../app/parts';
  import { t } from '../i18n/i18n';
  import LogoPage from './LogoPage.svelte';

  const connection = getConnection();
</script>

<LogoPage testid="failed" title={t('app.failed.title')} lead={connection.failure ?? ''}>
  <button class="button primary" onclick={() => void connection.check()}>{t('app.retry')}</button>
</LogoPage>

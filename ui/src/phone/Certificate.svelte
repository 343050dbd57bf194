<script lang="ts">
  import Icon from '../design/Icon.svelte';
  import { t } from './texts';
</script>

<!-- The household's root certificate is never offered without what it means. -->
<div class="risk" data-testid="certificate-risk">
  <p>{t('certificate.short')}</p>
  <details>
    <summary><Icon name="forward" size={14} />{t('certificate.before')}</summary>
    <p>{t('certificate.risk')}</p>
  </details>
</div>
<a class="button primary" href="/kinfolio-ca.crt">{t('certificate.download')}</a>

<style>
  .risk {
    padding: var(--space-3) var(--space-3) 0;
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
  }

  summary {
    min-height: 44px;
    font-weight: 600;
  }

  details p {
    padding-bottom: var(--space-3);
  }

  a {
    text-decoration: none;
  }
</style>

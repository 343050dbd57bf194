<script lang="ts">
  import { t } from './texts';
</script>

<!-- The household's root certificate is never offered without what it means. -->
<p class="risk" data-testid="certificate-risk">
  <strong>{t('certificate.before')}</strong>
  {t('certificate.risk')}
</p>
<a class="button" href="/kinfolio-ca.crt">{t('certificate.download')}</a>

<style>
  .risk {
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    color: var(--ink);
  }

  a {
    color: inherit;
    text-decoration: none;
  }
</style>

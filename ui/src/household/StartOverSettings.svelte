<script lang="ts">
  import { t } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import StartOverDialog from './StartOverDialog.svelte';

  let asking = $state(false);
</script>

<Section testid="settings-start-over" title={t('over.go')}>
  <Row title={t('over.row')} lead={t('over.row.lead')}>
    <button class="button" data-testid="start-over-open" onclick={() => (asking = true)}
      >{t('over.open')}</button
    >
  </Row>
</Section>
{#if asking}<StartOverDialog onclose={() => (asking = false)} />{/if}

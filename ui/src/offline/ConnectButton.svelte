<script lang="ts">
  import Dialog from '../design/Dialog.svelte';
  import { t } from '../i18n/i18n';
  import { connectAgain } from './connecting';

  let isAsking = $state(false);
</script>

<!-- A page cannot tell a PC that is off from a refused certificate, so it asks the person. -->
{#if location.protocol === 'https:'}
  <button class="connect" data-testid="connect" onclick={() => (isAsking = true)}
    >{t('offline.connect')}</button
  >
{/if}
{#if isAsking}
  <Dialog testid="connect-dialog" title={t('offline.connect.title')} onclose={() => (isAsking = false)}>
    <p>{t('offline.connect.lead')}</p>
    <p>{t('offline.connect.how')}</p>
    <div class="end">
      <button class="button" onclick={() => (isAsking = false)}>{t('ask.cancel')}</button>
      <button class="button primary" data-testid="connect-go" onclick={connectAgain}
        >{t('offline.connect.go')}</button
      >
    </div>
  </Dialog>
{/if}

<style>
  .connect {
    flex: none;
    align-self: stretch;
    color: var(--accent);
    font-weight: 600;
  }

  /* The line around the button has small text that does not wrap. */
  p,
  .end {
    font-size: var(--text-body);
    white-space: normal;
  }

  p {
    margin-bottom: var(--space-2);
    color: var(--ink-soft);
  }
</style>

<script lang="ts">
  import { openQuestion } from '../backend/consent.svelte';
  import Dialog from '../design/Dialog.svelte';
  import { t, texts } from '../i18n/i18n';

  const question = $derived(openQuestion());
  const decline = () => question?.answer('cancel');
</script>

{#if question}
  {#key question}
    <Dialog testid="link-consent" title={t('link.more.title')} onclose={decline}>
      <p>{texts.capitalised(question.warning)}. {t('link.more.how')}</p>
      <div class="end">
        <button class="button" data-testid="link-consent-cancel" onclick={decline}>{t('ask.cancel')}</button>
        <button class="button" data-testid="link-consent-add" onclick={() => question.answer('add')}>
          {t('link.more.add')}
        </button>
        <button class="button primary" data-testid="link-consent-go" onclick={() => question.answer('share')}>
          {t('link.more.go')}
        </button>
      </div>
    </Dialog>
  {/key}
{/if}

<style>
  p {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }
</style>

<script lang="ts">
  import { getShell } from '../app/parts';
  import Dialog from '../design/Dialog.svelte';
  import Mark from '../design/Mark.svelte';
  import { t } from '../i18n/i18n';

  interface Props {
    onclose: () => void;
  }

  const { onclose }: Props = $props();

  const shell = getShell();
</script>

<Dialog testid="about" title={t('about.title')} {onclose}>
  <div class="about">
    <Mark size={72} />
    {#if shell?.integration}
      <p class="version" data-testid="about-version">
        {t('about.version', { version: shell.integration.version })}
      </p>
    {/if}
    <p>{t('about.what')}</p>
    <p>{t('about.licence')}</p>
  </div>
</Dialog>

<style>
  .about {
    display: grid;
    justify-items: center;
    gap: var(--space-3);
    color: var(--ink-soft);
    text-align: center;
    text-wrap: balance;
  }

  .version {
    color: var(--ink);
    font-weight: 600;
    user-select: text;
  }
</style>

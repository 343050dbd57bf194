<script lang="ts">
  import { onMount } from 'svelte';
  import { messageOf } from '../backend/backend';
  import type { CheckReport, Shell } from '../backend/shell';
  import { AsyncAction } from '../design/async-action.svelte';
  import Dialog from '../design/Dialog.svelte';
  import IndefiniteProgress from '../design/IndefiniteProgress.svelte';
  import { t } from '../i18n/i18n';

  interface Props {
    desktop: Shell;
    onclose: () => void;
  }

  const { desktop, onclose }: Props = $props();

  const acting = new AsyncAction();
  let report = $state.raw<CheckReport | null>(null);

  onMount(() => {
    const unsaved = (error: unknown) => t('doctor.unsaved', { reason: messageOf(error) });
    void acting.run(async () => void (report = await desktop.check()), unsaved);
  });
</script>

<!-- Tries what depends on this computer, and says where the report is. -->
<Dialog testid="check-pc" title={t('doctor.title')} {onclose}>
  <div class="check">
    {#if report}
      {@const { path } = report}
      <dl>
        {#each report.findings as { check, outcome } (check)}
          <dt>{t(`doctor.${check}`)}</dt>
          <dd class={outcome} data-testid="check-pc-{check}">{t(`doctor.${outcome}`)}</dd>
        {/each}
      </dl>
      <p role="status">{t('doctor.saved', { name: path.split(/[/\\]/).at(-1) ?? path })}</p>
      <button
        class="button primary"
        data-testid="check-pc-show"
        onclick={() => acting.run(() => desktop.showFile(path), messageOf)}>{t('doctor.show')}</button
      >
    {:else if !acting.fault}
      <p role="status">{t('doctor.running')}</p>
      <IndefiniteProgress label={t('doctor.title')} />
    {/if}
    {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
  </div>
</Dialog>

<style>
  .check {
    display: grid;
    gap: var(--space-4);
  }

  dl {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: var(--space-2) var(--space-4);
    margin: 0;
  }

  dd {
    margin: 0;
    font-weight: 600;
    text-align: end;
  }

  .limited,
  p:not(.fault) {
    color: var(--ink-soft);
  }

  .failed {
    color: var(--danger);
  }

  button {
    justify-self: end;
  }
</style>

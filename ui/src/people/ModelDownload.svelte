<script lang="ts">
  import { reason } from '../access/reason';
  import { getConnection } from '../app/parts';
  import type { ModelDownload } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import PowerNote from '../household/PowerNote.svelte';
  import { t, texts } from '../i18n/i18n';
  import Progress from './Progress.svelte';

  interface Props {
    download: ModelDownload;
    /** Loads the state of recognition again. */
    reload: () => Promise<void>;
  }

  const { download, reload }: Props = $props();
  const { people } = getConnection().backend;
  const acting = new AsyncAction();

  const { problem, device } = $derived(download);
  const size = $derived(texts.bytes(download.bytes));
  const hosts = $derived(texts.list(download.hosts, 'conjunction'));
  const uses = $derived(
    texts.list(
      download.jobs.map((job) => t(`download.for.${job}`)),
      'conjunction',
    ),
  );
  const from = $derived(device ? texts.isolated(device) : hosts);
  const progress = $derived(t('download.progress', { done: texts.bytes(download.bytes_done), size, from }));

  function act(call: () => Promise<unknown>) {
    void acting.run(() => call().then(reload), reason);
  }
</script>

<!-- Offers the models that this device lacks, and shows how far their download is. -->
<div class="download" data-testid="model-download" data-running={download.running}>
  {#if download.running}
    <Progress label={progress} done={download.bytes_done} total={download.bytes} />
    {#if !device}<PowerNote about="metered" />{/if}
  {:else}
    <p>{t('download.offer', { uses, size, hosts })}</p>
  {/if}
  {#if problem}
    <p class="fault" role="alert" data-testid="model-download-problem">
      {t(`download.${problem.code}`, { size: texts.bytes(problem.bytes ?? 0) })}
    </p>
  {/if}
  {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
  {#if download.running}
    <button
      class="button"
      data-testid="model-download-stop"
      disabled={acting.busy}
      onclick={() => act(people.stopModelDownload)}>{t('download.stop')}</button
    >
  {:else}
    <button
      class="button primary"
      data-testid="model-download-start"
      disabled={acting.busy}
      onclick={() => act(people.downloadModels)}>{t('download.start', { size })}</button
    >
  {/if}
</div>

<style>
  .download {
    display: grid;
    gap: var(--space-2);
    font-size: 13px;
    font-variant-numeric: tabular-nums;
    text-align: start;
    text-wrap: wrap;
  }

  .download :global(p:not(.fault)) {
    color: var(--ink-soft);
  }

  button {
    justify-self: start;
  }
</style>

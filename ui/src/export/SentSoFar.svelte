<script lang="ts">
  import { t, texts } from '../i18n/i18n';
  import { CHROMIUM, type Batches } from './batches.svelte';
  import { save } from './download';

  const { batches }: { batches: Batches } = $props();

  const { sent, count, failures, refused } = $derived(batches);
</script>

<!-- How many of the photos an app has taken, and which ones it will not get. -->
<div class="so-far" role="status" data-testid="share-so-far">
  {#if sent > 0}<p><strong>{t('share.passed', { sent, count })}</strong></p>{/if}
  {#if batches.isSplit}
    <p class="soft">{t('share.batches', { count: CHROMIUM.files, size: texts.bytes(CHROMIUM.bytes) })}</p>
  {/if}
  {#each new Set(failures) as reason (reason)}
    <p class="fault">
      {t('share.unsent', { count: failures.filter((one) => one === reason).length, reason })}
    </p>
  {/each}
  {#each refused as { file, why } (file)}
    <div class="refused">
      <p>{t(`share.unsent.${why}`, { name: texts.isolated(file.name) })}</p>
      <button class="button" data-testid="share-download" onclick={() => save(file, file.name)}>
        {t('export.download')}
      </button>
    </div>
  {/each}
</div>

<style>
  .so-far {
    display: grid;
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }

  .soft {
    color: var(--ink-soft);
  }

  .refused {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-3);
  }
</style>

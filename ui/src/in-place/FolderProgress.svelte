<script lang="ts">
  import { getBrowsing, getHousehold } from '../app/parts';
  import type { FolderComing, FolderInPlace } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import Fold from '../settings/Fold.svelte';
  import { nameOf } from './folder-texts';
  import FolderCard from './FolderCard.svelte';

  interface Props {
    folder: FolderInPlace;
    /** What the library said at the start. Undefined if that was in another window, or before a restart. */
    coming: FolderComing | undefined;
  }

  const { folder, coming }: Props = $props();

  const { folders } = getHousehold();
  const { search } = getBrowsing();

  const name = $derived(texts.isolated(nameOf(folder)));
  const path = $derived(texts.isolated(folder.path));
  const total = $derived(Math.max(coming?.files ?? folder.files, folder.to_get_back));
  const done = $derived(total - folder.to_get_back);
  const trouble = $derived(texts.trouble(folder));
</script>

{#snippet leftOut()}
  {#if coming?.left_out}
    <p class="soft" data-testid="folder-left-out">{t('own.coming.left.out', { count: coming.left_out })}</p>
  {/if}
{/snippet}

<!-- How far the files of a folder are back from the backup. -->
{#if folder.to_get_back > 0}
  <FolderCard testid="folder-coming" title={t('own.coming.title', { name })} tone="waiting">
    <label>
      {t('own.coming.progress', { done, count: total, path })}
      <progress value={done} max={total}></progress>
    </label>
    {#if folder.state !== 'here'}
      <p class="fault" role="status" data-testid="folder-coming-away">{t('own.coming.away')}</p>
    {:else if trouble}
      <p class="fault" role="status" data-testid="folder-coming-trouble">{t('own.coming.trouble')}</p>
      <Fold testid="folder-coming-details" title={t('device.details')}>
        <p class="soft">{texts.capitalised(trouble)}</p>
      </Fold>
    {/if}
    {@render leftOut()}
  </FolderCard>
{:else}
  <FolderCard testid="folder-coming" title={t('own.coming.done.title', { name })} tone="done">
    <p role="status">{t('own.coming.done', { count: total, path })}</p>
    {@render leftOut()}
    <div class="buttons">
      <button class="button" data-testid="folder-coming-close" onclick={() => folders.dismiss(folder)}>
        {t('app.close')}
      </button>
      {#if coming?.left_out}
        <!-- The trailing space completes the term, so the search box shows it as a chip. -->
        <button class="button" onclick={() => search.type('is:lost ')}>{t('own.coming.lost')}</button>
      {/if}
    </div>
  </FolderCard>
{/if}

<style>
  label {
    display: grid;
    gap: var(--space-2);
    font-variant-numeric: tabular-nums;
  }

  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>

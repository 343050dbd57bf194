<script lang="ts">
  import { getConnection } from '../app/parts';
  import type { ImportJob } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import Files from './Files.svelte';
  import { isOver, telling, TABS, type Tab } from './progress';

  interface Props {
    job: ImportJob;
    /** Ids of the added photos, once they are known. */
    added: readonly string[];
  }

  const { job, added }: Props = $props();
  const { backend } = getConnection();

  let chosen = $state<Tab | null>(null);
  let list: HTMLElement;

  const tab = $derived(chosen ?? telling(job));
  const counts = $derived<Record<Tab, number>>({
    added: job.added,
    duplicate: job.duplicate,
    rejected: job.rejected_count + (job.left_out_count ?? 0),
  });

  function onKey(event: KeyboardEvent) {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    chosen = TABS[(TABS.indexOf(tab) + step + TABS.length) % TABS.length] ?? 'added';
    list.querySelector<HTMLElement>(`#import-tab-${chosen}`)?.focus();
  }
</script>

<div bind:this={list} class="tabs" role="tablist" tabindex="-1" onkeydown={onKey}>
  {#each TABS as name (name)}
    <button
      role="tab"
      id="import-tab-{name}"
      aria-selected={tab === name}
      aria-controls="import-outcome"
      tabindex={tab === name ? 0 : -1}
      onclick={() => (chosen = name)}
    >
      {t(`import.tab.${name}`)}
      <span class:alarming={name === 'rejected' && job.rejected_count > 0}>{texts.number(counts[name])}</span>
    </button>
  {/each}
</div>
<div id="import-outcome" class="outcome" role="tabpanel" tabindex="0" aria-labelledby="import-tab-{tab}">
  {#if tab === 'added'}
    <!-- During the import, only the number of added photos is known. -->
    {#if job.warned.length > 0}
      <p class="warned">{t('import.warned.text', { count: job.warned_count })}</p>
      <Files files={job.warned} testid="warned-item" />
    {/if}
    {#if added.length > 0}
      <div class="thumbs">
        {#each added as id (id)}
          <img
            src={backend.thumbnailUrl(id, 256)}
            alt=""
            loading="lazy"
            onerror={(event) => event.currentTarget.remove()}
          />
        {/each}
      </div>
    {/if}
    {#if !isOver(job.state) && added.length === 0}
      <p data-testid="import-added-later">{t('import.added.later')}</p>
    {/if}
  {:else if tab === 'duplicate'}
    <p>
      {job.duplicate === 0
        ? t('import.duplicate.none')
        : t('import.duplicate.text', { count: job.duplicate })}
    </p>
    {#if job.returned > 0}<p>{t('import.duplicate.returned', { count: job.returned })}</p>{/if}
    {#if job.mended}<p>{t('import.duplicate.mended', { count: job.mended })}</p>{/if}
    {#if job.completed}<p>{t('import.duplicate.completed', { count: job.completed })}</p>{/if}
    {#if job.trashed > 0}<p>{t('import.duplicate.trashed', { count: job.trashed })}</p>{/if}
    {#if job.differing_count}
      <p class="warned">{t('import.duplicate.differing', { count: job.differing_count })}</p>
      <Files files={job.differing ?? []} testid="differing-item" />
    {/if}
  {:else if counts.rejected === 0}
    <p>{t('import.rejected.none')}</p>
  {:else}
    {#if job.rejected_count}<Files
        files={job.rejected}
        count={job.rejected_count}
        testid="rejected-item"
      />{/if}
    {#if job.left_out_count}<p class="warned">{t('import.left-out', { count: job.left_out_count })}</p>
      <Files files={job.left_out ?? []} count={job.left_out_count} testid="left-out-item" />{/if}
  {/if}
</div>

<style>
  .tabs {
    display: flex;
    gap: var(--space-1);
    margin-top: var(--space-3);
    padding: 3px;
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
  }

  .tabs button {
    flex: auto;
    padding: 4px 6px;
    border-radius: 7px;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .tabs button[aria-selected='true'] {
    background: var(--paper-raised);
    box-shadow: 0 1px 3px rgb(0 0 0 / 14%);
    color: var(--ink);
    font-weight: 600;
  }

  .tabs span {
    font-variant-numeric: tabular-nums;
    font-weight: 600;
  }

  .alarming {
    color: var(--danger);
  }

  .outcome {
    /* All tabs have the same height, so that the content above does not move. */
    height: 168px;
    margin-top: var(--space-3);
    overflow-y: auto;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  p + p {
    margin-top: var(--space-1);
  }

  .thumbs:not(:first-child),
  .warned:not(:first-child) {
    margin-top: var(--space-2);
  }

  .thumbs {
    display: grid;
    grid-template-columns: repeat(6, 1fr);
    gap: 3px;
    margin-bottom: var(--space-2);
  }

  img {
    width: 100%;
    aspect-ratio: 1;
    border-radius: var(--radius-tile);
    background: var(--placeholder);
    object-fit: cover;
  }

  .warned {
    margin-bottom: var(--space-2);
    color: var(--ink);
  }
</style>

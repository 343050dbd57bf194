<script lang="ts">
  import { onMount } from 'svelte';
  import { getImports } from '../app/parts';
  import { messageOf, type Desktop } from '../backend/backend';
  import type { CheckJob } from '../backend/types';
  import Dialog from '../design/Dialog.svelte';
  import { lastSeen } from '../household/absent';
  import { shownAddress } from '../household/location.svelte';
  import { t, texts } from '../i18n/i18n';
  import FileGroup from './FileGroup.svelte';
  import { isOver } from './progress';

  interface Props {
    desktop: Desktop;
    /** Empty until something is dropped or chosen. */
    paths: string[];
  }

  const { desktop, paths }: Props = $props();

  const REFRESH_MS = 300;
  const imports = getImports();

  let job = $state.raw<CheckJob | null>(null);
  let fault = $state<string | null>(null);
  let isClosed = false;

  const lists = $derived(job?.lists.filter(({ count }) => count > 0) ?? []);

  onMount(() => {
    if (paths.length > 0) run().catch(fail);
    return () => (isClosed = true);
  });

  async function run() {
    let latest = (job = await desktop.startCheck(paths));
    while (!isOver(latest.state)) {
      await new Promise((done) => setTimeout(done, REFRESH_MS));
      if (isClosed) return void (await desktop.cancelCheck(latest.id));
      latest = job = await desktop.checkJob(latest.id);
    }
  }

  async function choose() {
    const path = await desktop.chooseFolder(t('check.title'));
    if (path !== null) imports.checking = [path];
  }

  function importAll() {
    void imports.startPaths(paths);
    imports.checking = null;
  }

  function fail(error: unknown) {
    fault = messageOf(error);
  }

  function verdict({ all_safe, rest_safe, found }: CheckJob) {
    if (all_safe) return 'yes';
    if (rest_safe) return 'rest';
    return found === 0 ? 'empty' : 'no';
  }

  function shown(path: string): string {
    return texts.isolated(shownAddress(path));
  }
</script>

<Dialog testid="check" title={t('check.title')} wide onclose={() => (imports.checking = null)}>
  {#if paths.length === 0}
    <p>{t('check.lead')}</p>
  {:else}
    <p class="path">
      {shown(paths[0] ?? '')}
      {paths.length > 1 ? t('import.more', { count: paths.length - 1 }) : ''}
    </p>
    {#if job && isOver(job.state)}
      <p
        class="verdict"
        class:fault={!job.all_safe && !job.rest_safe}
        role="status"
        data-testid="check-verdict"
      >
        {t(`check.${verdict(job)}`)}
      </p>
      {#if verdict(job) === 'rest'}<p class="note">{t('check.rest.advice')}</p>{/if}
      {#each job.absent ?? [] as place, index (index)}
        <p class="note" data-testid="check-absent">{lastSeen(place, texts)}</p>
      {/each}
      <div class="lists">
        {#each lists as { name, count, files }, index (name)}
          <FileGroup
            title={t(`check.${name}`, { count })}
            {files}
            {count}
            testid="check-{name}"
            open={index === 0 && !job.all_safe}
          />
        {/each}
      </div>
    {:else if !fault}
      <p>{t('check.running', { count: job?.found ?? 0 })}</p>
    {/if}
  {/if}
  {#if fault}<p class="fault" role="alert">{fault}</p>{/if}
  <div class="end">
    {#if job && isOver(job.state) && job.found > 0}
      {@const { id } = job}
      <button class="button" data-testid="check-save" onclick={() => void imports.saveList([id])}
        >{t('import.save')}</button
      >
      {#if lists.some(({ name }) => name === 'not_in_library')}
        <button class="button primary" data-testid="check-import" onclick={importAll}
          >{t('import.button')}</button
        >
      {/if}
    {:else if paths.length === 0}
      <button class="button primary" data-testid="check-choose" onclick={() => void choose().catch(fail)}
        >{t('import.folder')}</button
      >
    {:else}
      <button class="button" onclick={() => (imports.checking = null)}>{t('import.cancel')}</button>
    {/if}
  </div>
</Dialog>

<style>
  .path {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .verdict {
    margin: var(--space-3) 0 var(--space-2);
    font-size: var(--text-large);
    font-weight: 600;
  }

  .note {
    margin-bottom: var(--space-2);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .lists {
    min-width: 0;
  }
</style>

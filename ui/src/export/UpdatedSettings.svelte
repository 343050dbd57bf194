<script lang="ts">
  import { onMount } from 'svelte';
  import { reason } from '../access/reason';
  import { getConnection } from '../app/parts';
  import type { UpdatedFolder } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t, texts } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';

  const { backend, statuses } = getConnection();

  const acting = new AsyncAction();

  let folders = $state.raw<readonly UpdatedFolder[]>([]);

  // The page reports it if the library does not answer.
  onMount(() =>
    statuses.follow(['/api/v1/exports/folders'], async () => (folders = await backend.updatedFolders())),
  );

  function act(change: () => Promise<UpdatedFolder[]>) {
    void acting.run(async () => void (folders = await change()), reason);
  }

  async function add(template?: string) {
    const path = await backend.desktop?.chooseFolder(t('updated.add'));
    if (path) act(() => backend.keepUpdated(path, template));
  }

  function details({ waiting, trouble }: UpdatedFolder): string {
    if (waiting) return t('updated.waiting', { count: waiting });
    return waiting === 0 && !trouble ? t('updated.done') : '';
  }
</script>

<Section testid="settings-updated" title={t('updated.title')}>
  <Row title={t('updated.add')} lead={t('updated.lead')} fault={acting.fault}>
    <div>
      <button class="button" data-testid="updated-by-date" onclick={() => void add()}
        >{t('updated.by.date')}</button
      >
      <button class="button" data-testid="updated-by-album" onclick={() => void add('{yyyy}/{album}/{name}')}
        >{t('updated.by.album')}</button
      >
    </div>
  </Row>
  {#each folders as folder (folder.path)}
    <Row title={texts.isolated(folder.path)} lead={details(folder)} fault={texts.trouble(folder)}>
      <button
        class="button"
        data-testid="updated-stop"
        onclick={() => act(() => backend.stopUpdating(folder.path))}>{t('updated.stop')}</button
      >
    </Row>
  {/each}
</Section>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>

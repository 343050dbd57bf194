<script lang="ts">
  import { onMount } from 'svelte';
  import { reason } from '../access/reason';
  import { getConnection } from '../app/parts';
  import type { WatchedFolder } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t, texts } from '../i18n/i18n';
  import FileGroup from '../import/FileGroup.svelte';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';

  const { backend, statuses } = getConnection();
  const { arrivals, desktop } = backend;

  const acting = new AsyncAction();
  let folders = $state.raw<readonly WatchedFolder[]>([]);

  // The page reports it if the library does not answer.
  onMount(() => statuses.follow(['/api/v1/watched'], async () => (folders = await arrivals.watched())));

  function act(change: () => Promise<WatchedFolder[]>) {
    void acting.run(async () => void (folders = await change()), reason);
  }

  async function add() {
    const path = await desktop?.chooseFolder(t('watched.add'));
    if (path) act(() => arrivals.watch(path));
  }

  function details({ waiting, added, added_at, in_place }: WatchedFolder): string {
    const when = added_at ? texts.moment(added_at, { dateStyle: 'medium', timeStyle: 'short' }) : '';
    const parts = [
      in_place && t('watched.in.place'),
      added > 0 && t('watched.added', { count: added, when }),
      waiting > 0 && t('watched.waiting', { count: waiting }),
    ];
    return parts.filter(Boolean).join(' · ') || t('watched.nothing');
  }

  function fault(folder: WatchedFolder): string | null {
    if (folder.missing) return t('watched.missing');
    const trouble = texts.trouble(folder);
    return trouble ? t('watched.trouble', { reason: trouble }) : null;
  }
</script>

<Section testid="settings-watched" title={t('watched.title')}>
  <Row title={t('watched.add')} lead={t('watched.lead')} fault={acting.fault}>
    <button class="button" data-testid="watched-add" onclick={() => void add()}>{t('watched.choose')}</button>
  </Row>
  {#each folders as folder (folder.path)}
    <Row
      title={texts.isolated(folder.path)}
      lead={folder.missing ? '' : details(folder)}
      fault={fault(folder)}
    >
      {#snippet below()}
        {@const { rejected = [], left_out, left_out_count: count = 0 } = folder}
        <FileGroup
          title={t('check.rejected', { count: rejected.length })}
          files={rejected}
          testid="watched-rejected"
        />
        <FileGroup
          title={t('import.left-out', { count })}
          files={left_out}
          {count}
          testid="watched-left-out"
        />
      {/snippet}
      <button
        class="button"
        data-testid="watched-remove"
        onclick={() => act(() => arrivals.unwatch(folder.path))}>{t('watched.remove')}</button
      >
    </Row>
  {/each}
</Section>

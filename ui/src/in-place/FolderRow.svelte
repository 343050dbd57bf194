<script lang="ts">
  import { getHousehold } from '../app/parts';
  import type { FolderInPlace } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import '../household/card.css';
  import { t, texts } from '../i18n/i18n';
  import { deviceOf, diskOf, nameOf, stateOf } from './folder-texts';
  import FreeRoomDialog from './FreeRoomDialog.svelte';

  interface Props {
    folder: FolderInPlace;
    /** Whether this device can change anything. */
    may: boolean;
  }

  const { folder, may }: Props = $props();

  const household = getHousehold();
  const { folders } = household;

  let freeing = $state(false);

  const facts = $derived(
    [deviceOf(folder), diskOf(folder), t('own.files', { count: folder.files })].filter(Boolean).join(' · '),
  );
  const isOwn = $derived(may && folder.answered_here && !folder.question);
  /** The trouble of a folder that is being written is on its card. */
  const trouble = $derived(folder.to_get_back === 0 && folder.spare_copies > 0 && texts.trouble(folder));
</script>

<article class="household-card" data-testid="own-folder" data-state={folder.state}>
  <div class="head">
    <span class="picture"><Icon name="folder" size={24} /></span>
    <div>
      <h4 dir="auto">{nameOf(folder)}</h4>
      <p class="presence"><span class="dot"></span> {stateOf(folder, household.now)}</p>
    </div>
  </div>
  <div class="body">
    <p class="note">
      {#if folder.name && folder.path}<bdi dir="ltr">{folder.path}</bdi><br />{/if}
      {facts}<br />
      {t(folder.followed ? 'own.followed' : 'own.not.followed')}
    </p>
    {#if folder.freeing}
      <p role="status">{t('own.freeing', { count: folder.freed })}</p>
    {:else}
      {#if folder.freed > 0}<p role="status">{t('own.freed', { count: folder.freed })}</p>{/if}
      {#if trouble}
        <p class="fault" role="alert" title={trouble}>{t('own.free.trouble')}</p>
      {/if}
      {#if isOwn && folder.spare_copies > 0 && folder.to_get_back === 0}
        <p>{t(folder.freed > 0 ? 'own.spare.kept' : 'own.spare', { count: folder.spare_copies })}</p>
        <button class="button" data-testid="folder-free" onclick={() => (freeing = true)}>
          {t('own.free', { size: texts.bytes(folder.spare_bytes) })}
        </button>
      {/if}
    {/if}
    {#if isOwn && folder.state === 'away' && folders.opened !== folder.id}
      <button class="button" data-testid="folder-ask" onclick={() => (folders.opened = folder.id)}
        >{t('own.ask')}</button
      >
    {/if}
  </div>
</article>
{#if freeing}<FreeRoomDialog {folder} onclose={() => (freeing = false)} />{/if}

<style>
  h4 {
    margin: 0;
    font-size: var(--text-large);
    font-weight: 600;
    line-height: 1.35;
  }

  article {
    overflow-wrap: anywhere;
  }

  [data-state='away'] .dot,
  [data-state='given_up'] .dot {
    background: var(--ink-faint);
  }

  [data-state='missing'] .dot {
    background: var(--accent);
  }
</style>

<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { BackupFolder } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { folderName } from './location.svelte';
  import type { TokenSource } from './token.svelte';

  interface Props {
    path: string;
    token: TokenSource;
    restoring: boolean;
    /** The field with the path. */
    children: Snippet;
  }

  let { path = $bindable(), token, restoring, children }: Props = $props();

  const TYPING_MS = 200;
  const { backup, desktop } = getConnection().backend;
  const listing = new AsyncAction();
  const choosing = new AsyncAction();
  const fault = $derived(choosing.fault ?? listing.fault);
  let disks = $state.raw<BackupFolder[]>();
  /** The folder that is open in a browser, which has no chooser for the folders of another machine. */
  let opened = $state.raw<BackupFolder>();
  let sharedDisk = $state<BackupFolder['shared_disk']>();

  const describe = (folder: string) => token.with((given) => backup.folder(folder, given));
  const list = () => listing.run(async () => void (disks = await token.with(backup.disks)), messageOf);
  const open = (folder: string) =>
    choosing.run(async () => void (opened = await describe(folder)), messageOf);

  onMount(() => void list());

  $effect(() => {
    const typed = path;
    // Without the disks there is no token yet, and typing must not ask for it.
    if (restoring || !disks) return;
    const timer = setTimeout(async () => {
      const folder = typed ? await describe(typed.trim()).catch(() => null) : null;
      if (typed === path) sharedDisk = folder?.shared_disk;
    }, TYPING_MS);
    return () => clearTimeout(timer);
  });

  function use(folder: BackupFolder) {
    path = folder.backup;
    opened = undefined;
  }

  function choose() {
    if (!desktop) return open(path.trim() || (disks?.[0]?.path ?? '/'));
    return choosing.run(async () => {
      const chosen = await desktop.chooseFolder(t('location.choose.title'));
      if (chosen) use(await describe(chosen));
    }, messageOf);
  }

  function facts(disk: BackupFolder): string {
    const all = [t('location.free', { size: texts.bytes(disk.free_bytes) })];
    if (disk.has_backup) all.push(t('location.has.backup'));
    if (disk.on_library_disk && !restoring) all.push(t('location.has.library'));
    return all.join(' · ');
  }
</script>

<!-- The connected disks, and any other folder. -->
{#if opened}
  {@const folder = opened}
  <p class="path" dir="ltr" role="status">{folder.path}</p>
  <div class="list" data-testid="location-folders">
    {#if folder.parent}
      {@const parent = folder.parent}
      <button type="button" onclick={() => open(parent)}
        ><Icon name="back" size={20} />{t('location.up')}</button
      >
    {/if}
    {#each folder.folders as inside (inside)}
      <button type="button" data-testid="location-folder" onclick={() => open(inside)}
        ><Icon name="folder" size={20} />{folderName(inside)}</button
      >
    {/each}
  </div>
  <button class="button" type="button" data-testid="location-use" onclick={() => use(folder)}
    >{t('location.use')}</button
  >
{:else}
  <div class="list" role="group" aria-label={t('location.disks')}>
    {#each disks ?? [] as disk (disk.path)}
      <button
        type="button"
        title={disk.path}
        data-testid="location-disk"
        aria-pressed={path === disk.backup}
        onclick={() => use(disk)}
      >
        <Icon name={path === disk.backup ? 'check' : 'disk'} size={20} />
        <span
          >{disk.path === '/' ? t('location.system') : folderName(disk.path)}<small>{facts(disk)}</small
          ></span
        >
      </button>
    {/each}
    <button type="button" data-testid="location-again" onclick={list}>
      <Icon name="search" size={20} />{t(listing.busy ? 'location.looking' : 'location.again')}
    </button>
  </div>
{/if}
<div class="row">
  {@render children()}
  <button
    class="button"
    type="button"
    data-testid="location-choose"
    onclick={opened ? () => (opened = undefined) : choose}
    >{t(opened ? 'location.back' : 'location.choose')}</button
  >
</div>
{#if fault}<p class="fault" role="alert">{texts.capitalised(fault)}</p>{/if}
{#if sharedDisk}<p class="warning" role="alert" data-testid="location-same-disk">
    {t(sharedDisk === 'unknown' ? 'advice.unknown_disk' : 'location.same.disk')}
  </p>{/if}

<style>
  .list {
    max-height: 230px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    overflow: auto;
  }

  .list button {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--space-3);
    align-items: center;
    width: 100%;
    min-height: 44px;
    padding: var(--space-2) var(--space-3);
    outline-offset: -2px;
    text-align: start;
    overflow-wrap: anywhere;
  }

  .list button + button {
    border-top: 1px solid var(--line);
  }

  .list button:hover {
    background: var(--hover);
  }

  .list button[aria-pressed='true'] {
    background: var(--accent-soft);
  }

  small {
    display: block;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .path {
    font-weight: 500;
    overflow-wrap: anywhere;
  }

  .row {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: var(--space-2);
    align-items: end;
  }

  @media not (pointer: coarse) {
    .row .button {
      min-height: 40px;
    }
  }

  .warning {
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--danger-soft);
  }
</style>

<script lang="ts">
  import { onMount } from 'svelte';
  import { reason } from '../access/reason';
  import type { Desktop } from '../backend/backend';
  import type { LibraryFolder } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Dialog from '../design/Dialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import Row from './Row.svelte';
  import Section from './Section.svelte';

  interface Props {
    desktop: Desktop;
  }

  const { desktop }: Props = $props();

  const REFRESH_MS = 500;
  const moving = new AsyncAction();

  let folder = $state.raw<LibraryFolder | null>(null);
  /** The folder that the dialog asks about. Its path is null for the usual one. */
  let target = $state.raw<{ path: string | null } | null>(null);

  onMount(() => {
    const load = async () => (folder = await desktop.libraryFolder().catch(() => folder));
    const timer = setInterval(() => moving.busy && void load(), REFRESH_MS);
    void load();
    return () => clearInterval(timer);
  });

  async function choose() {
    const path = await desktop.chooseFolder(t('library.disk.choose'));
    if (path !== null) target = { path };
  }

  async function move(path: string | null) {
    const hasMoved = await moving.run(async () => void (await desktop.chooseLibraryFolder(path)), reason);
    // The library was closed and opened again.
    if (hasMoved) location.reload();
  }

  function close() {
    if (!moving.busy) [target, moving.fault] = [null, null];
  }
</script>

<Section testid="settings-disk" title={t('library.disk.title')}>
  <Row title={texts.isolated(folder?.path ?? '…')} lead={t('library.disk.lead')}>
    {#if folder && !folder.usual}
      <button class="button" data-testid="disk-back" onclick={() => (target = { path: null })}
        >{t('library.disk.back')}</button
      >
    {/if}
    <button class="button" data-testid="disk-move" onclick={() => void choose()}
      >{t('library.disk.move')}</button
    >
  </Row>
</Section>
{#if target}
  {@const { path } = target}
  <Dialog testid="disk" title={t('library.disk.ask')} onclose={close}>
    <p>
      {path === null ? t('library.disk.ask.usual') : t('library.disk.ask.to', { path: texts.isolated(path) })}
    </p>
    <p>{t('library.disk.ask.how')}</p>
    {#if moving.busy}<progress aria-label={t('library.disk.going')} value={folder?.copied ?? 0}
      ></progress>{/if}
    {#if moving.fault}<p class="fault" role="alert">{moving.fault}</p>{/if}
    <div class="end">
      <button class="button" disabled={moving.busy} onclick={close}>{t('ask.cancel')}</button>
      <button
        class="button primary"
        data-testid="disk-go"
        disabled={moving.busy}
        onclick={() => void move(path)}>{t(moving.busy ? 'library.disk.going' : 'library.disk.go')}</button
      >
    </div>
  </Dialog>
{/if}

<style>
  p {
    margin-bottom: var(--space-2);
    overflow-wrap: anywhere;
  }

  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>

<script lang="ts">
  import { reason } from '../access/reason';
  import { getConnection } from '../app/parts';
  import type { Desktop } from '../backend/backend';
  import type { LibraryFolder } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    desktop: Desktop;
    folder: LibraryFolder;
    disabled: boolean;
  }

  let { desktop, folder = $bindable(), disabled }: Props = $props();

  const connection = getConnection();
  const acting = new AsyncAction();

  /** The folder may have a library already, which then opens. */
  function use(choose: () => Promise<LibraryFolder>) {
    void acting.run(async () => {
      folder = await choose();
      await connection.check();
    }, reason);
  }

  async function another(): Promise<LibraryFolder> {
    const path = await desktop.chooseFolder(t('library.disk.choose'));
    return path === null ? folder : desktop.chooseLibraryFolder(path);
  }
</script>

<!-- Where the first start puts the library, or where it was before its disk went missing. -->
<div data-testid="first-folder">
  {#if folder.missing}
    <button
      class="button primary"
      data-testid="folder-again"
      disabled={acting.busy}
      onclick={() => use(() => desktop.chooseLibraryFolder(folder.path))}>{t('library.disk.again')}</button
    >
  {/if}
  <p>
    {#if !folder.missing}
      {folder.usual
        ? t('library.disk.first.usual')
        : t('library.disk.first', { path: texts.isolated(folder.path) })}
    {/if}
    <button data-testid="folder-choose" disabled={disabled || acting.busy} onclick={() => use(another)}
      >{t('library.disk.first.choose')}</button
    >
    {#if !folder.usual}
      <button
        data-testid="folder-usual"
        disabled={disabled || acting.busy}
        onclick={() => use(() => desktop.chooseLibraryFolder(null))}
        >{t(folder.missing ? 'library.disk.missing.new' : 'library.disk.first.back')}</button
      >
    {/if}
  </p>
  {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
</div>

<style>
  div {
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-align: center;
    overflow-wrap: anywhere;
  }

  p {
    margin-top: var(--space-2);
  }

  p button {
    min-height: 24px;
    margin-inline: var(--space-1);
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
</style>

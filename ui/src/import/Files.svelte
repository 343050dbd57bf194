<script lang="ts">
  import { getNotices, getShell } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Rejected } from '../backend/types';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    files: readonly Rejected[];
    /** The number of all files, if only the first are given. */
    count?: number;
    testid: string;
  }

  const { files, count = 0, testid }: Props = $props();

  const notices = getNotices();
  const shell = getShell();

  const SHOWN_MAX = 1000;
  const more = $derived(count - Math.min(files.length, SHOWN_MAX));

  /** Shows a file in the file manager. */
  async function show(path: string) {
    try {
      await shell?.desktop.showFile(path);
    } catch (error) {
      notices.notify(t('import.show.failed', { name: fileName(path), reason: messageOf(error) }));
    }
  }

  function fileName(path: string): string {
    return path.slice(path.lastIndexOf('/') + 1) || path;
  }
</script>

<!-- Files, each with a reason. -->
<ul>
  {#each files.slice(0, SHOWN_MAX) as { path, reason, said }, index (index)}
    <li data-testid={testid} title={path}>
      <strong>{fileName(path)}</strong>
      <span>{texts.capitalised(texts.messages(said, reason))}</span>
      {#if shell}
        <button
          data-testid="show-file"
          aria-label={t('import.show.of', { name: fileName(path) })}
          onclick={() => void show(path)}>{t('import.show')}</button
        >
      {/if}
    </li>
  {/each}
  {#if more > 0}<li>{t('import.more', { count: more })}</li>{/if}
</ul>

<style>
  li {
    display: grid;
    padding: 6px 0;
    border-top: 1px solid var(--line);
  }

  li:first-child {
    border-top: 0;
    padding-top: 0;
  }

  strong {
    overflow: hidden;
    color: var(--ink);
    font-weight: 500;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  li span {
    overflow-wrap: anywhere;
  }

  li button {
    justify-self: start;
    border-radius: 4px;
    color: var(--ink);
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>

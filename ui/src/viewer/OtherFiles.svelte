<script lang="ts">
  import { getConnection, getEditing } from '../app/parts';
  import type { Photo } from '../backend/types';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    photo: Photo;
  }

  const { photo }: Props = $props();
  const { backend, may } = getConnection();
  const { actions } = getEditing();

  const withoutPreview = $state<string[]>([]);
  const files = $derived(photo.files ?? []);
  /** The files that would be shown on their own. Notes of other programs never are. */
  const others = $derived.by(() => {
    const parts = files.filter(({ role }) => role);
    const shown = parts.filter(({ role }) => role !== 'notes').map(({ id }) => id);
    return parts.length > 0 ? shown : [photo.id];
  });
</script>

<section aria-label={t('info.files')} data-testid="other-files">
  <h4>{t('info.files')}</h4>
  <ul>
    {#each files as file (file.id)}
      <li>
        <span class="name" dir="auto" title={file.name}>{file.name}</span>
        <span class="soft">{texts.bytes(file.size)}</span>
        {#if (file.role === 'photo' || file.role === 'file') && !withoutPreview.includes(file.id)}
          <img
            src={backend.thumbnailUrl(file.id, 1080)}
            alt={file.name}
            loading="lazy"
            onerror={() => withoutPreview.push(file.id)}
          />
        {/if}
      </li>
    {/each}
  </ul>
  {#if others.length > 0 && !photo.trashed && may('POST /api/v1/edits')}
    <button class="button" data-testid="separate" onclick={() => void actions.separate(others)}>
      {t('info.separate')}
    </button>
  {/if}
</section>

<style>
  section {
    margin: 0 var(--space-4);
    padding: var(--space-3) 0 var(--space-4);
    border-top: 1px solid var(--line);
  }

  h4 {
    margin: 0 0 var(--space-1);
    color: var(--ink-faint);
    font-size: var(--text-small);
    font-weight: 500;
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-1) var(--space-3);
    padding: 2px 0;
  }

  img {
    grid-column: 1 / -1;
    max-width: 100%;
    margin-bottom: var(--space-2);
    border-radius: var(--radius-control);
  }

  .name {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .soft {
    color: var(--ink-soft);
    font-size: 13px;
  }

  .button {
    min-height: 32px;
    margin-top: var(--space-2);
  }
</style>

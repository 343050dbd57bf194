<script lang="ts">
  import { getConnection } from '../app/parts';
  import { UNDATED } from '../backend/row';
  import type { Photo } from '../backend/types';
  import { t, texts, type CaptureTime } from '../i18n/i18n';
  import { periodName } from '../timeline/period';
  import type { Subject } from './actions.svelte';
  import { sample } from './sample-bounds';

  interface Props {
    subject: Subject;
    /** The new time of a photo. Null if it stays as it is. */
    result: (before: CaptureTime) => CaptureTime | null;
    /** Called with the photo in the first row. */
    onfirst: (photo: Photo | undefined) => void;
  }

  const { subject, result, onfirst }: Props = $props();
  const { backend } = getConnection();

  const SHOWN = 3;
  const STYLE = { dateStyle: 'medium', timeStyle: 'short' } as const;

  let photos = $state.raw<readonly Photo[]>([]);

  $effect(() => onfirst(photos[0]));

  // The dialog also works without the preview.
  $effect(() => {
    let current = true;
    sample(backend, subject.which).then(
      (found) => current && (photos = found),
      () => undefined,
    );
    return () => (current = false);
  });
</script>

<!-- The rows are there before their photos, so that the dialog does not move under the pointer. -->
<table data-testid="date-preview" aria-label={t('ask.preview')}>
  <thead>
    <tr><th>{t('ask.preview.before')}</th><th>{t('ask.preview.after')}</th></tr>
  </thead>
  <tbody>
    {#each { length: Math.min(SHOWN, subject.count) }, row (row)}
      {@const photo = photos[row]}
      {@const after = photo && result(photo)}
      <tr>
        <td>
          <div>
            {#if photo}
              <img src={backend.thumbnailUrl(photo.id, 256, photo.adjusted)} alt="" />
              {photo.undated ? periodName(UNDATED) : texts.taken(photo, STYLE)}
            {/if}
          </div>
        </td>
        <td class:same={!after}>{after ? texts.taken(after, STYLE) : photo && t('ask.preview.same')}</td>
      </tr>
    {/each}
  </tbody>
</table>
{#if subject.count > SHOWN}<p>{t('ask.preview.more', { count: subject.count - SHOWN })}</p>{/if}

<style>
  table {
    width: 100%;
    border-spacing: 0;
    table-layout: fixed;
    font-size: 13px;
    font-variant-numeric: tabular-nums;
  }

  th,
  p,
  .same {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 500;
    text-align: start;
  }

  th:first-child {
    width: 56%;
  }

  div {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 40px;
  }

  img {
    flex: none;
    width: 32px;
    height: 32px;
    border-radius: var(--radius-tile);
    object-fit: cover;
  }
</style>

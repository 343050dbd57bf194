<script lang="ts">
  import { getConnection, getEditing } from '../app/parts';
  import FormDialog from '../design/FormDialog.svelte';
  import { t } from '../i18n/i18n';
  import { whyUnchanged, type Subject } from '../selection/actions.svelte';

  const THUMBNAILS_MAX = 24;

  const { subject }: { subject: Subject } = $props();
  const { backend } = getConnection();
  const { actions } = getEditing();
  const ids = $derived('ids' in subject.which ? subject.which.ids : []);
</script>

<!-- Follows the hiding of photos whose smaller copies are still shown. -->
<FormDialog
  name="hide-copies"
  title={t('hide.copies.title', { count: subject.count })}
  go={t('hide.go')}
  decline={t('hide.copies.leave')}
  act={() => actions.hide(subject)}
  why={whyUnchanged}
  onclose={() => actions.dismiss()}
>
  <p>{t('hide.copies.lead', { count: subject.count })}</p>
  <div class="copies">
    {#each ids.slice(0, THUMBNAILS_MAX) as id (id)}
      <img src={backend.thumbnailUrl(id, 256)} alt="" data-testid="hide-copy" />
    {/each}
  </div>
</FormDialog>

<style>
  .copies {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(88px, 1fr));
    gap: 4px;
  }

  img {
    width: 100%;
    aspect-ratio: 1;
    object-fit: cover;
    border-radius: 4px;
  }
</style>

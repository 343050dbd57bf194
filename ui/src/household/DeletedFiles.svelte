<script lang="ts">
  import { onMount } from 'svelte';
  import { getHousehold } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t } from '../i18n/i18n';
  import Attention from './Attention.svelte';

  const household = getHousehold();
  const asking = new AsyncAction();

  /** The answer applies to exactly the photos that the question has counted. */
  let ids = $state.raw<string[]>([]);

  onMount(() => void asking.run(async () => void (ids = await household.deletedFiles()), messageOf));

  const answer = (trash: boolean) => asking.run(() => household.answerDeletedFiles(ids, trash), messageOf);
</script>

{#if ids.length > 0}
  <Attention testid="deleted-files" count={ids.length} text={t('deleted.text', { count: ids.length })}>
    <button class="button" data-testid="deleted-keep" disabled={asking.busy} onclick={() => answer(false)}>
      {t('deleted.keep')}
    </button>
    <button class="button" data-testid="deleted-trash" disabled={asking.busy} onclick={() => answer(true)}>
      {t('deleted.trash')}
    </button>
  </Attention>
{/if}
{#if asking.fault}<p class="fault" role="alert">{asking.fault}</p>{/if}

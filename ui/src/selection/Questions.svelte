<script lang="ts">
  import { getConnection, getEditing, getNotices } from '../app/parts';
  import Lazy from '../design/Lazy.svelte';
  import { t } from '../i18n/i18n';
  import { lazyPages } from '../lazy-pages';
  import ConsentDialog from '../links/ConsentDialog.svelte';
  import { requestOf } from './actions.svelte';

  const connection = getConnection();
  const notices = getNotices();
  const { actions } = getEditing();

  const question = $derived(actions.asking?.question);
  const subject = $derived(actions.asked);
  /** Without a PC, a phone can still send its own copies. */
  const isAllowed = $derived(
    question !== undefined &&
      (connection.isAway ? question === 'share' : connection.may(requestOf(question))),
  );

  // A key can lead to a question that has no button, as Delete does in the trash.
  $effect(() => {
    if (question && !isAllowed) actions.dismiss();
  });

  // Close a dialog when all of its photos are gone.
  $effect(() => {
    if (!question || subject) return;
    actions.dismiss();
    notices.notify(t('ask.gone'));
  });

  function withdraw() {
    const { asking } = actions;
    actions.dismiss();
    return () => asking && actions.ask(asking.question, asking.subject);
  }
</script>

{#if question && subject && isAllowed}
  {#key question}
    {#if question === 'place'}
      <Lazy component={lazyPages.place} props={{ subject }} {withdraw} />
    {:else}
      <Lazy component={lazyPages.question} props={{ question, subject }} {withdraw} />
    {/if}
  {/key}
{/if}
<ConsentDialog />

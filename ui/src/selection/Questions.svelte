<script lang="ts">
  import { getApp } from '../app.svelte';
  import Lazy from '../design/Lazy.svelte';
  import { t } from '../i18n/i18n';
  import { lazyPages } from '../lazy-pages';
  import ConsentDialog from '../links/ConsentDialog.svelte';

  const app = getApp();
  const { actions } = app;

  const question = $derived(actions.asking?.question);
  const subject = $derived(actions.asked);

  // Close a dialog when all of its photos are gone.
  $effect(() => {
    if (!question || subject) return;
    actions.dismiss();
    app.notify(t('ask.gone'));
  });

  function withdraw() {
    const { asking } = actions;
    actions.dismiss();
    return () => asking && actions.ask(asking.question, asking.subject);
  }
</script>

{#if question && subject}
  {#key question}
    {#if question === 'place'}
      <Lazy component={lazyPages.place} props={{ subject }} {withdraw} />
    {:else}
      <Lazy component={lazyPages.question} props={{ question, subject }} {withdraw} />
    {/if}
  {/key}
{/if}
<ConsentDialog />

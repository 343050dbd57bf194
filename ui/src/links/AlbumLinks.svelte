<script lang="ts">
  import { getConnection, getEditing } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { Live } from '../backend/live.svelte';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t } from '../i18n/i18n';
  import CloudLinkList from './CloudLinkList.svelte';
  import LinkList from './LinkList.svelte';

  const { album }: { album: string } = $props();
  const connection = getConnection();
  const { backend } = connection;
  const { organise } = getEditing();

  const acting = new AsyncAction();
  const known = new Live(connection, backend.links.list);

  const links = $derived(known.value?.links.filter((link) => link.album === album) ?? []);
  const cloudLinks = $derived(known.value?.cloud.links.filter((link) => link.album === album) ?? []);
  const fault = $derived(acting.fault ?? (known.fault && t('link.failed', { reason: known.fault })));

  $effect(() => known.follow());

  function revoke(id: string) {
    const andLoad = async () => {
      await backend.links.revoke(id);
      await Promise.all([known.load(), organise.load()]);
    };
    void acting.run(andLoad, (error) => t('link.failed', { reason: messageOf(error) }));
  }
</script>

<!-- The links that an album has, through a PC or in a cloud. -->
{#if links.length + cloudLinks.length > 0}<h3>{t('link.list')}</h3>{/if}
<CloudLinkList links={cloudLinks} uploads={known.value?.cloud.uploads ?? []} onrevoke={revoke} />
<LinkList {links} onrevoke={revoke} />
{#if fault}<p class="fault" role="alert" data-testid="link-fault">{fault}</p>{/if}

<style>
  h3 {
    margin-top: var(--space-3);
    font-size: var(--text-body);
    font-weight: 600;
  }
</style>

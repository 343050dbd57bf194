<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Album } from '../backend/types';
  import ShareDialog from '../export/ShareDialog.svelte';
  import { t } from '../i18n/i18n';
  import { queryOf } from '../navigation/pages';

  interface Props {
    name: string;
    /** Missing for a tag. */
    album?: Album;
    onclose: () => void;
  }

  const { name, album, onclose }: Props = $props();
  const { backend } = getConnection();
  const notices = getNotices();

  let count = $state<number | null>(null);

  const query = $derived(album?.query ?? queryOf({ name: 'tag', label: name }));

  // The lists count neither what the search of a smart album finds, nor the photos of the tags below a tag.
  onMount(async () => {
    try {
      const first = { limit: 1 };
      count = (await (album ? backend.albums.photos(name, first) : backend.search(query, first))).total;
    } catch (error) {
      notices.notify(t('share.failed', { reason: messageOf(error) }));
      onclose();
    }
  });
</script>

<!-- Shares all photos of an album or a tag. -->
{#if count !== null}<ShareDialog subject={{ which: { query }, count, row: null }} {album} {onclose} />{/if}

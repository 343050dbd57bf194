<script lang="ts">
  import { getEditing } from '../app/parts';
  import AlbumDialog from './AlbumDialog.svelte';
  import type { Ask } from './menu';
  import NameDialog from './NameDialog.svelte';
  import RemoveLabel from './RemoveLabel.svelte';
  import ShareLabel from './ShareLabel.svelte';

  interface Props {
    ask: Ask;
    onclose: () => void;
    /** Called with the label's new name, or null if it was removed. */
    ondone: (ask: Ask, name: string | null) => void;
  }

  const { ask, onclose, ondone }: Props = $props();
  const { organise } = getEditing();

  const album = $derived(
    ask.list === 'albums' ? organise.albums?.find(({ name }) => name === ask.name) : undefined,
  );
</script>

{#if ask.what === 'remove'}
  <RemoveLabel list={ask.list} name={ask.name} {onclose} ondone={() => ondone(ask, null)} />
{:else if ask.what === 'share'}
  {#if album || ask.list === 'tags'}<ShareLabel name={ask.name} {album} {onclose} />{/if}
{:else if ask.what === 'settings'}
  {#if album}<AlbumDialog {album} {onclose} />{/if}
{:else}
  <NameDialog
    list={ask.list}
    from={ask.what === 'rename' ? ask.name : null}
    begin={ask.name}
    {onclose}
    ondone={(name) => ondone(ask, name)}
  />
{/if}

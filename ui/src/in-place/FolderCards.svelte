<script lang="ts">
  import { getHousehold } from '../app/parts';
  import type { Ledger } from '../backend/types';
  import { mayChange } from '../household/household-state.svelte';
  import FolderProgress from './FolderProgress.svelte';
  import FolderQuestion from './FolderQuestion.svelte';
  import FollowedTrouble from './FollowedTrouble.svelte';

  interface Props {
    ledger: Ledger;
  }

  const { ledger }: Props = $props();

  const { folders } = getHousehold();

  const troubles = $derived(ledger.folders_with_trouble ?? 0);
</script>

<!-- What needs attention among the folders in place. Two devices can list a folder with the same id. -->
{#each folders.asked as folder (folder.device + folder.id)}
  <FolderQuestion {folder} may={mayChange(ledger)} />
{/each}
{#each folders.list as folder (folder.device + folder.id)}
  {@const coming = folders.coming.find(({ id }) => id === folder.id)}
  {@const isWritten = folder.to_get_back > 0 || (coming && folder.state === 'here')}
  {#if isWritten && folder.answered_here && !folder.question}<FolderProgress {folder} {coming} />{/if}
{/each}
{#if troubles > 0}
  {#key troubles}<FollowedTrouble />{/key}
{/if}

<script lang="ts">
  import { untrack } from 'svelte';
  import { getConnection } from '../app/parts';
  import Dialog from '../design/Dialog.svelte';
  import Thumbnail from '../design/Thumbnail.svelte';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import { Held } from './held.svelte';
  import HeldList from './HeldList.svelte';

  interface Props {
    /** The component is created again for another album. */
    album: string;
    /** Whether it is shown outside of the album, and so has to name it. */
    named?: boolean;
  }

  const { album, named = false }: Props = $props();
  const held = new Held(
    getConnection(),
    untrack(() => album),
  );

  const PICTURED_MAX = 3;

  let isOpen = $state(false);

  const count = $derived(held.ids.length);
  const title = $derived(
    t(named ? 'held.unshared.in' : 'held.unshared', { count, name: texts.isolated(shownName(album)) }),
  );
  const pictured = $derived(
    [...new Set(held.described.flatMap(({ photos }) => photos[0]?.id ?? []))].slice(0, PICTURED_MAX),
  );

  // Changes that come after the last answer must not open the dialog by themselves.
  $effect(() => {
    if (count === 0) isOpen = false;
  });
</script>

<!-- Says how many changes of an album its visitors do not get yet. A dialog lists them. -->
{#if count > 0}
  <div class="line" data-testid="unshared" data-count={count}>
    {#each pictured as id (id)}<div class="picture"><Thumbnail {id} /></div>{/each}
    <strong role="status">{title}</strong>
    <button class="button" data-testid="unshared-show" onclick={() => (isOpen = true)}
      >{t('held.show')}</button
    >
  </div>
  {#if isOpen}
    <Dialog testid="unshared-dialog" {title} wide onclose={() => (isOpen = false)}>
      <HeldList {held} kind="unshared" />
    </Dialog>
  {/if}
{/if}

<style>
  .line {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    margin: var(--unshared-margin, 0);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-card);
    background: var(--accent-soft);
    color: var(--ink);
  }

  .picture {
    flex: none;
    width: 36px;
  }

  strong {
    flex: 1;
    margin-inline: var(--space-2);
    font-weight: 500;
    overflow-wrap: anywhere;
  }

  .button {
    flex: none;
  }

  @media (max-width: 499px) {
    .picture + .picture {
      display: none;
    }
  }
</style>

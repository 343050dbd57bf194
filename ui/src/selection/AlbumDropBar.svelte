<script lang="ts">
  import { onMount } from 'svelte';
  import { getEditing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import { dropTarget } from './drag.svelte';

  const { organise, actions } = getEditing();

  const SHOWN_MAX = 5;

  const albums = $derived(actions.recent.first(organise.albums ?? [], SHOWN_MAX));

  onMount(() => organise.show());

  const into = (album: string) => ({
    accepts: true,
    drop: () => void actions.change({ add_albums: [album] }),
  });
</script>

<!--
  For dragging with the mouse. On the keyboard, A does the same. New albums are added at the end, so that the others
  do not move.
-->
<ul aria-hidden="true" data-testid="shelf">
  <li
    class="new"
    data-testid="shelf-new"
    use:dropTarget={{ accepts: true, drop: () => actions.ask('album') }}
  >
    <Icon name="plus" size={20} /><span>{t('shelf.new')}</span>
  </li>
  {#each albums as album (album)}
    <li data-testid="shelf-album" data-album={album} title={shownName(album)} use:dropTarget={into(album)}>
      <Icon name="album" size={20} /><span dir="auto">{shownName(album)}</span>
    </li>
  {/each}
</ul>

<style>
  ul {
    position: fixed;
    left: calc(var(--sidebar) + var(--space-4));
    bottom: calc(var(--footer) + var(--bottom-bar) + var(--space-4));
    display: flex;
    gap: var(--space-2);
    max-width: calc(100vw - var(--sidebar) - 2 * var(--space-4) - 24px);
    padding: var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    animation: come var(--calm);
    /* Above the notice about the last drop. */
    z-index: 65;
  }

  li {
    display: grid;
    flex: 1 1 132px;
    align-content: center;
    justify-items: center;
    gap: var(--space-1);
    width: 132px;
    min-width: 0;
    height: 68px;
    padding: 0 var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
  }

  .new {
    border-style: dashed;
    background: none;
  }

  li :global(svg) {
    color: var(--ink-soft);
  }

  li:global(.drop-over) {
    border-color: var(--accent);
    background: var(--accent-soft);
    box-shadow: 0 0 0 2px var(--accent);
  }

  span {
    max-width: 100%;
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    font-size: var(--text-small);
    line-height: 1.2;
    text-align: center;
    overflow-wrap: anywhere;
  }

  @keyframes come {
    from {
      opacity: 0;
    }
  }
</style>

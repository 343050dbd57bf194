<script lang="ts">
  import { getEditing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import AlbumCard from './AlbumCard.svelte';
  import { newestFirst } from './album-time';
  import Listing from './Listing.svelte';
  import type { Ask } from './menu';
  import { byName, collator } from './organise.svelte';
  import ReplacedNames from './ReplacedNames.svelte';
  import { shownName } from './shown-name';

  const { organise } = getEditing();

  /** The number of cards to add while scrolling. */
  const BATCH = 60;

  let typed = $state('');
  let room = $state(BATCH);
  let asking = $state.raw<Ask | null>(null);
  let list = $state<HTMLElement>();

  /** Albums without a folder come first. */
  const sorted = $derived(
    [...(organise.albums ?? [])].sort(
      (a, b) => collator.compare(a.folder ?? '', b.folder ?? '') || newestFirst(a, b) || byName(a, b),
    ),
  );
  const wanted = $derived(typed.trim().toLocaleLowerCase());
  const matching = $derived(
    wanted === ''
      ? sorted
      : sorted.filter(({ name, folder = '' }) =>
          `${folder}/${name}\n${shownName(name)}`.toLocaleLowerCase().includes(wanted),
        ),
  );
  const isOpen = (folder = '') => wanted !== '' || !organise.closedFolders.has(folder);
  /** The albums, each with whether it is the first of its folder. A closed folder has only that one. */
  const entries = $derived(
    matching
      .map((album, at) => ({ album, isFirst: album.folder !== matching[at - 1]?.folder }))
      .filter(({ album, isFirst }) => isFirst || isOpen(album.folder)),
  );

  function toggle(folder: string) {
    if (!organise.closedFolders.delete(folder)) organise.closedFolders.add(folder);
  }

  /** Moves between cards with the arrow keys. */
  function onKey(event: KeyboardEvent) {
    if (!(event.target instanceof HTMLAnchorElement) || event.ctrlKey || event.altKey || event.metaKey)
      return;
    const cards = [...(list?.querySelectorAll<HTMLElement>('a') ?? [])];
    const at = cards.indexOf(event.target);
    const top = cards[0]?.offsetParent ? cards.map((card) => card.getBoundingClientRect().top) : [];
    const columns = Math.max(
      1,
      top.findIndex((one) => one > (top[0] ?? 0)),
    );
    const steps: Record<string, number> = {
      ArrowLeft: at - 1,
      ArrowRight: at + 1,
      ArrowUp: at - columns,
      ArrowDown: Math.min(at + columns, cards.length - 1),
      Home: 0,
      End: cards.length - 1,
    };
    const next = steps[event.key];
    if (next === undefined) return;
    event.preventDefault();
    cards[next]?.focus();
  }
</script>

<Listing list="albums" bind:typed bind:room batch={BATCH} found={entries.length} bind:asking>
  <ReplacedNames />
  <!-- The cards are the controls. Arrow keys move between them. -->
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
  <ul bind:this={list} aria-label={t('organise.albums')} onkeydown={onKey}>
    {#each entries.slice(0, room) as { album, isFirst } (album.name)}
      {@const { folder } = album}
      {#if folder && isFirst}
        <li class="folder">
          <button
            data-testid="album-folder-heading"
            aria-expanded={isOpen(folder)}
            onclick={() => toggle(folder)}
          >
            <Icon name="forward" size={14} /><Icon name="folder" />
            <strong dir="auto">{folder}</strong>
            <small>{texts.number(matching.filter((one) => one.folder === folder).length)}</small>
          </button>
        </li>
      {/if}
      {#if isOpen(folder)}<AlbumCard {album} onask={(ask) => (asking = ask)} />{/if}
    {/each}
  </ul>
</Listing>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(220px, 100%), 1fr));
    gap: var(--space-5) var(--space-4);
  }

  .folder {
    grid-column: 1 / -1;
    margin-bottom: calc(var(--space-3) * -1);
    border-top: 1px solid var(--line);
  }

  button {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    width: 100%;
    min-height: 44px;
    overflow-wrap: anywhere;
    text-align: start;
  }

  button[aria-expanded='true'] > :global(svg:first-child) {
    rotate: 90deg;
  }

  small {
    color: var(--ink-soft);
  }

  /* Two columns on a phone. In a low window, the names stay in view. */
  @media (max-width: 600px), (max-height: 560px) {
    ul {
      grid-template-columns: repeat(auto-fill, minmax(min(130px, 100%), 1fr));
      gap: var(--space-4) var(--space-3);
    }
  }
</style>

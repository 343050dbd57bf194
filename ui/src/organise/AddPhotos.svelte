<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { getConnection, getEditing } from '../app/parts';
  import { isAbort, messageOf } from '../backend/backend';
  import type { Album, Row } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Dialog from '../design/Dialog.svelte';
  import Icon from '../design/Icon.svelte';
  import { nearViewport } from '../design/near-viewport';
  import { changedLine } from '../history/change-texts';
  import { t, texts } from '../i18n/i18n';
  import { queryOf } from '../navigation/pages';
  import { whyUnchanged } from '../selection/actions.svelte';
  import { daysOf } from './album-time';
  import { shownName } from './shown-name';

  interface Props {
    album: Album;
    onclose: () => void;
  }

  const { album, onclose }: Props = $props();
  const { backend } = getConnection();
  const editing = getEditing();

  const PAGE = 120;
  /** The pause in typing before a search. */
  const TYPING_MS = 250;

  const chosen = new SvelteSet<string>();
  const adding = new AsyncAction();
  let typed = $state('');
  let sameDays = $state(false);
  /** Null before the first answer. */
  let rows = $state.raw<readonly Row[] | null>(null);
  let fault = $state<string | null>(null);
  /** Loads the next page. Null after the last one, and while one is loading. */
  let more = $state.raw<(() => Promise<void>) | null>(null);
  /** Where a range with Shift begins. */
  let anchor: Row | null = null;

  const days = $derived(daysOf(album));
  const query = $derived(
    [`-${queryOf({ name: 'album', label: album.name })} -is:file`]
      .concat(sameDays && days ? `taken:${days.join('..')}` : [], typed.trim() || [])
      .join(' '),
  );

  $effect(() => {
    const [asked, stop] = [query, new AbortController()];
    const wait = setTimeout(() => void load(asked, stop.signal), untrack(() => typed) ? TYPING_MS : 0);
    return () => {
      clearTimeout(wait);
      stop.abort();
    };
  });

  async function load(asked: string, signal: AbortSignal, cursor?: string) {
    more = null;
    try {
      const { photos, next } = await backend.search(asked, { limit: PAGE, cursor, signal });
      if (signal.aborted) return;
      rows = cursor ? [...(rows ?? []), ...photos] : photos;
      fault = null;
      more = next === null ? null : () => load(asked, signal, next);
    } catch (error) {
      if (!isAbort(error) && !signal.aborted) fault = messageOf(error);
    }
  }

  function toggle(row: Row, { shiftKey }: MouseEvent) {
    const all = rows ?? [];
    const ends = [anchor ? all.indexOf(anchor) : -1, all.indexOf(row)];
    if (shiftKey && !ends.includes(-1))
      for (const { id } of all.slice(Math.min(...ends), Math.max(...ends) + 1)) chosen.add(id);
    else if (!chosen.delete(row.id)) chosen.add(row.id);
    anchor = row;
  }

  async function add() {
    const change = { add_albums: [album.name] };
    const done = await backend.editMany({ ids: [...chosen] }, change);
    editing.undoable(changedLine(change, done.photos), done.state);
    onclose();
  }
</script>

<!-- Chooses among the photos that are not in an album yet. The choice lasts across searches. -->
<Dialog
  testid="add-photos"
  title={t('album.add.title', { name: texts.isolated(shownName(album.name)) })}
  full
  {onclose}
>
  <div class="find">
    <input
      class="input"
      type="search"
      data-testid="add-photos-search"
      aria-label={t('album.add.search')}
      placeholder={t('album.add.search')}
      bind:value={typed}
    />
    {#if days}
      <label class="choice">
        <input type="checkbox" data-testid="add-photos-days" bind:checked={sameDays} />{t('album.add.days')}
      </label>
    {/if}
  </div>
  {#if fault ?? adding.fault}<p class="fault" role="alert">{fault ?? adding.fault}</p>{/if}
  <div class="photos" aria-busy={rows === null}>
    {#each rows ?? [] as row (row.id)}
      <button
        data-testid="add-photos-tile"
        aria-label={t(row.kind === 'video' ? 'tile.video' : 'tile.photo', {
          date: texts.taken(row, { dateStyle: 'long', timeStyle: 'short' }),
        })}
        aria-pressed={chosen.has(row.id)}
        onclick={(event) => toggle(row, event)}
      >
        <img src={backend.thumbnailUrl(row.id, 256, row.adjusted)} alt="" loading="lazy" />
        <span><Icon name={chosen.has(row.id) ? 'check' : 'blank'} size={14} /></span>
      </button>
    {/each}
    {#if rows?.length === 0}<p role="status">{t('album.add.none')}</p>{/if}
    {#key more}<div use:nearViewport={(near) => near && void more?.()}></div>{/key}
  </div>
  <div class="end">
    <button
      class="button primary"
      data-testid="add-photos-go"
      disabled={chosen.size === 0 || adding.busy}
      onclick={() => void adding.run(add, whyUnchanged)}
    >
      {chosen.size === 0 ? t('album.add') : t('album.add.go', { count: chosen.size })}
    </button>
  </div>
</Dialog>

<style>
  .find {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3) var(--space-4);
    margin-bottom: var(--space-3);
  }

  .input {
    max-width: 420px;
  }

  .photos {
    flex: 1;
    display: grid;
    grid-auto-rows: max-content;
    grid-template-columns: repeat(auto-fill, minmax(min(150px, 30%), 1fr));
    gap: var(--space-1);
    min-height: 120px;
    overflow: hidden auto;
  }

  .photos p {
    grid-column: 1 / -1;
    color: var(--ink-soft);
  }

  .photos button {
    position: relative;
    aspect-ratio: 1;
    border-radius: var(--radius-tile);
    background: var(--placeholder);
    outline-offset: -2px;
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    border-radius: inherit;
    object-fit: cover;
    transition: scale var(--quick);
  }

  span {
    position: absolute;
    top: 6px;
    inset-inline-start: 6px;
    display: grid;
    padding: 2px;
    border: 2px solid var(--badge-ink);
    border-radius: 50%;
    box-shadow: var(--shadow-near);
  }

  [aria-pressed='true'] img,
  :focus-visible > img {
    scale: 0.86;
  }

  [aria-pressed='true'] span {
    background: var(--accent);
    color: var(--accent-ink);
  }
</style>

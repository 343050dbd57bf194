<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import type { Album } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Confirm from '../design/Confirm.svelte';
  import Icon from '../design/Icon.svelte';
  import { doneLine } from '../history/change-texts';
  import { t, texts } from '../i18n/i18n';
  import { queryOf } from '../navigation/pages';
  import { daysOf } from '../organise/album-time';
  import { shownName } from '../organise/shown-name';
  import { whyUnchanged } from './actions.svelte';

  const { album }: { album: Album } = $props();
  const { backend } = getConnection();
  const browsing = getBrowsing();
  const { selection, search, viewer } = browsing;
  const editing = getEditing();

  /** Enough for a small photo book. */
  const SUGGESTED = 40;
  const SHOWN_MAX = 200;

  const acting = new AsyncAction();
  let hasFoundNone = $state(false);
  let asksToLeave = $state(false);

  const days = $derived(daysOf(album));
  const picked = $derived(
    selection.listed.toSorted((a, b) => Number(a.taken_at > b.taken_at) - Number(a.taken_at < b.taken_at)),
  );

  /** Suggests from the results on the screen, or else from the album's own days or the whole library. */
  async function suggest() {
    const bestOf = async (q: string) => (await backend.highlights({ q, count: SUGGESTED })).photos;
    const others = `-${queryOf({ name: 'album', label: album.name })}`;
    let photos = await bestOf(
      search.active ? search.selecting : `${days ? `taken:${days.join('..')} ` : ''}${others}`,
    );
    if (photos.length === 0 && days && !search.active) photos = await bestOf(others);
    hasFoundNone = photos.length === 0;
    selection.set(photos, true);
  }

  async function add() {
    const change = { add_albums: [album.name] };
    const done = await backend.editMany(selection.which(), change);
    browsing.endPicking();
    if (done.unchanged) editing.notices.notify(t('actions.unchanged'), 'done');
    else editing.undoable(doneLine(change, done), done);
  }
</script>

<!-- The choice is only in this page. -->
<svelte:window onbeforeunload={(event) => picked.length > 0 && event.preventDefault()} />

<!-- Below the timeline, while photos are picked for an album. -->
<section data-testid="add-photos" data-count={picked.length} aria-labelledby="pick-title">
  <div class="line">
    <button
      class="icon-button"
      data-testid="add-photos-cancel"
      aria-label={t('ask.cancel')}
      title={t('ask.cancel')}
      onclick={() => (picked.length > 0 ? (asksToLeave = true) : browsing.endPicking())}
      ><Icon name="close" /></button
    >
    <h2 id="pick-title">{t('album.add.title', { name: texts.isolated(shownName(album.name)) })}</h2>
    <div class="buttons">
      {#if days && !search.active}
        <button
          class="button"
          data-testid="add-photos-days"
          onclick={() => browsing.searchFor(`taken:${days.join('..')}`)}
        >
          {t('album.add.days')}
        </button>
      {/if}
      <button
        class="button"
        data-testid="add-photos-suggest"
        title={t('pick.suggest.hint')}
        disabled={acting.busy}
        onclick={() => void acting.run(suggest, whyUnchanged)}
      >
        <Icon name="improve" size={17} />{t('pick.suggest', { count: SUGGESTED })}
      </button>
      <button
        class="button primary"
        data-testid="add-photos-go"
        disabled={picked.length === 0 || acting.busy || selection.picksLoading > 0}
        onclick={() => void acting.run(add, whyUnchanged)}
      >
        {picked.length === 0 ? t('album.add') : t('album.add.go', { count: picked.length })}
      </button>
    </div>
  </div>
  {#if hasFoundNone}<p role="status">{t('pick.none')}</p>{/if}
  {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
  <ul>
    {#each picked.slice(0, SHOWN_MAX) as row (row.id)}
      {@const photo = t('tile.photo', { date: texts.taken(row, { dateStyle: 'long', timeStyle: 'short' }) })}
      <li data-testid="add-photos-picked">
        <button
          aria-label={t('pick.enlarge', { photo })}
          title={photo}
          onclick={() => void viewer.openAt(row.id)}
        >
          <img
            src={backend.thumbnailUrl(row.id, 256, row.adjusted)}
            alt=""
            loading="lazy"
            draggable="false"
          />
        </button>
        <button
          class="drop"
          aria-label={t('pick.drop', { photo })}
          onclick={() => selection.set([row], false)}
        >
          <Icon name="close" size={12} />
        </button>
      </li>
    {:else}
      <li class="hint">{t('pick.hint')}</li>
    {/each}
  </ul>
</section>
{#if asksToLeave}
  <Confirm
    testid="add-photos-leave"
    title={t('pick.leave', { count: picked.length })}
    go={t('pick.leave.go')}
    act={async () => browsing.endPicking()}
    why={whyUnchanged}
    onclose={() => (asksToLeave = false)}
  >
    <p>{t('pick.leave.lead')}</p>
  </Confirm>
{/if}

<style>
  section {
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--accent-soft);
  }

  .line,
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
  }

  h2 {
    flex: 1 1 240px;
    min-width: 0;
    overflow: hidden;
    font-size: var(--text-large);
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  /* It keeps its height, so that the first pick moves no photo. */
  ul {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    height: 80px;
    margin-top: var(--space-1);
    overflow: auto hidden;
  }

  li {
    position: relative;
    flex: none;
  }

  .hint {
    flex: 1;
    color: var(--ink-soft);
  }

  img {
    display: block;
    width: 64px;
    height: 64px;
    border-radius: var(--radius-tile);
    background: var(--placeholder);
    object-fit: cover;
  }

  .drop {
    position: absolute;
    top: 2px;
    inset-inline-end: 2px;
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    border-radius: 50%;
    background: var(--badge);
    color: var(--badge-ink);
  }

  @media (max-width: 699px) {
    .buttons,
    .buttons .button {
      flex: 1 1 auto;
    }
  }

  @media (hover: hover) {
    li:not(:hover, :focus-within) .drop {
      opacity: 0;
    }
  }
</style>

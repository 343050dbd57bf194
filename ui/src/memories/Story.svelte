<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { SavedSearch } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import Icon from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import { doneLine } from '../history/change-texts';
  import { t, texts } from '../i18n/i18n';
  import { whyUnchanged } from '../selection/actions.svelte';
  import TvDialog from '../tv/TvDialog.svelte';
  import Slideshow from '../viewer/Slideshow.svelte';
  import type { Story } from './stories.svelte';
  import { leftOutName, withoutDay, withoutPerson } from './subjects';

  const { story }: { story: Story } = $props();
  const { backend, may } = getConnection();
  const { stories, saved } = getBrowsing();
  const editing = getEditing();

  /** The name in the dialog that saves the story. Null while that is closed. */
  let albumName = $state<string | null>(null);
  let isOnTv = $state(false);
  let people = $state.raw<readonly string[]>([]);

  const show = $derived(story.show);
  const place = $derived(story.rows.findIndex(({ id }) => id === show.row.id));

  const leavable = $derived.by(() => {
    const { taken_at, taken_precision = 'time', undated } = show.row;
    const hasDay = !undated && (taken_precision === 'time' || taken_precision === 'day');
    return [...(hasDay ? [withoutDay(taken_at.slice(0, 10))] : []), ...people.map(withoutPerson)];
  });
  const items = $derived(
    leavable.map((search, at): MenuItem => ({
      label: t('story.leave.out', { name: texts.isolated(leftOutName(search)) }),
      icon: search.query.startsWith('person:') ? 'person' : 'calendar',
      testid: `story-leave-out-${at}`,
      choose: () => void leaveOut(search),
    })),
  );

  $effect(() => {
    const { id } = show.row;
    people = [];
    if (!story.isMemory) return;
    // Without the record, the menu offers only the day.
    backend.photo(id).then(
      (photo) => id === show.row.id && (people = photo.people),
      () => undefined,
    );
  });

  /** The photo must stay while somebody decides about it. */
  function pause() {
    if (show.playing) show.toggle();
  }

  async function leaveOut(search: SavedSearch) {
    try {
      await saved.save(search);
    } catch (error) {
      return editing.notices.notify(t('saved.failed', { reason: messageOf(error) }));
    }
    const undo = { label: t('command.undo'), run: () => void saved.forget(search, true), undoes: true };
    editing.notices.notify(t('story.left.out', { name: texts.isolated(leftOutName(search)) }), 'done', undo);
    await stories.reload();
    if (stories.current?.show.playing === false) stories.current.show.toggle();
  }

  async function save() {
    const change = { add_albums: [albumName?.trim() ?? ''] };
    const done = await backend.editMany({ ids: story.rows.map(({ id }) => id) }, change);
    if (done.unchanged) editing.notices.notify(t('actions.unchanged'), 'done');
    else editing.undoable(doneLine(change, done), done);
  }
</script>

<Slideshow {show}>
  <div class="progress" aria-hidden="true">
    <div style:width="{(100 * (place + 1)) / story.rows.length}%"></div>
  </div>
  <hgroup class:opening={place === 0} data-testid="story" data-count={story.rows.length}>
    <h2 dir="auto">{story.title}</h2>
    <p>{[story.subtitle, t('app.photos', { count: story.rows.length })].filter(Boolean).join(' · ')}</p>
  </hgroup>
  <div class="actions dark" class:still={show.still && show.playing} onclickcapture={pause}>
    {#if may('POST /api/v1/tv-shows')}
      <button
        class="icon-button"
        data-testid="story-tv"
        aria-label={t('tv.play')}
        title={t('tv.play')}
        onclick={() => (isOnTv = true)}><Icon name="tv" /></button
      >
    {/if}
    {#if (story.isMemory || story.among.album === undefined) && may('POST /api/v1/edits')}
      <button
        class="button"
        data-testid="story-save"
        onclick={() => (albumName = story.albumName ?? story.title)}
      >
        <Icon name="album" size={17} />{t('story.save')}
      </button>
    {/if}
    {#if story.isMemory && items.length > 0 && may('POST /api/v1/searches')}
      <Menu testid="story-menu" label={t('story.menu')} look="icon-button" {items}><Icon name="more" /></Menu>
    {/if}
  </div>
</Slideshow>
{#if isOnTv}
  <TvDialog
    showing={{ ids: story.rows.map(({ id }) => id) }}
    title={story.title}
    onclose={() => (isOnTv = false)}
  />
{/if}
{#if albumName !== null}
  <FormDialog
    name="story-album"
    title={t('story.save')}
    go={t('story.save.go', { count: story.rows.length })}
    disabled={albumName.trim() === ''}
    act={save}
    why={whyUnchanged}
    onclose={() => (albumName = null)}
  >
    <label class="field">
      <span>{t('saved.name')}</span>
      <input class="input" dir="auto" data-testid="story-album-name" bind:value={albumName} />
    </label>
  </FormDialog>
{/if}

<style>
  .progress {
    position: absolute;
    inset: 0 0 auto;
    height: 3px;
    background: rgb(255 255 255 / 20%);
    z-index: 1;
  }

  .progress div {
    height: 100%;
    background: var(--badge-ink);
    transition: width var(--calm);
  }

  /* The title lies over the first photo. */
  hgroup {
    position: absolute;
    inset: auto 0 0;
    padding: 120px clamp(20px, 5vw, 80px) 104px;
    background: linear-gradient(transparent, rgb(0 0 0 / 70%) 60%);
    opacity: 0;
    transition: opacity 600ms;
    pointer-events: none;
    z-index: 1;
  }

  hgroup.opening {
    opacity: 1;
  }

  h2 {
    font-size: clamp(28px, 5vw, 56px);
    font-weight: 700;
    letter-spacing: -0.02em;
    line-height: 1.1;
    overflow-wrap: anywhere;
  }

  p {
    margin-top: var(--space-2);
    font-size: var(--text-large);
  }

  .actions {
    position: absolute;
    top: var(--space-3);
    inset-inline-end: var(--space-3);
    display: flex;
    align-items: center;
    gap: var(--space-2);
    color: var(--ink);
    transition: opacity var(--calm);
    z-index: 2;
  }

  .actions :global(.icon-button) {
    background: var(--paper-raised);
  }

  .still:not(:focus-within) {
    opacity: 0;
  }

  /* The date has the first line there. */
  @media (max-width: 699px) {
    .actions {
      top: 60px;
    }
  }
</style>

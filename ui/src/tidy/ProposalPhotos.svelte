<script lang="ts">
  import { onDestroy, onMount, untrack, type Snippet } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import { getEditing } from '../app/parts';
  import type { CardName, Counted, TidyBody } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import Thumbnail from '../design/Thumbnail.svelte';
  import { t, texts } from '../i18n/i18n';
  import { tidied, twinOf } from '../organise/names';
  import { shownName } from '../organise/shown-name';
  import { periodName } from '../timeline/period';
  import type { Offer } from './lines';
  import { whyUnanswered } from './tidy-state.svelte';

  interface Props {
    title: string;
    offer: Offer;
    /** The text of the button that calls `act`, unless the photos go into an album. */
    go: string;
    card: CardName;
    /** Gets the ticked photos, and what the person has changed. Throws on failure. */
    act: (ticked: string[], details: Pick<TidyBody, 'except' | 'also' | 'name'>) => Promise<void>;
    onclose: () => void;
    /** Further fields. */
    children: Snippet;
  }

  const { title, offer, go, card, act, onclose, children }: Props = $props();
  const { organise, unfinished } = getEditing();

  /** Photos that are shown at first, and with each request for more. */
  const STEP = 120;

  const key = untrack(() => `${card} ${offer.album?.title ?? title} ${offer.photos[0]?.id}`);
  const begun = unfinished.get(key);
  let isDone = false;
  /** The ticks that the person has set or removed. They stay when a trip gets other days. */
  const ticks = new SvelteMap<string, boolean>(begun?.ticks);
  let limit = $state(STEP);
  let typed = $state(begun?.typed ?? '');
  /** The album that has the typed name already, while the person is asked about it. */
  let twin = $state.raw<Counted | null>(null);

  const { photos, album } = $derived(offer);
  const name = $derived(tidied('albums', typed));
  const heading = $derived(album && card === 'trips' ? shownName(album.title) : title);
  const isTicked = ({ id, proposed = true }: Offer['photos'][number]) => ticks.get(id) ?? proposed;
  const idsOf = (some: Offer['photos']) => some.map(({ id }) => id);
  const ticked = $derived(photos.filter(isTicked));
  const isTrip = $derived(photos[0]?.proposed !== undefined);
  const doubtful = $derived(photos.filter(({ proposed }) => proposed === false).length);
  const isAdding = $derived(album?.reason === 'existing_album' && name === '');
  /** A day needs a name, and a name has to be compared with those of all albums. */
  const isNameOpen = $derived(name === '' ? album?.reason === 'busy_day' : organise.albums === null);
  const nameLabel = $derived.by(() => {
    if (album?.reason === 'busy_day') return t('tidy.name');
    return t(album?.reason === 'existing_album' ? 'tidy.name.new' : 'saved.name');
  });

  /** What the two photos of a pair are called. */
  const pair = $derived.by(() => {
    if (card === 'twins') return [t('tidy.later'), t('tidy.earlier')];
    return [t(card === 'stacks' ? 'tidy.shot' : 'tidy.copy'), t('tidy.kept')];
  });

  onMount(() => (album ? organise.show() : undefined));
  onDestroy(() => (isDone ? unfinished.delete(key) : unfinished.set(key, { typed, ticks })));

  /** Whether no album has the name yet. People also type a name as the app shows it in their language. */
  function isNameFree(): boolean {
    if (!album || isAdding) return true;
    const albums = organise.albums ?? [];
    const wanted = name || album.title;
    const isShownSo = (one: Counted) => twinOf(wanted, [{ ...one, name: shownName(one.name) }], null);
    twin = twinOf(wanted, albums, null) ?? albums.find(isShownSo) ?? null;
    return twin === null;
  }

  async function send(name: string): Promise<void> {
    const except = idsOf(photos.filter((photo) => photo.proposed !== false && !isTicked(photo)));
    const also = idsOf(ticked.filter(({ proposed }) => proposed === false));
    await act(idsOf(ticked), { except, ...(also.length > 0 && { also }), ...(name && { name }) });
    isDone = true;
  }

  /** The time of day tells the photos of a trip's first and last day from those at home. */
  function dateOf(time: string): string {
    if (!isTrip || !time.includes('T')) return periodName(time, 'short');
    return texts.date(time, { month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit' });
  }
</script>

<svelte:window onbeforeunload={(event) => (name !== '' || ticks.size > 0) && event.preventDefault()} />

<FormDialog
  name="proposed"
  testid="proposed"
  title={heading}
  wide
  go={album ? t(isAdding ? 'tidy.add' : 'tidy.trips.go') : go}
  disabled={ticked.length === 0 || isNameOpen}
  ready={isNameFree}
  act={() => send(name)}
  why={whyUnanswered}
  {onclose}
>
  {#if album}
    <label class="field">
      <span>{nameLabel}</span>
      <input
        bind:value={typed}
        class="input"
        data-testid="proposed-name"
        placeholder={album.reason === 'new_album' ? heading : undefined}
        maxlength="100"
        autocomplete="off"
        dir="auto"
      />
    </label>
  {/if}
  {@render children()}
  <p>
    {t('tidy.look.hint')}
    {#if doubtful > 0}{t('tidy.trip.doubtful', { count: doubtful })}{/if}
  </p>
  <ul class:pairs={photos[0]?.keep}>
    {#each photos.slice(0, limit) as photo, index (photo.id)}
      {@const { id, keep, taken_at } = photo}
      <li>
        <label>
          <Thumbnail {id} />
          <input
            type="checkbox"
            aria-label={t('tidy.photo', { number: index + 1 })}
            checked={isTicked(photo)}
            onchange={() => ticks.set(id, !isTicked(photo))}
          />
          {keep ? pair[0] : dateOf(taken_at ?? '')}
        </label>
        {#if keep}<div><Thumbnail id={keep} />{pair[1]}</div>{/if}
      </li>
    {/each}
  </ul>
  {#if photos.length > limit}
    <button type="button" class="button" onclick={() => (limit += STEP)}
      >{t('tidy.more', { count: Math.min(STEP, photos.length - limit) })}</button
    >
  {/if}
</FormDialog>
{#if twin}
  {@const known = twin.name}
  <FormDialog
    name="proposed-twin"
    title={t('tidy.twin', { name: texts.isolated(shownName(known)) })}
    go={t('tidy.add')}
    decline={t('tidy.twin.other')}
    act={() => send(known).then(onclose)}
    why={whyUnanswered}
    onclose={() => (twin = null)}
  >
    <p>{t('tidy.twin.lead', { count: twin.count })}</p>
  </FormDialog>
{/if}

<style>
  ul {
    --fit: contain;
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(120px, 1fr));
    gap: var(--space-2);
    max-height: 55vh;
    overflow-y: auto;
    font-size: var(--text-small);
  }

  /* A copy beside the photo that stays. */
  .pairs {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 260px), 1fr));
    gap: var(--space-4);
  }

  .pairs li {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 2px;
  }

  li label {
    position: relative;
    display: block;
  }

  li input {
    position: absolute;
    top: var(--space-1);
    left: var(--space-1);
    width: 24px;
    height: 24px;
    accent-color: var(--accent);
  }
</style>

<script lang="ts">
  import { getConnection, getEditing } from '../app/parts';
  import { codeOf } from '../backend/backend';
  import type { CardName, TidyAnswer, TidyBody } from '../backend/types';
  import { restoreFocus } from '../design/focus';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import { periodName } from '../timeline/period';
  import {
    goesWithCard,
    isForAlbum,
    isTrip,
    PICTURES,
    tripAfter,
    verbOf,
    type Line,
    type Offer,
  } from './lines';
  import Pictures from './Pictures.svelte';
  import ProposalPhotos from './ProposalPhotos.svelte';
  import { unitOf, type TidyState } from './tidy-state.svelte';
  import TripFields from './TripFields.svelte';

  interface Props {
    card: CardName;
    line: Line;
    /** All lines of the card. */
    lines: readonly Line[];
    /** Whether the card has no other line, so that its buttons answer this one. */
    isOnly: boolean;
    tidy: TidyState;
  }

  const { card, line, lines, isOnly, tidy }: Props = $props();
  const { actions } = getEditing();

  const { backend } = getConnection();

  const NAMES_MAX = 3;

  /** What the dialog shows. The line may get more proposals while it is open, which it must not answer. */
  let opened = $state.raw<Offer | null>(null);
  let tripFields = $state<{ load: () => Promise<void> }>();
  const isOpen = $derived(opened !== null);

  $effect(() => {
    if (!isOpen) return;
    tidy.hasDialog = true;
    return () => (tidy.hasDialog = false);
  });

  const time = $derived.by(() => {
    const hours = Math.abs(line.shift_seconds ?? 0) / 3600;
    return hours < 48
      ? texts.unit(Math.round(hours * 10) / 10, 'hour')
      : texts.unit(Math.round(hours / 24), 'day');
  });
  const reason = $derived(t(`tidy.reason.${line.reason}`, { time }));
  const needsName = $derived(line.reason === 'busy_day');
  const title = $derived.by(() => {
    const isTranslated = card === 'trips' || card === 'places';
    const names = line.names.slice(0, NAMES_MAX).map((name) => (isTranslated ? shownName(name) : name));
    return [...names, ...(line.names.length > NAMES_MAX ? ['…'] : [])].join(' · ') || reason;
  });
  /** Both ends are only as exact as the less exact one. */
  const period = $derived.by(() => {
    const length = Math.min(...line.period.map((end) => end.length));
    return new Set(line.period.map((end) => periodName(end.slice(0, length), 'short')));
  });
  const facts = $derived(
    [
      title !== reason && line.reason !== 'new_album' && reason,
      !isOnly && t(`app.${unitOf(card)}`, { count: line.count }),
      [...period].join(' – '),
    ].filter(Boolean),
  );
  const go = $derived(t(verbOf(card, line)));

  /** An album is shown by its best photos. The other proposals show the photos that they are about. */
  const album = $derived(card === 'trips' || card === 'folders' ? line.ids[0] : undefined);
  let best = $state.raw<readonly { id: string }[]>([]);

  $effect(() => {
    if (album === undefined) return;
    backend.highlights({ proposal: album, count: PICTURES }).then(
      ({ photos }) => (best = photos),
      () => (best = []),
    );
  });

  /** People agree to trash shots when they see those that stay. */
  const kept = $derived(card === 'stacks' ? [...new Set(line.photos.flatMap(({ keep }) => keep ?? []))] : []);

  const canChange = $derived(isTrip(card, line));
  /** The card's button does not answer such a line, so it has a button even if it is the only one. */
  const hasOwnButton = $derived(!isOnly || !goesWithCard(line));

  async function answer(answer: TidyAnswer) {
    await tidy.answer({ card, answer, proposals: line.ids, except: [] });
    await restoreFocus();
  }

  /** Accepts what the dialog shows. After an error it stays open, with the photos that are proposed now. */
  async function acceptOffer(details: Partial<TidyBody>) {
    try {
      await tidy.send({ card, answer: 'accept', ...opened?.chosen, ...details });
    } catch (error) {
      if (codeOf(error) === 'proposals_changed' && opened && isForAlbum(line))
        await (tripFields?.load() ?? look());
      throw error;
    }
    await restoreFocus();
  }

  async function askForDate(ids: string[]) {
    // Of a scan, people know the year at best. A camera's clock can be shifted exactly.
    const isRough = ['scanned', 'undated', 'other_year'].includes(line.reason);
    if (ids.length > 0) actions.ask('date', { which: { ids }, count: ids.length, row: null, isRough });
  }

  async function look() {
    const { ids, names, reason } = line;
    const album = isForAlbum(line) ? { title: names[0] ?? '', reason } : undefined;
    // The fields of a trip load its photos.
    const photos = canChange ? [] : await tidy.photosOf(card, line);
    opened = canChange || photos.length > 0 ? { chosen: { proposals: ids }, photos, album } : null;
  }

  async function accept() {
    if (needsName) await look();
    else if (line.acceptable) await answer('accept');
    else await askForDate((await tidy.photosOf(card, line)).map(({ id }) => id));
  }
</script>

<li data-testid="proposal">
  <button class="look" data-testid="proposal-look" aria-label={t('tidy.look', { title })} onclick={look}>
    {#if kept.length > 0}
      <Pictures photos={kept.map((id) => ({ id }))} count={kept.length} large={isOnly} />
    {:else}
      <Pictures photos={best.length > 0 ? best : line.photos} count={line.count} large={isOnly} />
    {/if}
  </button>
  {#if kept.length > 0}
    <p><span>{t('tidy.stacks.shown')}</span></p>
  {:else}
    <p><strong dir="auto" {title}>{title}</strong> <span>{facts.join(' · ')}</span></p>
  {/if}
  {#if hasOwnButton || canChange}
    <div>
      {#if canChange && !needsName}
        <button class="button" data-testid="proposal-change" onclick={look}>{t('tidy.trip.change')}</button>
      {/if}
      {#if !isOnly}
        <button
          class="button"
          data-testid="proposal-dismiss"
          disabled={tidy.busy}
          onclick={({ detail }) => detail < 2 && answer('dismiss')}>{t('tidy.dismiss')}</button
        >
      {/if}
      {#if hasOwnButton}
        <button
          class="button"
          class:primary={isOnly}
          data-testid="proposal-accept"
          disabled={tidy.busy}
          onclick={({ detail }) => detail < 2 && accept()}>{needsName ? t('tidy.give.name') : go}</button
        >
      {/if}
    </div>
  {/if}
  {#if opened}
    <ProposalPhotos
      {title}
      offer={opened}
      {go}
      {card}
      act={(ticked, details) => (line.acceptable ? acceptOffer(details) : askForDate(ticked))}
      onclose={() => (opened = null)}
    >
      {#if canChange}
        <TripFields
          bind:this={tripFields}
          {line}
          next={tripAfter(line, lines)}
          onchange={(offer) => (opened &&= { ...opened, ...offer })}
        />
      {/if}
    </ProposalPhotos>
  {/if}
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-content: start;
    align-items: start;
    gap: var(--space-2);
    min-width: 0;
  }

  .look {
    width: 100%;
    border-radius: var(--radius-card);
    cursor: pointer;
  }

  p {
    flex: 1 1 240px;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  strong {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    color: var(--ink);
    font-size: var(--text-large);
    font-weight: 600;
  }

  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>

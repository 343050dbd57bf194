<script lang="ts">
  import { getEditing } from '../app/parts';
  import type { CardName, ProposalBody, ProposedPhoto, TidyAnswer } from '../backend/types';
  import { restoreFocus } from '../design/focus';
  import { t, texts } from '../i18n/i18n';
  import { periodName } from '../timeline/period';
  import ProposalPhotos from './ProposalPhotos.svelte';
  import Thumbnail from '../design/Thumbnail.svelte';
  import { unitOf, type TidyState } from './tidy-state.svelte';

  interface Props {
    card: CardName;
    proposal: ProposalBody;
    tidy: TidyState;
  }

  const { card, proposal, tidy }: Props = $props();
  const { actions } = getEditing();

  /** The photos in the dialog, which is open while there are any. */
  let photos = $state.raw<readonly ProposedPhoto[]>([]);

  const time = $derived.by(() => {
    const hours = Math.abs(proposal.shift_seconds ?? 0) / 3600;
    return hours < 48
      ? texts.unit(Math.round(hours * 10) / 10, 'hour')
      : texts.unit(Math.round(hours / 24), 'day');
  });
  const reason = $derived(t(`tidy.reason.${proposal.reason}`, { time }));
  const needsName = $derived(proposal.reason === 'busy_day');
  const title = $derived(proposal.title || (card === 'dates' ? t('tidy.no.folder') : reason));
  /** Both ends are only as exact as the less exact one. */
  const period = $derived.by(() => {
    const ends = [proposal.first ?? '', proposal.last ?? ''];
    const length = Math.min(...ends.map((end) => end.length));
    return new Set(ends.map((end) => periodName(end.slice(0, length), 'short')));
  });
  const facts = $derived(
    [
      title !== reason && reason,
      t(`app.${unitOf(card)}`, { count: proposal.count }),
      [...period].join(' – '),
    ].filter(Boolean),
  );

  async function answer(answer: TidyAnswer, except: string[] = [], name = '') {
    await tidy.answer({ card, answer, proposals: [proposal.id], except, ...(name && { name }) });
    await restoreFocus();
  }

  async function askForDate(ids: string[]) {
    if (ids.length > 0) actions.ask('date', { which: { ids }, count: ids.length, row: null });
  }

  async function accept() {
    if (needsName) photos = await tidy.photosOf(card, proposal);
    else if (proposal.acceptable) await answer('accept');
    else await askForDate((await tidy.photosOf(card, proposal)).map(({ id }) => id));
  }

  const go = $derived(t(proposal.acceptable ? 'tidy.accept' : 'tidy.set.date'));
</script>

<li data-testid="proposal">
  <button
    class="about"
    data-testid="proposal-look"
    title={t('tidy.look', { title })}
    onclick={async () => (photos = await tidy.photosOf(card, proposal))}
  >
    <span class="pictures"
      >{#each proposal.photos as { id } (id)}<Thumbnail {id} />{/each}</span
    >
    <span class="words"><strong dir="auto">{title}</strong> <span>{facts.join(' · ')}</span></span>
  </button>
  <button
    class="button"
    data-testid="proposal-dismiss"
    disabled={tidy.busy}
    onclick={({ detail }) => detail < 2 && answer('dismiss')}>{t('tidy.dismiss')}</button
  >
  <button
    class="button"
    data-testid="proposal-accept"
    disabled={tidy.busy}
    onclick={({ detail }) => detail < 2 && accept()}>{needsName ? t('tidy.give.name') : go}</button
  >
  {#if photos.length > 0}
    <ProposalPhotos
      {title}
      {photos}
      {go}
      {needsName}
      act={(chosen, except, name) =>
        proposal.acceptable ? answer('accept', except, name) : askForDate(chosen)}
      onclose={() => (photos = [])}
    />
  {/if}
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: end;
    gap: var(--space-2);
    padding-block: var(--space-2);
    border-top: 1px solid var(--line);
  }

  .about {
    display: flex;
    flex: 1 1 320px;
    align-items: center;
    gap: var(--space-3);
    min-height: 44px;
    text-align: start;
  }

  .about:hover strong {
    text-decoration: underline;
  }

  .pictures {
    display: grid;
    flex: 0 0 min(172px, 40%);
    grid-template-columns: repeat(3, 1fr);
    gap: 2px;
  }

  .words {
    display: grid;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  strong {
    color: var(--ink);
    font-weight: 600;
  }
</style>

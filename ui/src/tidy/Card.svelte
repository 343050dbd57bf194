<script lang="ts">
  import type { TidyAnswer, TidyCard } from '../backend/types';
  import { restoreFocus } from '../design/focus';
  import { t, texts } from '../i18n/i18n';
  import Proposal from './Proposal.svelte';
  import { STEP, unitOf, type TidyState } from './tidy-state.svelte';

  interface Props {
    card: TidyCard;
    tidy: TidyState;
  }

  const { card, tidy }: Props = $props();

  const name = $derived(card.card);
  const rest = $derived(card.total - card.proposals.length);

  /** The second half of a double click would answer the card that has moved into this one's place. */
  function answerAll(event: MouseEvent, answer: TidyAnswer) {
    if (event.detail < 2)
      void tidy.answer({ card: name, answer, proposals: [card.version] }).then(restoreFocus);
  }
</script>

{#snippet button(answer: TidyAnswer)}
  <button
    class="button"
    class:primary={answer === 'accept'}
    data-testid="tidy-{answer}-all"
    disabled={tidy.busy}
    onclick={(event) => answerAll(event, answer)}>{t(`tidy.${answer}.all`)}</button
  >
{/snippet}

<section data-testid="tidy-card" data-card={name} data-version={card.version} aria-labelledby="tidy-{name}">
  <header>
    <div>
      <h3 id="tidy-{name}">
        {t(`tidy.${name}`)} <span>{t(`app.${unitOf(name)}`, { count: card.photos })}</span>
      </h3>
      {#if card.acceptable > 0}<p>{t(`tidy.${name}.effect`, { size: texts.bytes(card.bytes) })}</p>{/if}
    </div>
    {@render button('dismiss')}
    {#if name === 'clutter'}{@render button('trash')}{/if}
    {#if card.acceptable > 0}{@render button('accept')}{/if}
  </header>
  <ul>
    {#each card.proposals as proposal (proposal.id)}<Proposal card={name} {proposal} {tidy} />{/each}
  </ul>
  {#if rest > 0}
    <button class="button" data-testid="tidy-more" onclick={() => void tidy.more(name)}
      >{t('tidy.more', { count: Math.min(STEP, rest) })}</button
    >
  {/if}
</section>

<style>
  section {
    min-width: 0;
    padding: var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-card);
    background: var(--paper-raised);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: var(--space-2);
    margin-bottom: var(--space-3);
  }

  header div {
    flex: 1 1 300px;
  }

  h3 {
    font-size: var(--text-large);
    font-weight: 600;
  }

  span {
    margin-inline-start: var(--space-2);
    font-size: var(--text-body);
    font-weight: 400;
  }

  span,
  p {
    color: var(--ink-soft);
  }
</style>

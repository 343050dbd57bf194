<script lang="ts">
  import type { TidyAnswer, TidyCard } from '../backend/types';
  import { restoreFocus } from '../design/focus';
  import { t, texts } from '../i18n/i18n';
  import { linesOf } from './lines';
  import Proposal from './Proposal.svelte';
  import { unitOf, type TidyState } from './tidy-state.svelte';

  interface Props {
    card: TidyCard;
    tidy: TidyState;
  }

  const { card, tidy }: Props = $props();

  /** Lines that are shown at first, and with each request for more. */
  const STEP = 12;

  let limit = $state(STEP);

  const name = $derived(card.card);
  const lines = $derived(linesOf(card));
  const rest = $derived(lines.length - limit);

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
      <p>
        {#if card.acceptable > 0}{t(`tidy.${name}.effect`, { size: texts.bytes(card.bytes) })}{/if}
        {t('tidy.lead')}
      </p>
    </div>
    {@render button('dismiss')}
    {#if name === 'clutter'}{@render button('trash')}{/if}
    {#if card.acceptable > 0}{@render button('accept')}{/if}
  </header>
  <ul class:many={lines.length > 4}>
    {#each lines.slice(0, limit) as line (line.key)}
      <Proposal card={name} {line} isOnly={lines.length === 1} {tidy} />
    {/each}
  </ul>
  {#if rest > 0}
    <button class="button" data-testid="tidy-more" onclick={() => (limit += STEP)}
      >{t('tidy.more', { count: Math.min(STEP, rest) })}</button
    >
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-4);
    min-width: 0;
    margin-top: var(--space-2);
  }

  section > .button {
    justify-self: center;
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: var(--space-2);
  }

  header div {
    flex: 1 1 300px;
  }

  h3 {
    font-size: var(--text-display);
    font-weight: 600;
    letter-spacing: -0.02em;
    line-height: 1.2;
  }

  p {
    margin-top: var(--space-1);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 420px), 1fr));
    gap: var(--space-5);
  }

  .many {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 340px), 1fr));
  }

  @media (max-width: 699px) {
    h3 {
      font-size: 24px;
    }

    header div {
      flex-basis: 100%;
    }

    header .button {
      flex: auto;
    }
  }

  span {
    margin-inline-start: var(--space-2);
    font-size: var(--text-body);
    font-weight: 400;
    letter-spacing: 0;
    white-space: nowrap;
  }

  span,
  p {
    color: var(--ink-soft);
  }
</style>

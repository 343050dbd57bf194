<script lang="ts">
  import { untrack } from 'svelte';
  import type { TidyAnswer, TidyCard } from '../backend/types';
  import { ClickGuard } from '../design/click-guard.svelte';
  import { restoreFocus } from '../design/focus';
  import Icon from '../design/Icon.svelte';
  import Menu from '../design/Menu.svelte';
  import { t, texts } from '../i18n/i18n';
  import { goesWithCard, linesOf, verbOf } from './lines';
  import Proposal from './Proposal.svelte';
  import { unitOf, type TidyState } from './tidy-state.svelte';

  interface Props {
    card: TidyCard;
    /** The number of cards that are left, with this one. */
    left: number;
    tidy: TidyState;
  }

  const { card, left, tidy }: Props = $props();

  /** Lines that are shown at first, and with each request for more. */
  const STEP = 12;

  let limit = $state(STEP);

  const name = $derived(card.card);
  const lines = $derived(linesOf(card));
  const rest = $derived(lines.length - limit);
  const only = $derived(lines.length === 1 ? lines[0] : undefined);
  const version = $derived(card.version);
  const trash = { testid: 'tidy-trash-all', label: t('tidy.trash.all'), danger: true };

  // A click was not meant for proposals that have just come by themselves, as during an import.
  const steady = new ClickGuard();
  $effect(() => {
    void version;
    untrack(() => tidy.isUnasked && steady.moved());
  });

  function answerAll(answer: TidyAnswer) {
    void tidy.answer({ card: name, answer, proposals: [version] }).then(restoreFocus);
  }
</script>

{#snippet button(answer: TidyAnswer, label: string)}
  <button
    class="button"
    class:primary={answer === 'accept'}
    data-testid="tidy-{answer}-all"
    disabled={tidy.busy || steady.moving}
    onclick={({ detail }) => detail < 2 && answerAll(answer)}>{label}</button
  >
{/snippet}

<section data-testid="tidy-card" data-card={name} data-version={card.version} aria-labelledby="tidy-{name}">
  <header>
    <div class="words">
      <p role="status" data-testid="tidy-left">{t('tidy.left', { count: left })}</p>
      <h3 id="tidy-{name}">
        {t(`tidy.${name}`)}
        <span>{t(`app.${unitOf(name)}`, { count: card.photos })}</span>
      </h3>
      <p>
        {#if lines.some(goesWithCard)}{t(`tidy.${name}.effect`, { size: texts.bytes(card.bytes) })}{/if}
        {#if lines.some((line) => line.needs_own_answer)}{t('tidy.own.answer')}{/if}
        {t('tidy.lead')}
      </p>
    </div>
    <div class="answers" data-bar-on-phones>
      {#if name === 'clutter'}
        <Menu
          testid="tidy-other"
          label={t('tidy.other')}
          look="icon-button"
          disabled={tidy.busy}
          items={[{ ...trash, choose: () => answerAll('trash') }]}><Icon name="more" /></Menu
        >
      {/if}
      {@render button('dismiss', t(only ? 'tidy.dismiss' : 'tidy.dismiss.all'))}
      {#if lines.some(goesWithCard)}
        {@render button('accept', t(only ? verbOf(name, only) : `tidy.${name}.go.all`))}
      {/if}
    </div>
  </header>
  <ul class:many={lines.length > 4}>
    {#each lines.slice(0, limit) as line (line.key)}
      <Proposal card={name} {line} {lines} isOnly={only !== undefined} {tidy} />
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
  }

  section > .button {
    justify-self: center;
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--space-2);
  }

  .words {
    flex: 1 1 300px;
  }

  .answers {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  h3 {
    font-size: var(--text-display);
    font-weight: 600;
    letter-spacing: -0.02em;
    line-height: 1.2;
  }

  h3 + p {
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

    section {
      padding-bottom: var(--space-5);
    }

    /* They stay within reach of the thumb, and the pictures come first. */
    .answers {
      position: fixed;
      inset: auto 0 calc(var(--footer) + var(--bottom-bar));
      z-index: 6;
      padding: var(--space-2) var(--gutter);
      border-top: 1px solid var(--line);
      background: var(--paper);
    }

    .answers > .button {
      flex: auto;
      white-space: normal;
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

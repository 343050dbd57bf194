<script lang="ts">
  import type { HeldChange } from '../backend/types';
  import Thumbnail from '../design/Thumbnail.svelte';
  import { t } from '../i18n/i18n';
  import { differenceOf, reasonOf, subjectOf } from './held-texts';
  import type { Held } from './held.svelte';

  interface Props {
    held: Held;
    /** `unshared`: all changes of an album. `unhiding`: those among all that would show hidden photos again. */
    kind: 'unshared' | 'unhiding';
  }

  const { held, kind }: Props = $props();

  const ANSWERS = { unshared: ['leave', 'share'], unhiding: ['discard', 'apply'] } as const;

  const isUnhiding = $derived(kind === 'unhiding');
  const changes = $derived(held.described.filter(({ unhides }) => unhides === isUnhiding));
  const more = $derived(isUnhiding ? 0 : held.ids.length - changes.length);

  function answer(change: HeldChange | null, apply: boolean) {
    if (change) held.answer([change.id], apply);
    else if (isUnhiding) held.answerUnhidings(apply);
    else held.answer(held.ids, apply);
  }
</script>

{#snippet buttons(change: HeldChange | null)}
  <div class="buttons">
    {#each ANSWERS[kind] as choice, at (choice)}
      <button
        class="button"
        data-testid="held-{choice}{change ? '' : '-all'}"
        disabled={held.answering.busy}
        onclick={() => answer(change, at === 1)}>{t(`held.${choice}${change ? '' : '.all'}`)}</button
      >
    {/each}
  </div>
{/snippet}

<!-- Changes that wait for a person, each with its answers. Those for all come first, because the list can be long. -->
<div class="row">
  <p class="text note">{t(`held.${kind}.lead`)}</p>
  {#if changes.length + more > 1}{@render buttons(null)}{/if}
</div>
{#if held.fault}<p class="fault" role="alert" data-testid="held-fault">{held.fault}</p>{/if}
<ul aria-busy={held.answering.busy}>
  {#each changes as change (change.id)}
    <li class="row" data-testid="held-change">
      {#if change.photos[0]}<div class="picture"><Thumbnail id={change.photos[0].id} /></div>{/if}
      <div class="text">
        <p class="name">{subjectOf(change)}</p>
        <p dir="auto">{differenceOf(change)}</p>
        <p class="note">{reasonOf(change)}</p>
      </div>
      {@render buttons(change)}
    </li>
  {/each}
  {#if more > 0}
    <li class="row">
      <p class="text note">{t('held.more', { count: more })}</p>
      {#if held.canDescribeMore}
        <button class="button" data-testid="held-more" onclick={() => held.describeMore()}>
          {t('held.show.more')}
        </button>
      {/if}
    </li>
  {/if}
</ul>

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  li {
    margin-top: var(--space-3);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }

  .picture {
    width: 56px;
  }

  .text {
    flex: 1 1 200px;
  }

  /* The page Hidden gives its paragraphs a margin. */
  .row p.text,
  .row .text p {
    padding: 0;
  }

  .name {
    font-weight: 600;
  }

  .note {
    color: var(--ink-soft);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin-inline-start: auto;
  }
</style>

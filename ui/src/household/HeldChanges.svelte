<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import { Live } from '../backend/live.svelte';
  import type { HeldChange } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { changeLine, labelLine } from '../history/change-texts';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';

  const connection = getConnection();
  const { backend } = connection;
  const held = new Live(connection, backend.links.held);
  const answering = new AsyncAction();

  onMount(() => held.follow());

  /** An answer is for the changes that were listed, and not for those that have come since. */
  const answer = (ids: string[], apply: boolean) =>
    answering.run(
      async () => {
        await backend.links.answerHeld(ids, apply);
        await Promise.all([held.load(), connection.check()]);
      },
      (error) => t('late.failed', { reason: messageOf(error) }),
    );

  function subject({ photos, files }: HeldChange): string {
    const name = texts.isolated(photos[0]?.name ?? '');
    return files > 1 ? t('held.photos', { name, count: files - 1 }) : name;
  }

  function what({ what, change, label }: HeldChange): string {
    const line = label ? labelLine(label) : change ? changeLine(change) : '';
    if (what === 'changed' || what === 'label') return texts.capitalised(line);
    return [t(`held.${what}`), line].filter(Boolean).join(' · ');
  }

  function why({ albums }: HeldChange): string {
    const names = albums.map((name) => texts.isolated(shownName(name)));
    return names.length > 0 ? t('held.link', { albums: names.join(', ') }) : t('held.unhides');
  }
</script>

{#snippet buttons(ids: string[], all: '' | '.all')}
  <div class="buttons">
    {#each ['discard', 'apply'] as const as choice (choice)}
      <button
        class="button"
        data-testid="held-{choice}{all && '-all'}"
        disabled={answering.busy}
        onclick={() => answer(ids, choice === 'apply')}>{t(`held.${choice}${all}`)}</button
      >
    {/each}
  </div>
{/snippet}

<!-- Changes that nobody could be asked about. Those about hidden photos are listed only on the page Hidden. -->
{#if held.value && held.value.ids.length + held.value.hidden > 0}
  {@const { ids, changes, hidden } = held.value}
  <section data-testid="held-changes" data-count={ids.length}>
    <h3>{t('held.title')}</h3>
    <p class="note">{t('held.lead')}</p>
    <ul>
      {#each changes as change (change.id)}
        <li>
          {#if change.photos[0]}<img src={backend.thumbnailUrl(change.photos[0].id, 256)} alt="" />{/if}
          <div class="text">
            {#if change.photos[0]}<p class="name">{subject(change)}</p>{/if}
            <p dir="auto">{what(change)}</p>
            <p class="note">{why(change)}</p>
          </div>
          {@render buttons([change.id], '')}
        </li>
      {/each}
      {#if ids.length > 1}
        <li>
          <p class="text note">
            {#if ids.length > changes.length}{t('held.more', { count: ids.length - changes.length })}{/if}
          </p>
          {@render buttons(ids, '.all')}
        </li>
      {/if}
      {#if hidden > 0}<li data-testid="held-hidden">{t('held.hidden', { count: hidden })}</li>{/if}
    </ul>
    {#if answering.fault}<p class="fault" role="alert">{answering.fault}</p>{/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: var(--space-1);
    padding: var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
    color: var(--ink);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  h3 {
    font-size: var(--text-large);
    font-weight: 600;
  }

  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
    margin-top: var(--space-3);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }

  img {
    width: 56px;
    height: 56px;
    border-radius: var(--radius-control);
    object-fit: cover;
  }

  .text {
    flex: 1 1 200px;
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

<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { getConnection, getEditing, getNotices } from '../app/parts';
  import type { Bulk } from '../backend/types';
  import Empty from '../design/Empty.svelte';
  import { nearViewport } from '../design/near-viewport';
  import Page from '../design/Page.svelte';
  import PageTabs from '../design/PageTabs.svelte';
  import { t, texts } from '../i18n/i18n';
  import { AlikeState, type Group } from './alike-state.svelte';
  import AlikeGroup from './AlikeGroup.svelte';

  const connection = getConnection();
  const notices = getNotices();
  const editing = getEditing();
  const alike = new AlikeState(connection.backend, connection.trouble);

  let list = $state<HTMLElement>();

  const groups = $derived(alike.groups ?? []);
  const note = $derived(groups.length > 0 ? t('alike.note', { count: alike.left }) : undefined);
  const nothing = $derived(alike.complete && groups.length === 0);

  onMount(() => {
    void alike.more();
    const stop = connection.listen((event) => alike.onEvent(event));
    return () => {
      stop();
      alike.stop();
    };
  });

  /** Moves the focus to the group that takes the place of this one. */
  async function goOn(index: number) {
    await tick();
    const buttons = list?.querySelectorAll<HTMLElement>('[data-testid=alike-keep]') ?? [];
    buttons[Math.min(index, buttons.length - 1)]?.focus({ preventScroll: true });
  }

  function onKept(index: number, done: Bulk, merged: number) {
    const names = done.stayed?.map((name) => texts.isolated(name)).join(', ');
    editing.undoable(names ? t('alike.stayed', { names }) : t('alike.done', { count: merged }), done);
    void goOn(index);
  }

  function hide(index: number, group: Group) {
    alike.hide(group);
    const undo = { label: t('command.undo'), run: () => alike.unhide(group), undoes: true };
    notices.notify(t('alike.hidden'), 'done', undo);
    void goOn(index);
  }
</script>

<Page testid="alike" title={t('page.alike')} {note}>
  {#snippet tabs()}<PageTabs names={['tidy', 'alike']} />{/snippet}
  {#if nothing}
    <Empty testid="alike-empty" icon="alike" title={t('alike.empty')}>
      <p>{t('alike.empty.lead')}</p>
    </Empty>
  {:else if groups.length === 0 && alike.fault}
    <Empty testid="alike-trouble" icon="warning" title={t('alike.failed')}>
      <p role="alert">{alike.fault}</p>
      <button class="button" onclick={() => void alike.refresh()}>{t('app.retry')}</button>
    </Empty>
  {:else}
    <div bind:this={list} class="groups" aria-busy={alike.busy}>
      {#if groups.length > 0}<p class="lead">
          {t('alike.lead')}
        </p>{/if}
      {#each groups as group, index (group.key)}
        <AlikeGroup
          {group}
          {alike}
          onkept={(done, merged) => onKept(index, done, merged)}
          onhide={() => hide(index, group)}
        />
      {/each}
      {#if alike.fault}
        <p class="fault" role="alert">{t('alike.failed')}: {alike.fault}</p>
        <button class="button retry" onclick={() => void alike.more()}>{t('app.retry')}</button>
      {:else if !alike.complete}
        {#key alike.asked}
          <div class="further" use:nearViewport={(now) => now && void alike.more()}>{t('alike.more')}</div>
        {/key}
      {/if}
    </div>
  {/if}
</Page>

<style>
  .groups {
    position: absolute;
    inset: 0;
    display: grid;
    align-content: start;
    gap: var(--space-4);
    padding: var(--space-2) var(--gutter) var(--space-7);
    overflow: auto;
  }

  .lead {
    max-width: 100ch;
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .further {
    padding: var(--space-4);
    color: var(--ink-soft);
    text-align: center;
  }

  .retry {
    justify-self: start;
  }
</style>

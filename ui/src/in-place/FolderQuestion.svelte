<script lang="ts">
  import { getConnection, getHousehold, getNotices } from '../app/parts';
  import { codeOf } from '../backend/backend';
  import type { FolderInPlace } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { restoreFocus } from '../design/focus';
  import { spoken } from '../household/device';
  import { t, texts } from '../i18n/i18n';
  import {
    deviceOf,
    filesAtStake,
    isChoiceOfTwo,
    nameOf,
    suggestionFor,
    whatHappened,
    whyRefused,
  } from './folder-texts';
  import FolderCard from './FolderCard.svelte';
  import GetBackDialog from './GetBackDialog.svelte';
  import GiveUpDialog from './GiveUpDialog.svelte';

  interface Props {
    folder: FolderInPlace;
    /** Whether this device can change anything. */
    may: boolean;
  }

  const { folder, may }: Props = $props();

  const connection = getConnection();
  const notices = getNotices();
  const { folders } = getHousehold();
  const { desktop } = connection.backend;
  const answering = new AsyncAction();

  /** A chosen folder that has too few of the files, until the person has said whether it is meant. */
  let doubted = $state<string | null>(null);
  let dialog = $state<'get-back' | 'give-up' | null>(null);

  const here = $derived(connection.ledger ? spoken(connection.ledger.device) : '');
  const suggestion = $derived(suggestionFor(folder, folders.list));
  const hasFiles = $derived(filesAtStake(folder) > 0);

  /** The card is gone once its question is answered, so this reads what it needs before. */
  async function choose(path: string, anyway = false): Promise<void> {
    const name = texts.isolated(nameOf(folder));
    doubted = null;
    try {
      const { found, sought } = await folders.choose(folder, path, anyway);
      if (found < sought) notices.notify(t('own.chosen.partly', { found, count: sought }));
      else notices.notify(t('own.chosen', { name }), 'done');
    } catch (error) {
      if (codeOf(error) !== 'too_few_files') throw error;
      doubted = path;
    }
  }

  async function chooseOther(): Promise<void> {
    const path = await desktop?.chooseFolder(t('own.choose.title'));
    if (path) await choose(path);
  }

  /** Stays with the folder that Kinfolio has used so far. */
  function keep(): Promise<void> {
    return folder.question === 'two_disks' ? choose(folder.path) : folders.giveUp(folder, false);
  }

  /** A card that a person has opened from the list appears far above it. */
  function goTo(control: HTMLElement): void {
    control.focus({ preventScroll: true });
    control.scrollIntoView({ block: 'center' });
  }

  async function answer(act: () => Promise<void>): Promise<void> {
    await answering.run(act, whyRefused);
    await restoreFocus();
  }
</script>

{#snippet button(testid: string, text: string, onclick: () => unknown, primary = false)}
  <button class="button" class:primary data-testid={testid} disabled={answering.busy} {onclick}>{text}</button
  >
{/snippet}

{#snippet inWindow()}
  {#if suggestion}
    {@render button('folder-use-suggestion', t('own.use'), () => answer(() => choose(suggestion)), true)}
  {/if}
  {@render button(
    'folder-choose-other',
    t(suggestion ? 'own.choose.other' : 'own.choose'),
    () => answer(chooseOther),
    !suggestion,
  )}
  {#if isChoiceOfTwo(folder)}
    {@render button('folder-keep', t('own.keep'), () => answer(keep))}
  {:else if hasFiles}
    {@render button('folder-get-back', t('own.get.back'), () => (dialog = 'get-back'))}
  {/if}
{/snippet}

<FolderCard testid="folder-question" title={t('own.question')} tone="asks">
  <p>{whatHappened(folder)}</p>
  {#if folder.path}<p class="soft">{t('own.was', { path: texts.isolated(folder.path) })}</p>{/if}
  {#if !folder.answered_here}
    <p data-testid="folder-elsewhere">{t('own.answer.there', { device: deviceOf(folder) })}</p>
  {:else if doubted !== null}
    {@const path = doubted}
    <p class="fault" role="alert">
      {t('own.too.few', { path: texts.isolated(path) })}
      {#if folder.followed}{t('own.too.few.followed')}{/if}
    </p>
    <div class="buttons">
      {@render button('folder-choose-other', t('own.choose.other'), () => answer(chooseOther), true)}
      {@render button('folder-anyway', t('own.anyway'), () => answer(() => choose(path, true)))}
      {@render button('folder-anyway-cancel', t('ask.cancel'), () =>
        answer(async () => void (doubted = null)),
      )}
    </div>
  {:else if may}
    {#if suggestion}
      <p class="suggestion" data-testid="folder-suggestion">
        {t(isChoiceOfTwo(folder) ? 'own.suggestion.other' : 'own.suggestion', {
          path: texts.isolated(suggestion),
        })}
      </p>
    {:else if folder.question === 'device_gone' || folder.question === 'overdue'}
      <p class="soft">{t('own.connect')}</p>
    {/if}
    {#if !desktop}<p data-testid="folder-in-app">{t('own.answer.app', { device: here })}</p>{/if}
    <div class="buttons">
      {#if desktop}{@render inWindow()}{/if}
      {#if !isChoiceOfTwo(folder)}
        {@render button('folder-give-up', t('own.give.up'), () => (dialog = 'give-up'))}
      {/if}
      {#if !folder.question}
        <button
          class="button"
          data-testid="folder-close"
          onclick={() => (folders.opened = null)}
          {@attach goTo}>{t('ask.cancel')}</button
        >
      {/if}
    </div>
  {/if}
  {#if answering.busy}<p class="soft" role="status">{t('own.looking')}</p>{/if}
  {#if answering.fault}<p class="fault" role="alert">{answering.fault}</p>{/if}
</FolderCard>
{#if dialog === 'get-back' && desktop}
  <GetBackDialog {folder} {desktop} onclose={() => (dialog = null)} />
{:else if dialog === 'give-up'}
  <GiveUpDialog {folder} onclose={() => (dialog = null)} />
{/if}

<style>
  .suggestion {
    font-weight: 600;
  }
</style>

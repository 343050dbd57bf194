<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getConnection, getEditing, getExports, getNotices } from '../app/parts';
  import { isAbort, messageOf } from '../backend/backend';
  import type { FileFormat } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Choices from '../design/Choices.svelte';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import type { Subject } from '../selection/actions.svelte';
  import { canCopy, canSend, copyPicture, print } from './hand-over';

  interface Props {
    subject: Subject;
    /** Called to save the copies as files. */
    onsave: (format: FileFormat) => void;
  }

  const { subject, onsave }: Props = $props();
  const { backend } = getConnection();
  const notices = getNotices();
  const { actions } = getEditing();
  const exports = getExports();

  const SIZES = { small: 1280, large: 2560, full: null } as const;
  /** All photos of a print or a message are in memory at once. */
  const HELD_MAX = 50;

  const acting = new AsyncAction();
  const leaving = new AbortController();
  let size = $state<keyof typeof SIZES>('large');
  let place = $state(false);
  let people = $state(false);
  /** Copies that took too long for the browser to send them without another click. */
  let ready = $state.raw<{ of: FileFormat; files: File[] } | null>(null);

  const format = $derived<FileFormat>({
    format: 'jpeg',
    size: SIZES[size],
    place,
    people,
    clean_videos: true,
  });
  const isFew = $derived(subject.count <= HELD_MAX);

  onDestroy(() => leaving.abort());

  async function copies(kinds?: readonly string[]): Promise<File[]> {
    const files: File[] = [];
    for (const id of (await exports.named(subject.which, leaving.signal)) ?? []) {
      if (kinds && !kinds.includes((await backend.photo(id)).kind)) continue;
      files.push(await backend.exported(id, format, leaving.signal));
    }
    return files;
  }

  async function pictures(): Promise<[File, ...File[]]> {
    const [first, ...rest] = await copies(['photo', 'raw']);
    if (!first) throw new Error(t('share.no.picture'));
    return [first, ...rest];
  }

  async function copy() {
    await copyPicture(pictures().then(([first]) => first));
    notices.notify(t('share.copied'), 'done');
    actions.dismiss();
  }

  async function send() {
    const isPrepared = ready?.of === format;
    if (!ready || !isPrepared) ready = { of: format, files: await copies() };
    try {
      await navigator.share({ files: ready.files });
      actions.dismiss();
    } catch (error) {
      const needsClick = !isPrepared && error instanceof DOMException && error.name === 'NotAllowedError';
      if (!needsClick && !isAbort(error)) throw error;
    }
  }

  const act = (what: () => Promise<void>) =>
    void acting.run(what, (error) => t('share.failed', { reason: messageOf(error) }));
</script>

<div class="share" aria-busy={acting.busy}>
  <p class="soft">{t('share.lead')}</p>
  <div class="field">
    <span>{t('share.size')}</span>
    <Choices
      testid="share-size"
      label={t('share.size')}
      options={(Object.keys(SIZES) as (keyof typeof SIZES)[]).map((value) => ({
        value,
        text: t(`share.size.${value}`),
      }))}
      chosen={size}
      onchoose={(value) => (size = value)}
    />
  </div>
  <label class="choice"
    ><input type="checkbox" data-testid="share-place" bind:checked={place} /><span>{t('share.place')}</span
    ></label
  >
  <label class="choice"
    ><input type="checkbox" data-testid="share-people" bind:checked={people} /><span>{t('share.people')}</span
    ></label
  >
  <fieldset disabled={acting.busy}>
    {#if isFew && canSend()}
      <button class="button primary" data-testid="share-send" onclick={() => act(send)}>
        <Icon name="share" size={18} />{t(ready?.of === format ? 'share.send.now' : 'share.send')}
      </button>
    {/if}
    <button
      class="button"
      class:primary={!isFew || !canSend()}
      data-testid="share-save"
      onclick={() => onsave(format)}
    >
      <Icon name="import" size={18} />{t(backend.desktop ? 'share.save' : 'export.download')}
    </button>
    {#if subject.count === 1 && canCopy()}
      <button class="button" data-testid="share-copy" onclick={() => act(copy)}
        ><Icon name="copy" size={18} />{t('share.copy')}</button
      >
    {/if}
    {#if isFew}
      <button
        class="button"
        data-testid="share-print"
        onclick={() => act(async () => print(await pictures()))}
      >
        <Icon name="print" size={18} />{t('share.print')}
      </button>
    {/if}
  </fieldset>
  {#if acting.busy}<p class="soft" role="status">{t('share.preparing')}</p>{/if}
  {#if acting.fault}<p class="fault" role="alert" data-testid="share-fault">{acting.fault}</p>{/if}
  <button class="button other" data-testid="share-export" onclick={() => actions.ask('export', subject)}
    >{t('share.export')}</button
  >
</div>

<style>
  .share {
    display: grid;
    gap: var(--space-3);
  }

  .soft {
    color: var(--ink-soft);
  }

  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    min-width: 0;
    margin: var(--space-2) 0 0;
    padding: 0;
    border: 0;
  }

  fieldset > * {
    flex: 1 1 auto;
  }

  .other {
    border-color: transparent;
    color: var(--accent);
  }
</style>

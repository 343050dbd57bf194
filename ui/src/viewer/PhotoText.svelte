<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import { Live } from '../backend/live.svelte';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import type { PhotoRecord, TextField } from './record.svelte';

  interface Props {
    record: PhotoRecord;
    name: TextField;
  }

  const props: Props = $props();
  // The field is created again for each photo, and may still save its text when the next photo is open.
  const { record, name } = untrack(() => ({ ...props }));
  const connection = getConnection();
  const { drafts } = getEditing();

  const target = { id: record.id, field: name };
  const release = drafts.show(target);
  let editing = $state(false);
  let draft = $state('');
  /** The last save. Leaving the field and closing it can follow each other, and must not send a text twice. */
  let saving = resume();
  let field: HTMLTextAreaElement;
  /** Whether the field has said that visitors will read it when its text was last changed. */
  let wasTold = false;

  const hintId = $props.id();
  /** The albums whose links show the photo. Visitors get no titles. */
  const showing = $derived.by(() => {
    const { id } = record;
    const mayShare = name === 'caption' && connection.may('POST /api/v1/held-changes');
    return mayShare ? new Live(connection, () => connection.backend.links.showing(id)) : null;
  });
  const albums = $derived((showing?.value ?? []).map((album) => texts.isolated(shownName(album))));

  const status = $derived(record.textStatus[name]);
  /** Changes from other devices appear at once, unless the user is typing. */
  const text = $derived(editing ? draft : (record.photo?.[name] ?? ''));

  $effect(() => showing?.follow());

  /** Takes over a text from before a reload, or from an earlier visit of this photo. */
  async function resume() {
    const left = await drafts.unsent(target);
    if (left === undefined || editing) return;
    draft = left;
    editing = true;
    await save(false);
  }

  function type(typed: string) {
    draft = typed;
    drafts.set(target, typed);
    wasTold = albums.length > 0;
  }

  function begin() {
    // After a failed save, the text is still there to continue with.
    if (editing) return;
    draft = record.photo?.[name] ?? '';
    wasTold = false;
    editing = true;
  }

  function end(): Promise<void> {
    const isShared = wasTold && albums.length > 0;
    return (saving = saving.then(() => save(isShared)));
  }

  async function save(isShared: boolean) {
    if (!editing) return;
    const wanted = draft;
    await record.saveText(name, wanted, isShared);
    // The saved text is up to date by now. After a failure, keep the typed text.
    if (draft !== wanted || record.textStatus[name].state === 'failed') return;
    editing = false;
    if (drafts.of(target) === wanted) drafts.set(target, null);
  }

  function onKey(event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }) {
    if (event.key === 'Enter' && !event.shiftKey) {
      event.preventDefault();
      event.currentTarget.blur();
    } else if (event.key === 'Escape') {
      draft = record.photo?.[name] ?? '';
      drafts.set(target, null);
    }
  }

  // Back closes the viewer without leaving the field first.
  onDestroy(async () => {
    await end();
    release();
    await drafts.send();
  });

  // Saves a waiting text after a reconnect. While the user is typing, leaving the field saves it.
  $effect(() => {
    if (connection.online && status.waits && document.activeElement !== field) untrack(() => void end());
  });
</script>

<textarea
  bind:this={field}
  class={name}
  data-testid="{name}-input"
  aria-label={t(`info.${name}`)}
  placeholder={t(`info.${name}.hint`)}
  aria-describedby={albums.length > 0 ? hintId : undefined}
  rows="1"
  maxlength="20000"
  value={text}
  onfocus={begin}
  oninput={(event) => type(event.currentTarget.value)}
  onblur={end}
  onkeydown={onKey}></textarea>
{#if albums.length > 0}
  <p id={hintId} class="shared" data-testid="caption-shared">
    {t('info.caption.shared', { albums: texts.list(albums, 'conjunction') })}
  </p>
{/if}
<p
  class="state"
  class:fault={status.state === 'failed'}
  role="status"
  data-testid="{name}-state"
  data-state={status.state}
>
  {#if status.state === 'saving'}{t('info.saving')}
  {:else if status.state === 'saved'}{t('info.saved')}
  {:else if status.state === 'failed'}{status.fault}{/if}
</p>

<style>
  textarea {
    display: block;
    width: calc(100% + 20px);
    min-height: 38px;
    max-height: 220px;
    margin: var(--space-2) -10px 0;
    padding: 8px 9px;
    border: 1px solid transparent;
    border-radius: var(--radius-control);
    background: none;
    line-height: 1.45;
    resize: none;
    field-sizing: content;
  }

  .title {
    font-weight: 600;
  }

  .title::placeholder {
    font-weight: 400;
  }

  .title + .state:not(.fault) {
    margin-bottom: -22px;
    text-align: end;
    pointer-events: none;
  }

  textarea:hover {
    border-color: var(--line);
  }

  textarea:focus-visible {
    background: var(--paper-raised);
    outline-offset: -1px;
  }

  .shared {
    color: var(--ink-soft);
    font-size: var(--text-small);
    overflow-wrap: anywhere;
  }

  .state {
    min-height: 18px;
    color: var(--ink-faint);
    font-size: var(--text-small);
  }

  .state.fault {
    color: var(--danger);
  }
</style>

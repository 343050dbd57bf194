<script lang="ts">
  import { onMount } from 'svelte';
  import { getEditing } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import { faultOf, NAME_MAX, tidied, twinOf, type NameList } from './names';
  import { shownName } from './shown-name';

  interface Props {
    list: NameList;
    /** The label to rename. Null creates a new one. */
    from: string | null;
    /** The initial text. */
    begin: string;
    onclose: () => void;
    /** Called with the new name. */
    ondone: (name: string) => void;
  }

  const { list, from, begin, onclose, ondone }: Props = $props();
  const editing = getEditing();
  const { organise } = editing;

  const shown = (label: string) => (list === 'albums' ? shownName(label) : label);

  // The field starts with this text. Later changes of the property do not affect it.
  // svelte-ignore state_referenced_locally
  let typed = $state(shown(begin));
  let left = $state(false);
  let input: HTMLInputElement;

  const name = $derived(tidied(list, typed));
  const wrong = $derived(faultOf(list, name));
  const twin = $derived(wrong ? null : twinOf(name, organise[list] ?? [], from));
  const title = $derived(
    from === null
      ? t(`organise.${list}.new`)
      : t(`organise.${list}.rename`, { name: texts.isolated(shown(from)) }),
  );
  /** Errors appear only after typing. An empty field needs no message. */
  const said = $derived(wrong !== null && wrong !== 'empty' && (left || wrong === 'long') ? wrong : null);

  onMount(() => {
    input.focus();
    if (from === null) input.setSelectionRange(begin.length, begin.length);
    else input.select();
  });

  function ready() {
    left = true;
    return wrong === null;
  }

  async function act() {
    if (from !== null && (name === from || name === shown(from))) return;
    const target = twin?.name ?? name;
    if (from === null) {
      if (!twin) await organise.make(list, name);
    } else {
      // Afterwards the new name exists in any case.
      const isMerge = twin !== null;
      const done = await organise.rename(list, from, target);
      const text = isMerge
        ? t('organise.merged', { name: texts.isolated(target), count: done.photos })
        : t('organise.renamed', { from: texts.isolated(shown(from)), name: texts.isolated(target) });
      editing.undoable(text, done);
    }
    ondone(target);
  }
</script>

<FormDialog
  name="label"
  {title}
  go={twin
    ? t(from === null ? 'organise.open' : 'organise.merge')
    : t(from === null ? 'organise.make' : 'organise.rename.go')}
  disabled={wrong === 'empty'}
  {ready}
  {act}
  why={(error) => t('organise.unchanged', { reason: messageOf(error) })}
  {onclose}
  wrong={said !== null}
>
  <label class="field">
    <span>{t('organise.name')}</span>
    <input
      bind:this={input}
      bind:value={typed}
      class="input"
      data-testid="label-name"
      dir="auto"
      autocomplete="off"
      spellcheck="false"
      maxlength={NAME_MAX + 100}
      placeholder={t(`organise.${list}.example`)}
      aria-invalid={said !== null}
      aria-describedby="label-hint"
      onblur={() => (left = true)}
    />
  </label>
  {#snippet hint()}
    {#if said}
      {t(`organise.wrong.${said}`)}
    {:else if twin && from === null}
      {t(`organise.${list}.exists`, { name: texts.isolated(twin.name) })}
    {:else if twin}
      {t(`organise.${list}.twin`, { name: texts.isolated(twin.name), count: twin.count })}
    {:else if list === 'tags'}
      {from === null ? t('organise.tags.hint') : t('organise.tags.rename.hint')}
    {/if}
  {/snippet}
</FormDialog>

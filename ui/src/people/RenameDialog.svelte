<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import type { Counted } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import { pageOfPerson } from '../navigation/pages';
  import { NAME_MAX, twinOf } from '../organise/names';
  import { unchanged } from './actions';

  interface Props {
    from: string;
    /** Called with the id of the person under the new name. */
    ondone: (group: string) => void;
    onclose: () => void;
  }

  const { from, ondone, onclose }: Props = $props();
  const { backend } = getConnection();
  const editing = getEditing();

  // svelte-ignore state_referenced_locally
  let typed = $state(from);
  let known = $state.raw<readonly Counted[]>([]);
  let input: HTMLInputElement;

  const name = $derived(typed.trim().normalize('NFC'));
  const twin = $derived(twinOf(name, known, from));

  onMount(async () => {
    input.focus();
    input.select();
    known = await backend.labels('people').catch(() => []);
  });

  async function act() {
    const [old, to] = [from, twin?.name ?? name];
    if (to === old) return;
    const done = await backend.renameLabel('people', old, to);
    editing.undoable(t('organise.renamed', { from: texts.isolated(old), name: texts.isolated(to) }), done);
    ondone(pageOfPerson(to).group);
  }
</script>

<FormDialog
  name="rename-person"
  title={t('person.rename.title', { name: texts.isolated(from) })}
  go={t(twin ? 'people.merge' : 'organise.rename.go')}
  disabled={name === ''}
  {act}
  why={unchanged}
  {onclose}
>
  <label class="field">
    <span>{t('organise.name')}</span>
    <input
      bind:this={input}
      bind:value={typed}
      class="input"
      data-testid="rename-person-name"
      dir="auto"
      autocomplete="off"
      spellcheck="false"
      maxlength={NAME_MAX}
      aria-describedby="rename-person-hint"
    />
  </label>
  {#snippet hint()}
    {#if twin}{t('person.rename.twin', { name: texts.isolated(twin.name) })}{/if}
  {/snippet}
</FormDialog>

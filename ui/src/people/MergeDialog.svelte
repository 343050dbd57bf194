<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import type { FaceGroup } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import { decide, unchanged } from './actions';
  import Face from './Face.svelte';
  import { titleOf } from './faces';
  import { Live } from '../backend/live.svelte';

  interface Props {
    group: FaceGroup;
    /** Called with the group that has the faces now. */
    ondone: (group: string | null | undefined) => void;
    onclose: () => void;
  }

  const { group, ondone, onclose }: Props = $props();
  const connection = getConnection();
  const editing = getEditing();

  const OFFERED_MAX = 120;

  const all = new Live(connection, connection.backend.people.groups);
  let typed = $state('');
  let chosen = $state('');

  const wanted = $derived(typed.trim().toLocaleLowerCase());
  const offered = $derived(
    (all.value ?? [])
      .filter(
        ({ id, name, hidden }) =>
          id !== group.id && !hidden && (name ?? '').toLocaleLowerCase().includes(wanted),
      )
      .slice(0, OFFERED_MAX),
  );
  const other = $derived(offered.find(({ id }) => id === chosen));
  const name = $derived(other && (other.name ?? group.name));

  onMount(() => void all.load());

  async function act() {
    ondone((await decide(editing, { action: 'merge', groups: [chosen, group.id] })).group);
  }
</script>

<FormDialog
  name="merge"
  title={t('person.merge.title')}
  wide
  go={t('people.merge')}
  disabled={!other}
  {act}
  why={unchanged}
  {onclose}
  wrong={all.fault !== null}
>
  <input
    bind:value={typed}
    class="input"
    dir="auto"
    autocomplete="off"
    aria-label={t('person.merge.filter')}
    placeholder={t('person.merge.filter')}
  />
  <div role="radiogroup" aria-label={t('person.merge.title')}>
    {#each offered as one (one.id)}
      <label data-testid="merge-option" data-group={one.id}>
        <input class="visually-hidden" type="radio" name="merge" value={one.id} bind:group={chosen} />
        <Face face={one.cover} size={72} />
        <span class:visually-hidden={!one.name} dir="auto">{titleOf(one)}</span>
        <small>{t('app.photos', { count: one.photos })}</small>
      </label>
    {/each}
  </div>
  {#snippet hint()}
    {#if all.fault}
      {all.fault}
    {:else if name}
      {t('person.merge.result', { name: texts.isolated(name) })}
    {:else if all.value && offered.length === 0}
      {t('person.merge.nobody')}
    {/if}
  {/snippet}
</FormDialog>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(92px, 1fr));
    gap: var(--space-1);
    max-height: 45vh;
    overflow-y: auto;
  }

  label {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    justify-items: center;
    padding: var(--space-2) var(--space-1);
    border-radius: var(--radius-control);
    outline-offset: -2px;
  }

  label:hover {
    background: var(--hover);
  }

  label:has(:checked) {
    background: var(--accent-soft);
  }

  label:has(:checked, :focus-visible) {
    outline: 2px solid var(--accent);
  }

  span {
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  small {
    color: var(--ink-soft);
  }
</style>

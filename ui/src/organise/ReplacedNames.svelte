<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { read, write } from '../settings/stored';
  import { twinOf } from './names';
  import { shownName } from './shown-name';

  interface Props {
    /** Only the album that has or had this name. */
    only?: string;
  }

  const { only }: Props = $props();
  const { may } = getConnection();
  const browsing = getBrowsing();
  const editing = getEditing();
  const { organise } = editing;

  /** Each window and browser remembers its own answers, so that both people who renamed an album are told. */
  const KEPT_KEY = 'kinfolio.album.names.kept';
  let kept = $state.raw(read<string[]>(KEPT_KEY, []));

  const keyOf = (name: string, other: string) => `${name}\n${other}`;
  const quoted = (name: string) => texts.isolated(shownName(name));

  const questions = $derived(
    (organise.albums ?? []).flatMap(({ name, replaced_name: other }, _, albums) => {
      if (!other || kept.includes(keyOf(name, other))) return [];
      // If another album has that name by now, using it would merge the two.
      const isFree = twinOf(other, albums, name) === null;
      return isFree && (only === undefined || only === name || only === other) ? [{ name, other }] : [];
    }),
  );

  function keep(name: string, other: string) {
    write(KEPT_KEY, (kept = [...kept, keyOf(name, other)]));
    if (only === other) browsing.show({ name: 'album', label: name });
  }

  async function rename(name: string, other: string) {
    const done = await organise.rename('albums', name, other);
    editing.undoable(t('organise.renamed', { from: quoted(name), name: quoted(other) }), done);
    if (only === name) browsing.show({ name: 'album', label: other });
  }
</script>

<!-- Tells that two devices have renamed an album without knowing of each other. -->
{#if may('PATCH /api/v1/albums/{name}')}
  {#each questions as { name, other } (name)}
    <div data-testid="replaced-name">
      <Icon name="warning" size={18} />
      <p role="status">{t('album.replaced.name', { name: quoted(name), other: quoted(other) })}</p>
      <button class="button" onclick={() => editing.attempt(() => rename(name, other))}
        >{t('album.replaced.name.use', { name: quoted(other) })}</button
      >
      <button class="button" onclick={() => keep(name, other)}
        >{t('album.replaced.name.keep', { name: quoted(name) })}</button
      >
    </div>
  {/each}
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    margin: 0 var(--replaced-inset, 0) var(--space-3);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-card);
    background: var(--accent-soft);
  }

  p {
    flex: 1 1 240px;
  }

  p,
  button {
    overflow-wrap: anywhere;
    white-space: normal;
  }
</style>

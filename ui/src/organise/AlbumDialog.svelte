<script lang="ts">
  import { untrack } from 'svelte';
  import { getBrowsing, getEditing } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Album, AlbumChange } from '../backend/types';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import { readable } from '../search/suggest';
  import { NAME_MAX } from './names';
  import { shownName } from './shown-name';

  interface Props {
    album: Album;
    onclose: () => void;
  }

  const { album, onclose }: Props = $props();
  const { saved } = getBrowsing();
  const { organise } = getEditing();
  const id = $props.id();

  let folder = $state(untrack(() => album.folder ?? ''));
  let search = $state(untrack(() => album.search ?? ''));

  const folders = $derived(new Set(organise.albums?.flatMap((one) => one.folder ?? [])));
  /** The album keeps its search if the saved one is changed or removed. */
  const searches = $derived(
    album.search && !saved.list.some(({ query }) => query === album.search)
      ? [{ name: readable(album.search, texts), query: album.search }, ...saved.list]
      : saved.list,
  );

  async function act() {
    const change: AlbumChange = {};
    if (folder.trim() !== (album.folder ?? '')) change.folder = folder.trim() || null;
    if (search !== (album.search ?? '')) change.search = search || null;
    if (Object.keys(change).length > 0) await organise.arrange(album.name, change);
  }
</script>

<FormDialog
  name="album"
  title={t('album.settings.title', { name: texts.isolated(shownName(album.name)) })}
  go={t('prefs.save')}
  {act}
  why={(error) => t('organise.unchanged', { reason: messageOf(error) })}
  {onclose}
>
  <label class="field">
    <span>{t('album.folder')}</span>
    <input
      class="input"
      data-testid="album-folder"
      dir="auto"
      list={id}
      autocomplete="off"
      maxlength={NAME_MAX}
      placeholder={t('album.folder.none')}
      bind:value={folder}
    />
    <datalist {id}
      >{#each folders as name (name)}<option value={name}></option>{/each}</datalist
    >
  </label>
  <label class="field">
    <span>{t('album.search')}</span>
    <select class="input" data-testid="album-search" aria-describedby="album-hint" bind:value={search}>
      <option value="">{t('album.search.none')}</option>
      {#each searches as { name, query } (name)}<option value={query}>{name}</option>{/each}
    </select>
  </label>
  {#snippet hint()}{t(album.shared ? 'album.search.shared' : 'album.search.hint')}{/snippet}
</FormDialog>

<script lang="ts">
  import { getEditing } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import Confirm from '../design/Confirm.svelte';
  import { t, texts } from '../i18n/i18n';
  import type { NameList } from './names';
  import { shownName } from './shown-name';

  interface Props {
    list: NameList;
    name: string;
    onclose: () => void;
    ondone: () => void;
  }

  const { list, name, onclose, ondone }: Props = $props();
  const editing = getEditing();
  const { organise } = editing;

  const shown = $derived(texts.isolated(list === 'albums' ? shownName(name) : name));
  const count = $derived(organise[list]?.find((one) => one.name === name)?.count ?? 0);
  const isShared = $derived(list === 'albums' && organise.albums?.find((one) => one.name === name)?.shared);
  const below = $derived(
    list === 'tags' ? (organise.tags?.filter((tag) => tag.name.startsWith(`${name}/`)).length ?? 0) : 0,
  );

  async function remove() {
    const done = await organise.remove(list, name);
    editing.undoable(t(`organise.${list}.removed`, { name: shown }), done);
    ondone();
  }
</script>

<Confirm
  testid="remove-label"
  title={t(`organise.${list}.remove.title`, { name: shown })}
  go={t('organise.remove.go')}
  act={remove}
  why={(error) => t('organise.unchanged', { reason: messageOf(error) })}
  {onclose}
>
  <p>{t(`organise.${list}.remove.lead`, { count })}</p>
  {#if isShared}<p>{t('organise.albums.remove.links')}</p>{/if}
  {#if below > 0}<p>{t('organise.tags.remove.below', { count: below })}</p>{/if}
</Confirm>

/** What can be done with selected photos within their album. */
import type { Editing } from '../app/editing';
import type { MenuItem } from '../design/Menu.svelte';
import { t } from '../i18n/i18n';
import type { SelectionState } from '../selection/selection.svelte';

export function albumItems(editing: Editing, selection: SelectionState, album: string): MenuItem[] {
  if (!editing.connection.may('POST /api/v1/albums/{name}/reorder')) return [];
  const which = selection.which();
  const ids = 'ids' in which ? which.ids : [];
  const first = async () =>
    (await editing.connection.backend.albums.photos(album, { limit: 1 })).photos[0]?.id ?? null;
  const cover = async () => {
    await editing.organise.arrange(album, { cover: ids[0] });
    editing.notices.notify(t('album.cover.done'), 'done');
  };
  const [one, some] = [ids.length === 1, ids.length > 0];
  return [
    {
      label: t('album.cover'),
      icon: 'photo',
      testid: 'bulk-cover',
      disabled: !one,
      choose: () => editing.attempt(cover),
    },
    {
      label: t('album.move.start'),
      icon: 'back',
      testid: 'bulk-to-start',
      disabled: !some,
      choose: () => editing.attempt(async () => editing.organise.reorder(album, ids, await first())),
    },
    {
      label: t('album.move.end'),
      icon: 'forward',
      testid: 'bulk-to-end',
      disabled: !some,
      choose: () => editing.attempt(() => editing.organise.reorder(album, ids, null)),
    },
  ];
}

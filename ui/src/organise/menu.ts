/** The menu items for an album or a tag. */
import type { Request } from '../access/permissions.svelte';
import type { IconName } from '../design/Icon.svelte';
import type { MenuItem } from '../design/Menu.svelte';
import { t, type Key } from '../i18n/i18n';
import type { NameList } from './names';

/** A dialog about a label. */
export interface Ask {
  what: 'make' | 'rename' | 'remove' | 'share' | 'settings';
  list: NameList;
  /** The label, or the start of the new name for `make`. */
  name: string;
}

/** Has only the items whose request the caller may send. */
export function menuOf(
  list: NameList,
  name: string,
  ask: (ask: Ask) => void,
  may: (request: Request) => boolean,
): MenuItem[] {
  const item = (what: Ask['what'], label: Key, icon: IconName, request: Request): MenuItem[] => {
    if (!may(request)) return [];
    const [testid, about] = what === 'make' ? ['label-below', `${name}/`] : [`label-${what}`, name];
    const choose = () => ask({ what, list, name: about });
    return [{ label: t(label), icon, testid, danger: what === 'remove', choose }];
  };
  const own =
    list === 'tags'
      ? item('make', 'organise.tags.below', 'plus', 'POST /api/v1/tags')
      : item('settings', 'album.settings', 'folder', 'PATCH /api/v1/albums/{name}/settings');
  return [
    ...item('share', 'album.share', 'share', 'POST /api/v1/downloads'),
    ...own,
    ...item('rename', 'organise.rename', 'edit', `PATCH /api/v1/${list}/{name}`),
    ...item('remove', 'organise.remove', 'trash', `DELETE /api/v1/${list}/{name}`),
  ];
}

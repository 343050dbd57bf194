/** The menu items that hide or archive the selected photos or the open one, or take that back. */
import type { Browsing } from '../app/browsing.svelte';
import { getConnection } from '../app/parts';
import type { MenuItem } from '../design/Menu.svelte';
import { t } from '../i18n/i18n';
import { requestOf, type PhotoActions } from '../selection/actions.svelte';

/** Call it while a component is set up, or in one of its derived values: it asks what the caller may do. */
export function visibilityItems(actions: PhotoActions, { navigation, search, viewer }: Browsing): MenuItem[] {
  const { may } = getConnection();
  if (!may('POST /api/v1/edits')) return [];
  const page = search.active ? null : navigation.page.name;
  if (page === 'hidden')
    return [{ label: t('hide.not'), icon: 'shown', testid: 'unhide', choose: () => void actions.unhide() }];
  const isArchived = viewer.record?.photo?.archived ?? page === 'archive';
  const items: MenuItem[] = [
    {
      label: t(isArchived ? 'archive.not' : 'archive.go'),
      icon: 'box',
      testid: isArchived ? 'unarchive' : 'to-archive',
      choose: () => void actions.archive(!isArchived),
    },
  ];
  if (may(requestOf('hide')))
    items.push({ label: t('hide.go'), icon: 'hidden', testid: 'hide', choose: () => actions.ask('hide') });
  return items;
}

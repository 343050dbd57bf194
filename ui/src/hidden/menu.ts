/** The menu items that hide or archive the selected photos or the open one, or take that back. */
import type { Browsing } from '../app/browsing.svelte';
import type { MenuItem } from '../design/Menu.svelte';
import { t } from '../i18n/i18n';
import type { PhotoActions } from '../selection/actions.svelte';

export function visibilityItems(actions: PhotoActions, { navigation, search, viewer }: Browsing): MenuItem[] {
  const page = search.active ? null : navigation.page.name;
  if (page === 'hidden')
    return [{ label: t('hide.not'), icon: 'shown', testid: 'unhide', choose: () => void actions.unhide() }];
  const isArchived = viewer.record?.photo?.archived ?? page === 'archive';
  return [
    {
      label: t(isArchived ? 'archive.not' : 'archive.go'),
      icon: 'box',
      testid: isArchived ? 'unarchive' : 'to-archive',
      choose: () => void actions.archive(!isArchived),
    },
    { label: t('hide.go'), icon: 'hidden', testid: 'hide', choose: () => actions.ask('hide') },
  ];
}

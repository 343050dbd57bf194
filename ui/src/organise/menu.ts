/** The menu items for an album or a tag. */
import type { MenuItem } from '../design/Menu.svelte';
import { t } from '../i18n/i18n';
import type { NameList } from './names';

/** A dialog about a label. */
export interface Ask {
  what: 'make' | 'rename' | 'remove' | 'share' | 'settings';
  list: NameList;
  /** The label, or the start of the new name for `make`. */
  name: string;
}

export function menuOf(list: NameList, name: string, ask: (ask: Ask) => void): MenuItem[] {
  const items: MenuItem[] = [
    {
      label: t('organise.rename'),
      icon: 'edit',
      testid: 'label-rename',
      choose: () => ask({ what: 'rename', list, name }),
    },
    {
      label: t('organise.remove'),
      icon: 'trash',
      danger: true,
      testid: 'label-remove',
      choose: () => ask({ what: 'remove', list, name }),
    },
  ];
  if (list === 'albums') {
    return [
      {
        label: t('album.share'),
        icon: 'share',
        testid: 'label-share',
        choose: () => ask({ what: 'share', list, name }),
      },
      {
        label: t('album.settings'),
        icon: 'folder',
        testid: 'label-settings',
        choose: () => ask({ what: 'settings', list, name }),
      },
      ...items,
    ];
  }
  const below: MenuItem = {
    label: t('organise.tags.below'),
    icon: 'plus',
    testid: 'label-below',
    choose: () => ask({ what: 'make', list, name: `${name}/` }),
  };
  return [below, ...items];
}

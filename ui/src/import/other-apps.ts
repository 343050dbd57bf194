/** Imports from the apps in which most families have their photos. */
import type { Backend } from '../backend/backend';
import type { MenuItem } from '../design/Menu.svelte';
import { t } from '../i18n/i18n';
import type { ImportState } from './import.svelte';

/** A browser can upload the archives of a Takeout, but cannot open the library of Apple Photos. */
export function otherApps({ desktop }: Backend, imports: ImportState): MenuItem[] {
  const item = (name: 'google' | 'apple', choose: (title: string) => Promise<unknown>): MenuItem => ({
    label: t(`moving.${name}`),
    hint: t(`moving.${name}.lead`),
    icon: name === 'google' ? 'cloud' : 'photo',
    testid: `moving-${name}`,
    choose: () => void choose(t(`moving.${name}`)),
  });
  if (!desktop) return [item('google', () => imports.chooseFiles())];
  return [
    item('google', async (title) => imports.startPaths(await desktop.chooseFiles(title))),
    item('apple', async (title) => {
      const path = await desktop.chooseFolder(title);
      if (path) await imports.startPaths([path]);
    }),
  ];
}

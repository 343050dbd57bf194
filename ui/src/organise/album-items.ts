/** What can be done with selected photos within their album. */
import type { App } from '../app.svelte';
import type { MenuItem } from '../design/Menu.svelte';
import { t } from '../i18n/i18n';
import { whyUnchanged } from '../selection/actions.svelte';

export function albumItems(app: App, album: string): MenuItem[] {
  const which = app.selection.which();
  const ids = 'ids' in which ? which.ids : [];
  const first = async () => (await app.backend.albums.photos(album, { limit: 1 })).photos[0]?.id ?? null;
  const cover = async () => {
    await app.organise.arrange(album, { cover: ids[0] });
    app.notify(t('album.cover.done'), 'done');
  };
  const [one, some] = [ids.length === 1, ids.length > 0];
  return [
    {
      label: t('album.cover'),
      icon: 'photo',
      testid: 'bulk-cover',
      disabled: !one,
      choose: () => attempt(app, cover),
    },
    {
      label: t('album.move.start'),
      icon: 'back',
      testid: 'bulk-to-start',
      disabled: !some,
      choose: () => attempt(app, async () => app.organise.reorder(album, ids, await first())),
    },
    {
      label: t('album.move.end'),
      icon: 'forward',
      testid: 'bulk-to-end',
      disabled: !some,
      choose: () => attempt(app, () => app.organise.reorder(album, ids, null)),
    },
  ];
}

/** Shows an error in a notice. */
export function attempt(app: App, change: () => Promise<void>): void {
  change().catch((error: unknown) => app.notify(whyUnchanged(error)));
}

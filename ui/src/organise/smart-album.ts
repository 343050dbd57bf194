/** Makes a saved search an album, and opens it. */
import type { App } from '../app.svelte';
import type { SavedSearch } from '../backend/types';
import { t, texts } from '../i18n/i18n';
import { attempt } from './album-items';
import { twinOf } from './names';

export function makeSmartAlbum(app: App, { name, query }: SavedSearch): void {
  attempt(app, async () => {
    // An existing album may be shared, so it does not get more photos without a question.
    const twin = twinOf(name, await app.backend.albums.list(), null);
    if (twin) return app.notify(t('album.smart.exists', { name: texts.isolated(twin.name) }));
    await app.organise.make('albums', name);
    await app.organise.arrange(name, { search: query });
    app.show({ name: 'album', label: name });
  });
}

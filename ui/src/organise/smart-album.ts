/** Makes a saved search an album, and opens it. */
import type { Browsing } from '../app/browsing.svelte';
import type { Editing } from '../app/editing';
import type { SavedSearch } from '../backend/types';
import { t, texts } from '../i18n/i18n';
import { twinOf } from './names';

export function makeSmartAlbum(editing: Editing, browsing: Browsing, { name, query }: SavedSearch): void {
  editing.attempt(async () => {
    // An existing album may be shared, so it does not get more photos without a question.
    const twin = twinOf(name, await editing.connection.backend.albums.list(), null);
    if (twin) return editing.notices.notify(t('album.smart.exists', { name: texts.isolated(twin.name) }));
    await editing.organise.make('albums', name);
    await editing.organise.arrange(name, { search: query });
    browsing.show({ name: 'album', label: name });
  });
}

/** Every text of the UI in German. */
import { access } from './de/access';
import { alike } from './de/alike';
import { app } from './de/app';
import { bucket } from './de/bucket';
import { commands } from './de/commands';
import { exporting } from './de/export';
import { edit } from './de/edit';
import { share } from './de/share';
import { arrivals } from './de/arrivals';
import { first } from './de/first';
import { hidden } from './de/hidden';
import { history } from './de/history';
import { household } from './de/household';
import { importing } from './de/import';
import { inPlace } from './de/in-place';
import { invite } from './de/invite';
import { status } from './de/status';
import { map } from './de/map';
import { offline } from './de/offline';
import { organise } from './de/organise';
import { people } from './de/people';
import { places } from './de/places';
import { preferences } from './de/preferences';
import { search } from './de/search';
import { selection } from './de/selection';
import { shell } from './de/shell';
import { start } from './de/start';
import { startOver } from './de/start-over';
import { timeline } from './de/timeline';
import { theft } from './de/theft';
import { tidy } from './de/tidy';
import { trash } from './de/trash';
import { viewer } from './de/viewer';
import type { Catalogue } from './i18n';

export { errorsByCode } from './de/errors-by-code';
export { libraryMessages } from './de/library-messages';

export const de: Catalogue = {
  ...first,
  ...app,
  ...commands,
  ...start,
  ...startOver,
  ...access,
  ...shell,
  ...timeline,
  ...selection,
  ...exporting,
  ...map,
  ...search,
  ...viewer,
  ...history,
  ...importing,
  ...status,
  ...household,
  ...inPlace,
  ...invite,
  ...bucket,
  ...organise,
  ...theft,
  ...trash,
  ...hidden,
  ...preferences,
  ...alike,
  ...arrivals,
  ...share,
  ...edit,
  ...people,
  ...places,
  ...tidy,
  ...offline,
};

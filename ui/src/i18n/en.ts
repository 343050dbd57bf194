/** Every text of the UI in English. A message with `one` and `other` is chosen by its parameter `count`. */
import { access } from './en/access';
import { alike } from './en/alike';
import { app } from './en/app';
import { bucket } from './en/bucket';
import { commands } from './en/commands';
import { exporting } from './en/export';
import { edit } from './en/edit';
import { share } from './en/share';
import { arrivals } from './en/arrivals';
import { first } from './en/first';
import { hidden } from './en/hidden';
import { history } from './en/history';
import { household } from './en/household';
import { importing } from './en/import';
import { inPlace } from './en/in-place';
import { invite } from './en/invite';
import { status } from './en/status';
import { map } from './en/map';
import { offline } from './en/offline';
import { organise } from './en/organise';
import { people } from './en/people';
import { places } from './en/places';
import { preferences } from './en/preferences';
import { search } from './en/search';
import { selection } from './en/selection';
import { shell } from './en/shell';
import { start } from './en/start';
import { startOver } from './en/start-over';
import { timeline } from './en/timeline';
import { theft } from './en/theft';
import { tidy } from './en/tidy';
import { trash } from './en/trash';
import { viewer } from './en/viewer';

export { libraryMessages } from './en/library-messages';

export const en = {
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
} as const;

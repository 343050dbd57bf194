/** Pages and dialogs that are not needed for the first photos. */
import { LazyComponent } from './design/lazy-component';
import { PAGES } from './navigation/pages';

/** Those that are not in the table of pages. */
export const lazyPages = {
  ownPlace: new LazyComponent(() => import('./places/OwnPlaceDialog.svelte')),
  viewer: new LazyComponent(() => import('./viewer/Viewer.svelte')),
  story: new LazyComponent(() => import('./memories/Story.svelte')),
  pickBar: new LazyComponent(() => import('./selection/PickBar.svelte')),
  results: new LazyComponent(() => import('./search/Results.svelte')),
  question: new LazyComponent(() => import('./selection/Question.svelte')),
  label: new LazyComponent(() => import('./organise/LabelPage.svelte')),
  person: new LazyComponent(() => import('./people/Person.svelte')),
  place: new LazyComponent(() => import('./selection/PlaceQuestion.svelte')),
  keys: new LazyComponent(() => import('./commands/ShortcutsDialog.svelte')),
  saveSearch: new LazyComponent(() => import('./search/SaveSearch.svelte')),
};

/** In the order in which they are preloaded. */
export const preloaded = [...Object.values(lazyPages), ...PAGES.flatMap(({ component }) => component ?? [])];

/** Pages that are shown before there is a library. */
export const startPages = {
  firstStart: new LazyComponent(() => import('./household/FirstStart.svelte')),
  signIn: new LazyComponent(() => import('./household/SignIn.svelte')),
};

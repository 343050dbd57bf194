/** Real towns with more than 15,000 people, for tests. */
import { AreaSearch } from './area-search';
import { knownTowns } from './place-file';
import { TownSearch } from './town-search';
import { gazetteer } from './gazetteer';
import { TownIndex } from './town-index';
import { Towns } from './towns';

const packed = gazetteer(knownTowns(15_000)).buffer as ArrayBuffer;

/** With names in the user's language, like the map. */
export function readTowns(language = 'en'): Towns {
  return new Towns(packed, language);
}

/** A mock of `./atlas`: a world without land, with these towns. */
export function emptyWorld() {
  const all = readTowns();
  return {
    atlas: () => Promise.resolve({ land: [], borders: [], labels: [] }),
    gazetteer: async () => ({ all, index: await TownIndex.of(all, () => undefined) }),
    areaSearch: () => new AreaSearch([]),
    townSearch: () => TownSearch.of(all, () => undefined),
  };
}

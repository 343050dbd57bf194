import { beforeAll, describe, expect, it } from 'vitest';
import { TownSearch } from './town-search';
import { readTowns } from './test-towns';

let townSearch: TownSearch;

beforeAll(async () => {
  townSearch = await TownSearch.of(readTowns('de'), () => undefined);
});

describe('town search results', () => {
  const cases: [string, string][] = [
    ['münch', 'München, Germany'],
    ['munch', 'München, Germany'],
    ['Muenchen', 'München, Germany'],
    ['munich', 'München, Germany'],
    ['Lueneburg', 'Lüneburg, Germany'],
    ['san fr', 'San Francisco, United States'],
    ['francisco', 'San Francisco, United States'],
    ['york', 'New York, United States'],
    ['Paris', 'Paris, France'],
    ['paris, us', 'Paris, United States'],
    ['paris united', 'Paris, United States'],
    ['mail', 'Mailand, Italy'],
    ['bombay', 'Mumbai, India'],
    ['aquila', "L'Aquila, Italy"],
  ];
  for (const [typed, first] of cases)
    it(typed, () => {
      const [answer] = townSearch.find(typed, 3);
      expect(`${answer?.name}, ${answer?.country}`).toBe(first);
    });

  it('respect the limit, and are empty for an empty query', () => {
    expect(townSearch.find('s', 5)).toHaveLength(5);
    for (const typed of ['', '  ', ',', 'qqqq', 'paris, qq']) expect(townSearch.find(typed, 5)).toEqual([]);
  });

  it('are told apart by larger ones nearby where they are called the same', () => {
    const answers = townSearch.find('springfield', 4);
    expect(new Set(answers.map(({ name }) => name))).toEqual(new Set(['Springfield']));
    expect(new Set(answers.map(({ near }) => near)).size).toBe(4);
    expect(townSearch.find('vienna', 1)[0]?.near).toBeNull();
  });

  it('have the position of their town', () => {
    const [athens] = townSearch.find('athen', 1);
    expect(athens?.position[0]).toBeCloseTo(37.98, 1);
    expect(athens?.position[1]).toBeCloseTo(23.73, 1);
  });
});

import { describe, expect, it, vi } from 'vitest';
import { Texts } from '../i18n/i18n';
import { albumNames, PlaceNames, shownName, translated } from './shown-name';

const GERMAN = {
  '/Italy': 'Italien',
  '/Italy/Tuscany': 'Toskana',
  '/Bosnia and Herzegovina': 'Bosnien und Herzegowina',
  '/Germany': 'Deutschland',
  '/Germany/Bavaria': 'Bayern',
  '/Germany/Bavaria/Munich': 'München',
  '/Georgia': 'Georgien',
  '/United States': 'USA',
  '/United States/Georgia': null,
};

const TREE = Object.entries(GERMAN).map(([path, german]) => ({
  path,
  german,
  name: path.slice(path.lastIndexOf('/') + 1),
  count: 1,
  query: '',
}));

describe('a name in German', () => {
  it.each([
    ['Tuscany, October 2019', 'Toskana, Oktober 2019'],
    ['Italy and Germany, 3 May 2019', 'Italien und Deutschland, 3. Mai 2019'],
    ['Bosnia and Herzegovina and Italy, May 2019', 'Bosnien und Herzegowina und Italien, Mai 2019'],
    ['At sea, March 2020', 'Auf See, März 2020'],
    ['Christmas 2024 in Kiel', 'Weihnachten 2024 in Kiel'],
    ['Christmas 2020 at home', 'Weihnachten 2020 zu Hause'],
    ["New Year's Eve 2019", 'Silvester 2019'],
    ['Easter 2021', 'Ostern 2021'],
    ["Anna's 5th birthday", 'Annas 5. Geburtstag'],
    ["Max's 21st birthday", 'Max’ 21. Geburtstag'],
    ['14 June 2019', '14. Juni 2019'],
    ['Munich, Bavaria, Germany', 'München, Bayern, Deutschland'],
    ['Atlanta, Georgia, United States', 'Atlanta, Georgia, USA'],
    ['Georgia', 'Georgien'],
    ['Tom and Jerry', 'Tom and Jerry'],
    ['31 February 2019', '31 February 2019'],
  ])('%s', async (name, expected) => {
    const places = new PlaceNames();
    const placeTree = vi.fn(() => Promise.resolve(TREE));
    places.connect({ placeTree });
    await vi.waitFor(() => expect(places.get('Italy')).toBe('Italien'));
    expect(translated(name, new Texts(['de']), places)).toBe(expected);
    expect(placeTree).toHaveBeenCalledTimes(1);
  });
});

it('leaves names as they are in English', () => {
  expect(shownName('Tuscany, 3 May 2019')).toBe('Tuscany, 3 May 2019');
});

it('keeps the stored name of an album whose translation is the name of another one', () => {
  const german = new Texts(['de']);
  expect(shownName('Easter 2021', german)).toBe('Ostern 2021');
  albumNames.add('Easter 2021').add('Ostern 2021');
  expect(shownName('Easter 2021', german)).toBe('Easter 2021');
  albumNames.clear();
});

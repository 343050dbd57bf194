import { describe, expect, it } from 'vitest';
import { plain, withoutDots } from './spelling';

describe('the letters of a name', () => {
  const cases: [string, string][] = [
    ['München', 'munchen'],
    ['Saint-Étienne', 'saint etienne'],
    ['Łódź', 'lodz'],
    ['Großenhain', 'grossenhain'],
    ['Tromsø', 'tromso'],
    ['İzmir', 'izmir'],
    ['Xi’an', 'xian'],
    ['L’Aquila', 'l aquila'],
    ['Frankfurt (Oder)', 'frankfurt oder '],
    ['Biel/Bienne\tBiel\n', 'biel bienne\tbiel\n'],
  ];
  for (const [name, letters] of cases) it(name.trim(), () => expect(plain(name)).toBe(letters));

  it('match when an umlaut is written with e', () => {
    expect(withoutDots(plain('Lueneburg'))).toBe(plain('Lüneburg'));
  });
});

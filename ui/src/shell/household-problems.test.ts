import { describe, expect, it } from 'vitest';
import type { Ledger, Member } from '../backend/types';
import { Texts } from '../i18n/i18n';
import { aLedger, aMember, aSummary } from '../testing/fixtures';
import { news, householdProblems } from './household-problems';

const english = new Texts(['en-GB']);

function ledger(change: Partial<Member>, more: Partial<Ledger> = {}): Ledger {
  return aLedger({ members: [aMember(0), aMember(1, change)], ...more });
}

describe('household problems', () => {
  const cases: [string, Ledger, [string, RegExp][]][] = [
    ['none', ledger({}), []],
    [
      'a full disk',
      ledger({ disk_full: true }),
      [['The disk of ⁨Kitchen laptop⁩ is full', /Free some space/]],
    ],
    [
      'a clock that is off',
      ledger({ clock_ahead_seconds: 7200 }),
      [['The clock of ⁨Kitchen laptop⁩ is wrong', /2 hours ahead/]],
    ],
    [
      'a silent device',
      ledger({ silent_seconds: 4 * 86_400, reachable: false }),
      [['⁨Kitchen laptop⁩ has been offline for a while', /Offline for 4 days/]],
    ],
    [
      'two that do not go on with each other',
      ledger({ trouble: 'It runs another version. Update it.' }),
      [['⁨Kitchen laptop⁩ needs attention', /^It runs another version/]],
    ],
    [
      'a ledger that somebody has to look at',
      ledger({}, { summary: aSummary('trouble', ['unsure', 'removed'], { advice: { id: 'removed' } }) }),
      [
        [
          'Your household needs attention',
          /^Photos may be at risk · This PC was removed from the household\. You can still/,
        ],
      ],
    ],
    [
      'a ledger that repairs itself',
      ledger({}, { summary: aSummary('waiting', ['counting', 'repairing']) }),
      [],
    ],
    ['a device that is off', ledger({ reachable: false }), []],
  ];
  for (const [name, given, expected] of cases) {
    it(name, () => {
      const found = householdProblems(given, english);
      expect(found.map(({ title }) => title)).toEqual(expected.map(([title]) => title));
      for (const [index, [, body]] of expected.entries()) expect(found[index]?.body).toMatch(body);
    });
  }

  it('keep their key while the words change', () => {
    const keys = [4, 5].map(
      (days) => householdProblems(ledger({ silent_seconds: days * 86_400 }), english)[0]?.key,
    );
    expect(keys[0]).toBe(keys[1]);
  });
});

describe('new problems', () => {
  const full = { key: 'full', title: '', body: '' };
  const off = { key: 'clock', title: '', body: '' };

  it('are reported once, and again if they recur', () => {
    const steps: [(typeof full)[], string[]][] = [
      [[full], ['full']],
      [[full], []],
      [[full, off], ['clock']],
      [[off], []],
      [[off, full], ['full']],
      [[], []],
      [[off], ['clock']],
    ];
    let told: string[] = [];
    for (const [now, expected] of steps) {
      const found = news(now, told);
      told = found.told;
      expect(found.fresh.map(({ key }) => key)).toEqual(expected);
    }
  });
});

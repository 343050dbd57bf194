import { describe, expect, it } from 'vitest';
import type { Ledger } from '../backend/types';
import { risks } from '../household/safety';
import { atRest, statusText } from '../household/status-text';
import { Texts } from '../i18n/i18n';
import { aBucket, aLedger, aMember } from '../testing/fixtures';

const english = new Texts(['en-GB']);
const SAFE = { photos: 12, safe: 12, one_copy: 0, lost: 0 };
const ONE_COPY = { ...SAFE, safe: 0, one_copy: 12 };
const bucket = aBucket('file:///usb');

/** Each way in which the status is green. */
const GREEN: [string, Partial<Ledger>][] = [
  ['without photos', {}],
  ['with a backup', { safety: SAFE, bucket }],
  ['with two PCs', { safety: SAFE, members: [aMember(0), aMember(1)] }],
  ['after a restore', { safety: SAFE, bucket, restored: true }],
  ['with photos in place', { safety: ONE_COPY, bucket, in_place: 12, in_place_backed_up: 12 }],
];

const UNSETTLED: [Partial<Ledger>, string, string][] = [
  [{ folder_questions: 1 }, 'warning', 'Kinfolio cannot find one of your folders'],
  [{ folder_questions: 2, folders_overdue: 1 }, 'warning', 'Kinfolio cannot find 2 of your folders'],
  [
    { folder_questions: 1, folders_overdue: 1 },
    'warning',
    'One of your folders has not been connected for a long time',
  ],
  [{ folders_with_trouble: 1 }, 'warning', 'New photos in one of your folders cannot be added'],
  [{ files_to_get_back: 1200 }, 'waiting', 'Getting 1,200 files back from the backup'],
];

describe.each(GREEN)('a household %s', (_name, fields) => {
  it('is green while its folders are in place', () => {
    expect(statusText(aLedger(fields), english).tone).toBe('good');
    expect(atRest(aLedger(fields))).toBe(true);
  });

  it.each(UNSETTLED)('is not green with %o', (folders, tone, sentence) => {
    const ledger = aLedger({ ...fields, ...folders });
    expect(statusText(ledger, english)).toMatchObject({ tone, sentence });
    expect(atRest(ledger)).toBe(false);
  });
});

it('a disk that is not connected is in the status line, and is no warning', () => {
  const ledger = aLedger({ safety: { ...SAFE, folders_away: 1 }, bucket });
  expect(statusText(ledger, english)).toMatchObject({
    tone: 'good',
    sentence: 'All photos are safe and backed up · 1 folder is not connected',
  });
});

it.each([0, 12])(
  'photos in the backup wait for their folder, and not for a setting: %d in place',
  (in_place) => {
    const ledger = aLedger({ safety: ONE_COPY, bucket, folder_questions: 1, in_place });
    expect(risks(ledger, english, false).map(({ advice }) => advice)).toEqual([
      'The backup has them, so take good care of it until their folder is back.',
    ]);
  },
);

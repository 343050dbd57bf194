import { describe, expect, it } from 'vitest';
import type { Absent, BucketState, Ledger, Member } from '../backend/types';
import { Texts } from '../i18n/i18n';
import { atRest, Heights, statusText, majority, type Tone } from './status-text';

const SECRETS_LOST = {
  sentence:
    'the file {name} of this PC was lost or damaged, so no password works here and hidden photos stay locked. Turn on another PC of the household, or set or remove the password in the settings',
  values: { name: 'secrets.json' },
} as const;

const english = new Texts(['en-GB']);
const german = new Texts(['de-DE']);
const NAMES = ['Study PC', 'Laptop', 'Attic', 'Tablet', 'Server'];
const TIP = '9f3a'.repeat(16);

type Device = Partial<Member>;
const on: Device = {};
const off: Device = { reachable: false };

/** Of 400 photos. */
function counts(one_copy: number, only_here = one_copy, lost = 0): Partial<Ledger> {
  return { safety: { photos: 400, safe: 400 - one_copy - lost, one_copy, lost }, only_here };
}

function backup(more: Partial<BucketState> = {}): Partial<Ledger> {
  const rest = { encrypted: true, votes: false, stored: 0, failed: 0 };
  return { bucket: { bucket: 'file:///usb', waiting: 0, blocks_behind: 0, ...rest, ...more } };
}

function ledger(devices: Device[], more: Partial<Ledger> = {}): Ledger {
  const members = devices.map((device, number): Member => ({
    id: String(number),
    name: NAMES[number] ?? '',
    role: 'voter',
    placement: 'all',
    reachable: true,
    height: 1204,
    tip: TIP,
    silent_seconds: 0,
    pruned: false,
    disk_full: false,
    ...device,
  }));
  const { needed } = majority(members);
  const heard = members.filter((member) => member.role === 'voter' && member.reachable).length;
  const device = { id: '0', name: 'Study PC', role: 'voter' };
  const scrub = { running: false, finished_at: '2026-01-01T00:00:00Z', checked: 0, repaired: 0, missing: 0 };
  const rest = { household: 'The Millers', pending: 0, standing: 'good', restored: false, photos: 1, scrub };
  return { ...rest, ...counts(0), device, height: 1204, tip: TIP, quorum: heard >= needed, members, ...more };
}

/** A restored device. It becomes a member when it changes something. */
function restored(coming: number): Ledger {
  return ledger([off, off], { coming, restored: true, device: { id: 'new', name: 'New', role: 'voter' } });
}

/** The text without direction marks around names. */
function said(given: Ledger, words = english): [Tone, string] {
  const { tone, sentence } = statusText(given, words);
  return [tone, sentence.replace(/[\u2068\u2069]/g, '')];
}

describe('the status line', () => {
  const behind: Device = { height: 1200, tip: '00' };
  const observer: Device = { role: 'observer' };
  const cases: [string, Ledger, Tone, string][] = [
    [
      'no photos',
      ledger([on], { safety: { photos: 0, safe: 0, one_copy: 0, lost: 0 } }),
      'good',
      'All changes saved',
    ],
    ['two that agree', ledger([on, on]), 'good', 'Both devices are up to date'],
    ['three that agree', ledger([on, on, on]), 'good', 'All 3 devices are up to date'],
    [
      'originals that nobody has',
      ledger([on, on], counts(5, 5, 2)),
      'trouble',
      '2 originals are missing on all devices',
    ],
    [
      'changes of a newer version',
      ledger([on, off, on], { needs_update: true }),
      'trouble',
      'Kinfolio needs an update on this device',
    ],
    ['one of three away', ledger([on, on, off]), 'good', 'All photos are safe'],
    ['too few', ledger([on, off]), 'good', 'All photos are safe'],
    [
      'too few, one edit',
      ledger([on, off], { pending: 1 }),
      'waiting',
      'Recent changes are waiting for Laptop',
    ],
    [
      'either would do',
      ledger([on, off, off], { pending: 14 }),
      'waiting',
      'Recent changes are waiting for Laptop or Attic',
    ],
    [
      'both are needed',
      ledger([{ ...on, role: 'observer' }, off, off, off], { pending: 2 }),
      'waiting',
      'Recent changes are waiting for 2 more devices',
    ],
    [
      'an observer waits for both',
      ledger([{ ...on, role: 'observer' }, off, off], { pending: 2 }),
      'waiting',
      'Recent changes are waiting for Laptop and Attic',
    ],
    [
      'many are away',
      ledger([on, off, off, off, off], { pending: 1400 }),
      'waiting',
      'Recent changes are waiting for 2 more devices',
    ],
    [
      'an absent observer is not waited for',
      ledger([on, off, { ...off, ...observer }], { pending: 3 }),
      'waiting',
      'Recent changes are waiting for Laptop',
    ],
    ['edits on their way', ledger([on, on], { pending: 2 }), 'waiting', 'Saving changes…'],
    ['this one behind', ledger([behind, on]), 'waiting', 'Catching up: 99 %'],
    ['another one behind', ledger([on, behind]), 'waiting', 'Laptop is catching up'],
    ['two behind', ledger([on, behind, behind]), 'waiting', '2 devices are catching up'],
    ['one behind, but away', ledger([on, on, { ...behind, ...off }]), 'good', 'All photos are safe'],
    [
      'one that said nothing yet',
      ledger([on, { height: null, tip: null }]),
      'good',
      'Both devices are up to date',
    ],
    ['another block', ledger([on, { tip: '11' }]), 'trouble', 'Laptop has a different edit history'],
    ['originals on their way', ledger([on], { coming: 3210 }), 'waiting', 'Downloading 3,210 originals'],
    ['one that was restored', restored(1), 'waiting', 'Downloading 1 original'],
    ['one that was restored whole', restored(0), 'good', 'Restored from the backup'],
    [
      'healing',
      ledger([on, on], { standing: 'healing' }),
      'waiting',
      'This device’s library is being repaired',
    ],
    ['a copy', ledger([on], { standing: 'superseded' }), 'trouble', 'Another copy of this device is in use'],
    [
      'a copy, alone',
      ledger([on], { standing: 'healing' }),
      'trouble',
      'This library was copied, moved or restored',
    ],
    ['removed', ledger([], { standing: 'removed' }), 'trouble', 'This device was removed from the household'],
    [
      'forked',
      ledger([on, on], { standing: 'forked' }),
      'trouble',
      'The edit histories of your devices don’t match',
    ],
    [
      'what later versions say',
      ledger([on], { standing: 'x' }),
      'trouble',
      'This device doesn’t confirm changes at the moment (x)',
    ],
  ];
  for (const [what, given, tone, sentence] of cases) {
    it(`of ${what}`, () => expect(said(given)).toEqual([tone, sentence]));
  }

  it('is the same while others have not yet heard of the block that just came', () => {
    const before = ledger([on, on]);
    expect(said({ ...before, height: 1205, tip: 'aa' })).toEqual(['good', 'Both devices are up to date']);
  });

  it('gives others the time to tell their height', () => {
    const given = ledger([on, behind]);
    expect(statusText(given, english, 1200).sentence).toBe('Both devices are up to date');
    expect(statusText(given, english, 1201).sentence).toContain('is catching up');
  });

  it('gives advice if action is needed', () => {
    expect(statusText(ledger([on, on]), english).advice).toBeNull();
    for (const standing of ['healing', 'superseded', 'removed', 'forked'])
      expect(statusText(ledger([on], { standing }), english).advice).toMatch(/.{40}/);
    expect(statusText(ledger([on, off], { pending: 1 }), german).advice).toContain('Laptop');
  });

  it('shortens names and keeps their direction', () => {
    const { sentence } = statusText(ledger([on, { name: 'ح'.repeat(200), ...off }], { pending: 1 }), english);
    expect(sentence).toBe(`Recent changes are waiting for \u2068${'ح'.repeat(31)}…\u2069`);
  });
});

describe('photos with one copy', () => {
  const here = counts(341);
  const elsewhere = counts(341, 0);
  const holder = { ...off, sole_originals: 341 };
  const cases: [string, Device[], Partial<Ledger>, Tone, string][] = [
    ['no backup', [on], here, 'warning', 'Set up a backup on another disk'],
    ['the other PC off', [on, off], here, 'warning', 'or turn on .Laptop'],
    ['the other PC on', [on, on], here, 'waiting', 'being made on .Laptop'],
    ['the other PC full', [on, { disk_full: true }], here, 'warning', 'Set up'],
    ['a PC that keeps none', [on, { placement: 'on-demand' }], here, 'warning', 'Set up'],
    ['a backup at work', [on, off], { ...here, ...backup({ waiting: 341 }) }, 'waiting', 'in the backup'],
    ['no disk', [on], { ...here, ...backup({ refused: 'empty' }) }, 'warning', 'Connect'],
    [
      'a broken cloud',
      [on],
      { ...here, ...backup({ bucket: 's3://a', trouble: 'x' }) },
      'warning',
      'problem',
    ],
    ['the same disk', [on], { ...here, ...backup({ on_library_disk: true }) }, 'warning', 'Move'],
    ['their PC off', [on, holder], { ...elsewhere, coming: 341 }, 'warning', 'Turn on .Laptop'],
    ['only the backup', [on], { ...elsewhere, ...backup() }, 'warning', 'Keep all originals'],
    ['a restore', [on], { ...here, restored: true }, 'warning', 'Set up'],
  ];
  it.each(cases)('have a remedy with %s', (_, devices, more, tone, advice) => {
    const given = ledger(devices, more);
    expect(statusText(given, english).tone).toBe(tone);
    expect(statusText(given, english).advice).toMatch(new RegExp(advice));
    expect(atRest(given)).toBe(false);
  });

  it('are named with their place', () => {
    expect(said(ledger([on], here))[1]).toBe('341 photos are only on this PC');
    expect(said(ledger([on, holder], elsewhere))[1]).toBe('341 photos are only on Laptop');
    expect(said(ledger([on, holder], counts(342, 1)))[1]).toBe('342 photos have only one copy');
    expect(statusText(ledger([on], here), english, 0, true).sentence).toMatch(/only on .Study PC/);
  });
});

describe('while the other PC is off', () => {
  const cases: [string, Partial<Ledger>, Tone, string][] = [
    ['a complete backup', backup(), 'good', 'All photos are safe and backed up'],
    ['a complete disk, unplugged', backup({ trouble: 'x' }), 'good', 'All photos are safe and backed up'],
    ['changes on their way', backup({ blocks_behind: 1 }), 'waiting', 'Backing up…'],
    [
      'changes and no disk',
      backup({ blocks_behind: 1, trouble: 'x' }),
      'warning',
      'The backup may not be up to date',
    ],
    ['an unread backup', backup({ blocks_behind: null }), 'waiting', 'Checking the backup…'],
    ['the same disk', backup({ on_library_disk: true }), 'waiting', 'Recent changes are waiting for Laptop'],
    ['no counts', { ...backup(), safety: null }, 'waiting', 'Checking whether your photos are safe…'],
  ];
  it.each(cases)('the line tells of %s', (_, more, tone, sentence) => {
    expect(said(ledger([on, off], { pending: 9000, ...more }))).toEqual([tone, sentence]);
  });
});

describe('of several things, the line tells', () => {
  const here = counts(341);
  const indexing = { done: 1, of: 4 };
  const leftOut = backup({ leaves_out_history: true });
  const unprotected = 'The backup does not protect this PC’s photos';
  const shared = {
    bucket: 's3://a',
    trouble: 'this household has two ledgers: “Spare” continues separately',
    trouble_code: 'two_ledgers',
  };
  const disk: Absent = {
    kind: 'disk',
    id: 'first',
    name: 'file:///usb',
    seen_at: '2026-03-12T12:00:00Z',
    overdue: true,
  };
  const overdue = (unsafe_originals: number, place: Partial<Absent> = {}) => ({
    overdue: [{ place: { ...disk, ...place }, unsafe_originals }],
  });
  const cases: [string, Partial<Ledger>, Tone, string][] = [
    ['that a complete backup leaves out this PC', leftOut, 'trouble', unprotected],
    [
      'that also while other things happen',
      { ...leftOut, ...counts(5, 5, 2), indexing },
      'trouble',
      unprotected,
    ],
    [
      'that photos are safe beside a second history',
      backup(shared),
      'good',
      'All photos are safe and backed up',
    ],
    [
      'which disk makes photos safe again',
      { ...here, ...overdue(341) },
      'warning',
      'Connect the backup disk',
    ],
    [
      'which PC does',
      { ...here, ...overdue(341, { kind: 'device', name: 'Laptop' }) },
      'warning',
      'Turn on Laptop',
    ],
    [
      'of photos before a disk that they do not need',
      { ...here, ...overdue(0) },
      'warning',
      '341 photos are only on this PC',
    ],
    [
      'of that disk afterwards',
      { ...backup(), ...overdue(0, { id: '3f2a91c0' }) },
      'warning',
      'Connect the backup disk 3f2a91c0',
    ],
    ['of the index before a missing backup', { ...here, indexing }, 'waiting', 'Preparing the search: 25 %'],
    [
      'of lost originals before the index',
      { ...counts(0, 0, 2), indexing },
      'trouble',
      '2 originals are missing on all devices',
    ],
    [
      'that a spare PC only looks',
      { ...counts(5, 5, 2), read_only: true },
      'good',
      'This PC only looks at the backup',
    ],
    [
      'that too while it downloads',
      { read_only: true, coming: 2 },
      'waiting',
      'This PC only looks at the backup · Downloading 2 originals',
    ],
    [
      'that a file with secrets was lost',
      {
        ...here,
        lost_files: [{ name: 'secrets.json', detail: 'lost', said: SECRETS_LOST, repaired: false }],
      },
      'warning',
      'A file of Kinfolio was damaged on this PC',
    ],
    ['that links are off', { ...here, access_paused: true }, 'warning', 'Links and phones are off'],
    [
      'of changes that wait on a restored PC',
      { restored: true, ...backup({ late: [{ device: 'ab', name: 'Old PC' }] }) },
      'warning',
      'Changes wait for your decision',
    ],
  ];
  it.each(cases)('%s', (_, more, tone, sentence) => {
    expect(said(ledger([on], more))).toEqual([tone, sentence]);
  });

  it('when a disk that it asks for was last seen', () => {
    expect(statusText(ledger([on], overdue(0)), english).advice).toContain(
      'the backup disk on 12 March 2026',
    );
  });
});

describe('heights', () => {
  it('are reported with a delay of five seconds, except the first', () => {
    const heights = new Heights();
    const noted: [height: number, at: number, settled: number][] = [
      [10, 0, 10],
      [11, 1000, 10],
      [12, 4000, 10],
      [12, 6000, 11],
      [13, 9000, 12],
      [13, 60_000, 13],
    ];
    for (const [height, at, settled] of noted) expect([at, heights.note(height, at)]).toEqual([at, settled]);
  });
});

describe('detects an idle ledger', () => {
  const cases: [string, Ledger, boolean][] = [
    ['agrees', ledger([on, on]), true],
    ['does not wait for those away', ledger([on, on, { ...off, height: 3 }]), true],
    ['has no pending edits', ledger([on], { pending: 1 }), false],
    ['has nobody behind', ledger([on, { height: 1203, tip: '00' }]), false],
    ['can search everything', ledger([on], { indexing: { done: 1, of: 1204 } }), false],
    ['is well', ledger([on], { standing: 'healing' }), false],
  ];
  for (const [what, given, expected] of cases) it(what, () => expect(atRest(given)).toBe(expected));
});

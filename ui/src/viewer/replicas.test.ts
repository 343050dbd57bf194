import { beforeEach, describe, expect, it } from 'vitest';
import type { Ledger, Photo } from '../backend/types';
import { Texts } from '../i18n/i18n';
import { aLedger, aMember, aPhoto } from '../testing/fixtures';
import { originalFault, sourceNames } from './facts';
import { holders, nameOf, withinReach } from './replicas';

describe('the holders of an original', () => {
  const english = new Texts(['en-GB']);
  let ledger: Ledger;
  let photo: Photo;

  const id = (number: number) => number.toString(16).padStart(32, '0');
  const heldBy = (...devices: string[]) =>
    (photo.replicas = devices.map((device) => ({ device, verified_at: null })));

  beforeEach(() => {
    ledger = aLedger({
      members: [aMember(0), aMember(1, { reachable: false }), aMember(2, { name: 'Attic server' })],
    });
    photo = aPhoto(0);
  });

  it('are sorted: this device, the others by name, the bucket', () => {
    heldBy('bucket', id(1), 'f'.repeat(32), id(2), id(0));
    const names = holders(photo.replicas, ledger).map(({ name, is }) => name ?? is);
    expect(names).toEqual(['Study PC', 'Attic server', 'ffffffff', 'Kitchen laptop', 'bucket']);
  });

  it('are available if local, reachable or the bucket', () => {
    const cases: [string[], boolean][] = [
      [[id(0)], true],
      [[id(1)], false],
      [[id(1), id(2)], true],
      [['bucket'], true],
      [['f'.repeat(32)], false],
      [[], false],
    ];
    for (const [devices, expected] of cases) {
      heldBy(...devices);
      expect([devices, withinReach(photo, ledger)]).toEqual([devices, expected]);
    }
  });

  it('are named, reachable ones first', () => {
    heldBy(id(0), id(1), id(2), 'bucket');
    const plain = (names: string[]) => names.map((name) => name.replace(/[\u2068\u2069]/g, ''));
    expect(plain(sourceNames(photo, ledger, false, english))).toEqual([
      'Attic server',
      'the backup',
      'Kitchen laptop',
    ]);
    expect(plain(sourceNames(photo, ledger, true, english))).toEqual(['Attic server', 'the backup']);
  });

  it('are named if the original is unreachable', () => {
    const told = (code: string) =>
      originalFault({ code, reason: 'the disk is gone' }, photo, ledger, english, now).replace(
        /[\u2068\u2069]/g,
        '',
      );
    const now = Date.now() + 3 * 86_400_000;
    heldBy(id(1));
    expect(told('original_unreachable')).toBe(
      'The original is on Kitchen laptop (last seen 3 days ago), which is offline.',
    );
    heldBy(id(1), id(2));
    expect(told('original_unreachable')).toMatch(
      /on Attic server \(last .*\) and Kitchen laptop \(last .*\)\. None of them/,
    );
    heldBy();
    expect(told('original_unreachable')).toBe('No device that is online has the original.');
    expect(told('original_missing')).toBe('The original is missing on all devices.');
    expect(told('internal')).toBe('The original could not be loaded: the disk is gone');
  });

  it('are shown by an id prefix if the name is unknown', () => {
    expect([nameOf(id(1), ledger), nameOf('ab'.repeat(16), null)]).toEqual(['Kitchen laptop', 'abababab']);
  });
});

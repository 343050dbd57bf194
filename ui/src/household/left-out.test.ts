import { expect, it } from 'vitest';
import { loadTexts, Texts, type LibraryMessage } from '../i18n/i18n';
import { detailsLeftOut, plainLeftOut } from './left-out';

const german = new Texts(['de']);

it('says in German what a restore has left out, and why', async () => {
  await loadTexts('de');
  const said: LibraryMessage = {
    id: 'backup.bundle_left_out',
    sentence: 'a file with changes from {name} in the backup was left out, because {why}',
    values: { name: 'Laptop', why: 'it is damaged' },
    parts: { why: { id: 'backup.bundle_damaged', sentence: 'it is damaged', values: {} } },
  };
  expect(detailsLeftOut({ left_out: ['x'], left_out_said: [said] }, german)).toEqual([
    'eine Datei mit Änderungen des Geräts Laptop wurde nicht aus dem Backup übernommen, weil sie beschädigt ist',
  ]);
});

it('still warns if the library sends no messages', async () => {
  await loadTexts('de');
  const restored = { left_out: ['one', 'another'] };
  expect(plainLeftOut(restored, german)).toEqual([expect.stringContaining('Ein Teil des Backups')]);
  expect(detailsLeftOut(restored, german)).toEqual(restored.left_out);
});

import { describe, expect, it } from 'vitest';
import { chooseLanguage, loadTexts, Texts, type LibraryMessage } from './i18n';

describe('a message of the library', () => {
  it('exists in German and English', async () => {
    await loadTexts('de');
    const said = {
      id: 'query.range_backwards',
      sentence: 'the range {given} runs backwards',
      values: { given: '{field}' },
    } as const;
    expect(new Texts(['de']).messages([said], 'x')).toBe(
      'im Bereich {field} liegt das Ende vor dem Anfang; tauschen Sie die beiden Werte',
    );
    expect(new Texts(['en']).messages([said], 'x')).toBe(
      'the range {field} ends before it begins; swap the two values',
    );
    expect(new Texts(['de']).messages([], 'something else')).toBe('something else');
    expect(new Texts(['de']).problem('disk_full', null, 'x')).toContain('kein Platz mehr');
    expect(new Texts(['en']).problem('disk_full', null, 'the disk of /srv is full')).toBe(
      'the disk of /srv is full',
    );
    // For example after a wrong backup address or an invalid tag.
    expect(new Texts(['de']).problem('bad_setting', null, 'x')).toContain('Die Adresse eines Backups');
    expect(new Texts(['de']).problem('bad_label', null, 'x')).toContain('Dieser Name ist nicht möglich');
    expect(new Texts(['de']).problem('odd', null, 'something odd')).toBe('something odd');
    const unknown = { sentence: 'of another version', values: {} } as unknown as LibraryMessage;
    expect(new Texts(['de']).messages([unknown], 'of another version')).toBe('of another version');
  });
});

it('a dialog has its own words for some errors', () => {
  const english = new Texts(['en']);
  expect(english.errorIn(['join', 'name'], 'name_taken')).toMatch(/^Another device in this household/);
  expect(english.errorIn(['restore'], 'disk_full')).toContain('Free some space and start again');
  expect(english.errorIn(['join'], 'disk_full')).toBeNull();
});

describe('the trouble of a status', () => {
  const german = new Texts(['de']);
  const failed = {
    trouble: 'in English',
    trouble_code: 'bucket',
    trouble_said: {
      id: 'backup.failed',
      sentence: 'the backup {bucket} failed ({detail}): try again later',
      values: { bucket: 's3://home', detail: 'SlowDown' },
    },
  } as const;

  it('is translated by its message, or else by its code', async () => {
    await loadTexts('de');
    expect(german.trouble(failed)).toContain('s3://home ist ein Fehler aufgetreten (SlowDown)');
    expect(german.trouble({ ...failed, trouble_said: null })).toContain('funktioniert gerade nicht');
    expect(german.trouble({ trouble: 'EIO', trouble_code: 'import_failed' })).toMatch(/^Der Import.*EIO$/);
  });

  it('stays as it is in English, and without a message or a code', () => {
    expect(new Texts(['en']).trouble(failed)).toBe('in English');
    expect(german.trouble({ trouble: 'in English' })).toBe('in English');
    expect(german.trouble({ trouble: null })).toBeNull();
  });
});

describe('texts', () => {
  const english = new Texts(['en-GB']);
  const german = new Texts(['de-DE', 'en']);

  it('use the first supported language', () => {
    expect(chooseLanguage(['xx-FR', 'de-AT', 'en'])).toBe('de');
    expect(chooseLanguage(['xx'])).toBe('en');
    expect(chooseLanguage([])).toBe('en');
  });

  it('have plural forms', () => {
    expect(english.t('app.photos', { count: 1 })).toBe('1 photo');
    expect(english.t('app.photos', { count: 0 })).toBe('0 photos');
    expect(english.t('app.photos', { count: 1204 })).toBe('1,204 photos');
    expect(german.t('app.photos', { count: 1204 })).toBe('1.204 Fotos');
  });

  it('insert user text unchanged', () => {
    expect(english.t('info.tags.create', { tag: '{count} $& <b>' })).toBe('Create “{count} $& <b>”');
  });
});

describe('dates', () => {
  const english = new Texts(['en-GB']);
  const cases: [string, string][] = [
    ['2019-07-14T23:55:00+02:00', '14 July 2019 at 23:55'],
    ['2019-07-14T23:55:00.250-00:00', '14 July 2019 at 23:55'],
    ['2020-02-29T00:00:00-11:00', '29 February 2020 at 00:00'],
    ['0099-01-02T03:04:05-00:00', '2 January 99 at 03:04'],
    ['no date', 'no date'],
  ];
  for (const [wall, expected] of cases) {
    it(`show the wall clock of ${wall}`, () => {
      expect(english.date(wall, { dateStyle: 'long', timeStyle: 'short' })).toBe(expected);
    });
  }

  it('name months', () => {
    expect(new Texts(['de']).date('2019-03', { month: 'long', year: 'numeric' })).toBe('März 2019');
  });
});

describe('sizes', () => {
  const english = new Texts(['en-GB']);
  it('are written in the unit that suits', () => {
    expect(english.bytes(0)).toBe('0 bytes');
    expect(english.bytes(950)).toBe('950 bytes');
    expect(english.bytes(4_250_000)).toBe('4.3 MB');
    expect(english.bytes(73_000_000)).toBe('73 MB');
  });
});

/** Texts about hidden and archived photos, in German. */
import type { hidden as english } from '../en/hidden';
import type { In } from '../i18n';

export const hidden: In<typeof english> = {
  'hidden.locked': 'Verborgene Fotos',
  'hidden.password.lead': 'Geben Sie das Passwort des Haushalts ein, um sie zu sehen.',
  'hidden.no.password':
    'Alle, die diesen PC benutzen, können diese Seite öffnen. Damit sie nach einem Passwort fragt, legen Sie eines in den Einstellungen fest.',
  'hidden.password': 'Passwort',
  'hidden.wrong': 'Das Passwort ist falsch. Versuchen Sie es noch einmal.',
  'hidden.refused': 'Verborgene Fotos werden hier nicht gezeigt. Öffnen Sie sie auf einem Ihrer PCs.',
  'hidden.unlock': 'Verborgene Fotos zeigen',
  'hidden.lock': 'Sperren',
  'hidden.back': 'Zurück',
  'hidden.trash': 'Verborgen, im Papierkorb',
  'hidden.trash.empty': 'Keine verborgenen Fotos im Papierkorb',
  'hidden.files':
    'Archive, Kataloge und die Listen von Exporten können verborgene Fotos enthalten oder beschreiben. Deshalb lassen sie sich nur von hier aus speichern.',
  'hidden.undecided': {
    one: '{count} Foto wartet auf Ihre Entscheidung. Beim Import war unklar, ob Sie es verborgen hatten.',
    other: '{count} Fotos warten auf Ihre Entscheidung. Beim Import war unklar, ob Sie sie verborgen hatten.',
  },
  'hidden.undecided.title': 'Warten auf Ihre Entscheidung',
  'hidden.undecided.look': 'Ansehen',
  'hidden.undecided.show': 'Allen zeigen',
  'hidden.undecided.keep': 'Verborgen lassen',
  'hidden.empty': 'Keine verborgenen Fotos',
  'hidden.how': 'Um Fotos zu verbergen, wählen Sie sie aus, und klicken Sie im Menü auf „Verbergen“.',
  'hidden.not.encrypted':
    'Verbergen ist keine Verschlüsselung. Wer auf einem Ihrer PCs die Dateien oder die Einstellungen öffnen kann, kommt an diese Fotos.',
  'hidden.older': {
    one: '{devices} hat eine ältere Version von Kinfolio und zeigt verborgene Fotos wie alle anderen, auch auf Handys und über Links. Aktualisieren Sie das Gerät.',
    other:
      '{devices} haben eine ältere Version von Kinfolio und zeigen verborgene Fotos wie alle anderen, auch auf Handys und über Links. Aktualisieren Sie die Geräte.',
  },
  'hide.title': { one: '{count} Foto verbergen?', other: '{count} Fotos verbergen?' },
  'hide.lead':
    'Verborgene Fotos erscheinen nur auf der Seite „Verborgen“, nicht in Suchen, Alben und Links oder auf Handys. Sie kommen weiterhin ins Backup. Exportieren können Sie sie auf jener Seite.',
  'hide.go': 'Verbergen',
  'hide.not': 'Wieder zeigen',
  'archive.go': 'Archivieren',
  'archive.not': 'Zurück in die Zeitleiste',
  'archive.empty': 'Das Archiv ist leer',
  'archive.how':
    'Archivierte Fotos verlassen die Zeitleiste und bleiben in Alben und Suchen. Wählen Sie Fotos aus, und klicken Sie im Menü auf „Archivieren“.',
  'actions.hidden': {
    one: '{count} Foto ist jetzt auf der Seite „Verborgen“.',
    other: '{count} Fotos sind jetzt auf der Seite „Verborgen“.',
  },
  'actions.hidden.here': {
    one: '{count} Foto ist hier verborgen. Ihre anderen Geräte verbergen es, sobald sie diese Änderung erhalten.',
    other:
      '{count} Fotos sind hier verborgen. Ihre anderen Geräte verbergen sie, sobald sie diese Änderung erhalten.',
  },
  'actions.unhidden': {
    one: '{count} Foto wird wieder gezeigt.',
    other: '{count} Fotos werden wieder gezeigt.',
  },
  'actions.kept.hidden': { one: '{count} Foto bleibt verborgen.', other: '{count} Fotos bleiben verborgen.' },
  'actions.archived': { one: '{count} Foto archiviert.', other: '{count} Fotos archiviert.' },
  'actions.unarchived': {
    one: '{count} Foto ist wieder in der Zeitleiste.',
    other: '{count} Fotos sind wieder in der Zeitleiste.',
  },
  'change.hidden': 'verborgen',
  'change.hidden.not': 'wieder gezeigt',
  'change.archived': 'archiviert',
  'change.archived.not': 'zurück in die Zeitleiste geholt',
  'value.is.archived': 'archiviert',
};

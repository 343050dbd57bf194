/** Texts of the page for visitors, in German. */
import type { visit as english } from '../en/visit';
import type { In } from '../i18n';

export const visit: In<typeof english> = {
  loading: 'Wird geladen …',
  count: { one: '{count} Foto', other: '{count} Fotos' },
  until: 'Für Sie freigegeben bis {day}',
  empty: 'Dieses Album hat noch keine Fotos.',
  gone: 'Dieser Link funktioniert nicht mehr',
  'gone.how':
    'Prüfen Sie, ob der Link vollständig ist, oder bitten Sie die Person, die ihn geschickt hat, um einen neuen.',
  expired: 'Dieser Link ist abgelaufen',
  'expired.how': 'Bitten Sie die Person, die ihn geschickt hat, um einen neuen.',
  failed: 'Das Album konnte nicht geladen werden',
  'failed.how':
    'Vielleicht ist der Computer mit den Fotos ausgeschaltet. Versuchen Sie es später noch einmal.',
  retry: 'Erneut versuchen',
  locked: 'Dieses Album hat ein Passwort',
  password: 'Passwort',
  open: 'Öffnen',
  'password.wrong': 'Das ist nicht das Passwort. Versuchen Sie es noch einmal.',
  'password.wait': 'Zu viele Versuche. Warten Sie etwas, und versuchen Sie es dann noch einmal.',
  photo: 'Foto, {day}',
  video: 'Video vom {day}',
  close: 'Schließen',
  previous: 'Zurück',
  next: 'Weiter',
  download: 'Herunterladen',
  'download.all': 'Alle herunterladen',
  unavailable: 'Das ist gerade nicht verfügbar.',
  add: 'Fotos hinzufügen',
  adding: '{name} wird hinzugefügt …',
  added: {
    one: '{count} Datei hinzugefügt. Vielen Dank!',
    other: '{count} Dateien hinzugefügt. Vielen Dank!',
  },
  'add.large':
    '{name} wurde nicht hinzugefügt: Die Datei ist größer als {max} GB. Senden Sie sie auf einem anderen Weg.',
  'add.kind': '{name} wurde nicht hinzugefügt: Die Datei ist kein Foto und kein Video.',
  'add.full':
    '{name} wurde nicht hinzugefügt: Es ist kein Platz mehr. Sagen Sie der Person Bescheid, die den Link geschickt hat.',
  'add.failed': '{name} wurde nicht hinzugefügt. Versuchen Sie es noch einmal.',
  untitled: 'Fotos für Sie',
  play: 'Diashow',
  pause: 'Anhalten',
  cut: 'Das Ende dieses Links fehlt',
  'cut.how':
    'Manche Apps kürzen lange Links. Kopieren Sie den ganzen Link mit dem Teil nach dem Zeichen #, oder bitten Sie die Person, die ihn geschickt hat, ihn per E-Mail zu senden.',
  downloading: 'Wird heruntergeladen …',
  'downloading.all': '{done} von {all} wird heruntergeladen. Lassen Sie diese Seite offen.',
  'download.failed':
    'Das Herunterladen hat nicht geklappt. Prüfen Sie Ihre Verbindung, und versuchen Sie es noch einmal.',
};

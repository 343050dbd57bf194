/** Texts of importing, in German. */
import type { importing as english } from '../en/import';
import type { In } from '../i18n';

export const importing: In<typeof english> = {
  'import.button': 'Importieren',
  'import.folder': 'Ordner wählen …',
  'import.files': 'Dateien wählen …',
  'import.folder.title': 'Ordner mit Fotos wählen',
  'import.files.title': 'Fotos zum Importieren wählen',
  'import.drop': {
    one: 'Loslassen, um {count} Element zu importieren',
    other: 'Loslassen, um {count} Elemente zu importieren',
  },
  'import.drop.unknown': 'Loslassen zum Importieren',
  'import.drop.where': 'Wird nach {household} auf {device} kopiert. Die Originale bleiben, wo sie sind.',
  'import.panel': 'Import',
  'import.scanning': 'Fotos werden gesucht …',
  'import.running': { one: '{count} Foto wird importiert', other: '{count} Fotos werden importiert' },
  'import.done': 'Import abgeschlossen',
  'import.cancelled': 'Import abgebrochen',
  'import.cancelled.left': {
    one: '{count} Datei wurde nicht importiert.',
    other: '{count} Dateien wurden nicht importiert.',
  },
  'import.cancelled.kept': 'Bereits importierte Fotos bleiben erhalten.',
  'import.failed': 'Import abgebrochen',
  'import.waiting': 'Import angehalten',
  'import.give-up': 'Nicht mehr warten',
  'import.give-up.elsewhere':
    'Um nicht länger zu warten, öffnen Sie Kinfolio auf dem Computer, auf dem die Bibliothek liegt.',
  'import.processed': '{processed} von {found}',
  'import.left': 'noch {time}',
  'import.minimise': 'Minimieren',
  'import.restore': {
    one: 'Import anzeigen, {count} nicht importiert',
    other: 'Import anzeigen, {count} nicht importiert',
  },
  'import.cancel': 'Abbrechen',
  'import.tab.added': 'Neu',
  'import.tab.duplicate': 'Duplikate',
  'import.tab.rejected': 'Nicht importiert',
  'import.added.later': 'Neue Fotos erscheinen hier, sobald der Import abgeschlossen ist.',
  'import.duplicate.text': {
    one: '{count} Datei war schon in der Bibliothek.',
    other: '{count} Dateien waren schon in der Bibliothek.',
  },
  'import.duplicate.returned': {
    one: '{count} fehlendes Original ist wieder da.',
    other: '{count} fehlende Originale sind wieder da.',
  },
  'import.duplicate.mended': {
    one: '{count} beschädigtes Original auf diesem Gerät wurde repariert.',
    other: '{count} beschädigte Originale auf diesem Gerät wurden repariert.',
  },
  'import.duplicate.completed': {
    one: '{count} Foto wurde um fehlende Angaben ergänzt, etwa Beschreibung oder Tags.',
    other: '{count} Fotos wurden um fehlende Angaben ergänzt, etwa Beschreibung oder Tags.',
  },
  'import.duplicate.differing': {
    one: '{count} Datei enthält andere Angaben als Ihre Bibliothek. Es wurde nichts geändert:',
    other: '{count} Dateien enthalten andere Angaben als Ihre Bibliothek. Es wurde nichts geändert:',
  },
  'import.duplicate.trashed': {
    one: '{count} davon liegt im Papierkorb und bleibt dort.',
    other: '{count} davon liegen im Papierkorb und bleiben dort.',
  },
  'import.warned.text': {
    one: '{count} Datei ließ sich nur teilweise lesen:',
    other: '{count} Dateien ließen sich nur teilweise lesen:',
  },
  'import.duplicate.none': 'Keine der Dateien war schon in der Bibliothek.',
  'import.show': 'Datei anzeigen',
  'import.empty': 'Diese Datei ist leer (0 Byte).',
  'import.unreadable':
    'Diese Datei lässt sich nicht öffnen. Sie wurde verschoben oder gelöscht, oder Ihnen fehlt die Berechtigung.',
  'import.show.of': 'Datei {name} anzeigen',
  'import.show.failed': 'Der Ordner von {name} konnte nicht geöffnet werden: {reason}',
  'import.rejected.none': 'Alle Dateien wurden importiert.',
  'import.receipt.added': { one: '{count} Foto hinzugefügt', other: '{count} Fotos hinzugefügt' },
  'import.receipt.duplicate': { one: '{count} Duplikat', other: '{count} Duplikate' },
  'import.receipt.rejected': { one: '{count} nicht importiert', other: '{count} nicht importiert' },
  'import.start.failed': 'Der Import konnte nicht gestartet werden: {reason}',
  'import.cancel.failed': 'Der Import konnte nicht abgebrochen werden: {reason}',
  'import.progress': 'Importfortschritt',
  'import.safety.checking': 'Kinfolio prüft, ob die Fotos sicher sind …',
  'import.safety.safe': 'Die importierten Fotos sind sicher: Jedes hat eine zweite Kopie.',
  'import.safety.trash': 'Das gilt nicht für die im Papierkorb.',
  'import.safety.copying': 'Eine zweite Kopie entsteht gerade. Behalten Sie Ihre Dateien so lange.',
  'import.safety.unsafe': 'Löschen Sie die importierten Dateien noch nicht.',
  'import.safety.go': 'Fotos sichern',
};

/** Texts of exporting photos, in German. */
import type { exporting as english } from '../en/export';
import type { In } from '../i18n';

export const exporting: In<typeof english> = {
  'ask.export': { one: '{count} Foto exportieren', other: '{count} Fotos exportieren' },
  'export.lead': 'Kopiert die Originale in einen Ordner Ihrer Wahl.',
  'export.lead.browser':
    'Lädt die Originale mit Ihrem Browser herunter. Mehrere Fotos kommen als eine ZIP-Datei.',
  'export.filing': 'Ordner',
  'export.filing.plain': 'Alle in einem Ordner',
  'export.filing.month': 'Nach Jahr und Monat',
  'export.filing.album': 'Nach Album',
  'export.sidecars': 'Tags und Beschreibungen mit exportieren',
  'export.sidecars.hint':
    'Speichert Tags, Beschreibungen, Bewertungen und Orte als XMP-Datei neben jedem Foto, für andere Programme.',
  'export.adobe': 'XMP-Dateien für Lightroom benennen',
  'export.adobe.hint': 'Die XMP-Datei von Nikon.NEF heißt dann Nikon.xmp, sonst Nikon.NEF.xmp.',
  'export.embed': 'Auch in die Kopien schreiben',
  'export.embed.hint':
    'Ändert die Metadaten der exportierten JPEG-, PNG- und WebP-Dateien. Andere Dateien bekommen eine XMP-Datei. Die Fotos in Ihrer Bibliothek bleiben, wie sie sind.',
  'export.embed.not': {
    one: '{count} Datei kann keine Tags und Beschreibungen enthalten. Sie hat stattdessen eine XMP-Datei.',
    other:
      '{count} Dateien können keine Tags und Beschreibungen enthalten. Sie haben stattdessen XMP-Dateien.',
  },
  'export.list': 'Liste exportieren …',
  'export.list.title': 'Liste der Fotos speichern',
  'export.list.file': 'Fotos.csv',
  'export.list.done': 'Die Liste ist gespeichert. Excel und andere Tabellenprogramme können sie öffnen.',
  'export.choose': 'Ordner wählen …',
  'export.folder': 'Ordner für den Export wählen',
  'export.download': 'Herunterladen',
  'export.all': 'Alle exportieren …',
  'export.all.browser': 'Alle herunterladen …',
  'export.zip': 'Fotos',
  'export.zip.started':
    'Der Download hat begonnen. Falls Fotos fehlen, nennt sie eine Textdatei in der ZIP-Datei.',
  'export.running': '{processed} von {found} exportiert',
  'export.progress': 'Exportfortschritt',
  'export.background': 'Im Hintergrund fortsetzen',
  'export.done': { one: '{count} Datei exportiert', other: '{count} Dateien exportiert' },
  'export.present': { one: '{count} war schon da.', other: '{count} waren schon da.' },
  'export.sidecars.left': {
    one: '{count} XMP-Datei eines anderen Programms wurde nicht verändert.',
    other: '{count} XMP-Dateien anderer Programme wurden nicht verändert.',
  },
  'export.sidecars.damaged': {
    one: '{count} XMP-Datei war schon beim Import beschädigt. Sie liegt neben der neuen und endet auf „.damaged“.',
    other:
      '{count} XMP-Dateien waren schon beim Import beschädigt. Sie liegen neben den neuen und enden auf „.damaged“.',
  },
  'export.cancelled': 'Export abgebrochen. Bereits exportierte Fotos bleiben erhalten.',
  'export.failed': 'Der Export wurde abgebrochen: {reason}',
  'export.missing': {
    one: '{count} konnte nicht exportiert werden:',
    other: '{count} konnten nicht exportiert werden:',
  },
  'export.warned': 'Bitte prüfen Sie diese Kopien:',
  'export.originals': 'Bearbeitungen ignorieren',
  'export.originals.hint':
    'Exportiert auch von bearbeiteten Fotos die Originale. Sonst werden sie als JPEG exportiert, so wie Sie sie sehen.',
  'export.edited': {
    one: '{count} bearbeitetes Foto wurde als JPEG gespeichert.',
    other: '{count} bearbeitete Fotos wurden als JPEG gespeichert.',
  },
  'updated.title': 'Ihre Fotos ohne Kinfolio',
  'updated.add': 'Einen Ordner aktuell halten',
  'updated.lead':
    'Kinfolio kopiert alle Fotos samt Angaben in gewöhnliche Ordner und folgt Ihren Änderungen. Verborgene Fotos und der Papierkorb fehlen, daher ist das keine Sicherung.',
  'updated.by.date': 'Nach Datum …',
  'updated.by.album': 'Nach Album …',
  'updated.waiting': { one: 'Noch {count} Datei', other: 'Noch {count} Dateien' },
  'updated.done': 'Aktuell',
  'updated.stop': 'Nicht mehr aktualisieren',
};

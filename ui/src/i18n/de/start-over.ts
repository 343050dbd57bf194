/** Texts about starting over, and about a backup that somebody tries to import, in German. */
import type { startOver as english } from '../en/start-over';
import type { In } from '../i18n';

export const startOver: In<typeof english> = {
  'over.offer':
    'Um wieder beizutreten oder einen neuen Haushalt zu gründen, braucht dieses Gerät eine leere Bibliothek.',
  'over.offer.spare': 'Wenn Sie alles angesehen haben, können Sie mit einer leeren Bibliothek neu anfangen.',
  'over.row': 'Wollten Sie ein Backup wiederherstellen oder einem Haushalt beitreten?',
  'over.row.lead': 'Beides braucht eine leere Bibliothek. Kinfolio legt diese beiseite und löscht nichts.',
  'over.open': 'Neu anfangen …',
  'over.go': 'Neu anfangen',
  'over.title': 'Mit einer leeren Bibliothek neu anfangen?',
  'over.meaning': 'Kinfolio startet dann wie beim ersten Mal.',
  'over.kept':
    'Nichts wird gelöscht: Diese Bibliothek bleibt auf ihrer Festplatte, in einem Ordner mit dem heutigen Datum im Namen.',
  'over.photos': {
    one: '{count} Foto ist nur auf diesem PC. Es bleibt in diesem Ordner und fehlt in Ihrer nächsten Bibliothek. Exportieren Sie es vorher, wenn Sie es mitnehmen möchten.',
    other:
      '{count} Fotos sind nur auf diesem PC. Sie bleiben in diesem Ordner und fehlen in Ihrer nächsten Bibliothek. Exportieren Sie sie vorher, wenn Sie sie mitnehmen möchten.',
  },
  'over.photos.unknown':
    'Fotos, die nur dieser PC hat, bleiben in diesem Ordner. Exportieren Sie sie vorher, wenn Sie sie mitnehmen möchten.',
  'over.others': {
    one: '{devices} behält seine Bibliothek, erfährt aber nichts davon und rechnet weiter mit diesem PC und seinen Kopien. Entfernen Sie {device} dort unter „Haushalt“.',
    other:
      '{devices} behalten ihre Bibliotheken, erfahren aber nichts davon und rechnen weiter mit diesem PC und seinen Kopien. Entfernen Sie {device} auf einem davon unter „Haushalt“.',
  },
  'over.pending':
    'Einige der letzten Änderungen sind vielleicht noch nicht bei Ihren anderen PCs. Schalten Sie diese vorher ein.',
  'over.backup':
    'Das Backup bleibt, wie es ist, und dieser PC fügt ihm nichts mehr hinzu. Zum Wiederherstellen brauchen Sie seinen Wiederherstellungsschlüssel. Speichern Sie ihn deshalb vorher unter „Haushalt“.',
  'over.backup.behind': 'Ihre neuesten Fotos und Änderungen sind vielleicht noch nicht im Backup.',
  'over.backup.spare': 'Das Backup bleibt, wie es ist.',
  'over.folders':
    'Ihre eigenen Ordner bleiben, wie sie sind. Behalten Sie sie, denn die Bibliothek hat keine Kopien ihrer Fotos.',
  'over.rest':
    'Alben, Tags und der Papierkorb bleiben bei dieser Bibliothek. Handys und überwachte Ordner fügen auf diesem PC keine Fotos mehr hinzu.',
  'over.inside':
    'Einige Ihrer eigenen Fotos liegen im Ordner der Bibliothek, deshalb wurde nichts geändert. Verschieben Sie sie in einen anderen Ordner, und versuchen Sie es erneut.',
  'over.failed': 'Neu anfangen ist fehlgeschlagen: {reason}',
  'over.aside': 'Ihre frühere Bibliothek bleibt in {path} erhalten.',
  'dropped.title': 'Das ist ein Backup von Kinfolio',
  'dropped.title.among': 'Unter diesen Dateien ist ein Backup von Kinfolio',
  'dropped.encrypted': 'Es ist verschlüsselt, deshalb lassen sich seine Dateien nicht als Fotos importieren.',
  'dropped.plain':
    'Ein Import würde seine Fotos ohne Namen und Alben hinzufügen und auch verborgene und die aus dem Papierkorb zeigen.',
  'dropped.restore':
    'Um seine Fotos mit allen Alben und Tags zurückzubekommen, fangen Sie neu an und wählen dann „Alles aus dem Backup wiederherstellen“. Dafür brauchen Sie seinen Wiederherstellungsschlüssel.',
  'dropped.own': 'Es ist das Backup dieses Haushalts. Seine Fotos haben Sie also schon.',
  'dropped.import.others': 'Die anderen Dateien importieren',
  'dropped.import.anyway': 'Trotzdem importieren',
  'dropped.file':
    'Sie gehört zu einem verschlüsselten Backup von Kinfolio, das sich nicht importieren lässt. Stellen Sie es mit seinem Wiederherstellungsschlüssel wieder her, um seine Fotos zu bekommen.',
};

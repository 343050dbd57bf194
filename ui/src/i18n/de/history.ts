/** Texts of histories, conflicts and undo, in German. */
import type { history as english } from '../en/history';
import type { In } from '../i18n';

export const history: In<typeof english> = {
  'undo.done': {
    one: 'Rückgängig gemacht: {what} bei {count} Foto.',
    other: 'Rückgängig gemacht: {what} bei {count} Fotos.',
  },
  'undo.trash': {
    one: 'Rückgängig gemacht: {count} Foto aus dem Papierkorb wiederhergestellt.',
    other: 'Rückgängig gemacht: {count} Fotos aus dem Papierkorb wiederhergestellt.',
  },
  'undo.trash.not': {
    one: 'Rückgängig gemacht: {count} Foto wieder in den Papierkorb verschoben.',
    other: 'Rückgängig gemacht: {count} Fotos wieder in den Papierkorb verschoben.',
  },
  'undo.added': {
    one: 'Import rückgängig gemacht: {count} Foto in den Papierkorb verschoben.',
    other: 'Import rückgängig gemacht: {count} Fotos in den Papierkorb verschoben.',
  },
  'undo.skipped': {
    one: '{count} Foto wurde seitdem wieder geändert und bleibt, wie es ist.',
    other: '{count} Fotos wurden seitdem wieder geändert und bleiben, wie sie sind.',
  },
  'undo.none': 'Nichts rückgängig gemacht: Diese Fotos wurden seitdem wieder geändert.',
  'undo.label.made': 'Rückgängig gemacht: {kind} „{to}“ ist wieder entfernt.',
  'undo.label.renamed': 'Rückgängig gemacht: {kind} „{to}“ heißt wieder „{from}“.',
  'undo.label.removed': 'Rückgängig gemacht: {kind} „{from}“ ist wieder da.',
  'undo.waits': 'Ausgeschaltete Geräte bekommen das später.',
  'undo.gone': {
    one: 'Noch nicht rückgängig gemacht: Das Original von {count} Foto ist auf keinem Gerät mehr vorhanden ({names}). Das Foto käme ohne seine Datei zurück. Falls Sie die Datei noch haben, importieren Sie sie zuerst wieder.',
    other:
      'Noch nicht rückgängig gemacht: Die Originale von {count} Fotos sind auf keinem Gerät mehr vorhanden ({names}). Die Fotos kämen ohne ihre Dateien zurück. Falls Sie die Dateien noch haben, importieren Sie sie zuerst wieder.',
  },
  'undo.gone.go': 'Trotzdem rückgängig machen',
  'undo.reread': {
    one: 'Rückgängig gemacht: {count} Foto hat wieder sein früheres Datum und seinen früheren Ort.',
    other: 'Rückgängig gemacht: {count} Fotos haben wieder ihre früheren Daten und Orte.',
  },
  'undo.reread.ask': {
    one: 'Noch nicht rückgängig gemacht: Die letzte Änderung kam mit einem Update. Es hat für {count} Foto ein besseres Datum oder einen besseren Ort gefunden.',
    other:
      'Noch nicht rückgängig gemacht: Die letzte Änderung kam mit einem Update. Es hat für {count} Fotos bessere Daten oder Orte gefunden.',
  },
  'undo.nothing': 'Es gibt nichts, was Sie rückgängig machen könnten.',
  'undo.failed': 'Nichts rückgängig gemacht: {reason}',
  'history.title': 'Verlauf',
  'history.failed': 'Der Verlauf konnte nicht geladen werden: {reason}',
  'history.all': { one: '{count} Änderung anzeigen', other: 'Alle {count} Änderungen anzeigen' },
  'history.loading': 'Wird geladen …',
  'history.added': 'Zur Bibliothek hinzugefügt',
  'history.added_again': 'Erneut importiert',
  'history.reread': 'Neu aus der Datei gelesen: {what}',
  'history.file_changed': 'Ein anderes Programm hat die Datei geändert: {what}',
  'history.file_changed.other': 'Ein anderes Programm hat die Datei geändert',
  'history.purged': 'Original auf allen Geräten gelöscht',
  'history.undone': 'Rückgängig gemacht: {what}',
  'history.undone.unknown': 'Eine frühere Änderung rückgängig gemacht',
  'history.removedPhone': 'Ein entferntes Handy',
  'history.by': '{device}, {time}',
  'history.waits': '{device}, {time}, noch nicht bestätigt',
  'history.unseen': 'Ohne Kenntnis von {value}, was {device} gleichzeitig eingetragen hatte',
  'conflict.title': 'Zwei verschiedene Werte: {field}',
  'conflict.lead': 'Wählen Sie den richtigen. Beide bleiben im Verlauf.',
  'conflict.shown': 'Wird angezeigt',
  'conflict.use': 'Übernehmen',
  'conflict.use.of': '{value} von {device} übernehmen',
  'conflict.failed': 'Die Auswahl wurde nicht gespeichert: {reason}',
  'redo.nothing': 'Es gibt nichts zu wiederholen.',
  'redo.none': 'Nichts wurde wiederholt: Die Fotos wurden inzwischen geändert.',
  'redo.failed': 'Wiederholen ist fehlgeschlagen: {reason}',
  'redo.label': 'Wiederholt: {what}.',
  'redo.done': {
    one: 'Wiederholt: {what} bei {count} Foto.',
    other: 'Wiederholt: {what} bei {count} Fotos.',
  },
  'undo.arrangement':
    'Reihenfolge, Titelbild und Ordner eines Albums lassen sich nicht rückgängig machen. Wiederholen Sie den Befehl, um die Änderung davor zurückzunehmen.',
};

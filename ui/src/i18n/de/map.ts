/** Texts of the map and of placing photos, in German. */
import type { map as english } from '../en/map';
import type { In } from '../i18n';

export const map: In<typeof english> = {
  'map.label': 'Weltkarte mit Fotos',
  'map.credit': 'Natural Earth · GeoNames',
  'map.note': { one: '{count} Foto auf der Karte', other: '{count} Fotos auf der Karte' },
  'map.group': { one: '{count} Foto hier', other: '{count} Fotos hier' },
  'map.zoom': 'Zoom der Karte',
  'map.world': 'Ganze Welt',
  'map.all': 'Alle Fotos',
  'map.find': 'Ort suchen',
  'map.find.near': '{country}, bei {town}',
  'map.find.country': 'Land',
  'map.find.none': 'Kein Ort gefunden.',
  'map.find.busy': 'Ortsnamen werden geladen …',
  'map.find.failed': 'Die Ortsnamen konnten nicht geladen werden: {reason}',
  'map.draw': 'Bereich auswählen',
  'map.draw.hint': 'Fotos in einem Bereich der Karte finden. Oder mit gedrückter Umschalttaste ziehen.',
  'map.drawing':
    'Ziehen Sie über die Karte, um einen Bereich auszuwählen, oder drücken Sie die Eingabetaste für den ganzen sichtbaren Ausschnitt.',
  'map.unplaced': 'Ohne Ort',
  'map.failed': 'Die Fotos auf der Karte konnten nicht geladen werden: {reason}',
  'map.base.failed': 'Die Karte konnte nicht geladen werden: {reason}',
  'map.empty': 'Noch keine Fotos auf der Karte',
  'map.empty.hint':
    'Die meisten Handys speichern, wo ein Foto aufgenommen wurde. Andere Fotos können Sie auf die Karte ziehen, oder Sie wählen sie aus und drücken P.',
  'map.empty.go': 'Orte festlegen',
  'map.side.group': 'Fotos an diesem Ort',
  'map.side.box': 'In diesem Bereich',
  'map.side.unplaced': 'Ohne Ort',
  'map.side.unplaced.hint': 'Ziehen Sie Fotos auf die Karte, oder wählen Sie sie aus, und drücken Sie P.',
  'map.side.unplaced.none': 'Alle Fotos haben einen Ort.',
  'map.side.none': 'Hier wurden keine Fotos aufgenommen.',
  'map.side.search': 'Als Suche öffnen',
  'map.small': 'Auf der Karte anzeigen',
  'ask.place': {
    one: 'Wo wurde dieses Foto aufgenommen?',
    other: 'Wo wurden diese {count} Fotos aufgenommen?',
  },
  'ask.place.lead': 'Suchen Sie einen Ort, klicken Sie auf die Karte, oder geben Sie unten Koordinaten ein.',
  'ask.place.keys':
    'Auf der Karte: mit den Pfeiltasten bewegen (mit Umschalt schneller), mit + und − zoomen. Die Eingabetaste setzt die Nadel, noch einmal drücken speichert.',
  'ask.place.map': 'Karte zum Auswählen eines Orts',
  'ask.place.position': 'Breiten- und Längengrad',
  'ask.place.unread': 'Der bisherige Ort konnte nicht geladen werden: {reason}',
  'ask.place.remove': 'Ort entfernen',
  'ask.place.go': 'Speichern',
  'place.fault.form':
    'Das sind keine gültigen Koordinaten. Geben Sie Breite und Länge ein, etwa 48.8584, 2.2945 oder 48° 51′ 30″ N, 2° 17′ 40″ O.',
  'place.fault.minutes': 'Minuten und Sekunden müssen unter 60 liegen.',
  'place.fault.letters': 'Geben Sie eine Zahl für Nord oder Süd und eine für Ost oder West ein.',
  'place.fault.latitude': 'Die Breite muss zwischen 90° Süd und 90° Nord liegen.',
  'place.fault.longitude': 'Die Länge muss zwischen 180° West und 180° Ost liegen.',
  'map.nearest': 'Nächste Orte',
  'streets.title': 'Straßen auf der Karte',
  'streets.show': 'Straßen anzeigen',
  'streets.offer':
    'Die Straßen kommen von {server}. Dieser Kartenserver erfährt dann, welche Gegenden Sie ansehen.',
  'streets.off': 'Straßen sind ausgeschaltet. Sie lassen sich in den Einstellungen an Ihrem PC einschalten.',
  'streets.missing': 'Hier fehlen Straßen.',
  'streets.blank': 'Der Kartenserver hat für diese Gegend keine Straßen.',
  'streets.unreachable': 'Der Kartenserver antwortet nicht. Prüfen Sie die Verbindung zum Internet.',
  'streets.unreadable':
    'Der Kartenserver hat eine beschädigte Karte gesendet. Prüfen Sie seine Adresse in den Einstellungen.',
  'streets.server.lead':
    'Sie kommen von einem Kartenserver, der dann erfährt, welche Gegenden Sie ansehen. Fotos bekommt er nicht.',
  'streets.cached':
    'Gegenden, die Sie angesehen haben, funktionieren offline und belegen {size}. Ausschalten löscht sie.',
  'streets.server': 'Anderen Kartenserver verwenden',
  'streets.address': 'Adresse seines TileJSON, oder leer für OpenFreeMap',
  'streets.add': 'Straßenkarte hinzufügen',
  'streets.lead':
    'Eine .pmtiles-Datei einer Region, zum Beispiel von Protomaps. Sie bleibt auf diesem Gerät und funktioniert offline.',
  'streets.choose': 'Datei auswählen …',
  'streets.damaged':
    'Die Straßenkarte {name} ist beschädigt. Fügen Sie sie in den Einstellungen neu hinzu, oder entfernen Sie sie dort.',
};

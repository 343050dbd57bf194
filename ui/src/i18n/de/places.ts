/** The page Places, and the household's own places. */
import type { places as english } from '../en/places';
import type { In } from '../i18n';

export const places: In<typeof english> = {
  'places.back': 'Zurück zum größeren Gebiet',
  'places.gone': 'Unter diesem Namen gibt es keine Fotos mehr',
  'places.failed': 'Die Orte konnten nicht geladen werden: {reason}',
  'places.own': 'Ihre eigenen Orte',
  'places.name': 'Ort benennen',
  'places.change': '„{name}“ ändern',
  'places.offer': 'Sie haben an {days} Tagen {photos} an derselben Stelle in {place} aufgenommen.',
  'places.offer.at.sea': 'Sie haben an {days} Tagen {photos} an derselben Stelle aufgenommen.',
  'places.offer.name': 'Benennen',
  'places.offer.no': 'Nein, danke',
  'places.example': 'Zuhause, Bei Oma, Die Hütte',
  'places.radius': 'Umkreis',
  'places.pick': 'Klicken Sie auf die Karte, um die Mitte festzulegen.',
  'places.count': {
    one: '{count} Foto bekommt diesen Namen, spätere von dort auch.',
    other: '{count} Fotos bekommen diesen Namen, spätere von dort auch.',
  },
  'places.remove': 'Namen entfernen',
  'places.saved': 'Der Ort „{name}“ ist gespeichert.',
  'places.removed': 'Der Name „{name}“ ist entfernt. Die Fotos bleiben.',
  'places.unsaved': 'Es wurde nichts geändert: {reason}',
  'places.review':
    'Ortsnamen haben sich geändert. Das Album „{name}“ kann deshalb jetzt andere Fotos enthalten.',
  'places.review.waiting': {
    one: 'Sein Link lässt {count} Foto aus, bis Sie zustimmen.',
    other: 'Sein Link lässt {count} Fotos aus, bis Sie zustimmen.',
  },
  'places.review.open': 'Album öffnen',
  'places.review.share': 'Ganzes Album teilen',
  'places.review.fine': 'In Ordnung',
  'label.changed': '{kind} „{to}“ geändert',
  'undo.label.changed': 'Rückgängig gemacht: {kind} „{to}“ ist wieder wie vorher.',
};

/** Texts of the timeline, in German. */
import type { timeline as english } from '../en/timeline';
import type { In } from '../i18n';

export const timeline: In<typeof english> = {
  'timeline.label': 'Fotos nach Datum',
  'timeline.failed': 'Die Zeitleiste konnte nicht geladen werden: {reason}',
  'scrubber.label': 'Zu einem Datum springen',
  'tile.photo': 'Foto, {date}',
  'tile.raw': 'Kamera-RAW, {date}',
  'tile.video': 'Video, {date}',
  'tile.file': '{type} {name}, {date}',
  'tile.plain': '{type} {name}, {photo}',
  'tile.file.unnamed': 'Datei, {date}',
  'tile.marked': '{photo}, {mark}',
  'tile.waits': 'noch nicht synchronisiert',
  'tile.pending': 'Noch nicht synchronisiert',
  'badge.live': 'Live',
  'badge.motion': 'Bewegung',
  'badge.raw': 'RAW',
  'badge.edited': 'Bearbeitet',
  'badge.extras': 'Zusatzdateien',
  'burst.closed': '{photo}. Eine Serie aus {count} Fotos: S öffnet sie',
  'burst.opened': '{photo}. Teil einer Serie aus {count} Fotos: S schließt sie',
  'burst.open': 'Serie aus {count} Fotos öffnen (S)',
  'burst.close': 'Serie aus {count} Fotos schließen (S)',
  'day.title': 'An diesem Tag',
  'day.hide': 'Für heute ausblenden',
  'day.setting': 'Zeigt Fotos von diesem Tag in früheren Jahren über der Zeitleiste.',
  'day.notice': { one: '{count} Foto aus {years}', other: '{count} Fotos aus {years}' },
  'day.notices': 'An „An diesem Tag“ erinnern',
  'day.notices.hint': 'Eine Benachrichtigung an Tagen mit Fotos aus früheren Jahren.',
};

/** Texts of photos that look alike, in German. */
import type { alike as english } from '../en/alike';
import type { In } from '../i18n';

export const alike: In<typeof english> = {
  'alike.lead':
    'Das Foto, das Sie behalten, übernimmt Tags, Alben, Personen und die beste Bewertung der anderen. Die anderen kommen in den Papierkorb.',
  'alike.note': { one: '{count} Gruppe', other: '{count} Gruppen' },
  'alike.group': { one: '{count} Foto', other: '{count} Fotos' },
  'alike.keep': '{kept} behalten, {count} in den Papierkorb',
  'alike.hide': 'Alle behalten',
  'alike.hide.hint': 'Alle diese Fotos behalten und die Gruppe auf diesem Gerät nicht mehr anzeigen',
  'alike.hidden': 'Alle Fotos bleiben. Diese Gruppe wird auf diesem Gerät nicht mehr angezeigt.',
  'alike.stayed':
    'Ein Foto behalten. Als einzige RAW-Datei, einziges Video oder Original bleibt außerdem: {names}',
  'alike.done': {
    one: 'Ein Foto behalten, {count} in den Papierkorb verschoben.',
    other: 'Ein Foto behalten, {count} in den Papierkorb verschoben.',
  },
  'alike.choose.one': '{name} behalten',
  'alike.best': 'Behalten',
  'alike.kept': 'Dieses Foto bleibt',
  'alike.compare': '{name} vergleichen',
  'alike.compare.title': '{count} Fotos vergleichen',
  'alike.compare.keys': 'Mit den Pfeiltasten wechseln Sie das rechte Foto, mit + und − zoomen Sie beide.',
  'alike.compare.previous': 'Vorheriges Foto rechts',
  'alike.compare.next': 'Nächstes Foto rechts',
  'alike.compare.place': '{at} von {count}',
  'alike.compare.choose': 'Lieber dieses behalten',
  'alike.fact.pixels': 'Abmessungen',
  'alike.fact.size': 'Dateigröße',
  'alike.fact.taken': 'Aufgenommen',
  'alike.fact.rating': 'Bewertung',
  'alike.fact.tags': 'Tags',
  'alike.tags': { one: '{count} Tag', other: '{count} Tags' },
  'alike.most': 'die meisten',
  'alike.unknown': 'Größe unbekannt',
  'alike.more': 'Wird geladen …',
  'alike.failed': 'Ähnliche Fotos konnten nicht geladen werden',
  'alike.empty': 'Keine ähnlichen Fotos',
  'alike.empty.lead':
    'Hier erscheinen Fotos, die fast gleich aussehen, etwa kleinere Kopien oder mehrere Aufnahmen desselben Motivs. Sie können das beste davon behalten.',
};

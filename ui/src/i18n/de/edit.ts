/** Texts of editing photos, in German. */
import type { edit as english } from '../en/edit';
import type { In } from '../i18n';

export const edit: In<typeof english> = {
  'edit.title': 'Foto bearbeiten',
  'edit.one':
    'Wählen Sie ein Foto zum Bearbeiten aus. Videos und andere Dateien lassen sich nicht bearbeiten.',
  'edit.rotate.none': 'Nur Fotos lassen sich drehen, keine Videos oder anderen Dateien.',
  'edit.straighten': 'Begradigen',
  'edit.improve': 'Verbessern',
  'edit.restore': 'Verblasste Farben auffrischen',
  'edit.brightness': 'Helligkeit',
  'edit.contrast': 'Kontrast',
  'edit.warmth': 'Wärme',
  'edit.shape': 'Form des Ausschnitts',
  'edit.shape.free': 'Freie Form',
  'edit.shape.original': 'Wie das Foto',
  'edit.reset': 'Zurücksetzen',
  'edit.kept': 'Ihr Original bleibt immer erhalten.',
  'edit.saved': 'Bearbeitung gespeichert. Ihr Original bleibt erhalten.',
  'edit.reset.done': 'Das Foto ist wieder wie sein Original.',
  'edit.crop.move': 'Ausschnitt: mit den Pfeiltasten verschieben',
  'edit.crop.top.left': 'Obere linke Ecke des Ausschnitts',
  'edit.crop.top.right': 'Obere rechte Ecke des Ausschnitts',
  'edit.crop.bottom.left': 'Untere linke Ecke des Ausschnitts',
  'edit.crop.bottom.right': 'Untere rechte Ecke des Ausschnitts',
  'edited.rotated': 'gedreht',
  'edited.straightened': 'begradigt',
  'edited.cropped': 'zugeschnitten',
  'edited.improved': 'verbessert',
  'edited.restored': 'Farben aufgefrischt',
  'edited.light': 'Licht geändert',
  'edited.not': 'wie das Original',
  'field.adjustments': 'Bild',
  'did.adjustments': { one: '{count} Foto bearbeitet.', other: '{count} Fotos bearbeitet.' },
  'did.rotate': { one: '{count} Foto gedreht.', other: '{count} Fotos gedreht.' },
};

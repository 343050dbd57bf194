/** Texts of watched folders, phones and moving in, in German. */
import type { arrivals as english } from '../en/arrivals';
import type { In } from '../i18n';

export const arrivals: In<typeof english> = {
  'card.found': 'Die Karte „{name}“ ist eingesteckt.',
  'card.import': 'Importieren',
  'watched.title': 'Überwachte Ordner',
  'watched.add': 'Einen Ordner überwachen',
  'watched.lead':
    'Fotos und Videos, die dort ankommen, werden von selbst importiert, solange Kinfolio auf diesem Gerät läuft. Die Dateien bleiben, wo sie sind.',
  'watched.choose': 'Ordner wählen …',
  'watched.remove': 'Nicht mehr überwachen',
  'watched.nothing': 'Nichts Neues seit dem Start von Kinfolio',
  'watched.added': {
    one: '{count} Foto hinzugefügt, {when}',
    other: '{count} Fotos hinzugefügt, zuletzt {when}',
  },
  'watched.waiting': { one: '{count} Datei wartet', other: '{count} Dateien warten' },
  'watched.missing':
    'Dieser Ordner ist nicht da. Verbinden Sie seine Festplatte oder Freigabe, dann geht es weiter.',
  'watched.trouble': 'Das wird erneut versucht: {reason}',
  'phones.inbox': 'Dateien ohne Sicherung',
  'phones.inbox.lead': 'Sync-Apps haben auch diese gesendet. Sie liegen nur auf diesem Computer.',
  'phones.title': 'Fotos von Handys',
  'phones.allow': 'Handys im Netzwerk erlauben',
  'phones.allow.lead':
    'Verbundene Handys können Fotos an jeden Ihrer Computer senden, der gerade läuft. Die Bibliothek sehen sie nicht.',
  'phones.outdated':
    'Das Zertifikat des Haushalts wurde an einem Datum erstellt, das nicht zur Uhr dieses PCs passt. Prüfen Sie die Uhr und installieren Sie das Zertifikat erneut auf Handys, die sich nicht verbinden.',
  'phones.trouble': 'Handys erreichen dieses Gerät nicht: {reason}',
  'phones.connect': 'Ein Handy verbinden',
  'phones.connect.lead': 'Es lädt im Browser, mit einer WebDAV-App oder mit der Immich-App hoch.',
  'phones.connect.go': 'Verbinden …',
  'phones.name': 'Wessen Handy ist es?',
  'phones.code': 'Code anzeigen',
  'phones.scan': 'Mit dem Handy scannen',
  'phones.scan.lead':
    'Das Handy muss in Ihrem WLAN sein. Sein Browser warnt, dass er das Zertifikat Ihres Haushalts nicht kennt: Fahren Sie fort, die Seite erklärt die Installation.',
  'phones.by.address': 'Die Seite öffnet sich nicht: Adresse dieses Computers verwenden',
  'phones.no.address':
    'Kein Gerät hat eine Adresse in einem Heimnetz, deshalb gibt es keinen Code. Dies ist das Token des Handys für Apps.',
  'phones.uploaded': 'Zuletzt hochgeladen {when}',
  'phones.unused': 'Noch nichts hochgeladen',
  'phones.revoke.lead': 'Es kann nichts mehr hochladen. Seine Fotos bleiben.',
  'moving.title': 'Umzug zu Kinfolio',
  'moving.go': 'Importieren …',
  'moving.google': 'Aus Google Fotos',
  'moving.google.lead': 'Wählen Sie alle Archive Ihres Takeouts auf einmal. Entpacken ist nicht nötig.',
  'moving.apple': 'Aus Apple Fotos',
  'moving.apple.lead': 'Wählen Sie den Ordner, der auf .photoslibrary endet. Er wird nur gelesen.',
  'moving.digikam': 'Aus digiKam',
  'moving.digikam.lead': 'Wählen Sie die Datei digikam4.db. Sie wird nur gelesen.',
  'moving.immich': 'Aus Immich',
  'moving.immich.lead': 'Kopiert die Fotos eines Kontos, mit Alben, Personen, Favoriten und Beschreibungen.',
  'moving.address': 'Adresse von Immich',
  'moving.key': 'API-Schlüssel',
  'moving.key.hint': 'Erstellen Sie ihn in den Kontoeinstellungen von Immich. Kinfolio speichert ihn nicht.',
};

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
  'watched.in.place': 'Die Dateien bleiben, wo sie sind',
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
  'phones.title': 'Handys',
  'phones.allow': 'Handys im Netzwerk erlauben',
  'phones.allow.lead':
    'Ihre Handys können jeden Ihrer Computer nutzen, der gerade läuft. Unter „Haushalt“ können Sie sie hinzufügen und entfernen.',
  'phones.outdated':
    'Das Zertifikat des Haushalts wurde an einem Datum erstellt, das nicht zur Uhr dieses PCs passt. Prüfen Sie die Uhr und installieren Sie das Zertifikat erneut auf Handys, die sich nicht verbinden.',
  'phones.trouble': 'Handys erreichen dieses Gerät nicht: {reason}',
  'phones.free':
    'Für Backup-Apps wie Immich ist ein Foto gesichert, sobald ein Computer es hat. Lassen Sie sie nur dann Platz auf dem Handy freigeben, wenn Kinfolio sagt, dass alle Fotos sicher sind.',
  'phones.name': 'Wessen Handy ist es?',
  'phones.name.taken':
    'Ein Handy oder ein Programm heißt schon so. Entfernen Sie es zuerst, oder wählen Sie einen anderen Namen.',
  'phones.name.default': 'Handy',
  'phones.off': 'Handys sind in den Einstellungen ausgeschaltet.',
  'phones.switches.on': 'Damit erreichen Handys, die Sie hinzufügen, Ihre Computer in Ihrem Netzwerk.',
  'phones.sender': 'Nur senden',
  'phones.sender.lead': 'Es sendet Fotos und sieht die Bibliothek nicht.',
  'phones.family': 'Familienmitglied',
  'phones.family.lead': 'Es kann Fotos ansehen, hinzufügen, ändern und teilen. Verborgene sieht es nie.',
  'phones.add': 'Fotos hinzufügen',
  'phones.this': 'Dieses Handy',
  'phones.this.lead':
    'Fotos hinzufügen, ein Symbol auf den Startbildschirm legen oder eine Sicherungs-App einrichten.',
  'phones.this.go': 'Öffnen',
  'phones.offline':
    'Der Computer antwortet nicht. Prüfen Sie, ob einer läuft und dieses Handy in Ihrem WLAN ist.',
  'phones.undo': {
    one: 'Das macht die letzte Änderung oder den letzten Import des Computers rückgängig ({count} Foto), auch wenn das jemand anderes war. Gesendete Fotos nimmt es nicht zurück.',
    other:
      'Das macht die letzte Änderung oder den letzten Import des Computers rückgängig ({count} Fotos), auch wenn das jemand anderes war. Gesendete Fotos nimmt es nicht zurück.',
  },
  'phones.revoke.links':
    'Es kann Links zu {albums} erstellt haben. Sie gelten weiter, bis Sie sie im Album widerrufen.',
  'phones.revoke.cloud_links':
    'Es kann Links für eine Woche erstellt haben. Sie gelten weiter, bis sie ablaufen oder Sie sie in den Einstellungen widerrufen.',
  'phones.other': 'Weiter mit {device}',
  'phones.scan.family':
    'Das Handy muss in Ihrem WLAN sein. Sein Browser warnt, dass er das Zertifikat Ihres Haushalts nicht kennt: Fahren Sie fort. Wer diesen Code hat, sieht Ihre Fotos, bis Sie das Handy entfernen.',
  'phones.scan': 'Mit der Kamera des Handys scannen',
  'phones.link': 'Link und Backup-Apps',
  'phones.scan.lead':
    'Das Handy muss in Ihrem WLAN sein. Sein Browser warnt, dass er das Zertifikat Ihres Haushalts nicht kennt: Fahren Sie fort, die Seite erklärt die Installation.',
  'phones.by.address': 'Die Seite öffnet sich nicht: Adresse dieses Computers verwenden',
  'phones.no.address':
    'Kein Gerät hat eine Adresse in einem Heimnetz, deshalb gibt es keinen Code. Dies ist das Token des Handys für Apps.',
  'phones.uploaded': 'Hat zuletzt {when} Fotos gesendet',
  'phones.unused': 'Hat noch keine Fotos gesendet',
  'phones.revoke.lead': 'Es kann keine Fotos mehr senden oder ansehen. Die gesendeten bleiben.',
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
  'page.recent': 'Zuletzt hinzugefügt',
  'news.card': '{count} neu von {from}',
  'news.from': 'Von {name}',
  'news.others': 'anderen',
  'news.removed': 'einem entfernten Gerät',
  'news.guests': 'den Gästen von „{name}“',
  'news.empty': 'In letzter Zeit kam nichts hinzu',
  'phones.at.login': 'Handys erreichen diesen Computer nur, solange Kinfolio auf ihm läuft.',
};

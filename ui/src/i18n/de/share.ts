/** Texts of sharing photos and albums, in German. */
import type { share as english } from '../en/share';
import type { In } from '../i18n';

export const share: In<typeof english> = {
  'bulk.share': 'Teilen',
  'ask.share': { one: '{count} Foto teilen', other: '{count} Fotos teilen' },
  'share.lead':
    'Erstellt JPEG-Kopien, die jedes Handy und jeder Computer öffnen kann. Videos bleiben, wie sie sind.',
  'share.size': 'Größe',
  'share.size.small': 'Klein',
  'share.size.large': 'Groß',
  'share.size.full': 'Volle Größe',
  'share.place': 'Mit Aufnahmeort',
  'share.people': 'Mit den Namen der Personen',
  'share.send': 'Senden …',
  'share.send.now': 'Jetzt senden',
  'share.save': 'In Ordner speichern …',
  'share.copy': 'Kopieren',
  'share.copied': 'Foto kopiert. Sie können es jetzt in eine Nachricht einfügen.',
  'share.print': 'Drucken …',
  'share.preparing': 'Die Kopien werden erstellt …',
  'share.export': 'Weitere Exportmöglichkeiten …',
  'share.no.picture': 'Nur Fotos lassen sich kopieren oder drucken.',
  'share.failed': 'Teilen ist fehlgeschlagen: {reason}',
  'share.many':
    'Ein Browser kann höchstens {max} Dateien auf einmal herunterladen. Wählen Sie weniger Fotos aus.',
  'share.drag.many': 'Sie können bis zu {max} Fotos aus dem Fenster ziehen. Nutzen Sie für mehr den Export.',
  'link.title': '„{name}“ teilen',
  'link.lead':
    'Wer den Link hat, sieht dieses Album, auch später hinzugefügte Fotos. Alles andere bleibt privat.',
  'link.lead.smart': 'Wer den Link hat, sieht dieses Album, auch jedes Foto, das seine Suche später findet.',
  'link.expires': 'Gültigkeit des Links',
  'link.password': 'Passwort (optional)',
  'link.password.hint': 'Mindestens 8 Zeichen',
  'link.uploads': 'Besucher können Fotos hinzufügen',
  'link.originals': 'Besucher können Originale herunterladen',
  'link.originals.hint':
    'Originale können Orte und Namen enthalten. Sonst bekommen Besucher Kopien ohne diese.',
  'link.create': 'Link erstellen',
  'link.files': 'Als Dateien senden …',
  'link.label': 'Link zum Album',
  'link.created': 'Kopieren Sie den Link und verschicken Sie ihn. Er wird nur jetzt angezeigt.',
  'link.created.password': 'Verschicken Sie das Passwort in einer eigenen Nachricht.',
  'link.pending': 'Der Link funktioniert, sobald dieses Gerät Ihre anderen Geräte erreicht hat.',
  'link.unreachable':
    'Keines Ihrer Geräte ist für den Zugriff aus dem Internet eingerichtet, deshalb ließe sich ein Link nicht öffnen. Sie können die Fotos stattdessen als Dateien senden.',
  'link.address': 'Öffentliche Adresse',
  'link.address.have': 'Öffentliche Adresse einrichten',
  'link.address.how':
    'Die Adresse, unter der man von außerhalb ein Gerät erreicht, auf dem „kinfolio serve“ läuft. Kinfolio kann sie von hier aus nicht prüfen: Öffnen Sie Ihren ersten Link auf einem Handy ohne WLAN.',
  'link.failed': 'Das hat nicht geklappt: {reason}',
  'link.list': 'Links zu diesem Album',
  'link.until': 'Link gilt bis {day}',
  'link.expired': 'Link ist am {day} abgelaufen',
  'link.since': 'Erstellt am {day}',
  'link.has.password': 'Passwort',
  'link.has.uploads': 'Gäste können Fotos hinzufügen',
  'link.has.originals': 'Originale',
  'link.revoke': 'Widerrufen',
  'link.forget': 'Entfernen',
};

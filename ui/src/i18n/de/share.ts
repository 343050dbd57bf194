/** Texts of sharing photos and albums, in German. */
import type { share as english } from '../en/share';
import type { In } from '../i18n';

export const share: In<typeof english> = {
  'bulk.share': 'Teilen',
  'ask.share': { one: '{count} Foto teilen', other: '{count} Fotos teilen' },
  'share.lead':
    'Erstellt JPEG-Kopien, die jedes Handy und jeder Computer öffnen kann. Videos behalten Bild, Ton und Datum. Kopien von RAW-Dateien können kleiner sein als das Original.',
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
  'share.failed': 'Teilen ist fehlgeschlagen: {reason}',
  'share.drag.many': 'Sie können bis zu {max} Fotos aus dem Fenster ziehen. Nutzen Sie für mehr den Export.',
  'link.title': '„{name}“ teilen',
  'link.lead':
    'Wer den Link hat, sieht dieses Album, auch später hinzugefügte Fotos. Alles andere bleibt privat.',
  'link.lead.smart': 'Wer den Link hat, sieht dieses Album, auch jedes Foto, das seine Suche später findet.',
  'link.more.title': 'Weitere Fotos teilen?',
  'link.more.how': 'Um einen Link zu beenden, öffnen Sie das Album und wählen Sie „Teilen“.',
  'link.more.go': 'Fortfahren und teilen',
  'link.more.declined': 'Sie wollten keine weiteren Fotos teilen.',
  'held.title': 'Wartende Änderungen',
  'held.lead':
    'Nach diesen Änderungen würden andere mehr sehen. Was auf einen Link wartet, wird übernommen, wenn er endet.',
  'held.photos': { one: '{name} und {count} weiteres Foto', other: '{name} und {count} weitere Fotos' },
  'held.file_changed': 'In einem anderen Programm geändert',
  'held.shown': 'Verborgen, bis Sie das übernehmen',
  'held.moved': 'In einen anderen Ordner verschoben',
  'held.undo': 'Eine Änderung wurde rückgängig gemacht',
  'held.other': 'Ein Album, ein Ort oder eine Datei wurde geändert',
  'held.link': 'Besucher von „{albums}“ würden mehr sehen.',
  'held.unhides': 'Verborgene Fotos könnten wieder sichtbar werden.',
  'held.apply': 'Übernehmen',
  'held.discard': 'Verwerfen',
  'held.apply.all': 'Alle übernehmen',
  'held.discard.all': 'Alle verwerfen',
  'held.more': { one: '{count} weitere Änderung wartet.', other: '{count} weitere Änderungen warten.' },
  'held.hidden': {
    one: '{count} Änderung betrifft verborgene Fotos. Sie finden sie auf der Seite „Verborgen“.',
    other: '{count} Änderungen betreffen verborgene Fotos. Sie finden sie auf der Seite „Verborgen“.',
  },
  'link.expires': 'Gültigkeit des Links',
  'link.password': 'Passwort (optional)',
  'link.password.hint': 'Mindestens 8 Zeichen',
  'link.uploads': 'Besucher können Fotos hinzufügen',
  'link.originals': 'Besucher können Originale herunterladen',
  'link.originals.hint':
    'Originale können Orte und Namen enthalten. Sonst bekommen Besucher Kopien ohne diese.',
  'link.create': 'Link erstellen',
  'link.label': 'Link zum Album',
  'link.created': 'Kopieren Sie den Link und verschicken Sie ihn. Er wird nur jetzt angezeigt.',
  'link.created.password': 'Verschicken Sie das Passwort in einer eigenen Nachricht.',
  'link.pending': 'Der Link funktioniert, sobald dieses Gerät Ihre anderen Geräte erreicht hat.',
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
  'share.no.picture': 'Nur Fotos lassen sich per E-Mail senden, kopieren oder drucken.',
  'share.mail': 'E-Mail …',
  'share.mail.subject': 'Fotos',
  'share.mailed': {
    one: 'Ihr Mailprogramm öffnet eine E-Mail mit {count} kleinen Foto.',
    other: 'Ihr Mailprogramm öffnet eine E-Mail mit {count} kleinen Fotos.',
  },
  'share.mailed.browser': {
    one: 'Eine E-Mail mit {count} kleinen Foto wurde heruntergeladen. Öffnen Sie sie, um sie zu senden.',
    other: 'Eine E-Mail mit {count} kleinen Fotos wurde heruntergeladen. Öffnen Sie sie, um sie zu senden.',
  },
  'share.copied.many': {
    one: '{count} Foto kopiert. Sie können es jetzt in eine E-Mail oder ein Dokument einfügen.',
    other: '{count} Fotos kopiert. Sie können sie jetzt in eine E-Mail oder ein Dokument einfügen.',
  },
  'link.mail':
    'Senden Sie kleine Kopien der Fotos dieses Albums per E-Mail, oder kopieren Sie sie in eine Nachricht.',
  'link.mail.best':
    'Senden Sie kleine Kopien der {count} besten Fotos per E-Mail, oder kopieren Sie sie in eine Nachricht.',
  'link.files': 'Als Dateien senden …',
  'link.unreachable':
    'Um stattdessen einen Link zu senden, wählen Sie in den Einstellungen eines Computers unter „Links für eine Woche“ eine Cloud.',
  'link.lasting': 'Link über Ihren Computer …',
  'cloud.title': 'Links für eine Woche',
  'cloud.offer': 'Link für eine Woche …',
  'cloud.label': 'Link zu den Fotos',
  'cloud.lead':
    'Wer den Link hat, sieht diese Fotos eine Woche lang, auch wenn Ihre Computer aus sind. Es sind Kopien ohne Orte und Namen.',
  'cloud.estimate': {
    one: '{count} Foto, etwa {size}, wird verschlüsselt in Ihre Cloud geladen.',
    other: '{count} Fotos, etwa {size}, werden verschlüsselt in Ihre Cloud geladen.',
  },
  'cloud.large': {
    one: '{count} Video wird ausgelassen, weil es größer als {size} ist.',
    other: '{count} Videos werden ausgelassen, weil sie größer als {size} sind.',
  },
  'cloud.progress': '{done} von {all} hochgeladen',
  'cloud.goes.on':
    'Sie können dies schließen, aber lassen Sie den Computer an. Der Link steht dann in den Einstellungen unter „Links für eine Woche“.',
  'cloud.interrupted':
    'Das Hochladen wurde unterbrochen, deshalb gibt es keinen Link. Seine Dateien werden gelöscht. Erstellen Sie den Link noch einmal.',
  'cloud.ready': 'Der Link funktioniert. Kopieren Sie ihn vollständig, und verschicken Sie ihn.',
  'cloud.left.out': {
    one: '{count} Foto fehlt darin: Es war nicht lesbar oder wurde inzwischen verborgen oder gelöscht.',
    other:
      '{count} Fotos fehlen darin: Sie waren nicht lesbar oder wurden inzwischen verborgen oder gelöscht.',
  },
  'cloud.show': 'Link zeigen',
  'cloud.state.uploading': 'Noch nicht vollständig hochgeladen',
  'cloud.state.revoking': 'Widerrufen, funktioniert aber noch, bis ein Computer Ihre Cloud erreicht.',
  'cloud.state.ended': 'Beendet. Seine Dateien werden noch gelöscht.',
  'cloud.state.removing': {
    one: '{count} verborgenes oder gelöschtes Foto ist noch zu sehen, bis ein Computer Ihre Cloud erreicht.',
    other:
      '{count} verborgene oder gelöschte Fotos sind noch zu sehen, bis ein Computer Ihre Cloud erreicht.',
  },
  'cloud.bucket': 'Cloud für Links',
  'cloud.bucket.none':
    'Mit einer Cloud können Sie Links verschicken, die auch funktionieren, wenn Ihre Computer aus sind.',
  'cloud.bucket.backup': 'Links nutzen die Cloud Ihres Backups, {bucket}.',
  'cloud.bucket.named': 'Links nutzen {bucket}.',
  'cloud.bucket.choose': 'Wählen …',
  'cloud.bucket.lead':
    'Der Bucket bleibt privat. Geben Sie seinen Schlüssel auf jedem Ihrer Computer ein, damit jeder Links erstellen und beenden kann.',
  'tv.play': 'Auf dem Fernseher zeigen',
  'tv.open': 'Öffnen Sie diese Adresse im Browser des Fernsehers:',
  'tv.warning':
    'Warnt der Fernseher, dass die Verbindung nicht sicher oder nicht privat ist, wählen Sie „Erweitert“ und fahren Sie fort. Er bekommt nur diese Fotos, nur für diesen Abend, und kein Passwort.',
  'tv.off': 'Ein Fernseher erreicht diesen Computer wie ein Handy, und das ist ausgeschaltet.',
  'tv.allow': 'Handys und Fernseher erlauben',
  'tv.code': 'Der Code, den der Fernseher zeigt',
  'tv.playing': 'Ein Fernseher zeigt „{name}“.',
  'tv.stop': 'Beenden',
};

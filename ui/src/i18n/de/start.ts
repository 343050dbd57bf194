/** Texts of the first start, joining and signing in, in German. */
import type { start as english } from '../en/start';
import type { In } from '../i18n';

export const start: In<typeof english> = {
  'start.title': 'Willkommen bei Kinfolio',
  'start.lead': 'Die Fotos Ihrer Familie, gemeinsam auf Ihren eigenen Geräten.',
  'start.door': 'Haushalt anlegen',
  'start.household': 'Name des Haushalts',
  'start.household.example': 'Familie Müller',
  'start.device': 'Gerätename',
  'start.device.default': 'Dieser PC',
  'start.go': 'Anlegen',
  'start.going': 'Wird angelegt …',
  'start.failed': 'Der Haushalt konnte nicht angelegt werden: {reason}',
  'start.door.lead': 'Auf diesem Gerät eine neue Bibliothek beginnen',
  'join.door': 'Einem Haushalt beitreten',
  'join.door.lead': 'Ein anderer Ihrer Computer hat Kinfolio schon',
  'start.doors': 'So können Sie beginnen',
  'name.long': 'Verwenden Sie höchstens {max} Zeichen.',
  'join.nearby': 'Wählen Sie Ihren Haushalt:',
  'join.nearby.at': 'Einladung von {device}',
  'join.nearby.none':
    'Öffnen Sie auf Ihrem anderen Computer „Haushalt“, und wählen Sie „Gerät hinzufügen“. Dann erscheint er hier.',
  'join.nearby.looking': 'Computer in der Nähe werden gesucht …',
  'join.nearby.alike':
    'Einige heißen gleich. Versuchen Sie einen: Zeigt Ihr anderer Computer keine Wörter, brechen Sie ab, und versuchen Sie den nächsten.',
  'join.nearby.unreachable':
    'Ein Computer mit Kinfolio ist in diesem Netzwerk, antwortet aber nicht. Wahrscheinlich liegt es an seiner Firewall: Erlauben Sie Kinfolio dort für private Netzwerke. Erlauben Sie es auf einem Mac auch unter „Lokales Netzwerk“.',
  'join.nearby.failed': 'Kinfolio kann nicht nach Computern in der Nähe suchen: {reason}',
  'join.paste': 'Stattdessen eine Einladung einfügen',
  'join.invitation': 'Einladung',
  'join.invitation.hint': 'kinfolio1…',
  'join.invitation.how':
    'Der andere Computer zeigt sie unter „Nicht in der Liste oder in einem anderen Netzwerk?“.',
  'join.go': 'Beitreten',
  'join.going': 'Beitritt läuft …',
  'join.progress':
    'Das Gerät, das die Einladung erstellt hat, wird kontaktiert. Das kann bis zu einer Minute dauern.',
  'join.wrong.beginning': 'Das ist keine Einladung. Eine Einladung beginnt mit kinfolio1.',
  'join.wrong.bad_invitation':
    'Diese Einladung ist unvollständig oder beschädigt. Kopieren Sie sie noch einmal vollständig. Hilft das nicht, aktualisieren Sie Kinfolio auf beiden Geräten.',
  'join.wrong.invitation_refused':
    'Diese Einladung ist abgelaufen oder wurde schon verwendet. Bitten Sie um eine neue.',
  'join.wrong.inviter_unreachable':
    'Das Gerät, das die Einladung erstellt hat, antwortet nicht. Prüfen Sie, ob es an ist, ob Kinfolio dort läuft und ob beide Geräte im selben Netzwerk sind. Seine Firewall muss Kinfolio erlauben. Ein Mac muss es auch unter „Datenschutz & Sicherheit“, „Lokales Netzwerk“ erlauben.',
  'join.wrong.nearby_gone':
    'Dieser Computer lädt nicht mehr ein. Wählen Sie dort noch einmal „Gerät hinzufügen“.',
  'join.wrong.no_quorum':
    'Zu wenige Geräte dieses Haushalts sind online. Schalten Sie ein weiteres ein, und versuchen Sie es noch einmal. Die Einladung bleibt gültig.',
  'join.wrong.bad_name':
    'Dieser Name ist nicht möglich. Geben Sie mindestens einen Buchstaben und höchstens 100 Zeichen ein.',
  'join.wrong.name_taken':
    'Ein anderes Gerät in diesem Haushalt heißt schon so. Wählen Sie einen anderen Namen.',
  'join.wrong.joining_declined':
    'Dieses Gerät wurde auf dem anderen Gerät abgelehnt. Waren die Wörter verschieden, bitten Sie um eine neue Einladung in einem Netzwerk, dem Sie vertrauen.',
  'join.compare': 'Sind diese Wörter auf beiden Computern gleich?',
  'join.compare.where': 'Sehen Sie am anderen Computer nach. Er muss genau diese drei zeigen.',
  'join.compare.there': 'Bestätigen Sie sie jetzt am anderen Computer.',
  'join.compare.differ':
    'Vor der Bestätigung wird nichts geteilt. Sind sie verschieden, ist das ein anderer Haushalt, oder jemand hört die Verbindung ab.',
  'join.stop': 'Abbrechen',
  'join.stopping': 'Wird abgebrochen …',
  'join.failed': 'Der Beitritt ist fehlgeschlagen: {reason}',
  'joined.title': 'Willkommen bei {household}',
  'joined.lead': 'Prüfen Sie, ob {inviter} dieselben Wörter zeigt.',
  'joined.same': 'Sie sind gleich',
  'joined.differ': 'Sie sind verschieden',
  'joined.differ.advice':
    'Vielleicht hört jemand die Verbindung ab. Entfernen Sie {device} sofort auf {inviter}, und laden Sie es in einem Netzwerk, dem Sie vertrauen, neu ein.',
  'joined.anyway': 'Bibliothek trotzdem öffnen',
  'joined.member': '{device} gehört jetzt zu diesem Haushalt.',
  'checkwords.label': 'Wörter zum Vergleichen',
  'library.disk.title': 'Ordner der Bibliothek',
  'library.disk.lead': 'Hier bewahrt Kinfolio seine Kopien Ihrer Fotos auf.',
  'library.disk.choose': 'Festplatte oder Ordner für die Bibliothek wählen',
  'library.disk.move': 'Auf eine andere Festplatte verschieben …',
  'library.disk.back': 'Zurück verschieben …',
  'library.disk.ask': 'Bibliothek verschieben?',
  'library.disk.ask.to':
    'Die Bibliothek wird nach {path} verschoben. Kinfolio braucht diese Festplatte dann immer, wenn es läuft, und das Backup braucht eine andere.',
  'library.disk.ask.usual':
    'Die Bibliothek wird in ihren üblichen Ordner auf diesem Computer zurück verschoben.',
  'library.disk.ask.how':
    'Jede Datei wird kopiert und geprüft, bevor der alte Ordner geleert wird. So lange können Sie Kinfolio nicht benutzen. Wenn Sie es beenden, bleibt die Bibliothek, wo sie ist.',
  'library.disk.go': 'Verschieben',
  'library.disk.going': 'Wird verschoben …',
  'library.disk.first.usual': 'Ihre Fotos kommen auf die Hauptfestplatte dieses Computers.',
  'library.disk.first': 'Ihre Fotos kommen nach {path}.',
  'library.disk.first.choose': 'Andere Festplatte wählen …',
  'library.disk.first.back': 'Hauptfestplatte verwenden',
  'library.disk.missing': 'Schließen Sie die Festplatte mit Ihrer Bibliothek an',
  'library.disk.missing.lead': 'Ihre Bibliothek liegt in {path}, und dieser Ordner ist nicht da.',
  'library.disk.missing.new': 'Die Festplatte ist verloren: neu beginnen oder ein Backup wiederherstellen',
  'library.disk.again': 'Noch einmal versuchen',
  'signin.title': 'Anmelden',
  'signin.lead':
    'Geben Sie das Passwort des Haushalts ein. Gibt es keines, geben Sie den Zugangscode ein. Sie finden ihn auf dem Computer, auf dem Kinfolio läuft, in der Datei „api-token“ im Ordner der Bibliothek.',
  'signin.secret': 'Passwort oder Zugangscode',
  'signin.token': 'Zugangscode',
  'signin.go': 'Anmelden',
  'signin.wrong': 'Dieses Passwort oder dieser Zugangscode ist falsch. Versuchen Sie es noch einmal.',
  'signin.secure': 'Verschlüsselte Adresse öffnen',
  'token.wrong': 'Dieser Zugangscode ist falsch. Kopieren Sie ihn vollständig aus der Datei „api-token“.',
  'signin.failed': 'Die Anmeldung ist fehlgeschlagen: {reason}',
  'token.title': 'Zugangscode noch einmal eingeben',
  'token.lead':
    'Damit könnte jemand anderes Zugriff auf die ganze Bibliothek bekommen. Bestätigen Sie deshalb bitte, dass Sie es sind. Den Zugangscode finden Sie in der Datei „api-token“ im Ordner der Bibliothek.',
  'token.go': 'Weiter',
  'token.missing': 'Sie haben den Zugangscode nicht eingegeben.',
  'empty.title': 'Ziehen Sie Ihre Fotos hierher',
  'empty.lead':
    'Dateien oder ganze Ordner. Sie werden nach {household} kopiert; die Originale bleiben, wo sie sind.',
  'empty.folder': 'Ordner wählen …',
  'empty.files': 'Dateien wählen …',
};

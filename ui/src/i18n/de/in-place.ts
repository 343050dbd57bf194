/** Texts about folders whose photos are left in place, in German. */
import type { inPlace as english } from '../en/in-place';
import type { In } from '../i18n';

export const inPlace: In<typeof english> = {
  'own.notice.go': 'Ort angeben',
  'own.notice.open': 'Öffnen Sie in Kinfolio „Haushalt“, und sagen Sie, wo die Fotos jetzt sind.',
  'own.title': 'Ihre eigenen Ordner',
  'own.lead': 'Kinfolio liest diese Fotos dort, wo sie sind, und ändert sie nie.',
  'own.list.failed': 'Ihre Ordner ließen sich nicht auflisten: {reason}',
  'own.unnamed': 'Einzelne Dateien',
  'own.device.gone': 'Ein früherer PC',
  'own.disk': 'Festplatte {name}',
  'own.share': 'Netzwerkordner {name}',
  'own.files': { one: '{count} Datei', other: '{count} Dateien' },
  'own.state.here': 'Angeschlossen',
  'own.state.away': 'Nicht angeschlossen',
  'own.state.missing': 'Fehlt',
  'own.state.given_up': 'Aufgegeben',
  'own.seen': 'zuletzt gesehen {when}',
  'own.followed': 'Neue Fotos werden automatisch hinzugefügt.',
  'own.not.followed': 'Neue Fotos werden nicht automatisch hinzugefügt.',
  'own.trouble':
    'Kinfolio kann die neuen Fotos in {path} nicht hinzufügen und versucht es weiter. Der Grund ist: {reason}',
  'own.watched.gone':
    'Der überwachte Ordner {path} ist nicht da. Falls er verschoben wurde, beenden Sie in den Einstellungen die Überwachung, und überwachen Sie ihn an seinem neuen Ort.',
  'own.ask': 'Die Festplatte ist ersetzt oder verloren …',
  'own.question': 'Wo ist dieser Ordner jetzt?',
  'own.why.folder_gone': 'Die Festplatte von „{name}“ ist angeschlossen, aber der Ordner ist nicht mehr da.',
  'own.why.files_gone': 'Kinfolio findet {count} der Dateien nicht, die in „{name}“ lagen.',
  'own.why.files_gone.in':
    'Kinfolio findet {count} der Dateien nicht, die in „{name}“ lagen. Sie waren in „{inside}“.',
  'own.why.files_moved':
    'Fotos aus „{name}“ liegen jetzt in einem anderen Ordner, aus dem neue Fotos noch nicht hinzugefügt werden.',
  'own.why.copy_found':
    'Die Festplatte mit „{name}“ ist nicht angeschlossen, und auf einer anderen liegt ein Ordner mit vielen dieser Fotos. Wenn das nur eine Kopie ist, müssen Sie nicht antworten.',
  'own.why.unreadable': 'Dieser PC erlaubt Kinfolio nicht, „{name}“ zu lesen.',
  'own.why.two_disks':
    'Zwei angeschlossene Festplatten enthalten „{name}“, und Kinfolio kann sie nicht unterscheiden.',
  'own.why.overdue':
    'Die Festplatte von „{name}“ war zuletzt am {date} angeschlossen, deshalb sind die Fotos vielleicht nur noch im Backup.',
  'own.why.overdue.unknown':
    'Die Festplatte von „{name}“ war lange nicht angeschlossen, deshalb sind die Fotos vielleicht nur noch im Backup.',
  'own.why.device_gone': '„{name}“ lag auf einem PC, der nicht mehr zu Ihrem Haushalt gehört.',
  'own.why.away': 'Die Festplatte von „{name}“ ist nicht angeschlossen.',
  'own.why.elsewhere': '{device} findet „{name}“ oder viele Dateien daraus nicht.',
  'own.was': 'Zuletzt lag er unter {path}.',
  'own.connect': 'Falls Sie seine Festplatte noch haben, schließen Sie sie jetzt an.',
  'own.suggestion': 'Er scheint unter {path} zu liegen.',
  'own.suggestion.other': 'Der andere Ordner ist {path}.',
  'own.answer.there': 'Öffnen Sie zum Antworten „Haushalt“ in der Kinfolio-App auf {device}.',
  'own.answer.app':
    'Um den Ordner zu wählen oder seine Fotos zurückzuholen, öffnen Sie die Kinfolio-App auf {device}.',
  'own.use': 'Diesen Ordner verwenden',
  'own.choose': 'Ordner wählen …',
  'own.choose.other': 'Anderen Ordner wählen …',
  'own.choose.title': 'Den Ordner mit diesen Fotos wählen',
  'own.keep': 'So lassen, wie es ist',
  'own.get.back': 'Fotos zurückholen …',
  'own.give.up': 'Aufgeben …',
  'own.looking': 'Bei einem großen Ordner kann das eine Weile dauern.',
  'own.too.few':
    '{path} enthält weniger als die Hälfte der fehlenden Dateien, deshalb wurde nichts geändert.',
  'own.too.few.followed':
    'Wenn Sie ihn trotzdem verwenden, kommen alle anderen Fotos darin in Ihre Bibliothek.',
  'own.anyway': 'Trotzdem verwenden',
  'own.chosen': '„{name}“ ist wieder da.',
  'own.chosen.partly': {
    one: 'Kinfolio hat dort {found} von {count} Datei gefunden und fragt weiter nach ihr.',
    other: 'Kinfolio hat dort {found} von {count} Dateien gefunden und fragt weiter nach den anderen.',
  },
  'own.failed': 'Das hat nicht geklappt: {reason}',
  'own.wrong.folder_unknown':
    'Kinfolio fragt nicht mehr nach diesem Ordner. Vielleicht hat schon jemand geantwortet.',
  'own.wrong.not_a_folder':
    'Kinfolio kann diesen Ordner nicht öffnen, oder er gehört zur Bibliothek. Wählen Sie einen anderen.',
  'own.wrong.folder_not_empty':
    'Dort gibt es schon einen Ordner mit diesem Namen, der Dateien enthält. Kinfolio schreibt nur in einen neuen Ordner. Wählen Sie deshalb einen anderen Ort.',
  'own.wrong.no_room':
    'Auf dieser Festplatte ist nicht genug Platz für die Fotos. Wählen Sie einen Ort auf einer größeren.',
  'own.wrong.nothing_to_get':
    'Es gibt nichts zurückzuholen. Die fehlenden Fotos sind verborgen oder im Papierkorb, oder weder das Backup noch ein anderer PC hat sie.',
  'own.back.title': '„{name}“ zurückholen',
  'own.back.how': {
    one: 'Kinfolio schreibt {count} Datei aus dem Backup oder von einem anderen PC in einen neuen Ordner, mit ihrem früheren Namen.',
    other:
      'Kinfolio schreibt {count} Dateien aus dem Backup oder von einem anderen PC in einen neuen Ordner, mit ihren früheren Namen und Unterordnern.',
  },
  'own.back.size': 'Das braucht {size}.',
  'own.back.hidden':
    'Verborgene Fotos und die im Papierkorb werden ausgelassen, denn einen Ordner kann jeder öffnen.',
  'own.back.choose': 'Ort wählen …',
  'own.back.choose.other': 'Anderen Ort wählen …',
  'own.back.choose.title': 'Eine Festplatte oder einen Ordner für die Fotos wählen',
  'own.back.place': 'Der neue Ordner wird in {path} angelegt.',
  'own.back.go': 'Zurückholen',
  'own.back.going': 'Der Platz wird geprüft …',
  'own.coming.title': '„{name}“ wird zurückgeholt',
  'own.coming.progress': {
    one: '{done} von {count} Datei liegt in {path}.',
    other: '{done} von {count} Dateien liegen in {path}.',
  },
  'own.coming.away':
    'Die Festplatte des neuen Ordners ist nicht angeschlossen. Schließen Sie sie an, dann macht Kinfolio weiter.',
  'own.coming.trouble':
    'Einige Dateien ließen sich noch nicht schreiben. Prüfen Sie, ob das Backup angeschlossen ist und die Festplatte Platz hat. Kinfolio versucht es weiter.',
  'own.coming.done.title': '„{name}“ ist wieder da',
  'own.coming.done': {
    one: '{count} Datei liegt wieder in {path}.',
    other: '{count} Dateien liegen wieder in {path}.',
  },
  'own.coming.left.out': {
    one: '{count} Datei wird ausgelassen. Ihr Foto ist verborgen oder im Papierkorb und bleibt in Kinfolio, oder es gibt keine Kopie davon.',
    other:
      '{count} Dateien werden ausgelassen. Ihre Fotos sind verborgen oder im Papierkorb und bleiben in Kinfolio, oder es gibt keine Kopie davon.',
  },
  'own.coming.lost': 'Fotos ohne Kopie zeigen',
  'own.up.title': '„{name}“ aufgeben?',
  'own.up.title.part': 'Die fehlenden Dateien aus „{name}“ aufgeben?',
  'own.up.meaning':
    'Kinfolio fragt nicht mehr danach. Die Fotos bleiben mit ihren Alben und Tags in Kinfolio.',
  'own.up.unfollowed': 'Neue Fotos in diesem Ordner werden nicht mehr hinzugefügt.',
  'own.up.copies':
    'Wenn dieser PC alle Originale behält, kopiert er sie aus dem Backup oder von einem anderen PC in seine Bibliothek. Von einem Foto, das dort fehlt, bleibt nur die Vorschau.',
  'own.up.size': 'Die Kopien brauchen bis zu {size}.',
  'own.up.lost': {
    one: 'Sie haben kein Backup. Wenn Sie die Datei nicht wiederfinden, bleibt von {count} Foto nur die Vorschau.',
    other:
      'Sie haben kein Backup. Wenn Sie die Dateien nicht wiederfinden, bleibt von bis zu {count} Fotos nur die Vorschau.',
  },
  'own.up.deleted': 'Ich habe diese Fotos absichtlich gelöscht',
  'own.up.deleted.hint': 'Kinfolio fragt dann, ob sie auch in seinen Papierkorb sollen.',
  'own.up.go': 'Aufgeben',
  'own.spare': {
    one: 'Von {count} dieser Dateien hat die Bibliothek auch eine Kopie.',
    other: 'Von {count} dieser Dateien hat die Bibliothek auch Kopien.',
  },
  'own.spare.kept': {
    one: '{count} Kopie bleibt, weil Kinfolio die Datei in Ihrem Ordner oder im Backup nicht bestätigen konnte.',
    other:
      '{count} Kopien bleiben, weil Kinfolio die Dateien in Ihrem Ordner oder im Backup nicht bestätigen konnte.',
  },
  'own.free': '{size} freigeben …',
  'own.free.title': '{size} auf diesem PC freigeben?',
  'own.free.how': {
    one: 'Kinfolio löscht seine eigene Kopie von {count} Datei, die auch in „{name}“ liegt. Vorher prüft es, ob die Datei in Ihrem Ordner und im Backup unversehrt ist.',
    other:
      'Kinfolio löscht seine eigenen Kopien von {count} Dateien, die auch in „{name}“ liegen. Vorher prüft es, ob jede Datei in Ihrem Ordner und im Backup unversehrt ist.',
  },
  'own.free.safety':
    'Wenn kein anderer PC sie hat, sind diese Fotos dann nur in Ihrem Ordner und im Backup und gelten nicht mehr als sicher. Wird der Ordner geändert oder gelöscht, hat das Backup die einzige Kopie.',
  'own.free.go': 'Platz freigeben',
  'own.free.trouble':
    'Kinfolio konnte die Dateien nicht prüfen und hat ihre Kopien deshalb behalten. Schließen Sie das Backup an, und versuchen Sie es erneut.',
  'own.freeing': {
    one: 'Kinfolio prüft die Dateien und hat bisher {count} Kopie gelöscht.',
    other: 'Kinfolio prüft die Dateien und hat bisher {count} Kopien gelöscht.',
  },
  'own.freed': {
    one: '{count} Kopie wurde aus der Bibliothek gelöscht.',
    other: '{count} Kopien wurden aus der Bibliothek gelöscht.',
  },
  'restored.lead.folders': 'Tags, Alben, Beschreibungen und alle Änderungen sind wieder da.',
  'restored.folders': {
    one: 'Der alte PC hat Fotos aus einem Ihrer eigenen Ordner gelesen. Kinfolio fragt als Nächstes, wo dieser Ordner jetzt ist, und kopiert seine Fotos nicht vor Ihrer Antwort.',
    other:
      'Der alte PC hat Fotos aus {count} Ihrer eigenen Ordner gelesen. Kinfolio fragt als Nächstes, wo sie jetzt sind, und kopiert ihre Fotos nicht vor Ihrer Antwort.',
  },
};

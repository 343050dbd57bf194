/** Texts of the household’s page, in German. */
import type { household as english } from '../en/household';
import type { In } from '../i18n';

export const household: In<typeof english> = {
  'household.label': 'Haushalt',
  'household.devices': 'Geräte',
  'household.majority':
    'Eine Änderung ist endgültig, sobald {needed} der {voters} Geräte, die Änderungen bestätigen, sie haben.',
  'household.majority.both':
    'Eine Änderung ist endgültig, sobald beide Geräte, die Änderungen bestätigen, sie haben.',
  'household.unheard': 'Das ist der letzte bekannte Stand. Kinfolio antwortet gerade nicht.',
  'household.conflicts': {
    one: '{count} Foto wurde auf zwei Geräten gleichzeitig geändert. Wählen Sie, was richtig ist.',
    other: '{count} Fotos wurden auf zwei Geräten gleichzeitig geändert. Wählen Sie, was richtig ist.',
  },
  'household.conflicts.badge': {
    one: '{count} Foto auf zwei Geräten geändert',
    other: '{count} Fotos auf zwei Geräten geändert',
  },
  'household.conflicts.show': 'Fotos anzeigen',
  'settings.apart.search': 'Zwei Geräte haben die Suche „{name}“ gespeichert',
  'settings.apart.field': 'Zwei Geräte haben das Feld „{name}“ geändert',
  'settings.apart.placement': 'Zwei Geräte haben geändert, welche Originale {name} behält',
  'settings.apart.bucket': 'Zwei Geräte haben das Backup geändert',
  'settings.apart.scrub': 'Zwei Geräte haben geändert, wie oft Originale geprüft werden',
  'settings.apart.prune': 'Zwei Geräte haben geändert, wie lange auf Geräte gewartet wird, die offline sind',
  'settings.apart.zone': 'Zwei Geräte haben die Zeitzone geändert',
  'device.here': 'Dieser Computer {does}',
  'device.online': 'Ist eingeschaltet und {does}',
  'device.does.all': 'behält alle Fotos',
  'device.does.recent': 'behält Favoriten und neuere Fotos',
  'device.does.on-demand': 'holt Fotos, wenn Sie sie öffnen',
  'device.does.copying': 'muss noch Fotos holen',
  'device.does.paused': 'hat das Kopieren pausiert',
  'device.does.tight': 'hat kaum noch Platz',
  'device.details': 'Einzelheiten',
  'device.seen': 'Zuletzt online {when}',
  'device.never': 'Noch nicht verbunden',
  'device.now': 'gerade eben',
  'device.role': 'Bestätigt Änderungen',
  'device.role.voter': 'Ja',
  'device.role.observer': 'Nein',
  'device.role.silent': 'Nicht, solange es offline ist',
  'device.silent': { one: 'Seit einem Tag offline.', other: 'Seit {count} Tagen offline.' },
  'device.silent.until': {
    one: 'Seit einem Tag offline. Ab {date} warten Änderungen nicht mehr darauf.',
    other: 'Seit {count} Tagen offline. Ab {date} warten Änderungen nicht mehr darauf.',
  },
  'device.silent.over': 'Seit {date} offline. Änderungen warten nicht mehr darauf.',
  'device.silent.over.long': 'Seit Langem offline. Änderungen warten nicht mehr darauf.',
  'device.behind.no_network': 'Es ist erst erreichbar, wenn dieser PC mit einem Netzwerk verbunden ist.',
  'device.behind.unreachable':
    'Falls Kinfolio dort läuft, verbinden Sie beide PCs mit demselben Netzwerk, erlauben Sie Kinfolio in einer der Firewalls oder wählen Sie im Menü dieser Karte „Adresse eingeben“.',
  'device.behind.catching_up': 'Es holt gerade die neuesten Änderungen.',
  'device.behind.paused': 'Es ist pausiert und kopiert keine Fotos, bis jemand darauf „Fortsetzen“ wählt.',
  'device.behind.paused_elsewhere': 'Ihm fehlen Originale, und vom pausierten Gerät bekommt es keine.',
  'device.behind.copying':
    'Es muss noch Originale holen: Lassen Sie es an, zusammen mit einem Gerät oder einer Sicherung, die sie hat.',
  'device.address': 'Adresse',
  'device.address.enter': 'Adresse eingeben …',
  'device.address.title': 'Adresse von {device}',
  'device.address.lead':
    'Öffnen Sie diese Seite auf dem anderen PC: Seine „Einzelheiten“ zeigen die Adresse. Lassen Sie das Feld leer, um automatisch zu suchen.',
  'device.address.save': 'Speichern',
  'transfers.title': 'Kopieren auf diesem Gerät',
  'transfers.idle': 'Über das Netzwerk wird gerade nichts kopiert.',
  'transfers.paused':
    'Pausiert: Es werden keine Fotos zwischen Geräten oder in eine Cloud kopiert. Änderungen und Fotos, die Sie öffnen, kommen weiter an.',
  'transfers.sending': 'Senden: {left}',
  'transfers.receiving': 'Empfangen: {left}',
  'transfers.waiting': 'noch {size}, wartet',
  'transfers.moving': 'noch {size}, etwa {time} bei {speed}',
  'transfers.limit': 'Upload-Grenze',
  'transfers.limit.none': 'Keine',
  'transfers.pause': 'Pausieren',
  'transfers.resume': 'Fortsetzen',
  'device.clock.ahead':
    'Die Uhr geht {far} vor, verglichen mit den anderen Geräten. Prüfen Sie, welche Uhr falsch geht, und stellen Sie sie richtig.',
  'device.clock.wrong': 'Die Uhr dieses Geräts geht mindestens {far} nach. Stellen Sie sie richtig.',
  'device.clock.behind':
    'Die Uhr geht {far} nach, verglichen mit den anderen Geräten. Prüfen Sie, welche Uhr falsch geht, und stellen Sie sie richtig.',
  'device.outdated':
    'Dieses Gerät verwendet eine ältere Version von Kinfolio. Aktualisieren Sie es: Einige neue Funktionen gibt es erst, wenn alle Geräte auf dem neuesten Stand sind.',
  'device.placement': 'Dateien, mit Archiv und Papierkorb',
  'device.placement.all': 'Alle',
  'device.placement.recent': 'Favoriten und neuere',
  'device.placement.on-demand': 'Bei Bedarf',
  'device.keep.all': 'Alle Originale behalten',
  'device.keep.recent': 'Favoriten und neuere behalten',
  'device.keep.recent.hint': 'Auch die der letzten 90 Tage. Andere Originale werden beim Öffnen geladen',
  'device.keep.on-demand': 'Keine Originale behalten',
  'device.keep.on-demand.hint':
    'Originale werden beim Öffnen geladen. Die letzte Kopie bleibt immer erhalten',
  'device.ledger': 'Änderungsverlauf',
  'device.pending': 'Noch zu bestätigen',
  'device.pending.some': 'Einige',
  'device.pending.none': 'Keine',
  'device.free': 'Freier Speicher',
  'device.current': 'aktuell',
  'device.behind': 'nicht aktuell',
  'device.unheard': 'Unbekannt',
  'device.more': 'Optionen für {device}',
  'device.rename': 'Umbenennen',
  'device.name': 'Gerätename',
  'device.observe': 'Nicht auf dieses Gerät warten',
  'device.observe.hint':
    'Es behält alles und kann Änderungen machen, aber sie werden auch ohne dieses Gerät endgültig. Gut für ein Gerät, das selten an ist.',
  'device.vote': 'Auf dieses Gerät warten',
  'device.vote.hint':
    'Änderungen sind endgültig, sobald mehr als die Hälfte dieser Geräte sie hat. Gut für ein Gerät, das oft an ist.',
  'device.last.voter':
    'Mindestens ein Gerät muss Änderungen bestätigen. Wählen Sie zuerst in den Einzelheiten eines anderen „Auf dieses Gerät warten“.',
  'device.remove': 'Entfernen …',
  'device.waits': 'Diese Änderung gilt, sobald genug Geräte online sind.',
  'device.failed': '{device} wurde nicht geändert: {reason}',
  'device.failed.members_change':
    'gerade wird ein anderes Gerät hinzugefügt oder geändert. Versuchen Sie es noch einmal',
  'device.failed.device_unknown': 'es gehört nicht mehr zum Haushalt',
  'keep.title': 'Weniger Originale auf {device} behalten?',
  'keep.lone':
    'Dann würden weniger als zwei Geräte alle Originale behalten, und es gibt kein Backup. Manche Fotos könnten nur noch auf einem Gerät liegen. Geht es verloren, sind sie weg.',
  'keep.instead':
    'Sicherer ist es, wenn vorher ein anderes Gerät alle Originale behält oder Sie ein Backup einrichten.',
  'keep.once': {
    one: '{count} Original gäbe es dann nur noch einmal. Geht diese Kopie verloren, ist es weg.',
    other: '{count} Originale gäbe es dann nur noch einmal. Geht diese Kopie verloren, sind sie weg.',
  },
  'keep.once.most': {
    one: '{count} Original gäbe es dann vielleicht nur noch einmal. Geht diese Kopie verloren, ist es weg.',
    other: 'Bis zu {count} Originale gäbe es dann nur noch einmal. Geht diese Kopie verloren, sind sie weg.',
  },
  'keep.instead.bucket': 'Sicherer ist es, wenn vorher ein anderes Gerät alle Originale behält.',
  'keep.go': 'Trotzdem weniger behalten',
  'remove.title': '{device} entfernen?',
  'remove.key':
    'Es bekommt keine neuen Fotos und Änderungen mehr. Um es wieder hinzuzufügen, müssen Sie es neu einladen.',
  'remove.sole': {
    one: 'Soweit bekannt, liegt {count} seiner Originale auf keinem anderen Gerät. Kopieren Sie es zuerst auf ein anderes Gerät oder in ein Backup, sonst geht es verloren.',
    other:
      'Soweit bekannt, liegen {count} seiner Originale auf keinem anderen Gerät. Kopieren Sie sie zuerst auf ein anderes Gerät oder in ein Backup, sonst gehen sie verloren.',
  },
  'remove.lost.edits': 'Änderungen, die es nur dort gibt, gehen ebenfalls verloren.',
  'remove.lost': 'Fotos und Änderungen, die es nur dort gibt, gehen verloren.',
  'remove.behind':
    'Es war zuletzt {when} online und dabei nicht auf dem neuesten Stand. Vielleicht hat es Fotos, die auf keinem anderen Gerät sind. Schalten Sie es möglichst vorher ein.',
  'remove.away':
    'Es ist offline, deshalb weiß Kinfolio nicht, welche Fotos nur dort liegen. Schalten Sie es möglichst vorher ein, und lassen Sie es aufholen.',
  'remove.kept': 'Die Fotos, die auf dem Gerät selbst gespeichert sind, werden nicht gelöscht.',
  'remove.go': 'Gerät entfernen',
  'remove.going': 'Wird entfernt …',
  'remove.gone.title': 'Ist {device} für immer weg?',
  'remove.gone':
    'Entfernen Sie es jetzt nur, wenn es kaputt, verloren oder gestohlen ist. Funktioniert es noch, brechen Sie ab, und schalten Sie es zuerst ein: Vielleicht hat es Fotos, die es sonst nirgends gibt.',
  'remove.gone.go': 'Es ist weg: entfernen',
  'remove.backup': 'Fotos und Änderungen, die es im Backup hinterlassen hat, bleiben erhalten.',
  'remove.backup.away':
    'Falls das Backup nicht verbunden ist, verbinden Sie es zuerst. Sonst werden Sie später nach den Fotos und Änderungen gefragt, die das Gerät dort hinterlassen hat.',
  'late.removed':
    '{device} wurde entfernt, aber im Backup liegen Fotos oder Änderungen von dort, die Ihrer Bibliothek fehlen. Sie können von Ihrer Familie stammen und die einzige Kopie sein. Ignorieren Sie sie nur, wenn Fremde sie gemacht haben könnten.',
  'late.old_key':
    'Im Backup liegen Fotos oder Änderungen von {device}. Jener PC verwendet einen Wiederherstellungsschlüssel, den Sie ersetzt haben. Übernehmen Sie sie nur, wenn er Ihrer Familie gehört. Ignorieren Sie sie, wenn Fremde den alten Schlüssel haben könnten.',
  'late.accept': 'Änderungen übernehmen',
  'late.dismiss': 'Ignorieren',
  'late.accepted': 'Die Änderungen wurden in Ihre Bibliothek übernommen.',
  'late.dismissed': 'Die Änderungen wurden nicht in Ihre Bibliothek übernommen.',
  'late.failed': 'Ihre Antwort wurde nicht gespeichert: {reason}',
  'paused.text':
    'Ein Teil des Backups fehlte. Deshalb kann ein verborgenes Foto wieder sichtbar oder ein entfernter Link oder ein entferntes Handy wieder da sein. Verbergen Sie, was andere nicht sehen dürfen, bevor Sie Links und Handys einschalten. Entfernen Sie danach die, die Sie nicht mehr möchten.',
  'versions.text': {
    one: 'Ein anderes Programm hat {count} Datei geändert. Das Backup hat dieses Foto, wie es vorher war. Die geänderte Datei braucht weitere {size}.',
    other:
      'Ein anderes Programm hat {count} Dateien geändert. Das Backup hat diese Fotos, wie sie vorher waren. Die geänderten Dateien brauchen weitere {size}.',
  },
  'versions.go': 'Geänderte Dateien sichern',
  'damage.files': {
    one: '{count} Datei in {folder} ist beschädigt.',
    other: '{count} Dateien in {folder} sind beschädigt.',
  },
  'damage.names': 'Das betrifft {list}.',
  'damage.kept': { one: 'Kinfolio hat die gute Datei noch.', other: 'Kinfolio hat die guten Dateien noch.' },
  'damage.lost': {
    one: 'Von {count} Foto gibt es nur noch die Vorschau.',
    other: 'Von {count} Fotos gibt es nur noch die Vorschauen.',
  },
  'damage.names.some': 'Darunter sind {list}.',
  'damage.stopped':
    'Kinfolio folgt diesem Ordner nicht mehr, weil das Erpressungssoftware oder eine defekte Festplatte sein kann.',
  'damage.back': 'Gute Dateien zurückholen …',
  'damage.back.title': 'Die guten Dateien',
  'damage.choose': 'Ordner für die guten Dateien wählen',
  'damage.there': 'Um die guten Dateien zurückzuholen, öffnen Sie diese Seite in der App auf diesem PC.',
  'damage.dismiss': 'Ausblenden',
  'damage.follow': 'Dem Ordner wieder folgen',
  'deleted.text': {
    one: '{count} Foto wurde aus Ihren Ordnern gelöscht. Soll es auch in Kinfolio in den Papierkorb?',
    other: '{count} Fotos wurden aus Ihren Ordnern gelöscht. Sollen sie auch in Kinfolio in den Papierkorb?',
  },
  'deleted.keep': 'In Kinfolio behalten',
  'deleted.trash': 'In den Papierkorb',
  'paused.go': 'Links und Handys einschalten',
  'paused.done': 'Links und Handys funktionieren wieder.',
  'paused.failed': 'Links und Handys sind noch abgeschaltet: {reason}',
};

/** Texts of the status line, in German. */
import type { status as english } from '../en/status';
import type { In } from '../i18n';

export const status: In<typeof english> = {
  'status.one': 'Alle Änderungen gespeichert',
  'status.pending': 'Änderungen werden gespeichert …',
  'status.agree': 'Alle {count} Geräte sind auf dem neuesten Stand',
  'status.agree.both': 'Beide Geräte sind auf dem neuesten Stand',
  'status.waiting': 'Neue Änderungen warten auf {devices}',
  'status.more': { one: '{count} weiteres Gerät', other: '{count} weitere Geräte' },
  'status.advice.quorum':
    'Ihre Änderungen sind gespeichert und werden mit eingeschalteten Geräten geteilt. Schalten Sie auch {devices} ein, oder übertragen Sie sie mit einem Backup auf einer anderen Festplatte.',
  'status.catching.up': 'Holt auf: {percent} %',
  'status.proving': 'Bibliothek wird geprüft: {percent} %',
  'status.coming': { one: '{count} Original wird geladen', other: '{count} Originale werden geladen' },
  'status.lost': {
    one: '{count} Original fehlt auf allen Geräten',
    other: '{count} Originale fehlen auf allen Geräten',
  },
  'status.lost.advice':
    'Sie sind auf keinem Ihrer Geräte und nicht im Backup. Falls Sie die Dateien noch haben, importieren Sie sie wieder: Die Fotos behalten Tags, Datum und Alben.',
  'status.update': 'Kinfolio braucht auf diesem Gerät ein Update',
  'status.update.advice':
    'Ihre anderen Geräte verwenden eine neuere Version, und einige ihrer Änderungen sind hier noch nicht zu sehen. Es geht nichts verloren. Aktualisieren Sie Kinfolio auf diesem Gerät, um sie zu sehen.',
  'status.restored': 'Aus dem Backup wiederhergestellt',
  'status.late': '{device} holt auf',
  'status.late.more': { one: '{count} Gerät holt auf', other: '{count} Geräte holen auf' },
  'status.differ': '{device} hat einen anderen Änderungsverlauf',
  'status.healing': 'Die Bibliothek dieses Geräts wird repariert',
  'status.healing.advice':
    'Der Änderungsverlauf war beschädigt, oder der Ordner wurde kopiert oder aus einem Backup zurückgespielt. Ihre anderen Geräte reparieren ihn: Schalten Sie sie ein, und lassen Sie Kinfolio dort laufen. Sie können weitermachen wie gewohnt.',
  'status.copied': 'Diese Bibliothek wurde kopiert, verschoben oder zurückgespielt',
  'status.copied.advice':
    'Kein anderes Gerät weiß, ob sie vollständig ist. Sie können Ihre Fotos ansehen, aber Änderungen warten. Wird die ursprüngliche Bibliothek noch verwendet, schließen Sie diese hier. Sonst machen Sie auf der Seite „Haushalt“ mit dieser weiter.',
  'status.superseded': 'Eine andere Kopie dieses Geräts ist in Gebrauch',
  'status.superseded.advice':
    'Seine Bibliothek wurde kopiert oder aus einem Backup zurückgespielt. Lassen Sie nur eine Kopie laufen. Entfernen Sie dann dieses Gerät auf einem anderen, und lassen Sie es mit einer Einladung neu beitreten.',
  'status.removed': 'Dieses Gerät wurde aus dem Haushalt entfernt',
  'status.removed.advice':
    'Sie können Ihre Fotos hier weiter ansehen, aber Neues wird nicht mehr geteilt. Um das Gerät wieder hinzuzufügen, erstellen Sie auf einem anderen Gerät eine Einladung, und treten Sie mit einer leeren Bibliothek bei.',
  'status.forked': 'Die Änderungsverläufe Ihrer Geräte passen nicht zusammen',
  'status.forked.advice':
    'Kinfolio kann nicht erkennen, welcher richtig ist, und überschreibt deshalb keinen. Ändern Sie auf keinem Gerät etwas an den Bibliotheksordnern, und schalten Sie alle Geräte ein.',
  'status.other': 'Dieses Gerät bestätigt zurzeit keine Änderungen ({standing})',
  'status.open': 'Haushalt anzeigen',
  'status.label': 'Status',
  'status.indexing': 'Suche wird vorbereitet: {percent} %',
  'status.counting': 'Kinfolio prüft, ob Ihre Fotos sicher sind …',
  'status.safe': 'Alle Fotos sind sicher',
  'status.in.place': 'Ihre Fotos sind in Ihren Ordnern und im Backup',
  'status.versions': 'Geänderte Dateien sind noch nicht im Backup',
  'status.versions.advice':
    'Ein anderes Programm hat viele Dateien geändert. Entscheiden Sie, ob das Backup sie noch einmal speichern soll.',
  'status.damage': {
    one: '{count} Datei in „{folder}“ ist beschädigt',
    other: '{count} Dateien in „{folder}“ sind beschädigt',
  },
  'status.deleted': {
    one: '{count} Foto wurde aus Ihren Ordnern gelöscht',
    other: '{count} Fotos wurden aus Ihren Ordnern gelöscht',
  },
  'status.backed.up': 'Alle Fotos sind sicher und im Backup',
  'status.backup.behind': 'Backup läuft …',
  'status.backup.looking': 'Backup wird geprüft …',
  'status.backup.trouble': 'Das Backup ist vielleicht nicht aktuell',
  'status.late.changes': 'Änderungen warten auf Ihre Antwort',
  'status.left.out': 'Das Backup schützt die Fotos dieses PCs nicht',
  'status.left.out.advice':
    'Ihr Haushalt wird ohne diesen PC auf einem anderen weitergeführt. Eine Wiederherstellung würde deshalb auslassen, was Sie hier hinzufügen oder ändern. Treten Sie dem anderen PC erneut bei, oder wählen Sie hier ein anderes Backup.',
  'status.read.only': 'Dieser PC zeigt das Backup nur an',
  'status.read.only.advice':
    'Hier lässt sich nichts ändern, und das Backup bleibt, wie es ist. Soll dieser PC der PC der Familie werden, stellen Sie mit einer leeren Bibliothek noch einmal alles wieder her.',
  'status.file.lost': 'Eine Datei von Kinfolio wurde auf diesem PC beschädigt',
  'status.access.paused': 'Links und Handys sind abgeschaltet',
  'status.new.disk': 'Ist das eine neue Backup-Festplatte?',
  'status.new.disk.advice':
    'Auf die angeschlossene Festplatte wird erst gesichert, wenn Sie unter „Backup“ angeben, wofür sie ist.',
  'status.overdue.device': 'Schalten Sie {name} ein',
  'status.overdue.device.advice': 'Die Kopien dort zählen wieder, sobald Kinfolio dort läuft.',
  'status.overdue.disk': 'Schließen Sie {name} an',
  'status.overdue.disk.advice':
    'Die Kopien darauf zählen wieder, sobald sie angeschlossen ist. Gibt es sie nicht mehr, schließen Sie an ihrer Stelle eine andere an, und geben Sie das unter „Backup“ an.',
  'status.overdue.cloud': 'Prüfen Sie {name}',
  'status.overdue.cloud.advice':
    'Die Kopien dort zählen wieder, sobald Kinfolio sie erreicht. Unter „Backup“ steht, woran es liegt.',
  'absent.disk': 'die Backup-Festplatte',
  'absent.disk.other': 'die Backup-Festplatte {disk}',
  'absent.cloud': 'das Cloud-Backup',
  'absent.seen': 'Kinfolio hat {name} zuletzt am {date} gesehen.',
  'absent.never': 'Kinfolio hat {name} von diesem PC aus noch nie gesehen.',
  'indexing.lead': 'Danach füllt sich diese Seite. Bis dahin können Sie unter „Fotos“ alles ansehen.',
  'safety.all': 'Ihre Fotos',
  'safety.here': { one: '{what} ist nur auf diesem PC', other: '{what} sind nur auf diesem PC' },
  'safety.on': { one: '{what} ist nur auf {device}', other: '{what} sind nur auf {device}' },
  'safety.once': { one: '{what} gibt es nur einmal', other: '{what} gibt es nur einmal' },
  'safety.set.up':
    'Ein Foto ist erst mit einer zweiten Kopie sicher. Richten Sie ein Backup auf einer anderen Festplatte oder in einer Cloud ein.',
  'safety.set.up.or':
    'Ein Foto ist erst mit einer zweiten Kopie sicher. Richten Sie ein Backup ein, oder schalten Sie {device} ein.',
  'safety.turn.on':
    'Schalten Sie {device} ein, und lassen Sie Kinfolio dort laufen, damit eine zweite Kopie entstehen kann.',
  'safety.connect':
    'Schließen Sie die Backup-Festplatte an. Ist sie angeschlossen, steht unter „Backup“, woran es liegt.',
  'safety.repair': 'Das Backup hat ein Problem. Unter „Backup“ steht, woran es liegt.',
  'safety.keep':
    'Die einzige Kopie liegt im Backup. Wählen Sie für eines Ihrer Geräte „Alle Originale behalten“, und schalten Sie es ein.',
  'status.paused': 'Das Kopieren ist pausiert',
  'safety.paused':
    'Auf {device} ist das Kopieren pausiert. Wählen Sie dort auf der Seite des Haushalts „Fortsetzen“.',
  'safety.copying': 'Auf {device} entsteht gerade eine zweite Kopie. Lassen Sie Kinfolio so lange laufen.',
  'safety.copying.backup':
    'Im Backup entsteht gerade eine zweite Kopie. Lassen Sie Kinfolio so lange laufen.',
  'safety.in.place': {
    one: '{what} in Ihren eigenen Ordnern ist noch nicht sicher',
    other: '{what} in Ihren eigenen Ordnern sind noch nicht sicher',
  },
  'safety.in.place.all': 'Die Fotos in Ihren eigenen Ordnern sind noch nicht sicher',
  'safety.in.place.set.up':
    'Ihre eigenen Ordner können sich jederzeit ändern und zählen deshalb nicht als Kopie. Richten Sie ein Backup ein.',
  'safety.in.place.backing.up':
    'Sie werden gerade gesichert. Lassen Sie Kinfolio laufen und die Festplatte mit Ihren Ordnern angeschlossen.',
  'safety.in.place.alone':
    'Das Backup hat sie, aber Ihre eigenen Ordner zählen nicht als zweite Kopie. Fügen Sie einen weiteren Computer hinzu, oder importieren Sie sie noch einmal als Kopien.',
  'safety.in.place.others':
    'Das Backup hat sie. Lassen Sie Kinfolio auch auf Ihrem anderen Computer laufen, bis er eigene Kopien hat.',
  'safety.go.set-up': 'Backup einrichten …',
  'safety.go.move': 'Backup verlegen …',
};

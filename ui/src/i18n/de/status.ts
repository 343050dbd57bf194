/** Texts of the status, in German. */
import type { status as english } from '../en/status';
import type { In } from '../i18n';

export const status: In<typeof english> = {
  'status.empty': 'Alle Änderungen gespeichert',
  'status.counting': 'Kinfolio prüft, ob Ihre Fotos sicher sind …',
  'status.safe': 'Alle Fotos sind sicher',
  'status.backed_up': 'Alle Fotos sind sicher und im Backup',
  'status.in_folders': 'Ihre Fotos sind in Ihren Ordnern und im Backup',
  'status.in_backup': 'Ihre Fotos sind im Backup',
  'status.not_safe': 'Einige Fotos sind noch nicht sicher',
  'status.unsure': 'Fotos sind vielleicht in Gefahr',
  'status.lost': {
    one: '{count} Original fehlt auf allen Geräten',
    other: '{count} Originale fehlen auf allen Geräten',
  },
  'status.only_here': { one: '{what} ist nur auf diesem PC', other: '{what} sind nur auf diesem PC' },
  'status.only_on': { one: '{what} ist nur auf {name}', other: '{what} sind nur auf {name}' },
  'status.one_copy': '{what} gibt es nur einmal',
  'status.only_in_folders': {
    one: '{what} in Ihren eigenen Ordnern ist noch nicht sicher',
    other: '{what} in Ihren eigenen Ordnern sind noch nicht sicher',
  },
  'status.all_only_in_folders': 'Die Fotos in Ihren eigenen Ordnern sind noch nicht sicher',
  'status.all_photos': 'Ihre Fotos',
  'status.photos': { one: '{count} Foto', other: '{count} Fotos' },
  'status.files': { one: '{count} Datei', other: '{count} Dateien' },
  'status.other_files': { one: '{count} andere Datei', other: '{count} andere Dateien' },
  'status.saving': 'Änderungen werden gespeichert …',
  'status.changes_wait': '{name} bekommt die neuen Änderungen beim nächsten Start',
  'status.changes_wait_for_all': 'Ihre anderen PCs bekommen die neuen Änderungen beim nächsten Start',
  'status.catching_up': 'Dieser PC wird auf den neuesten Stand gebracht: {count} %',
  'status.indexing': 'Suche wird vorbereitet: {count} %',
  'status.downloading': { one: '{count} Original wird geladen', other: '{count} Originale werden geladen' },
  'status.paused': 'Das Kopieren ist pausiert',
  'status.restored': 'Aus dem Backup wiederhergestellt',
  'status.read_only': 'Dieser PC zeigt das Backup nur an',
  'status.update': 'Kinfolio braucht auf diesem PC ein Update',
  'status.repairing': 'Die Bibliothek dieses PCs wird repariert',
  'status.copied': 'Diese Bibliothek wurde kopiert, verschoben oder zurückgespielt',
  'status.superseded': 'Auch eine Kopie dieser Bibliothek ist in Gebrauch',
  'status.removed': 'Dieser PC wurde aus dem Haushalt entfernt',
  'status.disagree': 'Ihre PCs sind sich über frühere Änderungen nicht einig',
  'status.left_out': 'Das Backup schützt die Fotos dieses PCs nicht',
  'status.damage': {
    one: '{count} Datei in „{name}“ ist beschädigt',
    other: '{count} Dateien in „{name}“ sind beschädigt',
  },
  'status.file_lost': 'Eine Datei von Kinfolio wurde auf diesem PC beschädigt',
  'status.access_paused': 'Links und Handys sind abgeschaltet',
  'status.links_to_clean': 'Fotos sind noch aus einem Link zu entfernen',
  'status.decide': 'Änderungen warten auf Ihre Antwort',
  'status.deleted': {
    one: '{count} Foto wurde aus Ihren Ordnern gelöscht',
    other: '{count} Fotos wurden aus Ihren Ordnern gelöscht',
  },
  'status.new_versions': 'Geänderte Dateien sind noch nicht im Backup',
  'status.new_disk': 'Ist das eine neue Backup-Festplatte?',
  'status.backing_up': 'Backup läuft …',
  'status.checking_backup': 'Backup wird geprüft …',
  'status.check_backup': 'Das Backup hat ein Problem',
  'status.disk_away': 'Die Backup-Festplatte hat alle Fotos und ist nicht angeschlossen',
  'status.disk_away_behind': 'Die Backup-Festplatte bekommt die neuen Fotos, sobald sie angeschlossen ist',
  'status.connect_disk': 'Schließen Sie die Backup-Festplatte an',
  'status.connect_other_disk': 'Schließen Sie die Backup-Festplatte {name} an',
  'status.turn_on': 'Schalten Sie {name} ein',
  'status.folders_missing': {
    one: 'Kinfolio findet einen Ihrer Ordner nicht',
    other: 'Kinfolio findet {count} Ihrer Ordner nicht',
  },
  'status.folders_overdue': {
    one: 'Einer Ihrer Ordner war lange nicht angeschlossen',
    other: '{count} Ihrer Ordner waren lange nicht angeschlossen',
  },
  'status.folders_trouble': {
    one: 'Neue Fotos in einem Ihrer Ordner lassen sich nicht hinzufügen',
    other: 'Neue Fotos in {count} Ihrer Ordner lassen sich nicht hinzufügen',
  },
  'status.folders_coming': {
    one: '{count} Datei wird aus dem Backup zurückgeholt',
    other: '{count} Dateien werden aus dem Backup zurückgeholt',
  },
  'status.folders_away': {
    one: '{count} Ordner ist nicht angeschlossen',
    other: '{count} Ordner sind nicht angeschlossen',
  },
  'advice.lost':
    'Sie sind auf keinem Ihrer Geräte und nicht im Backup. Falls Sie die Dateien noch haben, importieren Sie sie wieder: Die Fotos behalten Tags, Datum und Alben.',
  'advice.update':
    'Ihre anderen Geräte verwenden eine neuere Version, und einige ihrer Änderungen sind hier noch nicht zu sehen. Es geht nichts verloren. Aktualisieren Sie Kinfolio auf diesem Gerät, um sie zu sehen.',
  'advice.repairing':
    'Ihr Ordner war beschädigt, oder er wurde kopiert oder aus einem Backup zurückgespielt. Ihre anderen PCs reparieren sie: Schalten Sie sie ein, und lassen Sie Kinfolio dort laufen. Sie können weitermachen wie gewohnt.',
  'advice.copied':
    'Kein anderes Gerät weiß, ob sie vollständig ist. Sie können Ihre Fotos ansehen, aber Änderungen warten. Wird die ursprüngliche Bibliothek noch verwendet, schließen Sie diese hier. Sonst machen Sie auf der Seite „Haushalt“ mit dieser weiter.',
  'advice.superseded':
    'Was Sie hier hinzufügen, erreicht Ihre anderen PCs nicht. Lassen Sie nur eine Kopie laufen. Entfernen Sie dann diesen PC auf einem anderen, und lassen Sie ihn mit einer Einladung neu beitreten.',
  'advice.removed':
    'Sie können Ihre Fotos hier weiter ansehen, aber Neues wird nicht mehr geteilt. Um das Gerät wieder hinzuzufügen, erstellen Sie auf einem anderen Gerät eine Einladung, und treten Sie mit einer leeren Bibliothek bei.',
  'advice.disagree':
    'Kinfolio kann nicht erkennen, welcher richtig ist, und überschreibt deshalb keinen. Ändern Sie auf keinem Gerät etwas an den Bibliotheksordnern, und schalten Sie alle Geräte ein.',
  'advice.left_out':
    'Ein anderer PC hat das Backup übernommen. Eine Wiederherstellung würde deshalb auslassen, was Sie hier hinzufügen oder ändern. Treten Sie diesem PC bei, oder wählen Sie hier ein anderes Backup.',
  'advice.read_only':
    'Hier lässt sich nichts ändern, und das Backup bleibt, wie es ist. Soll dieser PC der PC der Familie werden, stellen Sie mit einer leeren Bibliothek noch einmal alles wieder her.',
  'advice.links_to_clean':
    'Besucher können sie sehen, bis ein Computer Ihre Cloud erreicht. Prüfen Sie die Verbindung zum Internet, und ob dieser Computer den Schlüssel der Cloud hat. Die Links stehen in den Einstellungen.',
  'advice.much_damage':
    'Das kann Erpressungssoftware oder eine defekte Festplatte sein. Stecken Sie die Backup-Festplatte ab, und lassen Sie diesen PC prüfen, bevor Sie weitermachen.',
  'advice.new_versions':
    'Ein anderes Programm hat viele Dateien geändert. Entscheiden Sie, ob das Backup sie noch einmal speichern soll.',
  'advice.new_disk':
    'Auf die angeschlossene Festplatte wird erst gesichert, wenn Sie unter „Backup“ angeben, wofür sie ist.',
  'advice.device_overdue': 'Die Kopien dort zählen wieder, sobald Kinfolio dort läuft.',
  'advice.disk_overdue':
    'Die Kopien darauf zählen wieder, sobald sie angeschlossen ist. Gibt es sie nicht mehr, schließen Sie an ihrer Stelle eine andere an, und geben Sie das unter „Backup“ an.',
  'advice.cloud_overdue':
    'Die Kopien dort zählen wieder, sobald Kinfolio sie erreicht. Unter „Backup“ steht, woran es liegt.',
  'advice.folders_missing': 'Kinfolio löscht nichts und wartet, bis Sie sagen, wo die Fotos jetzt sind.',
  'advice.folders_overdue':
    'Eine Festplatte in der Schublade kann unbemerkt kaputtgehen. Schließen Sie sie an, oder sagen Sie, wo die Fotos jetzt sind.',
  'advice.folders_trouble': 'Sie sind noch nicht im Backup. Lassen Sie sie deshalb, wo sie sind.',
  'advice.folders_coming':
    'Lassen Sie Kinfolio laufen, und lassen Sie das Backup und die Festplatte des Ordners angeschlossen.',
  'advice.set_up':
    'Ein Foto ist erst mit einer zweiten Kopie sicher. Richten Sie ein Backup auf einer anderen Festplatte oder in einer Cloud ein.',
  'advice.set_up_or_turn_on':
    'Ein Foto ist erst mit einer zweiten Kopie sicher. Richten Sie ein Backup ein, oder schalten Sie {name} ein.',
  'advice.turn_on':
    'Schalten Sie {name} ein, und lassen Sie Kinfolio dort laufen, damit eine zweite Kopie entstehen kann.',
  'advice.wait_for_device':
    'Sie bekommen ihre zweite Kopie, wenn {name} wieder läuft. Behalten Sie sie so lange auch auf dem Handy oder in der Kamera.',
  'advice.wait_for_disk':
    'Sie bekommen ihre zweite Kopie, wenn Sie die Backup-Festplatte anschließen. Behalten Sie sie so lange auch auf dem Handy oder in der Kamera.',
  'advice.connect_disk':
    'Schließen Sie die Backup-Festplatte an. Neue Fotos warten seit mehreren Tagen auf sie.',
  'advice.repair': 'Unter „Backup“ steht, woran es liegt.',
  'advice.same_disk':
    'Das Backup liegt auf derselben Festplatte wie Ihre Bibliothek. Geht sie kaputt, verlieren Sie beides. Verlegen Sie das Backup auf eine andere Festplatte oder in eine Cloud.',
  'advice.keep_originals':
    'Die einzige Kopie liegt im Backup. Wählen Sie für eines Ihrer Geräte „Alle Originale behalten“, und schalten Sie es ein.',
  'advice.resume':
    'Auf {name} ist das Kopieren pausiert. Wählen Sie dort auf der Seite des Haushalts „Fortsetzen“.',
  'advice.copying_to_device':
    'Auf {name} entsteht gerade eine zweite Kopie. Lassen Sie Kinfolio so lange laufen.',
  'advice.copying_to_backup':
    'Im Backup entsteht gerade eine zweite Kopie. Lassen Sie Kinfolio so lange laufen.',
  'advice.set_up_for_folders':
    'Ihre eigenen Ordner können sich jederzeit ändern und zählen deshalb nicht als Kopie. Richten Sie ein Backup ein.',
  'advice.backing_up_folders':
    'Sie werden gerade gesichert. Lassen Sie Kinfolio laufen und die Festplatte mit Ihren Ordnern angeschlossen.',
  'advice.folders_and_one_pc':
    'Das Backup hat sie, aber Ihre eigenen Ordner zählen nicht als zweite Kopie. Fügen Sie einen weiteren Computer hinzu, oder importieren Sie sie noch einmal als Kopien.',
  'advice.folders_and_other_pc':
    'Das Backup hat sie. Lassen Sie Kinfolio auch auf Ihrem anderen Computer laufen, bis er eigene Kopien hat.',
  'advice.await_folder': 'Das Backup hat sie. Geben Sie gut darauf acht, bis ihr Ordner wieder da ist.',
  'advice.last_seen': 'Der letzte Kontakt war am {date}.',
  'advice.folders_elsewhere':
    'Kinfolio löscht nichts und wartet, bis Sie sagen, wo die Fotos jetzt sind. Die App auf Ihrem PC fragt unter „Haushalt“ danach.',
  'status.open': 'Haushalt anzeigen',
  'status.label': 'Status',
  'absent.disk': 'die Backup-Festplatte',
  'absent.disk.other': 'die Backup-Festplatte {disk}',
  'absent.cloud': 'das Cloud-Backup',
  'absent.seen': 'Kinfolio hat {name} zuletzt am {date} gesehen.',
  'absent.never': 'Kinfolio hat {name} von diesem PC aus noch nie gesehen.',
  'indexing.lead': 'Danach füllt sich diese Seite. Bis dahin können Sie unter „Fotos“ alles ansehen.',
  'safety.go.set_up': 'Backup einrichten …',
  'safety.go.move': 'Backup verlegen …',
};

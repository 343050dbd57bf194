/** Texts of the bucket, the recovery key and what the household agrees upon, in German. */
import type { bucket as english } from '../en/bucket';
import type { In } from '../i18n';

export const bucket: In<typeof english> = {
  'bucket.title': 'Backup',
  'bucket.none': 'Keine gültige Adresse',
  'bucket.stands.well': 'Aktuell',
  'bucket.stands.same-disk': 'Auf der Festplatte der Bibliothek',
  'bucket.stands.behind': 'Wird gesichert',
  'bucket.stands.metered': 'Wartet auf ein anderes Netzwerk',
  'bucket.stands.looking': 'Verbindung wird geprüft',
  'bucket.stands.trouble': 'Es gibt ein Problem',
  'bucket.attention.show': 'Backup anzeigen',
  'bucket.own': 'Dieses Gerät sichert an eine eigene Adresse, nicht an die des Haushalts.',
  'bucket.check.disk': 'Prüfen Sie, ob die Backup-Festplatte angeschlossen ist und noch Platz hat.',
  'bucket.details': 'Genaue Meldung',
  'bucket.waiting': 'Noch zu sichern',
  'bucket.changes': 'Letzte Änderungen',
  'bucket.changes.behind': 'noch nicht gesichert',
  'bucket.failed': 'Nicht gesichert',
  'bucket.tested': 'Zuletzt getestet',
  'bucket.tested.never': 'Noch nie',
  'bucket.test': 'Backup jetzt testen',
  'bucket.testing': 'Das Backup wird getestet. Das kann einige Minuten dauern.',
  'bucket.test.ok': 'Das Backup funktioniert. Alles darin lässt sich wiederherstellen.',
  'bucket.test.repaired': {
    one: '{count} beschädigte oder fehlende Datei wurde repariert.',
    other: '{count} beschädigte oder fehlende Dateien wurden repariert.',
  },
  'bucket.test.lost': {
    one: '{count} Original ist im Backup beschädigt oder fehlt. Lassen Sie Kinfolio laufen, damit es neu gesichert wird, und testen Sie dann noch einmal.',
    other:
      '{count} Originale sind im Backup beschädigt oder fehlen. Lassen Sie Kinfolio laufen, damit sie neu gesichert werden, und testen Sie dann noch einmal.',
  },
  'bucket.test.failed': 'Das Backup konnte nicht getestet werden. {reason}',
  'bucket.shared':
    'Ein anderer PC verwendet dieses Backup getrennt von diesem. Seine Fotos und Änderungen kommen hier an, seine Links, Handys und Einstellungen aber nicht. Um beide zusammenzuführen, warten Sie, bis einer alle Fotos hat. Wählen Sie dann dort „Gerät hinzufügen“, und treten Sie auf dem anderen mit einer leeren Bibliothek bei.',
  'cloud.archived': {
    one: 'Ihr Anbieter hat {count} Original archiviert. Von dort lässt es sich nicht wiederherstellen und zählt deshalb nicht als gesichert. Schalten Sie das Archivieren auf der Website Ihres Anbieters ab, und holen Sie die Datei zurück.',
    other:
      'Ihr Anbieter hat {count} Originale archiviert. Von dort lassen sie sich nicht wiederherstellen und zählen deshalb nicht als gesichert. Schalten Sie das Archivieren auf der Website Ihres Anbieters ab, und holen Sie die Dateien zurück.',
  },
  'cloud.keeps_versions':
    'Diese Cloud bewahrt gelöschte Dateien als frühere Versionen auf. Endgültig gelöschte Fotos bleiben dort und kosten Geld. Auf der Website Ihres Anbieters können Sie frühere Versionen nach einigen Tagen löschen lassen.',
  'cloud.refuses_deletion':
    'Diese Cloud lässt Kinfolio keine Dateien löschen. Alles wird gesichert, aber endgültig gelöschte Fotos bleiben dort. Auf der Website Ihres Anbieters können Sie das Löschen erlauben.',
  'cloud.keeps_unfinished_uploads':
    'Diese Cloud lässt Kinfolio abgebrochene Uploads nicht aufräumen, und ihr Platz kostet Geld. Auf der Website Ihres Anbieters können Sie das erlauben.',
  'cloud.token_expires': 'Die Zugangsdaten auf diesem Gerät laufen am {date} ab. Geben Sie vorher neue ein.',
  'bucket.vote.on': 'Bestätigt Änderungen',
  'bucket.vote.off': 'Bestätigt keine Änderungen',
  'bucket.vote.lead':
    'Wenn auch das Backup Änderungen bestätigt, werden sie auf einem von zwei Geräten endgültig, während das andere aus ist.',
  'bucket.vote.offer':
    'Bei zwei Geräten ist eine Änderung erst endgültig, wenn beide eingeschaltet sind. Diese Cloud kann Änderungen anstelle des ausgeschalteten Geräts bestätigen.',
  'bucket.vote.both': 'Schalten Sie dazu das andere Gerät ein. Das geht auch später, unter „Erweitert“.',
  'bucket.vote.given': 'Das Backup bestätigt jetzt Änderungen.',
  'bucket.vote.give': 'Änderungen bestätigen lassen',
  'bucket.vote.end': 'Nicht mehr bestätigen lassen',
  'bucket.encrypted': 'verschlüsselt',
  'bucket.encrypted.not': 'nicht verschlüsselt',
  'bucket.dialog': 'Backup des Haushalts',
  'bucket.dialog.lead':
    'Das Backup enthält alle Originale und alle Änderungen. Sollten Sie alle Geräte verlieren, können Sie damit und mit dem Wiederherstellungsschlüssel alles zurückholen.',
  'bucket.encrypt': 'Backup verschlüsseln',
  'bucket.encrypt.hint':
    'Nur möglich, wenn der Speicherort leer ist. Zum Lesen brauchen Sie den Wiederherstellungsschlüssel. Ein vorhandenes Backup bleibt, wie es ist, ob verschlüsselt oder nicht.',
  'bucket.leave': 'Kein Backup verwenden',
  'bucket.leave.hint': 'Aus dem jetzigen Backup wird in keinem Fall etwas gelöscht.',
  'bucket.wrong': 'Das Backup wurde nicht geändert: {reason}',
  'bucket.wrong.bucket_plain':
    'dort liegt schon ein unverschlüsseltes Backup. Wählen Sie für ein verschlüsseltes einen neuen, leeren Speicherort, oder entfernen Sie das Häkchen bei „Backup verschlüsseln“',
  'bucket.wrong.bucket_encrypted':
    'dort liegt schon ein verschlüsseltes Backup. Wählen Sie für ein unverschlüsseltes einen neuen, leeren Speicherort, oder setzen Sie das Häkchen bei „Backup verschlüsseln“',
  'bucket.saved.looking': 'Gespeichert. Die Verbindung wird geprüft …',
  'bucket.saved.trouble': 'Gespeichert, aber das Backup funktioniert nicht:',
  'bucket.saved.trouble.after':
    'Kinfolio versucht es weiter, und alles andere funktioniert wie gewohnt. Beheben Sie das Problem, oder geben Sie eine andere Adresse ein.',
  'bucket.saved.own': 'Für den Haushalt gespeichert. Dieses Gerät sichert weiterhin an seine eigene Adresse.',
  'bucket.saved': 'Das Backup liegt jetzt in {bucket}.',
  'bucket.saved.after': 'Originale und Änderungen werden im Hintergrund dorthin kopiert.',
  'bucket.saved.here':
    'Dieses Gerät verwendet das Backup ab sofort. Ihre anderen Geräte folgen, sobald sie gleichzeitig mit diesem eingeschaltet sind oder Sie dort dasselbe Backup wählen.',
  'bucket.again': 'Adresse ändern',
  'location.kind': 'Wo das Backup liegt',
  'location.kind.file': 'Festplatte',
  'location.kind.s3': 'S3-Cloud',
  'location.kind.az': 'Azure',
  'location.lead.s3':
    'Für Amazon, Backblaze, Hetzner und andere. Die Angaben finden Sie auf der Website Ihres Anbieters.',
  'location.lead.az': 'Für Azure Blob Storage von Microsoft. Die Angaben finden Sie im Azure-Portal.',
  'location.name.file': 'Backup-Ordner',
  'location.name.s3': 'Name des Buckets',
  'location.name.az': 'Name des Containers',
  'location.disks': 'Angeschlossene Festplatten',
  'location.system': 'Systemfestplatte',
  'location.free': '{size} frei',
  'location.has.backup': 'enthält ein Backup',
  'location.has.library': 'enthält Ihre Bibliothek',
  'location.looking': 'Festplatten werden gesucht …',
  'location.again': 'Erneut nach Festplatten suchen',
  'location.choose': 'Wählen …',
  'location.choose.title': 'Backup-Ordner wählen',
  'location.up': 'Einen Ordner nach oben',
  'location.use': 'Diesen Ordner verwenden',
  'location.back': 'Festplatten',
  'location.same.disk':
    'Dieser Ordner liegt auf derselben Festplatte wie Ihre Bibliothek. Geht sie kaputt, verlieren Sie beides. Eine andere Festplatte ist sicherer.',
  'location.endpoint': 'Server (Endpunkt)',
  'location.endpoint.s3': 'Bei Amazon leer',
  'location.endpoint.az': 'Bleibt meist leer',
  'location.region': 'Region',
  'location.account.s3': 'Zugriffsschlüssel-ID',
  'location.account.az': 'Speicherkonto',
  'location.secret.s3': 'Geheimer Schlüssel',
  'location.secret.az': 'Schlüssel oder SAS-Token',
  'location.private':
    'Diese Zugangsdaten bleiben auf diesem Gerät. Notieren Sie sie: Zum Wiederherstellen werden sie gebraucht.',
  'location.test': 'Verbindung testen',
  'location.testing': 'Wird getestet …',
  'location.works': 'Die Verbindung funktioniert.',
  'location.folder.bucket_address':
    'Dieser Pfad ist unvollständig oder zu lang. Wählen Sie eine Festplatte oder einen Ordner mit kürzerem Pfad.',
  'location.folder.bucket_missing':
    'Diesen Ordner gibt es nicht. Schließen Sie seine Festplatte an, oder wählen Sie einen anderen Ordner.',
  'location.folder.bucket_credentials':
    'Kinfolio darf diesen Ordner nicht verwenden. Wählen Sie einen anderen.',
  'location.cloud.bucket_address':
    'Dieser Name ist nicht möglich. Geben Sie nur den Namen ein, etwa familien-fotos.',
  'location.cloud.bucket_missing':
    'Bei Ihrem Anbieter gibt es keinen Speicher mit diesem Namen. Prüfen Sie den Namen, oder legen Sie ihn dort zuerst an.',
  'location.cloud.bucket_credentials':
    'Die Cloud lehnt diese Zugangsdaten ab. Prüfen Sie, ob sie stimmen und zum Lesen und Schreiben berechtigen.',
  'location.cloud.bucket_unreachable':
    'Das Backup antwortet nicht. Prüfen Sie, ob dieses Gerät online ist und der Server stimmt.',
  'location.cloud.bucket_no_credentials': 'Geben Sie die Zugangsdaten Ihres Anbieters ein.',
  'location.cloud.bucket_region':
    'Der Bucket liegt in einer anderen Region. Geben Sie die ein, die Ihr Anbieter anzeigt.',
  'credentials.missing': 'Dieses Gerät braucht die Zugangsdaten für die Cloud.',
  'credentials.open': 'Zugangsdaten eingeben …',
  'credentials.title': 'Bei der Cloud anmelden',
  'credentials.lead':
    'Ihr Haushalt sichert nach {bucket}. Jedes Gerät braucht dafür einmal die Zugangsdaten.',
  'credentials.others':
    'Geben Sie die Zugangsdaten auch auf Ihren anderen Geräten ein, unter Haushalt → Backup.',
  'disk.refused.empty':
    'Der Backup-Ordner ist leer. Ist die Backup-Festplatte angeschlossen? Bis dahin wird nichts gesichert, und kein Gerät löscht Originale, die auf dieses Backup angewiesen sind.',
  'disk.refused.foreign':
    'Im Backup-Ordner liegen andere Dateien, nicht Ihr Backup. Schließen Sie die Backup-Festplatte an. Bis dahin wird nichts gesichert.',
  'disk.refused.other_household':
    'Im Backup-Ordner liegt das Backup eines anderen Haushalts. Schließen Sie Ihre eigene Festplatte an, oder wählen Sie einen anderen Ordner. Bis dahin wird nichts gesichert.',
  'disk.new':
    'Auf der angeschlossenen Festplatte liegt Ihr Backup noch nicht. Ersetzt sie die alte, oder wechseln sich beide ab? In beiden Fällen wird alles auf sie kopiert.',
  'disk.new.replaces': 'Sie ersetzt die alte',
  'disk.new.replaces.one': 'Sie ersetzt „{disk}“',
  'disk.new.turns': 'Sie wechseln sich ab',
  'disk.remove': 'Diese Festplatte gibt es nicht mehr …',
  'disk.replace.title': 'Ohne „{disk}“ weitermachen?',
  'disk.replace.meaning':
    'Die Kopien auf jener Festplatte zählen dann nicht mehr. Wenn Sie sie wieder anschließen, ist sie wieder ein Backup.',
  'disk.replace.sole': {
    one: '{count} Original liegt nur auf jener Festplatte und wird fehlen. Falls sie noch funktioniert, schließen Sie sie zuerst an, und wählen Sie für eines Ihrer Geräte „Alle Originale behalten“.',
    other:
      '{count} Originale liegen nur auf jener Festplatte und werden fehlen. Falls sie noch funktioniert, schließen Sie sie zuerst an, und wählen Sie für eines Ihrer Geräte „Alle Originale behalten“.',
  },
  'disk.replace.go': 'Ohne sie weitermachen',
  'disk.add': 'Weitere Festplatte …',
  'disk.add.ask':
    'Haben Sie eine weitere Backup-Festplatte angeschlossen? Sie bekommt eine vollständige Kopie. Danach können Sie die Festplatten beliebig tauschen.',
  'disk.add.go': 'Backup starten',
  'disk.failed': 'Das Backup wurde nicht gestartet: {reason}',
  'disk.list': 'Backup-Festplatten',
  'disk.first': 'Erste Festplatte',
  'disk.other': 'Festplatte {disk}',
  'disk.here': 'Angeschlossen',
  'disk.seen': 'Zuletzt angeschlossen {when}',
  'disk.never': 'Noch nie an dieses Gerät angeschlossen',
  'disk.holds': { one: '{count} Original', other: '{count} Originale' },
  'settings.title': 'Wenn etwas kaputtgeht',
  'settings.all': 'Für alle Geräte',
  'settings.bucket.none': 'Keines. Ihre Fotos liegen nur auf den Geräten des Haushalts.',
  'settings.bucket.set': 'Einrichten …',
  'settings.change': 'Ändern …',
  'settings.scrub': 'Originale prüfen',
  'settings.scrub.lead':
    'Jedes Gerät prüft seine Fotos auf Schäden und repariert sie aus einer anderen Kopie.',
  'settings.every': 'Alle {time}',
  'settings.prune': 'Geräte, die offline sind',
  'settings.prune.lead':
    'Ist ein Gerät so lange offline, warten Änderungen nicht mehr darauf. Sobald es zurück ist, zählt es wieder mit.',
  'settings.after': 'Nach {time}',
  'settings.after.days': { one: 'Nach {count} Tag', other: 'Nach {count} Tagen' },
  'settings.never': 'Nie',
  'settings.zone': 'Zeitzone zu Hause',
  'settings.zone.lead': 'Für Videos und Fotos, die ihre Zeit nur in UTC und ohne Ort angeben.',
  'settings.zone.none': 'Die des jeweiligen Geräts',
  'settings.failed': 'Die Einstellung wurde nicht geändert: {reason}',
  'settings.trouble': 'Die Einstellungen konnten nicht geladen werden: {reason}',
  'settings.save': 'Speichern',
  'settings.saving': 'Wird gespeichert …',
  'key.title': 'Wiederherstellungsschlüssel',
  'key.lead': 'Damit stellen Sie alles aus dem Backup wieder her, falls Sie alle Geräte verlieren.',
  'key.open': 'Anzeigen …',
  'key.why.back':
    'Mit diesem Schlüssel und dem Backup können Sie nach einem Brand oder Einbruch alles wiederherstellen. Ohne den Schlüssel ist das Backup nutzlos.',
  'key.why.read':
    'Wer den Schlüssel und das Backup hat, kann alles sehen. Achten Sie darauf, dass Ihnen gerade niemand über die Schulter schaut.',
  'key.why.where':
    'Schreiben Sie ihn auf oder drucken Sie ihn aus, und bewahren Sie ihn außer Haus auf: im Bankschließfach oder bei jemandem, dem Sie vertrauen. Nicht beim Backup.',
  'key.show': 'Schlüssel anzeigen',
  'key.failed': 'Der Schlüssel kann nicht angezeigt werden: {reason}',
  'key.elsewhere':
    'Im Browser lässt sich der Schlüssel nicht anzeigen. Öffnen Sie Kinfolio auf dem Computer, auf dem die Bibliothek liegt, oder führen Sie dort diesen Befehl aus:',
  'key.keep':
    'Bewahren Sie ihn außer Haus und getrennt vom Backup auf. Er ist auf allen Geräten des Haushalts gleich.',
  'key.paper':
    'Wiederherstellungsschlüssel für Kinfolio. Um alles aus dem Backup des Haushalts wiederherzustellen, wählen Sie auf einem neuen Gerät „Alles aus dem Backup wiederherstellen“.',
  'key.qr': 'Der Wiederherstellungsschlüssel als QR-Code',
  'key.print': 'Drucken …',
  'key.save': 'In Datei speichern …',
  'key.save.title': 'Wiederherstellungsschlüssel speichern',
  'key.file': 'Kinfolio Wiederherstellungsschlüssel',
  'key.saved': 'Gespeichert als {file}. Bringen Sie die Datei an einen sicheren Ort.',
  'key.save.failed': 'Der Schlüssel wurde nicht gespeichert: {reason}',
  'restore.ask': 'Alle Geräte verloren?',
  'restore.door': 'Alles aus dem Backup wiederherstellen',
  'restore.door.lead':
    'Wenn alle Geräte verloren sind, oder um das Backup auf einem Ersatz-PC auszuprobieren. Sie brauchen den Wiederherstellungsschlüssel.',
  'restore.key.how': 'Alle 72 Zeichen, wie gedruckt oder gespeichert.',
  'restore.key.file': 'Aus einer Datei …',
  'restore.use': 'Wofür ist dieser PC?',
  'restore.use.family': 'Er wird der PC der Familie',
  'restore.use.family.hint': 'Er ersetzt die verlorenen Geräte und führt das Backup weiter.',
  'restore.use.spare': 'Er zeigt das Backup nur an',
  'restore.use.spare.hint':
    'Für einen Ersatz-PC. Sie sehen Ihre Fotos, können aber nichts ändern, und das Backup bleibt, wie es ist.',
  'restore.go': 'Alles wiederherstellen',
  'restore.going': 'Wird wiederhergestellt',
  'restore.opening': 'Backup wird geöffnet …',
  'restore.blocks': {
    one: 'Änderungsverlauf wird gelesen: {count} Schritt',
    other: 'Änderungsverlauf wird gelesen: {count} Schritte',
  },
  'restore.stop': 'Abbrechen',
  'restore.stopping': 'Wird abgebrochen …',
  'restore.wrong.beginning':
    'Das ist kein Wiederherstellungsschlüssel. Ein solcher Schlüssel beginnt mit kinfolio-key1.',
  'restore.wrong.file':
    'Diese Datei ist zu groß für einen Wiederherstellungsschlüssel. Wählen Sie eine andere.',
  'restore.wrong.bad_key':
    'Dieser Schlüssel enthält einen Tippfehler oder ist unvollständig. Vergleichen Sie ihn Zeichen für Zeichen.',
  'restore.wrong.wrong_key':
    'Das ist der Schlüssel eines anderen Haushalts. Prüfen Sie, ob Schlüssel und Adresse zusammengehören.',
  'restore.wrong.no_ledger': 'An dieser Adresse liegt kein Backup von Kinfolio. Prüfen Sie die Adresse.',
  'restore.wrong.restoring_stopped':
    'Abgebrochen. Es wurde nichts wiederhergestellt; Sie können jederzeit neu beginnen.',
  'restore.wrong.disk_full':
    'Der Speicher dieses Geräts ist voll. Schaffen Sie Platz, und beginnen Sie noch einmal.',
  'restore.failed': 'Es wurde nichts wiederhergestellt: {reason}',
  'restored.title': '{household} ist wieder da',
  'restored.lead':
    'Tags, Alben, Beschreibungen und alle Änderungen sind wieder da. Die Originale werden noch geladen, zuerst die der Fotos, die Sie ansehen.',
  'restored.lead.partly':
    'Nicht alles ließ sich wiederherstellen. Der Rest ist wieder da, und seine Originale werden noch geladen.',
  'restored.left.out':
    'Ein Teil des Backups ist beschädigt oder fehlt, deshalb können auch Fotos oder Änderungen fehlen. Bewahren Sie das Backup und alte Geräte auf, die Sie noch haben. Vielleicht sind sie auf einer anderen Backup-Festplatte.',
  'restored.unrecorded': {
    one: '{count} Foto ist ohne Namen und Alben zurückgekommen. Es liegt auf der Seite „Verborgen“, weil es vorher verborgen gewesen sein könnte.',
    other:
      '{count} Fotos sind ohne Namen und Alben zurückgekommen. Sie liegen auf der Seite „Verborgen“, weil sie vorher verborgen gewesen sein könnten.',
  },
  'restored.paused':
    'Links und Handys sind abgeschaltet, bis Sie geprüft haben, was verborgen sein muss. Schalten Sie sie dann auf der Seite „Haushalt“ wieder ein.',
  'restored.waiting':
    'Einige Änderungen von einem anderen PC warten auf der Seite „Haushalt“ auf Ihre Entscheidung.',
  'restored.as.of':
    'Die letzte Änderung in diesem Backup ist vom {date}. Spätere Änderungen fehlen. Falls Sie eine weitere Backup-Festplatte haben, ist sie vielleicht aktueller.',
  'restored.others':
    'Mehrere PCs haben dieses Backup getrennt voneinander verwendet. Auch die Fotos und Änderungen der anderen sind dabei.',
  'restored.without':
    'Nicht im Backup sind {things}. Falls Sie etwas davon verwendet haben, richten Sie es neu ein.',
  'restored.without.password': 'Ihr Passwort',
  'restored.without.certificate': 'das Zertifikat für Handys und Browser',
  'restored.without.webhooks': 'Webhooks',
  'restored.without.watched_folders': 'überwachte Ordner, deren Fotos kopiert werden',
  'restored.note':
    'Sobald Sie hier etwas ändern, ist dieses Gerät das einzige im Haushalt, und die alten Geräte werden entfernt. Falls eines der alten Geräte noch funktioniert, ändern Sie hier nichts, sondern treten Sie dessen Haushalt bei.',
  'restored.open': 'Bibliothek öffnen',
  'recover.open.copied': 'Mit dieser Bibliothek weitermachen …',
  'recover.open': 'Sind die anderen Geräte für immer verloren?',
  'recover.title': 'Ohne die verlorenen Geräte weitermachen?',
  'recover.title.copied': 'Mit dieser Bibliothek weitermachen?',
  'recover.go.copied': 'Hier weitermachen',
  'recover.means.copied':
    'Was Sie ab jetzt ändern, gilt für den Haushalt. Änderungen aus einer anderen Kopie des Ordners sind nur dabei, wenn sie gesichert wurden.',
  'recover.means.copied.one':
    'Machen Sie nur mit einer Kopie weiter. Machen Sie mit zweien weiter, müssen Sie sich später für eine entscheiden.',
  'recover.lead.copied':
    'Der Ordner dieser Bibliothek wurde kopiert, verschoben oder aus einem Backup zurückgespielt. Wenn es den ursprünglichen Ordner nicht mehr gibt, können Sie hier weitermachen.',
  'recover.lead':
    'Eine Änderung ist endgültig, sobald {needed} der {voters} Geräte, die Änderungen bestätigen, sie haben. Davon sind zu wenige übrig. Wenn Sie eines der fehlenden Geräte noch einschalten können, tun Sie lieber das. Mehr ist dann nicht nötig.',
  'recover.missed': 'Fehlende Geräte',
  'recover.missed.pending': {
    one: '{count} Änderung nicht synchronisiert',
    other: '{count} Änderungen nicht synchronisiert',
  },
  'recover.means': 'So geht es weiter',
  'recover.means.first':
    'Dieses Gerät bestätigt Änderungen allein, bis die übrigen Geräte auf dem neuesten Stand sind. Ihre Fotos und alle bisher gespeicherten Änderungen bleiben, wie sie sind.',
  'recover.means.edits':
    'Änderungen, die es nur auf den verlorenen Geräten gibt, fehlen. Taucht eines dieser Geräte wieder auf, holt es auf, und seine Änderungen kommen zurück.',
  'recover.means.tips':
    'Ein verlorenes Gerät, das irgendwo noch läuft, behält seinen alten Stand, bis es sich mit diesem verbindet.',
  'recover.means.stolen':
    'Das sperrt keinen Dieb aus. Wurde ein Gerät gestohlen, entfernen Sie es zuerst, und kreuzen Sie „Es wurde gestohlen“ an.',
  'recover.means.rivals':
    'Tun Sie das nur auf einem Gerät. Tun Sie es auf zweien, die einander nicht erreichen, müssen Sie sich später für eines entscheiden.',
  'recover.type': 'Geben Sie zur Bestätigung den Namen des Haushalts ein: {household}',
  'recover.go': 'Ohne sie weitermachen',
  'recover.going': 'Einen Moment …',
  'recover.done': 'Der Haushalt macht ohne die verlorenen Geräte weiter.',
  'recover.failed': 'Es wurde nichts geändert: {reason}',
  'bucket.key': 'Ich habe den Wiederherstellungsschlüssel gesichert',
  'bucket.key.hint': 'Wenn alle Ihre Geräte verloren sind, öffnet nur dieser Schlüssel das Backup.',
  'bucket.key.save': 'Wiederherstellungsschlüssel sichern …',
  'bucket.stands.away': 'Nicht angeschlossen',
};

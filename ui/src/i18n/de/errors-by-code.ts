/** What went wrong by its code, in German, where the library says it in English only. */
export const errorsByCode: Partial<Record<string, string>> = {
  already_exists:
    'In diesem Ordner liegt schon eine Bibliothek. Öffnen Sie diese, oder wählen Sie einen anderen Ordner.',
  backup_disk:
    'Im Backup-Ordner liegt nicht das Backup dieses Haushalts. Schließen Sie die Backup-Festplatte an.',
  bad_address: 'Diese Adresse ist nicht möglich. Sie sieht so aus: https://192.168.1.5:8787.',
  bad_change:
    'Eine dieser Angaben ist nicht möglich. Sie ist zu lang oder passt nicht zu ihrem Feld. Korrigieren Sie sie.',
  bad_label:
    'Dieser Name ist nicht möglich. Verwenden Sie höchstens 200 Zeichen, und geben Sie zwischen den Schrägstrichen eines Tags einen Namen ein.',
  bad_name:
    'Dieser Name ist nicht möglich. Geben Sie mindestens einen Buchstaben, höchstens 100 Zeichen und keine unsichtbaren Zeichen ein.',
  bad_password: 'Ein Passwort braucht 8 bis 200 Zeichen. Wählen Sie ein anderes.',
  bad_path: 'Das ist kein vollständiger Pfad. Geben Sie den ganzen Pfad ein, zum Beispiel /home/anna/fotos.',
  bad_public_address: 'Diese Adresse ist nicht möglich. Sie sieht so aus: https://fotos.example.org.',
  bad_setting:
    'Diese Angabe ist nicht möglich. Der Name eines Feldes besteht aus 1 bis 40 Buchstaben, Ziffern, - und _. Ein Zeitraum sieht so aus: 30d. Die Adresse eines Backups sieht so aus: s3://bucket/prefix, az://container/prefix oder /pfad/zum/ordner.',
  bad_credentials:
    'Die Zugangsdaten sind unvollständig oder ungültig. Kopieren Sie Server, Region, Konto und Schlüssel noch einmal von Ihrem Anbieter.',
  bad_settings:
    'Die Datei library.toml im Ordner der Bibliothek enthält einen Fehler. Korrigieren Sie ihn, und starten Sie Kinfolio neu.',
  bad_street_map:
    'Diese Straßenkarte ist beschädigt oder keine .pmtiles-Datei mit Vektorkacheln. Laden Sie sie neu herunter, oder wählen Sie eine andere.',
  bad_street_server:
    'Das ist keine gültige Adresse eines Kartenservers. Sie sieht so aus: https://tiles.openfreemap.org/planet.',
  bad_template:
    'Diese Vorlage für die Dateinamen ist nicht gültig. Möglich sind {yyyy}, {mm}, {dd}, {name}, {stem}, {ext}, {id}, {album} und {folder}, zum Beispiel {yyyy}/{name}.',
  bad_token_name: 'Ein Token braucht einen Namen aus 1 bis 60 Zeichen. Wählen Sie einen anderen.',
  bucket:
    'Das Backup funktioniert gerade nicht. Kinfolio versucht es weiter. Änderungen bestätigen kann nur ein Backup bei Azure oder S3.',
  bucket_address:
    'Das ist keine gültige Adresse für ein Backup. Sie sieht so aus: s3://bucket/prefix, az://container/prefix oder /pfad/zum/ordner.',
  bucket_archived:
    'Diese Datei ist im Backup archiviert und nicht lesbar. Stellen Sie sie bei Ihrem Anbieter wieder her, und schalten Sie dort die Regel ab, die Dateien archiviert.',
  bucket_cap:
    'Ihr Konto beim Anbieter des Backups hat eine Obergrenze erreicht. Erhöhen Sie sie dort. Eine Grenze pro Tag endet auch von selbst.',
  bucket_checksum:
    'Das Backup hat eine Objektsperre und verlangt Prüfsummen. Setzen Sie die Umgebungsvariable AWS_CHECKSUM_ALGORITHM=sha256, und starten Sie Kinfolio neu.',
  bucket_clock:
    'Das Backup lehnt dieses Gerät ab, weil seine Uhr falsch geht. Stellen Sie Uhrzeit und Zeitzone richtig ein.',
  bucket_credentials:
    'Der Backup-Speicher lehnt die Zugangsdaten ab. Geben Sie sie unter Haushalt → Backup neu ein.',
  bucket_delete_denied:
    'Dieses Gerät darf im Backup nichts löschen. Endgültig gelöschte Fotos bleiben deshalb dort. Erlauben Sie das Löschen bei Ihrem Anbieter.',
  bucket_encrypted:
    'Das Backup soll unverschlüsselt sein, enthält aber schon verschlüsselte Daten. Wählen Sie einen neuen, leeren Speicherort, oder lassen Sie es verschlüsselt.',
  bucket_plain:
    'Das Backup soll verschlüsselt sein, enthält aber schon unverschlüsselte Daten. Deshalb wird dort nichts mehr gesichert. Wählen Sie einen neuen, leeren Speicherort, oder lassen Sie es unverschlüsselt.',
  bucket_keeps_files:
    'Im Backup lässt sich nichts löschen. Endgültig gelöschte Fotos bleiben deshalb dort. Prüfen Sie bei Ihrem Anbieter die Berechtigungen und die Objektsperre.',
  bucket_token_expires:
    'Das SAS-Token für das Backup läuft ab. Erstellen Sie ein neues, und geben Sie es unter Haushalt → Backup ein.',
  originals_archived:
    'Ihr Anbieter hat Originale im Backup archiviert, sodass sie nicht lesbar sind. Holen Sie sie dort in eine normale Speicherklasse zurück, und schalten Sie die Regel ab, die sie archiviert.',
  two_ledgers:
    'Ein anderer PC verwendet dieses Backup getrennt von diesem. Auf der Seite „Haushalt“ steht, wie Sie beide zusammenführen.',
  bucket_locked:
    'Eine Objektsperre verhindert, dass im Backup Dateien gelöscht oder ersetzt werden. Warten Sie, bis sie endet, oder heben Sie sie auf.',
  bucket_missing:
    'Diesen Speicherort für das Backup gibt es nicht. Prüfen Sie die Adresse, oder legen Sie ihn an.',
  bucket_no_credentials:
    'Dieses Gerät hat keine Zugangsdaten für das Backup. Geben Sie sie unter Haushalt → Backup ein.',
  bucket_region:
    'Das Backup liegt in einer anderen Region. Geben Sie die Zugangsdaten unter Haushalt → Backup mit dieser Region ein.',
  bucket_role:
    'Das Backup ist kein Gerät. Sie können nur festlegen, ob es Änderungen bestätigt, oder es entfernen.',
  bucket_unreachable: 'Das Backup antwortet nicht. Prüfen Sie die Verbindung.',
  bucket_votes:
    'Dieses Backup bestätigt Änderungen. Beenden Sie das zuerst, und geben Sie dann die neue Adresse ein.',
  closing: 'Kinfolio wird gerade beendet. Starten Sie es neu, und versuchen Sie es noch einmal.',
  conflict_unknown:
    'Diese Einstellung wurde schon entschieden. Sehen Sie sich die Einstellungen des Haushalts noch einmal an.',
  device_removed:
    'Dieses Gerät wurde aus dem Haushalt entfernt. Sie können hier nichts mehr ändern. Ihre Fotos liegen weiter in seinem Ordner.',
  device_superseded:
    'Eine Kopie dieses Geräts läuft anderswo, oder sein Ordner wurde aus einem Backup zurückgespielt. Sie können hier nichts ändern. Beenden Sie eine der beiden Kopien, und starten Sie die andere neu.',
  limit_too_low: 'Die Upload-Grenze muss mindestens 0,1 Mbit/s betragen. Wählen Sie eine höhere.',
  bad_device_address:
    'Das ist keine Adresse eines Geräts. Schreiben Sie sie wie 192.168.1.7 oder 192.168.1.7:8788.',
  device_unknown: 'Dieses Gerät gehört nicht mehr zum Haushalt. Wählen Sie ein anderes.',
  disk_full:
    'Auf dem Datenträger ist kein Platz mehr. Es ist nichts verloren. Schaffen Sie Platz, und sehen Sie nach, ob die letzte Änderung angekommen ist, bevor Sie sie wiederholen.',
  empty_change: 'Es gibt nichts zu ändern. Ändern Sie zuerst mindestens eine Angabe.',
  empty_file: 'Diese Datei ist leer. Wählen Sie eine andere.',
  export_folder: 'In diesen Ordner kann nicht exportiert werden. Wählen Sie einen anderen.',
  export_unknown: 'Diesen Export gibt es nicht mehr. Starten Sie ihn noch einmal.',
  ffmpeg_failed:
    'ffmpeg konnte dieses Video nicht umwandeln. Installieren Sie eine aktuelle Version von ffmpeg, oder speichern Sie das Original, und öffnen Sie es mit einem anderen Programm.',
  ffmpeg_missing:
    'Dieser Videotyp wird erst nach einer Umwandlung abgespielt, und dafür fehlt ffmpeg. Installieren Sie ffmpeg auf diesem Gerät, und spielen Sie das Video noch einmal ab.',
  ffmpeg_stalled:
    'ffmpeg kam nicht voran und wurde beendet. Installieren Sie eine aktuelle Version von ffmpeg, und spielen Sie das Video noch einmal ab.',
  insufficient_scope:
    'Dafür fehlt Ihnen die Berechtigung. Melden Sie sich mit dem Zugangscode an, oder nutzen Sie die App.',
  link_unknown: 'Diesen Link gibt es nicht mehr. Öffnen Sie die Liste der Links neu.',
  no_public_address:
    'Kein Gerät ist aus dem Internet erreichbar. Senden Sie die Fotos als Dateien, oder geben Sie die öffentliche Adresse an.',
  nothing_to_redo: 'Es gibt nichts zu wiederholen.',
  tls_required:
    'Passwörter und Tokens brauchen eine verschlüsselte Verbindung. Öffnen Sie dieselbe Adresse mit https://.',
  token_name_taken:
    'Es gibt schon ein Token mit diesem Namen. Widerrufen Sie es, oder wählen Sie einen anderen Namen.',
  token_unknown: 'Dieses Token gibt es nicht mehr. Laden Sie die Seite neu.',
  too_many_attempts:
    'Es wurden zu viele falsche Passwörter eingegeben. Warten Sie etwas, und versuchen Sie es dann noch einmal.',
  video_damaged:
    'Dieses Video ist unvollständig oder beschädigt und lässt sich nicht abspielen. Kopieren Sie es noch einmal von der Kamera oder vom Telefon, und importieren Sie die neue Kopie.',
  cloud_folder:
    'Diesen Ordner gleicht OneDrive, iCloud oder ein ähnliches Programm ab, was eine Bibliothek beschädigen würde. Wählen Sie einen Ordner außerhalb davon.',
  path_unresolved:
    'Das System kann diesen Pfad nicht auflösen. Wählen Sie einen kürzeren oder ein anderes Laufwerk.',
  file_system:
    'Dieses Laufwerk ist mit exFAT oder ähnlich formatiert und eignet sich nicht für eine Bibliothek. Wählen Sie ein anderes. Als Backup können Sie es verwenden.',
  field_alike: 'Es gibt schon ein Feld mit einem fast gleichen Namen. Wählen Sie einen anderen.',
  field_unknown: 'Dieses Feld gibt es nicht mehr. Legen Sie es in den Einstellungen wieder an.',
  foreign_origin: 'Diese Seite darf hier nichts ändern. Öffnen Sie Kinfolio unter seiner eigenen Adresse.',
  // This code has many causes, which only the library's own text tells apart.
  import_failed:
    'Der Import ist unvollständig. Behalten Sie die Quelle, und importieren Sie sie noch einmal. Technische Angabe: {detail}',
  import_unknown: 'Diesen Import gibt es nicht mehr. Starten Sie ihn noch einmal.',
  in_use: 'Diese Bibliothek ist schon in einem anderen Programm geöffnet. Beenden Sie es zuerst.',
  internal:
    'In Kinfolio ist ein Fehler aufgetreten. Versuchen Sie es noch einmal. Einzelheiten stehen in der Protokolldatei der Bibliothek.',
  invitation_unknown: 'Diese Einladung gibt es nicht mehr. Erstellen Sie eine neue.',
  invitation_used:
    'Mit dieser Einladung ist schon ein Gerät beigetreten. Erstellen Sie für ein weiteres Gerät eine neue.',
  label_unknown:
    'Diesen Tag, dieses Album oder diese Person gibt es nicht mehr. Wählen Sie einen anderen Namen.',
  last_copy:
    'Von einem dieser Fotos gibt es keine andere geprüfte Kopie. Sichern Sie es zuerst auf einem anderen Gerät oder im Backup.',
  last_voter:
    'Dieses Gerät ist das einzige, das Änderungen bestätigt. Wählen Sie zuerst bei einem anderen „Auf dieses Gerät warten“.',
  local_only:
    'Ordner können Sie nur auf dem Computer importieren, auf dem die Bibliothek liegt. Laden Sie hier stattdessen die Dateien hoch.',
  members_change: 'Gerade wird ein anderes Gerät hinzugefügt oder geändert. Versuchen Sie es noch einmal.',
  name_taken: 'Ein anderes Gerät des Haushalts heißt schon so. Wählen Sie einen anderen Namen.',
  no_bucket: 'Der Haushalt hat kein Backup. Richten Sie zuerst eines ein.',
  no_preview: 'Von dieser Datei gibt es keine Vorschau. Öffnen Sie das Original.',
  no_quorum:
    'Zu wenige Geräte des Haushalts sind online. Schalten Sie ein weiteres ein, und versuchen Sie es noch einmal.',
  nobody_asks:
    'Das Gerät wartet nicht mehr. Lassen Sie es noch einmal beitreten, falls nötig mit einer neuen Einladung.',
  not_a_library: 'In diesem Ordner liegt keine Bibliothek von Kinfolio. Wählen Sie einen anderen.',
  not_empty: 'Dieser Ordner ist nicht leer. Wählen Sie einen leeren oder neuen Ordner.',
  not_found: 'Das gibt es nicht oder nicht mehr. Laden Sie die Seite neu.',
  not_in_trash:
    'Eines dieser Fotos ist nicht mehr im Papierkorb. Legen Sie es wieder hinein, wenn Sie es endgültig löschen möchten.',
  not_listening: 'Dieses Gerät ist gerade nicht mit den anderen verbunden. Starten Sie Kinfolio neu.',
  not_restorable:
    'Das Backup würde die Fotos und Änderungen dieses PCs nicht zurückbringen. Auf der Seite „Haushalt“ steht, was zu tun ist.',
  not_this_machine:
    'Das geht nur auf dem Computer, auf dem diese Bibliothek liegt. Öffnen Sie Kinfolio dort.',
  nothing_to_import:
    'Dort gibt es nichts zu importieren. Wählen Sie mindestens eine Datei oder einen Ordner.',
  edit_withheld: 'Diese Änderung dürfen Sie nicht lesen. Fragen Sie auf dem PC der Bibliothek danach.',
  hidden_locked: 'Die verborgenen Fotos sind wieder gesperrt. Öffnen Sie die Seite „Verborgen“ noch einmal.',
  too_many_files:
    'Ein Browser kann nicht so viele Dateien auf einmal senden, daher wurde nichts importiert. Ziehen Sie weniger Ordner hierher, oder importieren Sie sie in der App auf einem PC.',
  lists_too_large:
    'Die Listen dieses Exports sind für einen Browser zu groß, deshalb wurde nichts importiert. Ziehen Sie seine ZIP-Dateien hierher, oder importieren Sie ihn in der App an einem PC.',
  may_have_hidden_photos:
    'Diese Datei kann verborgene Fotos enthalten oder beschreiben und ist deshalb gesperrt. Speichern Sie sie auf der Seite „Verborgen“ unter „Andere Dateien“.',
  of_hidden_photos:
    'Diese Änderung betrifft verborgene Fotos. Öffnen Sie an einem PC die Seite „Verborgen“, und versuchen Sie es dort.',
  nothing_to_undo:
    'Es gibt nichts, was Sie rückgängig machen könnten. Auf diesem Gerät wurde noch nichts geändert, oder alles ist schon rückgängig gemacht.',
  of_other_account:
    'Ihr Benutzerkonto darf den Ordner der Bibliothek nicht öffnen. Melden Sie sich mit dem Konto an, dem er gehört.',
  open_to_others:
    'Andere Benutzer dieses Computers können diesen Ordner öffnen, und das lässt sich nicht ändern. Wählen Sie einen Ordner, der nur Ihnen gehört.',
  in_place_away: 'Das Original liegt in einem Ihrer eigenen Ordner. Schließen Sie dessen Festplatte an.',
  in_place_gone:
    'Die Datei in Ihrem eigenen Ordner wurde geändert oder gelöscht, und es gibt keine Kopie davon. Legen Sie sie zurück, wenn Sie können.',
  in_place_missing:
    'Das Original lag in einem Ordner, den Kinfolio nicht findet. Die Seite „Haushalt“ fragt, wo er jetzt ist.',
  in_place_inside_library:
    'Im Ordner der Bibliothek liegen Fotos, die Sie dort gelassen haben. Importieren Sie sie noch einmal als Kopien.',
  inside_library: 'Dieser Ordner liegt in der Bibliothek. Wählen Sie einen Ordner außerhalb davon.',
  library_folder_missing: 'Der Ordner der Bibliothek ist nicht da. Schließen Sie seine Festplatte an.',
  no_room_for_library:
    'Dort ist nicht genug Platz für die Bibliothek. Schaffen Sie Platz, oder wählen Sie eine andere Festplatte.',
  original_damaged:
    'Das Original ist beschädigt, und keine andere Kopie ist erreichbar. Schalten Sie Ihre anderen Geräte ein, oder importieren Sie die Datei noch einmal.',
  original_missing:
    'Das Original fehlt, und keine andere Kopie ist erreichbar. Importieren Sie die Datei noch einmal, falls Sie sie noch haben.',
  original_unreachable: 'Kein Gerät, das online ist, hat das Original. Schalten Sie Ihre anderen Geräte ein.',
  other_bucket_votes:
    'Dieses Gerät verwendet ein anderes Backup als das, das im Haushalt Änderungen bestätigt. Stellen Sie hier dasselbe Backup ein.',
  other_check_words: 'Das Gerät zeigt andere Wörter. Vergleichen Sie sie noch einmal.',
  other_household: 'Das ist nicht der Name dieses Haushalts. Geben Sie ihn genau so ein, wie er hier steht.',
  outdated_devices:
    'Auf einem anderen Gerät läuft eine ältere Version von Kinfolio, oder es war seit seinem Update nicht online. Aktualisieren und starten Sie jenes Gerät, und versuchen Sie es noch einmal.',
  photo_unknown: 'Dieses Foto gibt es nicht mehr. Suchen Sie es noch einmal.',
  purged:
    'Dieses Foto wurde endgültig gelöscht. Importieren Sie die Datei noch einmal, falls Sie sie noch haben.',
  quorum:
    'Es sind genug Geräte online, deshalb gibt es nichts wiederherzustellen. Entfernen Sie die Geräte, die Sie nicht mehr haben.',
  read_only:
    'Dieser PC zeigt das Backup nur an, deshalb lässt sich hier nichts ändern. Ändern Sie es auf dem PC der Familie.',
  recovering: 'Das läuft schon. Warten Sie einige Sekunden.',
  restore_unfinished:
    'In diesem Ordner wurde eine Wiederherstellung unterbrochen. Setzen Sie sie fort, oder wählen Sie einen anderen Ordner.',
  restored_elsewhere:
    'Dieser Haushalt wurde auf einem anderen Gerät wiederhergestellt und wird dort weitergeführt. Treten Sie ihm mit einer Einladung von dort bei.',
  place_unknown: 'Diesen Ort gibt es nicht mehr. Benennen Sie ihn noch einmal.',
  place_taken: 'Einen Ort mit diesem Namen gibt es schon. Wählen Sie einen anderen Namen.',
  search_unknown: 'Diese gespeicherte Suche gibt es nicht mehr. Speichern Sie sie noch einmal.',
  token_needed_again: 'Geben Sie dafür den Zugangscode noch einmal ein.',
  token_too_short: 'Der Zugangscode ist zu kurz. Verwenden Sie mindestens 16 Zeichen.',
  no_late_changes: 'In der Sicherung warten keine Änderungen dieses Geräts mehr.',
  proposals_changed:
    'Es wurde nichts geändert, weil die Vorschläge nicht mehr dieselben sind. Sehen Sie sie noch einmal an.',
  partly_changed:
    'Nur ein Teil der Fotos wurde geändert. Wiederholen Sie die Änderung, oder machen Sie sie rückgängig.',
  too_many: 'Diese Liste ist voll. Entfernen Sie zuerst einen Eintrag.',
  too_many_invitations: 'Es gibt zu viele offene Einladungen. Warten Sie, bis einige abgelaufen sind.',
  too_many_photos: 'Das sind zu viele Fotos auf einmal. Wählen Sie weniger aus.',
  unauthorized: 'Sie sind nicht mehr angemeldet. Melden Sie sich noch einmal an.',
  upload_broken: 'Die Übertragung wurde unterbrochen. Versuchen Sie es noch einmal.',
  upload_too_large:
    'Diese Datei ist zu groß. Wählen Sie eine kleinere, oder erhöhen Sie in der Datei library.toml den Wert upload_bytes_max.',
  video_has_place:
    'Dieses Video enthält seinen Aufnahmeort. Teilen Sie es mit Aufnahmeort, oder lassen Sie es weg.',
  video_not_copied:
    'Von diesem Video lässt sich keine Kopie erstellen. Exportieren Sie das Original. Es kann den Aufnahmeort enthalten.',
  access_ended: 'Ihr Zugang endete während des Downloads. Fragen Sie die Person, die die Fotos geteilt hat.',
  copy_needs_ffmpeg:
    'Dieses Video kann seinen Aufnahmeort enthalten, und zum Entfernen fehlt ffmpeg. Installieren Sie ffmpeg, oder exportieren Sie das Original.',
  copy_first_frame:
    'Die Kopie enthält nur das erste Bild oder die erste Seite. Verwenden Sie für die übrigen das Original.',
  other_version:
    'Es wurde eine andere Fassung exportiert, weil die gezeigte nicht lesbar ist. Schließen Sie ihre Festplatte an oder starten Sie ihren PC, und exportieren Sie noch einmal.',
  version_gone: 'Kein Gerät und kein Backup hat diese Fassung. Wählen Sie eine andere.',
  one_picture: 'Dieses Foto hat keine Fassung mit einem anderen Bild.',
  no_damage: 'In diesem Ordner sind keine beschädigten Dateien mehr gemeldet.',
  copy_hidden: 'Dieses Foto ist verborgen. Löschen Sie die Kopie, wenn andere es nicht sehen sollen.',
  copy_uncropped:
    'Diese Datei gehört zu einem zugeschnittenen Foto und zeigt es ganz. Löschen Sie sie, bevor Sie den Ordner weitergeben.',
  sidecar_left:
    'Die XMP-Datei wurde geändert oder stammt von einem anderen Programm und bleibt erhalten. Löschen Sie sie, um eine neue zu bekommen.',
  copy_renamed:
    'Der Ordner enthält unter diesem Namen das Original, eine geänderte Kopie oder eine andere Datei. Diese bleibt erhalten. Suchen Sie die Kopie unter demselben Namen mit einer Nummer.',
  copy_smaller:
    'Die Kopie dieser RAW-Datei ist nur so groß wie das JPEG darin. Exportieren Sie das Original, wenn Sie mehr Pixel brauchen.',
  exif_not_updated:
    'Das korrigierte Datum, der Ort oder die Beschreibung steht nur in der XMP-Datei daneben. Verwenden Sie für andere Personen „Teilen“.',
  time_not_set:
    'Der Datenträger kann einer Datei dieses Datum nicht geben. Verwenden Sie einen anderen, um nach der Dateizeit zu sortieren.',
  too_large_for_disk:
    'Diese Datei ist zu groß für den Datenträger: FAT erlaubt höchstens 4 GB. Verwenden Sie einen mit exFAT oder NTFS.',
  unknown_content:
    'Diese Datei ist kein Foto und kein Video und kann einen Ort oder Namen enthalten. Exportieren Sie bei Bedarf das Original.',
  voters_away:
    'Zu viele der Geräte, die Änderungen bestätigen, sind offline. Schalten Sie zuerst ein weiteres ein.',
  bad_key: 'Das ist kein gültiger Wiederherstellungsschlüssel. Vergleichen Sie ihn mit dem Original.',
  key_needs_update:
    'Der Schlüssel lässt sich erst ersetzen, wenn alle Geräte aktuell sind. Aktualisieren und starten Sie Kinfolio dort.',
  key_not_replaced: 'Das gestohlene Gerät hat noch den Wiederherstellungsschlüssel. Ersetzen Sie ihn zuerst.',
  key_replaced:
    'Der Wiederherstellungsschlüssel wurde ersetzt. Verwenden Sie den neuen. Ein Gerät bekommt ihn, sobald es ein anderes erreicht.',
  key_too_long:
    'Der Wiederherstellungsschlüssel wurde zu oft ersetzt. Exportieren Sie die Fotos, und importieren Sie sie in einen neuen Haushalt.',
  not_another_device:
    'Nur ein anderes Gerät lässt sich als gestohlen entfernen. Tun Sie das auf einem Gerät, das Sie noch haben.',
  other_next_key:
    'Dieser Schlüssel gilt nicht, weil sich die Geräte oder der Schlüssel des Haushalts inzwischen geändert haben. Beginnen Sie von vorn, und speichern Sie den Schlüssel, der dann erscheint.',
  still_removing: 'Das gestohlene Gerät ist noch nicht entfernt. Schalten Sie die anderen Geräte ein.',
  street_server_unreachable: 'Der Kartenserver antwortet nicht. Prüfen Sie die Verbindung zum Internet.',
  street_server_unusable:
    'Der Kartenserver sendet keine brauchbare Karte. Prüfen Sie seine Adresse in den Einstellungen.',
  streets_not_agreed:
    'Straßen vom Kartenserver sind ausgeschaltet. Schalten Sie sie in den Einstellungen ein.',
  wrong_key:
    'Das Backup ist mit einem anderen Wiederherstellungsschlüssel verschlüsselt. Prüfen Sie Schlüssel und Adresse.',
  phones_off: 'Dieser Haushalt erlaubt keine Handys. Schalten Sie das in den Einstellungen ein.',
  encrypted_backup:
    'Diese Datei gehört zu einem verschlüsselten Backup von Kinfolio. Stellen Sie es mit seinem Wiederherstellungsschlüssel wieder her.',
  folder_unknown: 'Kinfolio kennt diesen Ordner nicht mehr. Laden Sie die Seite neu.',
  too_few_files:
    'Dieser Ordner enthält weniger als die Hälfte der fehlenden Dateien. Wählen Sie einen anderen.',
  folder_not_empty:
    'Dort gibt es schon einen Ordner mit diesem Namen, und er ist nicht leer. Wählen Sie einen anderen Ort.',
  no_room: 'Auf dieser Festplatte ist nicht genug Platz für die Fotos. Wählen Sie eine größere.',
  nothing_to_get: 'Es fehlt keine Datei, die das Backup oder ein anderes Gerät hat.',
  not_a_folder: 'Das ist kein Ordner außerhalb der Bibliothek. Wählen Sie einen anderen.',
  not_watched: 'Dieser Ordner wird nicht überwacht. Laden Sie die Seite neu.',
  bad_birthday:
    'Dieses Geburtsdatum ist nicht möglich. Geben Sie einen Tag ein, der nicht in der Zukunft liegt.',
  bad_decision: 'Das ist mit diesen Gesichtern nicht möglich. Prüfen Sie die Auswahl und den Namen.',
  face_unknown: 'Dieses Gesicht gibt es nicht mehr. Wählen Sie es neu aus.',
  group_unknown: 'Diese Gruppe gibt es nicht mehr. Sie wurde inzwischen benannt oder zusammengeführt.',
  no_scene_model:
    'Für die Suche nach Beschreibung fehlt ein Modell. Sie bekommen es in den Einstellungen unter „Erkennung“.',
  not_compared:
    'Dieses Foto wurde noch nicht angesehen. Versuchen Sie es später, und prüfen Sie in den Einstellungen, ob Motive erkannt werden.',
  no_cloud:
    'Das Backup liegt in keiner Cloud, und für Links ist keine gewählt. Senden Sie die Fotos als Dateien, oder wählen Sie in den Einstellungen eine Cloud.',
  cloud_cannot_sign:
    'Mit den Zugangsdaten dieses PCs, etwa einem SAS-Token, lassen sich keine Links erstellen. Geben Sie den Schlüssel des Kontos ein.',
  cloud_key_temporary:
    'Die Zugangsdaten dieses PCs sind befristet, und der Link würde mit ihnen enden. Geben Sie einen dauerhaften Schlüssel ein.',
  cloud_without_tls:
    'Die Adresse der Cloud beginnt mit http://, und dort können Browser nichts entschlüsseln. Verwenden Sie https://.',
  cloud_clock:
    'Es wurde kein Link erstellt, weil die Uhr dieses PCs von der Cloud abweicht. Stellen Sie Datum, Uhrzeit und Zeitzone ein.',
  cloud_refuses_links:
    'Die Cloud lehnt signierte Adressen ab. Erlauben Sie sie bei Ihrem Anbieter, oder wählen Sie für Links einen anderen Bucket.',
  cloud_without_pages:
    'Bei diesem Anbieter können Browser keine Seiten aus einem Bucket öffnen. Wählen Sie für Links einen anderen Anbieter.',
  cloud_public:
    'Jeder kann diesen Bucket lesen, deshalb würde der Link nie enden. Stellen Sie den Bucket bei Ihrem Anbieter auf privat.',
  nothing_readable:
    'Keines der Fotos lässt sich gerade lesen. Schließen Sie die Festplatte an, oder starten Sie den PC, der sie hat.',
  only_large_videos: 'Diese Videos sind für einen Link zu groß. Senden Sie sie als Dateien.',
  link_revoked:
    'Der Link wurde widerrufen, bevor er fertig war. Erstellen Sie einen neuen, wenn Sie ihn brauchen.',
  other_cloud:
    'Die Dateien dieses Links liegen bei einem anderen Anbieter. Löschen Sie sie dort, oder warten Sie, bis der Link abläuft.',
  nothing_to_show:
    'Es gibt kein Foto zu zeigen, weil verborgene Fotos, der Papierkorb und andere Dateien nie geteilt werden. Wählen Sie andere Fotos.',
  too_many_to_show: 'Es lassen sich höchstens 10.000 Fotos auf einmal zeigen. Wählen Sie weniger.',
  tv_code_unknown:
    'Kein Fernseher zeigt diesen Code. Geben Sie die sechs Ziffern ein, die er jetzt zeigt, und prüfen Sie, ob er die Adresse dieses PCs geöffnet hat.',
  tv_ended: 'Dieser Fernseher zeigt nichts mehr. Laden Sie seine Seite neu, um einen neuen Code zu bekommen.',
  tv_busy: 'Zu viele Fernseher warten auf ihren Code. Versuchen Sie es in fünf Minuten noch einmal.',
};

//! Messages about files, for the receipt of an import, for copying from an Immich server, and for a *check*. A check
//! answers whether the files of a folder or card can be deleted (`check.rs`).

kinfolio_messages::messages! {
    PURGED = "import.purged", "its original was being purged: import it again";
    UNDRAWN = "import.undrawn", "it has no preview yet, because its file could not be read again: connect its disk, or import it again";
    CAPTION_DIFFERS = "import.caption_differs", "its caption stays as it is here; the file says: {told}";
    TITLE_DIFFERS = "import.title_differs", "its title was not changed; the file says: {told}";
    RATING_DIFFERS = "import.rating_differs", "its rating stays as it is here; the file says {told}";
    FAVORITE_DIFFERS = "import.favorite_differs", "it stays no favourite here; the file says that it is one";
    DATE_DIFFERS = "import.date_differs", "its date stays as it is here; the file says {told}";
    PLACE_DIFFERS = "import.place_differs", "its place stays as it is here; the file says {told}";
    FIELD_DIFFERS = "import.field_differs", "its field `{field}` stays as it is here; the file says {told}";
    GONE = "import.source_gone", "{path} is not there any more. What was imported is safe, and the rest waits: connect it again, or put it back, and the import goes on by itself";
    BACKUP_GONE = "import.backup_gone", "this device was restored from {backup}, and cannot add photos before it has checked there that no other device continues the household. Connect that backup, and the import goes on by itself. If it is permanently gone, run `kinfolio devices recover`";
    UNDEFINED_FIELDS = "import.undefined_fields", "the files hold values of fields that the household has not defined: {fields}. The values are kept, and show once you define these fields";
    NOT_DOWNLOADED = "import.not_downloaded", "it could not be downloaded ({error}): import again, which skips what is here";
    CLOCK = "import.clock_wrong", "the clock of this device says {day}: set it right. Photos without a date of their own may have got a wrong one, and nothing is lost";
    // The following messages are the reasons for the verdicts of a check.
    HAS_TWO_COPIES = "import.has_two_copies", "it has a second copy";
    SECOND_ON_DEVICE = "import.second_on_device", "its second copy is on {device}, which was last seen on {day}";
    SECOND_IN_BACKUP = "import.second_in_backup", "its second copy is in the backup, which was last seen on {day}";
    DEVICE_OVERDUE = "import.device_overdue", "a copy is on {device}, which was not seen since {day}: start Kinfolio there, and check again";
    BACKUP_OVERDUE = "import.backup_overdue", "a copy is in the backup, which was not seen since {day}: connect it, and check again";
    // A disk or cloud answers at the backup's address, but does not have the backup.
    BACKUP_LACKING = "import.backup_lacking", "the backup is not on the disk or in the cloud that is in its place: connect the right disk, or start a new backup there";
    NOT_IN_BACKUP = "import.not_in_backup", "its copy in the backup is missing or damaged: leave Kinfolio running until it is stored again, and check again";
    SAME_DISK = "import.same_disk", "its copy in the backup may be on the same disk as the other one: put the backup on another disk";
    EMPTY_UNCHECKED = "import.empty_unchecked", "it is empty (0 bytes): if it should be a photo, get it again from its camera or cloud and import it. Otherwise delete it, and check again";
    DENIED_UNCHECKED = "import.denied_unchecked", "your account may not read it: change its access rights, and check again";
    UNREADABLE_UNCHECKED = "import.unreadable_unchecked", "it cannot be read ({error}): connect its disk again or try another card reader, and check again";
    HAS_ONE_COPY = "import.has_one_copy", "the household has only one copy: connect the backup or start another PC";
    ONLY_IN_PLACE = "import.only_in_place", "it was left in its folder, and the household has no copy: set up a backup, or import it as a copy";
    HAS_ONE_COPY_BESIDES = "import.has_one_copy_besides", "it was left in its folder, and the household has only one copy besides: import it as a copy before you delete it";
    COPY_DAMAGED = "import.copy_damaged", "its copy in the library is missing or damaged: import it again";
    NOT_IN_LIBRARY = "import.not_in_library", "it is not in the library: import it";
    DETAILS_UNREAD = "import.details_unread", "a sidecar or another program's database has details about it that are not in the library: import it again, together with these";
    NO_FILES = "import.no_files", "this folder has no files: connect its disk, or check without it";
    IN_TRASH = "import.in_trash", "its photo is in the trash";
    REPLACED = "import.replaced", "it was tidied up as a copy, and the better photo is safe";
    // The next four messages are about copying from an Immich server.
    OF_PARTNER = "import.of_partner", "it belongs to another account: import it with the key of that account";
    NOT_PERMITTED = "import.not_permitted", "some details are missing, because the key lacks the permission {permission}: add it, and import again";
    NOT_COUNTED = "import.not_counted", "the server did not say how many photos it has: compare the numbers yourself, or give the key the permission asset.statistics";
    NOT_OFFERED = "import.not_offered", "photos in the trash and in the locked folder of Immich are not copied";
    ABOUT_FILE = "import.about_file", "{path}: {reason}";
}

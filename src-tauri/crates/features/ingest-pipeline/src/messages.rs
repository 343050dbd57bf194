//! Reasons why a file is not imported, or not as one would expect.

kinfolio_messages::messages! {
    EMPTY = "file.empty", "it is empty (0 bytes)";
    CHANGED = "file.changed", "it changed while it was being read; import it again when it is no longer written to";
    DENIED = "file.denied", "permission denied";
    MISSING = "file.missing", "it does not exist";
    UNREADABLE = "file.unreadable", "it cannot be read: {error}";
    PIPE = "file.is_pipe", "it is a named pipe, not a file";
    SOCKET = "file.is_socket", "it is a socket, not a file";
    DEVICE = "file.is_device", "it is a device, not a file";
    SPECIAL = "file.is_special", "it is something special, not a file";
    LINK_LOOP = "file.link_loop", "the link leads back to {path}, a loop";
    LINK_NOWHERE = "file.link_nowhere", "the link leads nowhere";
    ARCHIVE_CUT = "file.archive_cut", "the end of this archive is missing, so not all of its photos were imported: download it again";
    ARCHIVE_DAMAGED = "file.archive_damaged", "this archive is damaged ({error}), so nothing in it was imported: download it again";
    ARCHIVE_TOO_LARGE = "file.archive_too_large", "this archive unpacks to more than {max} times its size, so nothing in it was imported. If you trust it, unpack it and import the folder";
    ARCHIVE_TOO_MANY = "file.archive_too_many", "this archive has more than {max} files, so nothing in it was imported. If you trust it, unpack it and import the folder";
    ARCHIVE_TOO_DEEP = "file.archive_too_deep", "this archive has more than {max} levels of folders, so nothing in it was imported. If you trust it, unpack it and import the folder";
    ARCHIVE_LONG_NAME = "file.archive_long_name", "a name or header in this archive is too long, so nothing in it was imported. If you trust it, unpack it and import the folder";
    DATABASE_TOO_LARGE = "file.database_too_large", "reading this database takes too much time or memory, so albums, tags and people from it are missing: export the photos from its program with sidecars";
    PART_MISSING = "file.takeout_part_missing", "this part of the Takeout was not among the archives. If you have not imported it yet, import it next: its photos and their details are added then";
    DATABASE_UNREADABLE = "file.database_unreadable", "this database cannot be read ({error}), so albums, tags and people from it are missing. Close its program and import it again, or export the photos from there with sidecars";
    EXPORT_UNREADABLE = "file.export_unreadable", "not all details in this file of an export could be used ({error}): download the export again, and import it unchanged";
    EXPORT_TOO_LARGE = "file.export_too_large", "this file of an export has too many details for the memory, so some albums, captions, favourites and dates are missing. If the export has several parts, import fewer at a time";
    HIDDEN_UNCLEAR = "file.hidden_unclear", "it was hidden, because iCloud's lists leave open whether it is one of the hidden photos. Open the page Hidden, and decide whether others may see it";
    LIST_AWAITED = "file.list_awaited", "it was hidden, because the file of its export that says whether it is hidden has not arrived. Import all parts of the export, or open the page Hidden and decide whether others may see it";
    LIBRARY_IN_BROWSER = "file.library_in_browser", "it was hidden, because a browser cannot tell which photos of Apple Photos are hidden. Open the page Hidden, and decide whether others may see it. To get albums and names, import the library in the app on a PC";
    LIST_COLUMNS = "file.list_columns", "the columns of this list are not those that Apple writes, such as imgName and hidden. Download the export again, and import it unchanged";
    LIST_WITHOUT_FILES = "file.list_without_files", "rows of this list have no file among those imported ({count}): {names}. If the export has further parts, import all together";
    LIST_WITH_SEVERAL_FILES = "file.list_with_several_files", "names in this list fit several photos ({count}): {names}. Look whether the album has the right ones";
    LIST_ALONE = "file.list_alone", "this list of iCloud says which photos are hidden, but it came without them, so they may be shown: import its whole folder";
    NOT_LISTED = "file.not_listed", "iCloud's lists do not have its name, so it has no date or favourite from there";
    MAY_BE_DELETED = "file.may_be_deleted", "it may be one that was deleted in iCloud, because several photos have its name. Look whether you want it";
    TRACK_TOO_LARGE = "file.track_too_large", "this track has more than {max} MB, so it is kept but gives no photo a place: split it into shorter ones, and import these";
    TRACK_COVERS = "file.track_covers", "the track {name} covers {first} to {last} (UTC). Tidy up proposes places for the photos of that time";
    TRACK_WITHOUT_ZONE = "file.track_without_zone", "this track covers {first} to {last}, but does not name its time zone. It counts as UTC unless local time fits your photos better: check the places that Tidy up proposes";
    TRACK_WITHOUT_TIMES = "file.track_without_times", "this track has no points with times, so it is kept but gives no photo a place: export the recorded activity, not the planned route";
    COLLECTION_MISSING = "file.collection_missing", "this folder of digiKam was not found: connect its disk and import the database again";
    ONLY_IN_ICLOUD = "file.only_in_icloud", "its original is not in this library: in the settings of Photos, choose to download originals to the Mac, then import the library again";
    PREVIEW = "file.is_preview", "it is only a small preview that another program has made: import the photo itself. If the preview is all that is left, copy it to another folder and import the copy";
    PREVIEW_ORIGINAL_MISSING = "file.preview_original_missing", "Photos handed over only a small preview, and the original is not in its library: it may be only in iCloud, or on another disk. In Photos, choose File, Export, Export Unmodified Original, and import that folder";
    PREVIEW_ORIGINAL_DENIED = "file.preview_original_denied", "Photos handed over only a small preview, and macOS does not let Kinfolio read the original. In Photos, choose File, Export, Export Unmodified Original, and import that folder";
    AMONG_PREVIEWS = "file.among_previews", "another program keeps its small previews in {name}";
    PASSED_OVER = "file.passed_over", "a system or another program keeps {name} for itself. If you want it, import it by itself";
    DESCRIBES = "file.is_sidecar", "it only accompanies a photo or video, and is not kept as a file";
    DELETED_THERE = "file.deleted_there", "it is in the trash of the program that it comes from";
    DELETED_HERE = "file.deleted_here", "its photo was deleted for good. Import the file by hand to bring it back";
    GONE_BAD = "file.damaged_since_import", "it is damaged, and Kinfolio has imported the good file from this place before: the page Household or `kinfolio damaged` gets that back";
    OWN_COPY = "file.own_copy", "Kinfolio keeps its own copies here: do not delete it";
    OF_LIBRARY = "file.of_library", "it belongs to a library of Kinfolio, of which only the originals are imported";
    OF_BACKUP = "file.of_backup", "it belongs to an encrypted backup of Kinfolio, which cannot be imported. To get its photos, restore the backup with its recovery key";
    SNAPSHOTS = "file.snapshots", "this folder holds snapshots of the disk, and was not opened";
    SAME_FOLDER = "file.same_folder", "another path leads to the same folder, which is read only once";
    APPLE_LIBRARY = "file.apple_library", "this is a library of Apple Photos: import it by hand, so that its albums come along and its trash does not";
    OUTSIDE = "file.listed_outside", "the database lists it, but it is outside of what you chose: import its folder too";
    LISTED_MISSING = "file.listed_missing", "the database lists it, but it is not there: connect its disk, and import its folder";
    SHARED_ALBUM = "file.shared_album", "it is only in a shared album: add it to the library in Photos, then import again";
    TEMPORARY = "file.temporary", "its name is that of a hidden or unfinished file";
    NO_PHOTO = "file.no_photo", "it is neither a photo nor a video. If you want it, import it by hand";
    ARCHIVE_HIDES_FILES = "file.archive_hides_files", "not all of this archive was read, because names repeat in it or other data comes before it: unpack it with another program";
    ARCHIVE_UNFINISHED = "file.archive_unfinished", "the download of this archive is not finished: wait for it, or download it again";
    ARCHIVE_KEPT = "file.archive_kept", "this archive is kept as one file. To see its photos, unpack it and import the folder";
    ARCHIVE_HAS_PHOTOS = "file.archive_has_photos", "this archive holds {count} photos or videos, and is kept as one file. To see them, drop it on the app, or import it with --unpack";
    ARCHIVE_INSIDE = "file.archive_inside", "this archive is inside another archive, and is kept as one file. To see its photos, unpack the outer one and import the folder";
    ARCHIVE_PASSWORD = "file.archive_password", "this archive has a password, so its photos cannot be shown: unpack it with another program, and import the folder";
    ARCHIVE_METHOD = "file.archive_method", "this archive is compressed in a way that Kinfolio cannot read: unpack it with another program, and import the folder";
    ARCHIVE_HAS_LIBRARY = "file.archive_has_library", "this archive holds the library of another program, and is kept as one file. Unpack it and import the folder, so that its albums come along and its trash does not";
    ARCHIVE_CODE_PAGE = "file.archive_code_page", "its name may be wrong, because the archive does not say which character set (code page) its names have. The file itself is complete";
    DATABASE_VERSION = "file.database_version", "this database cannot be read, so albums, tags and people from it are missing. It may be from a version of its program that Kinfolio does not know: update Kinfolio, or export the photos from there with sidecars";
    PHOTO_ABSENT = "file.photo_absent", "the photo that it describes has not arrived. If the Takeout has another part, import that too";
    ICLOUD_PLACEHOLDER = "file.icloud_placeholder", "it only stands for a file in iCloud: download that file, then try again";
    PLACEHOLDER = "file.placeholder", "it only stands for a file on the server of a sync program, such as Nextcloud: download that file, then try again";
    ONLINE_ONLY = "file.online_only", "it is only in OneDrive or iCloud, and was not downloaded";
    IN_USE = "file.in_use", "another program has it open: close that program, then try again";
    END_MISSING = "file.end_missing", "its end is missing. It is imported when it is complete, or after a day as it is";
    NOT_AS_NAMED = "file.not_as_named", "it is neither a photo nor a video, whatever its name says: it may be damaged. If you want it, import it by hand";
    FOLDER_CHANGED = "file.folder_changed", "files were added to this folder or taken out while it was being read: try again";
}

/// Whether a file was rejected because it could not be read, for example because its disk was disconnected.
pub fn is_unreadable(reason: &kinfolio_messages::Message) -> bool {
    reason.is(UNREADABLE)
}

//! Reasons why a file is not imported.

kinfolio_messages::messages! {
    EMPTY = "it is empty (0 bytes)";
    CHANGED = "it changed while it was being read; import it again when it is no longer written to";
    DENIED = "permission denied";
    MISSING = "it does not exist";
    UNREADABLE = "it cannot be read: {error}";
    PIPE = "it is a named pipe, not a file";
    SOCKET = "it is a socket, not a file";
    DEVICE = "it is a device, not a file";
    SPECIAL = "it is something special, not a file";
    LINK_LOOP = "the link leads back to {path}, a loop";
    LINK_NOWHERE = "the link leads nowhere";
    ARCHIVE_CUT = "the end of this archive is missing, so not all of its photos were imported: download it again";
    ARCHIVE_DAMAGED = "this archive is damaged ({error}), so nothing in it was imported: download it again";
    PART_MISSING = "this part of the Takeout was not among the archives. If you have not imported it yet, import it next: its photos and their details are added then";
    DATABASE_UNREADABLE = "this database cannot be read ({error}), so albums, tags and people from it are missing. Close its program and import it again, or export the photos from there with sidecars";
    COLLECTION_MISSING = "this folder of digiKam was not found: connect its disk and import the database again";
    ONLY_IN_ICLOUD = "its original is not in this library: in the settings of Photos, choose to download originals to the Mac, then import the library again";
    PASSED_OVER = "a system or another program keeps {name} for itself. If you want it, import it by itself";
    DESCRIBES = "it only accompanies a photo or video, and is not kept as a file";
    DELETED_THERE = "it is in the trash of the program that it comes from";
    DELETED_HERE = "its photo was deleted for good. Import the file by hand to bring it back";
    OWN_COPY = "Kinfolio keeps its own copies here: do not delete it";
    SNAPSHOTS = "this folder holds snapshots of the disk, and was not opened";
    SAME_FOLDER = "it is a link to a folder that is read anyway";
    APPLE_LIBRARY = "this is a library of Apple Photos: import it by hand, so that its albums come along and its trash does not";
    OUTSIDE = "the database lists it, but it is outside of what you chose: import its folder too";
    LISTED_MISSING = "the database lists it, but it is not there: connect its disk, and import its folder";
    SHARED_ALBUM = "it is only in a shared album: add it to the library in Photos, then import again";
    TEMPORARY = "its name is that of a hidden or unfinished file";
    NO_PHOTO = "it is neither a photo nor a video. If you want it, import it by hand";
    ARCHIVE_HIDES_FILES = "not all of this archive was read, because names repeat in it or other data comes before it: unpack it with another program";
    FOLDER_CHANGED = "files were added to this folder or taken out while it was being read: try again";
}

/// Whether a file was rejected because it could not be read, for example because its disk was disconnected.
pub fn is_unreadable(reason: &kinfolio_messages::Message) -> bool {
    reason.sentence() == UNREADABLE.0
}

//! Files and folders that systems, cameras and other programs keep beside photos: deleted and older versions, previews
//! and caches. They are recognised by their names, and where these are ordinary words, by what is beside them.
//!
//! Everything else is imported, including other hidden files. What a user names directly is always imported, unless
//! it [is a preview](is_preview).

use std::ffi::OsStr;
use std::path::Path;

/// Names in upper or lower case.
const NAMES: [&str; 67] = [
    // macOS
    ".DS_Store",
    ".Spotlight-V100",
    ".TemporaryItems",
    ".Trash",
    ".Trashes",
    ".AppleDouble",
    ".DocumentRevisions-V100",
    ".fseventsd",
    ".localized",
    "__MACOSX",
    // The folder of deleted photos in an export from iCloud.
    "Recently Deleted",
    // Windows
    "$RECYCLE.BIN",
    "RECYCLER",
    "System Volume Information",
    "Thumbs.db",
    "ehthumbs.db",
    "ehthumbs_vista.db",
    "desktop.ini",
    // Linux
    ".directory",
    ".thumbnails",
    // Android, with the trash of Xiaomi and Huawei
    ".nomedia",
    ".globalTrash",
    ".trashBin",
    ".Gallery2",
    // Network storage: Synology, QNAP, Samba
    "@eaDir",
    "#recycle",
    "@Recycle",
    ".@__thumb",
    ".recycle",
    // Syncthing, Resilio, Dropbox, Google Drive, Nextcloud
    ".stfolder",
    ".stignore",
    ".stversions",
    ".sync",
    ".dropbox",
    ".dropbox.attr",
    ".dropbox.cache",
    ".tmp.drivedownload",
    ".tmp.driveupload",
    "files_trashbin",
    "files_versions",
    // digiKam, Picasa, Bridge, PhotoStructure, Paint Shop Pro, ZoomBrowser
    ".dtrash",
    "thumbnails-digikam.db",
    ".picasa.ini",
    "Picasa.ini",
    ".BridgeCache",
    ".BridgeCacheT",
    ".BridgeSort",
    ".photostructure",
    "pspbrwse.jbf",
    "ZbThumbnail.info",
    // Exports of Ente and Google Takeout
    "export_status.json",
    "archive_browser.html",
    "print-subscriptions.json",
    "user-generated-memory-titles.json",
    // Memory cards of cameras
    "AVCHDTN",
    "AVF_INFO",
    "CANONMSC",
    "CLIPINF",
    "INDEX.BDM",
    "MOVIEOBJ.BDM",
    "INDEX.BDMV",
    "MOVIEOBJ.BDMV",
    "MEDIAPRO.XML",
    "MGR_INFO",
    // DVDs
    "VIDEO_TS.IFO",
    "VIDEO_TS.BUP",
    // iTunes
    "iPod Photo Cache",
];

/// Folders that repeat a whole disk many times, so that not even their files are listed.
const SNAPSHOTS: [&str; 4] = [".snapshots", ".zfs", "#snapshot", "@Recently-Snapshot"];

/// Beginnings of names.
const BEGINNINGS: [&str; 11] = [
    // Kinfolio's own lists and unfinished files in a folder that it exports to.
    ".kinfolio-",
    // macOS' metadata for the file of that name, on other file systems.
    "._",
    // The trash of a Linux user on another disk: `.Trash-1000`.
    ".Trash-",
    // Deleted and unfinished photos of Android: `.trashed-1751103707-IMG_1.jpg`.
    ".trashed-",
    ".pending-",
    ".thumbdata",
    ".syncthing.",
    "~syncthing~",
    // Previews of Nextcloud and Synology.
    "appdata_oc",
    "SYNOFILE_THUMB_",
    "SYNOPHOTO_THUMB_",
];

/// Ends of names: Lightroom's previews and working files.
const ENDS: [&str; 5] = [
    ".lrdata",
    ".lrcat-data",
    ".lrcat-wal",
    ".lrcat-shm",
    ".lrcat.lock",
];

/// Beginnings with their ends: the indexes of a DVD and of a camcorder's card.
const BEGINNINGS_AND_ENDS: [(&str, &str); 3] =
    [("VTS_", ".IFO"), ("VTS_", ".BUP"), ("PRG", ".PGI")];

/// The previews and databases of iPhoto up to 2009, whose library is a folder without an ending.
const OF_IPHOTO: [&str; 14] = [
    "Data",
    "Data.noindex",
    "Thumbnails",
    "Thumbs",
    "AlbumData.xml",
    "AlbumData2.xml",
    "Dir.data",
    "Library.data",
    "Library.iPhoto",
    "Library6.iPhoto",
    "Thumb32Segment.data",
    "Thumb64Segment.data",
    "ThumbJPGSegment.data",
    "iPhotoLock.data",
];

/// Folders that count only inside a folder of this name.
const INSIDE: [(&str, &str); 3] = [
    // Small copies of Sony's films.
    ("M4ROOT", "THMBNL"),
    ("M4ROOT", "SUB"),
    ("BDMV", "PLAYLIST"),
];

/// Folders that count only if this exists, relative to them.
const MARKED: [(&str, &str); 8] = [
    // The trash of Windows on FAT disks, up to XP.
    ("Recycled", "INFO2"),
    // Linux' own trash, and that of an export from Ente.
    ("Trash", "info"),
    ("Trash", "../export_status.json"),
    ("thumbs", ".immich"),
    ("encoded-video", ".immich"),
    ("profile", ".immich"),
    ("backups", ".immich"),
    // PhotoPrism
    ("storage", ".ppstorage"),
];

/// Endings of the folders that are libraries of Apple Photos, iPhoto and Aperture.
const APPLE_LIBRARIES: [&str; 5] = [
    ".aplibrary",
    ".migratedaplibrary",
    ".photoslibrary",
    ".photolibrary",
    ".migratedphotolibrary",
];
/// What is imported of them: the photos, and edited versions. The rest are previews and databases.
const IN_APPLE_LIBRARY: [&str; 4] = ["originals", "masters", "modified", "resources"];
/// What is not imported of a library of Aperture.
const OF_APERTURE: [&str; 8] = [
    "Thumbnails",
    "Previews",
    "Database",
    "Masks",
    "Aperture.aplib",
    "ApertureData.xml",
    "Info.plist",
    "iLifeShared",
];
const IN_APPLE_RESOURCES: [&str; 1] = ["renders"];

/// Folders with nothing but small copies of photos that are elsewhere. [`is_passed_over`] decides whether a folder with
/// such a name really is one, such as `thumbs` with Immich's marker in it.
const PREVIEW_FOLDERS: [&str; 14] = [
    ".thumbnails",
    "@eaDir",
    ".@__thumb",
    "iPod Photo Cache",
    "AVCHDTN",
    "THMBNL",
    "SUB",
    "Data",
    "Data.noindex",
    "Thumbnails",
    "Thumbs",
    "Previews",
    "encoded-video",
    ".photostructure",
];

/// Whether a file or folder is a preview that another program has made, or is among such. A family that imported it
/// might take it for the photo, and delete the original.
pub fn is_preview(path: &Path, exists: impl Fn(&Path) -> bool) -> bool {
    path.ancestors().any(|part| {
        let name = part.file_name().unwrap_or_default();
        let is_one_of = |known: &[&str]| known.iter().any(|known| is(name, known));
        is_one_of(&PREVIEW_FOLDERS) && is_passed_over(part, true, &exists)
            || ends(name, ".lrdata")
            || begins(name, "appdata_oc")
            // PhotoPrism. Some people keep their originals beside these two.
            || is_one_of(&["cache", "sidecar"]) && exists(&part.with_file_name(".ppstorage"))
            || is_one_of(&["derivatives", "proxies", "caches"]) && apple_library_around(part, &exists).is_some()
    })
}

/// The library of Apple Photos, iPhoto or Aperture that a path is inside of. A copy may have another name.
pub fn apple_library_around(path: &Path, exists: impl Fn(&Path) -> bool) -> Option<&Path> {
    path.ancestors().find_map(|part| {
        let (folder, name) = (part.parent()?, part.file_name()?);
        let has_ending = APPLE_LIBRARIES
            .iter()
            .any(|end| ends(parent_name(part), end));
        let has_database = || {
            (is(name, "originals") || is(name, "resources"))
                && exists(&folder.join("database/Photos.sqlite"))
        };
        (has_ending || has_database()).then_some(folder)
    })
}

/// Whether an entry of a folder is not imported. `exists` tells whether there is something at another path.
pub fn is_passed_over(path: &Path, is_folder: bool, exists: impl Fn(&Path) -> bool) -> bool {
    let name = path.file_name().unwrap_or_default();
    NAMES.iter().any(|known| is(name, known))
        || BEGINNINGS.iter().any(|start| begins(name, start))
        || ENDS.iter().any(|end| ends(name, end))
        || BEGINNINGS_AND_ENDS
            .iter()
            .any(|(start, end)| begins(name, start) && ends(name, end))
        || (OF_IPHOTO.iter().any(|known| is(name, known)) && is_in_iphoto_library(path, &exists))
        || holds_snapshots(name)
        || (is_folder && is_known_folder(path, name, exists))
        || is_in_apple_library(path, name)
}

/// Whether a folder is a library of Kinfolio. Only its originals are imported: its keys and passwords would otherwise
/// reach the backup, and everyone who may read photos.
pub fn is_kinfolio_library(folder: &Path) -> bool {
    folder.join("identity/household.block").exists()
}

/// Whether it is the name of Picasa's notes about a folder.
pub fn is_picasa_ini(name: &OsStr) -> bool {
    is(name, ".picasa.ini") || is(name, "Picasa.ini")
}

/// Whether a folder with this name has the snapshots of a file system.
pub fn holds_snapshots(name: &OsStr) -> bool {
    SNAPSHOTS.iter().any(|known| is(name, known))
}

fn is_known_folder(path: &Path, name: &OsStr, exists: impl Fn(&Path) -> bool) -> bool {
    let above = parent_name(path);
    let is_inside = |(parent, known): &(&str, &str)| is(name, known) && is(above, parent);
    let marker_path = |marker: &str| match marker.strip_prefix("../") {
        Some(beside) => path.with_file_name(beside),
        None => path.join(marker),
    };
    let is_marked =
        |(known, marker): &(&str, &str)| is(name, known) && exists(&marker_path(marker));
    INSIDE.iter().any(is_inside) || MARKED.iter().any(is_marked)
}

fn is_in_iphoto_library(path: &Path, exists: impl Fn(&Path) -> bool) -> bool {
    ["Library6.iPhoto", "Library.iPhoto"]
        .iter()
        .any(|marker| exists(&path.with_file_name(marker)))
}

fn is_in_apple_library(path: &Path, name: &OsStr) -> bool {
    let is_library = |folder: &OsStr| APPLE_LIBRARIES.iter().any(|end| ends(folder, end));
    let is_one_of = |known: &[&str]| known.iter().any(|known| is(name, known));
    let above = parent_name(path);
    if is_library(above) {
        // Aperture up to version 2 keeps its originals in projects, in folders of any name.
        let is_aperture = ends(above, "aplibrary");
        return if is_aperture {
            is_one_of(&OF_APERTURE)
        } else {
            !is_one_of(&IN_APPLE_LIBRARY)
        };
    }
    is(above, "resources")
        && path
            .parent()
            .is_some_and(|parent| is_library(parent_name(parent)))
        && !is_one_of(&IN_APPLE_RESOURCES)
}

fn parent_name(path: &Path) -> &OsStr {
    let name = path.parent().and_then(Path::file_name);
    name.unwrap_or_default()
}

fn is(name: &OsStr, known: &str) -> bool {
    name.eq_ignore_ascii_case(known)
}

fn begins(name: &OsStr, start: &str) -> bool {
    let head = name.as_encoded_bytes().get(..start.len());
    head.is_some_and(|head| head.eq_ignore_ascii_case(start.as_bytes()))
}

fn ends(name: &OsStr, end: &str) -> bool {
    let name = name.as_encoded_bytes();
    let tail = name.len().checked_sub(end.len()).map(|at| &name[at..]);
    tail.is_some_and(|tail| tail.eq_ignore_ascii_case(end.as_bytes()))
}

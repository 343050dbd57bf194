//! The small files that sync clients leave in place of files which they keep only on their server.
//!
//! Deleting a placeholder deletes the real file on the server. So a placeholder is never safe to delete, and a file
//! that has become one was not deleted. OneDrive and today's iCloud keep the file's name and mark it instead, which
//! `platform::is_online_only` reads.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use crate::endings::has_media_name;

/// What a client adds to the name of the real file: Nextcloud and ownCloud, odrive for a file and for a folder, and
/// Resilio Sync for any file, a picture, a video, a sound, a compressed file and a document.
const ENDINGS: [&str; 11] = [
    "nextcloud",
    "owncloud",
    "cloud",
    "cloudf",
    "rsls",
    "rslsi",
    "rslsv",
    "rslsa",
    "rslsc",
    "rslsd",
    "bts",
];

/// A placeholder has only a few facts about its file.
const BYTES_MAX: u64 = 4 << 10;

/// Whether the file with this path and length stands for one on a server.
///
/// Some clients keep the name, and leave one blank byte in the file. An empty file is no placeholder here, because
/// everything that reads files reports it as empty.
pub fn is_placeholder(path: &Path, size: u64) -> bool {
    let has_text = || std::fs::read(path).is_ok_and(|bytes| bytes.iter().any(u8::is_ascii_graphic));
    has_placeholder_name(path) && size <= BYTES_MAX
        || size == 1 && has_media_name(path) && !has_text()
}

/// Whether a file is named like a placeholder, such as `IMG_1.jpg.nextcloud` or `.IMG_1.HEIC.icloud`.
pub fn has_placeholder_name(path: &Path) -> bool {
    let ending = path.extension().unwrap_or_default();
    is_of_icloud(path) || ENDINGS.iter().any(|one| ending.eq_ignore_ascii_case(one))
}

/// Whether a file is what macOS before version 14 leaves behind when it moves a file to iCloud Drive.
pub fn is_of_icloud(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.starts_with('.') && name.to_lowercase().ends_with(".icloud")
}

/// The paths at which a placeholder for this file or folder can be.
pub fn placeholders_of(path: &Path) -> impl Iterator<Item = PathBuf> {
    let mut of_icloud = OsString::from(".");
    of_icloud.push(path.file_name().unwrap_or_default());
    of_icloud.push(".icloud");
    let with_endings = ENDINGS.iter().map(|one| path.with_added_extension(one));
    with_endings.chain([path.with_file_name(of_icloud)])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_are_told_from_sidecars_and_real_files() {
        for (name, size, expected) in [
            ("IMG_1.jpg.nextcloud", 1, true),
            ("IMG_1.jpg.owncloud", 1, true),
            ("IMG_1.jpg.rslsi", 0, true),
            ("Italy.cloudf", 0, true),
            (".IMG_1.HEIC.icloud", 180, true),
            ("IMG_1.jpg", 1, true),
            ("IMG_1.jpg", 900, false),
            ("IMG_1.jpg.xmp", 900, false),
            ("scan of a room.cloud", 5_000_000, false),
        ] {
            assert_eq!(is_placeholder(name.as_ref(), size), expected, "{name}");
        }
    }

    #[test]
    fn each_place_for_a_placeholder_has_the_name_of_one() {
        let mut paths = placeholders_of("Italy/IMG_1.jpg".as_ref());
        assert!(paths.all(|path| has_placeholder_name(&path) && path.starts_with("Italy")));
    }
}

//! Helps to pair a photo of a Google Takeout with its JSON file when the two arrive in different imports.
//!
//! A Takeout comes in several archives, and a photo and its JSON can be in different ones. If the family imports one
//! archive today and the next tomorrow, the photo should still get its date, place and album, whichever file comes
//! first. This module reads such JSON files and compares names. `ingest/takeout_parts.rs` searches the library with the
//! results, and `pipeline/earlier.rs` applies them.

use std::collections::HashMap;
use std::ffi::OsStr;
use std::path::Path;

use bytes::Bytes;

use crate::paths::read_bounded;
use kinfolio_common::limits::TAKEOUT_JSON_BYTES_MAX;
use kinfolio_formats::taken::Evidence;
use kinfolio_formats::takeout::{self, JsonKind, names};
use kinfolio_metadata::FileHash;

/// Takeout cuts the name of a photo to this many characters, not counting the extension.
const STEM_MAX: usize = 47;

/// "Locked Folder" in some languages, normalised.
#[rustfmt::skip]
const LOCKED_FOLDERS: [&str; 12] = [
    "locked folder", "gesperrter ordner", "dossier verrouillé", "carpeta bloqueada", "cartella bloccata",
    "pasta trancada", "pasta bloqueada", "vergrendelde map", "folder zablokowany", "låst mapp", "låst mappe",
    "ロックされたフォルダ",
];

/// What is needed to find the photo of a JSON file among the photos of earlier imports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LateJson {
    /// The names that the photo can have.
    pub names: Vec<String>,
    /// The folder of the JSON, relative to the imported path. The photo was in a folder with the same name.
    pub folder: String,
    /// The capture time in Google Photos, in Unix milliseconds.
    pub taken_ms: Option<i64>,
}

/// A photo in the library that a JSON file describes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DescribedPhoto {
    /// The photo's id.
    pub id: FileHash,
    /// Its name when it was imported.
    pub name: String,
    /// Its size in bytes.
    pub size: u64,
}

/// The JSON files that earlier imports kept because their photos were not there.
#[derive(Debug, Default)]
pub struct EarlierJsons {
    /// The files by the name of their folder and their own name without `.json`. The value is `None` if several files
    /// share both names, because nothing then tells which of them describes a photo.
    files: HashMap<(String, String), Option<FileHash>>,
    /// The files about albums, by the name of their folder.
    albums: HashMap<String, FileHash>,
}

impl EarlierJsons {
    /// Adds a file of the library, if it has the name of a JSON file.
    pub fn add(&mut self, folder: &str, name: &str, id: FileHash) {
        if let Some(name) = names::folded(name).strip_suffix(".json") {
            if names::is_album(name) && !names::is_year(&folder_name(folder)) {
                self.albums.insert(folder_name(folder), id);
            }
            let entry = self.files.entry((folder_name(folder), name.to_owned()));
            entry.and_modify(|only| *only = None).or_insert(Some(id));
        }
    }

    /// The JSON about the album whose photos are in `folder`.
    pub fn album(&self, folder: &str) -> Option<FileHash> {
        self.albums.get(&folder_name(folder)).copied()
    }

    /// The JSON about the photo named `photo` in `folder`. Returns `None` if there is none, or if several fit.
    pub fn find(&self, folder: &str, photo: &str) -> Option<FileHash> {
        let folder = folder_name(folder);
        let mut names = names::candidates(&names::folded(photo)).into_iter();
        *names.find_map(|name| self.files.get(&(folder.clone(), name)))?
    }
}

/// The normalised last component of a folder's path. It is the same in all archives of a Takeout.
pub fn folder_name(folder: &str) -> String {
    names::folded(folder.rsplit('/').next().unwrap_or_default())
}

/// Whether Takeout gives the name `copy` to an edited version of `original`.
pub fn is_edited_copy(copy: &str, original: &str) -> bool {
    let [copy, original] = [copy, original].map(names::folded);
    copy != original && names::candidates(&copy).contains(&original)
}

/// Whether a file is named like the JSON about an album. A folder such as `Photos from 2019` is no album, although it
/// can have such a file.
pub fn is_about_album(path: &Path, folder: &str) -> bool {
    let name = path.file_name().map(OsStr::to_string_lossy);
    let name = names::folded(&name.unwrap_or_default());
    name.strip_suffix(".json").is_some_and(names::is_album) && !names::is_year(&folder_name(folder))
}

/// The title in the JSON about an album.
pub fn album_title(path: &Path) -> Option<String> {
    takeout::album(&read_bounded(path, TAKEOUT_JSON_BYTES_MAX).ok()?, true)
}

/// Whether a folder is named like Google's Locked Folder. Inside a Takeout, `export_parts.rs` protects its photos in
/// every language. The name also helps if somebody has taken the folder out of the Takeout.
pub fn is_locked_folder(folder: &str) -> bool {
    LOCKED_FOLDERS.contains(&folder_name(folder).as_str())
}

/// Whether a file is the JSON of a photo in the Locked Folder. Such a file has to be hidden too, because it contains
/// the photo's name and place.
pub fn is_hidden(path: &Path) -> bool {
    let details =
        read_bounded(path, TAKEOUT_JSON_BYTES_MAX).and_then(|bytes| takeout::photo(&bytes));
    matches!(details, Ok(Some(details)) if details.hidden)
}

/// Reads the Takeout JSON about a photo, and returns its bytes as well. Returns `None` for any other file, and for a
/// file that cannot be read.
pub fn read(path: &Path, folder: &str) -> Option<(LateJson, Bytes)> {
    let is_json = path
        .extension()
        .is_some_and(|end| end.eq_ignore_ascii_case("json"));
    if !is_json {
        return None;
    }
    let bytes = read_bounded(path, TAKEOUT_JSON_BYTES_MAX).ok()?;
    if takeout::kind(&bytes) != JsonKind::Photo {
        return None;
    }
    let title = takeout::title(&bytes)?;
    let taken_ms = match takeout::photo(&bytes).ok()??.original {
        Some(Evidence::Instant(ms)) => Some(ms),
        _ => None,
    };
    let json = LateJson {
        names: names_of(
            &title,
            path.file_stem().map(OsStr::to_string_lossy).as_deref(),
        ),
        folder: folder.to_owned(),
        taken_ms,
    };
    Some((json, bytes.into()))
}

/// The file names that the photo with this `title` can have: the full name, and the shortened one if it is long.
///
/// If several photos have one title, only the name of the JSON has the number: `IMG_1.jpg(2).json` has the title
/// `IMG_1.jpg`, and describes `IMG_1(2).jpg`.
fn names_of(title: &str, json_stem: Option<&str>) -> Vec<String> {
    let (stem, extension) = names::split(title);
    let number = json_stem
        .and_then(names::numbered)
        .map_or("", |(_, number)| number);
    let cut: String = stem.chars().take(STEM_MAX).collect();
    let mut photo_names = vec![format!("{stem}{number}{extension}")];
    if cut.len() < stem.len() {
        photo_names.push(format!("{cut}{number}{extension}"));
    }
    photo_names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn photo_names_are_derived_from_the_json_name_and_title() {
        let check = |title: &str, json: &str, expect: &[&str]| {
            assert_eq!(names_of(title, Some(json)), expect, "{title} in {json}");
        };
        check("IMG_1.jpg", "IMG_1.jpg", &["IMG_1.jpg"]);
        check(
            "IMG_1.jpg",
            "IMG_1.jpg.supplemental-metadata(2)",
            &["IMG_1(2).jpg"],
        );
        let long = "a".repeat(60);
        let cut = "a".repeat(47);
        let names = [format!("{long}.jpg"), format!("{cut}.jpg")];
        assert_eq!(names_of(&names[0], None), names);
    }
}

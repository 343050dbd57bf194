//! Pairs the photos and JSON files of a Takeout with those that earlier imports have added, so that the archives of a
//! Takeout can be imported one by one.
//!
//! There are two directions. A new photo gets the details of a JSON file that is already in the library. And a new JSON
//! file adds its details, or its album, to photos that are already there. `late_json.rs` reads the files.

use std::path::Path;

use crate::late_json::{self, DescribedPhoto, LateJson};
use crate::sidecar_finder::{DescribingFiles, is_in_takeout};
use kinfolio_formats::details::{Described, ListState};
use kinfolio_formats::names;
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_metadata::FileHash;
use kinfolio_pixels::source::Source;
use kinfolio_stores::metadata;

use super::Pipeline;

/// Searches the library for the files that earlier imports have added from other archives of a Takeout.
pub trait EarlierTakeoutParts: Send + Sync {
    /// The photo that a JSON file describes, and its edited versions.
    fn photos(&self, json: &LateJson) -> Vec<DescribedPhoto>;

    /// The JSON file about the photo with this name in this folder.
    fn json(&self, folder: &str, photo: &str) -> Option<EarlierJson>;

    /// The photos that were imported from a folder with this name.
    fn in_folder(&self, folder: &str) -> Vec<DescribedPhoto>;

    /// The JSON file about the album whose photos are in this folder.
    fn album_json(&self, folder: &str) -> Option<FileHash>;
}

/// A JSON file that an earlier import has stored because its photo was not there.
#[derive(Clone, Copy, Debug)]
pub struct EarlierJson {
    /// The hash of its original.
    pub id: FileHash,
    /// Whether the file is hidden in the library.
    pub is_hidden: bool,
}

impl Pipeline {
    /// If `path` is the JSON about a photo, the matching photos in the library with the details that they get. Empty
    /// for other files.
    pub(super) fn described_photos(
        &self,
        path: &Path,
        folder: &str,
    ) -> Vec<(DescribedPhoto, Described)> {
        let (Some(earlier), Some((json, bytes))) = (&self.earlier, late_json::read(path, folder))
        else {
            return Vec::new();
        };
        let described = |photo: DescribedPhoto| {
            let source = Source::new(&self.originals.path(&photo.id), photo.size, None);
            let sidecars = SidecarDetails::sent(&photo.name, std::slice::from_ref(&bytes));
            let file = self.dates(&photo.name, None);
            let details = metadata::duplicate_details(source, &file, sidecars);
            let list = ListState::Read;
            (photo, Described { list, ..details })
        };
        earlier.photos(&json).into_iter().map(described).collect()
    }

    /// If `path` is the JSON about an album, the photos in the library that join this album. Empty for other files.
    pub(super) fn album_photos(
        &self,
        path: &Path,
        folder: &str,
    ) -> Vec<(DescribedPhoto, Described)> {
        let is_album =
            path.parent().is_some_and(is_in_takeout) && late_json::is_about_album(path, folder);
        let earlier = self.earlier.as_ref().filter(|_| is_album);
        let Some((earlier, title)) =
            earlier.and_then(|earlier| Some((earlier, late_json::album_title(path)?)))
        else {
            return Vec::new();
        };
        let described = Described {
            albums: vec![title],
            list: ListState::Read,
            ..Described::default()
        };
        let photos = earlier.in_folder(folder).into_iter();
        photos.map(|photo| (photo, described.clone())).collect()
    }

    /// Gives a file in a Takeout the JSON files that earlier imports have stored, where it has none beside it.
    pub(super) fn add_earlier_parts(
        &self,
        file: &Path,
        folder: &str,
        describing_files: &mut DescribingFiles,
    ) {
        let Some(earlier) = &self.earlier else { return };
        if describing_files.album.is_none() && !crate::paths::has_extension(file, "json") {
            let json = earlier.album_json(folder);
            let title = json.and_then(|id| late_json::album_title(&self.originals.path(&id)));
            describing_files.album = title.map(Into::into);
        }
        let name = file.file_name().filter(|_| describing_files.json.is_none());
        let Some(json) = name.and_then(|name| earlier.json(folder, &names::escaped(name))) else {
            return;
        };
        describing_files.json = Some(self.originals.path(&json.id)).filter(|path| path.is_file());
        // The details in a hidden file must not appear on a visible photo, so the photo is hidden too.
        if json.is_hidden {
            describing_files.entry.get_or_insert_default().hidden = true;
        }
    }
}

//! Pairs the photos and JSON files of a Takeout with those that earlier imports have added.

use std::path::Path;
use std::sync::Arc;

use crate::late_json::{self, DescribedPhoto, LateJson};
use crate::sidecar_finder::{DescribingFiles, is_in_takeout};
use kinfolio_formats::details::Described;
use kinfolio_formats::names;
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_metadata::FileHash;
use kinfolio_pixels::source::Source;
use kinfolio_stores::metadata;

use super::Pipeline;

/// The files of a Takeout that earlier imports have added.
pub trait EarlierParts: Send + Sync {
    /// The photo that a JSON file describes, and its edited versions.
    fn photos(&self, json: &LateJson) -> Vec<DescribedPhoto>;

    /// The JSON file about the photo with this name in this folder.
    fn json(&self, folder: &str, photo: &str) -> Option<EarlierJson>;

    /// The photos that were imported from a folder with this name.
    fn in_folder(&self, folder: &str) -> Vec<DescribedPhoto>;

    /// The JSON file about the album that this folder is.
    fn album_json(&self, folder: &str) -> Option<FileHash>;
}

/// A JSON file in the library.
#[derive(Clone, Copy, Debug)]
pub struct EarlierJson {
    /// Its original.
    pub id: FileHash,
    /// Whether it is hidden.
    pub is_hidden: bool,
}

impl Pipeline {
    /// The photos in the library that a JSON file describes, with what the file adds to them. Empty for other files.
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
            (photo, details)
        };
        earlier.photos(&json).into_iter().map(described).collect()
    }

    /// The photos in the library that belong to the album which a JSON file describes. Empty for other files.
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
            ..Described::default()
        };
        let photos = earlier.in_folder(folder).into_iter();
        photos.map(|photo| (photo, described.clone())).collect()
    }

    /// The title of the album that a photo's folder is, if an earlier import has added the JSON about it.
    pub(super) fn earlier_album(&self, photo: &Path, folder: &str) -> Option<Arc<str>> {
        let is_json = photo
            .extension()
            .is_some_and(|end| end.eq_ignore_ascii_case("json"));
        let earlier = self.earlier.as_ref();
        let earlier = earlier.filter(|_| !is_json && photo.parent().is_some_and(is_in_takeout))?;
        late_json::album_title(&self.originals.path(&earlier.album_json(folder)?)).map(Into::into)
    }

    /// Gives a photo of a Takeout the stored JSON about it, if an earlier import has added that.
    pub(super) fn add_earlier_json(
        &self,
        photo: &Path,
        folder: &str,
        beside: &mut DescribingFiles,
    ) {
        let find = || {
            let earlier = self.earlier.as_ref();
            let earlier = earlier.filter(|_| photo.parent().is_some_and(is_in_takeout))?;
            earlier.json(folder, &names::escaped(photo.file_name()?))
        };
        let Some(json) = find() else { return };
        beside.json = Some(self.originals.path(&json.id)).filter(|path| path.is_file());
        // What a hidden file says must not appear on a photo that is shown.
        if json.is_hidden {
            beside.entry.get_or_insert_default().hidden = true;
        }
    }
}

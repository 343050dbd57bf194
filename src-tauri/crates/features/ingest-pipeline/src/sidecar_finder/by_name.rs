//! Pairs photos with their sidecars when only the paths are known. `pipeline/upload_plan.rs` uses it for the files that
//! a browser is going to upload. It applies the rules of `files.rs`, as `Listing` does for a folder on a disk.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use super::auxiliary_files;
use super::files::{Files, JSON_FOLDERS, Photo, folded_name_without};
use crate::paths::below_takeout;
use kinfolio_formats::takeout::names;

/// All files of one upload, grouped by folder.
#[derive(Default)]
pub(crate) struct Folders<'a> {
    by_path: HashMap<&'a Path, Folder>,
    /// The same files by the path of their folder below `Takeout`. This joins the folders of the same name from all
    /// archives of a Takeout.
    by_takeout_path: HashMap<String, Folder>,
    /// The paths of all photos, with normalised names.
    photos: HashSet<PathBuf>,
}

#[derive(Default)]
struct Folder {
    files: Files,
    /// The JSON about the album whose photos are in this folder.
    album: Option<PathBuf>,
}

impl Folder {
    fn add(&mut self, path: &Path) {
        if is_album_json(path) {
            self.album = Some(path.to_owned());
        }
        self.files.add(path.to_owned());
    }
}

impl<'a> Folders<'a> {
    /// Sorts these files into their folders.
    pub(crate) fn of(paths: impl Iterator<Item = &'a Path>) -> Self {
        let mut folders = Self::default();
        for path in paths {
            let folder = folder_of(path);
            folders.by_path.entry(folder).or_default().add(path);
            if let Some(takeout_path) = below_takeout(folder) {
                folders
                    .by_takeout_path
                    .entry(takeout_path)
                    .or_default()
                    .add(path);
            }
            let photo = Photo::at(path).map(|photo| folder.join(photo.folded));
            folders.photos.extend(photo);
        }
        folders
    }

    /// Whether an import leaves this file out: an auxiliary file such as Sony's `C0001M01.XML` beside its video or
    /// photo, or the JSON about a folder such as `Photos from 2019`.
    pub(crate) fn is_left_out(&self, path: &Path) -> bool {
        let folder = folder_of(path);
        let is_auxiliary =
            |own_folder: &Folder| auxiliary_files::owner(&own_folder.files, path).is_some();
        self.by_path.get(folder).is_some_and(is_auxiliary)
            || (is_album_json(path) && is_year(folder))
    }

    /// The XMP sidecar of a file.
    pub(crate) fn xmp(&self, path: &Path) -> Option<PathBuf> {
        let files = &self.by_path.get(folder_of(path))?.files;
        match Photo::at(path) {
            Some(photo) => files.sidecar_of(&photo),
            None => files.sidecar_of_other(path.file_name()?),
        }
    }

    /// The JSON file about a photo, from its own folder or else from another archive of its Takeout.
    pub(crate) fn json(&self, path: &Path) -> Option<PathBuf> {
        let photo = Photo::at(path)?;
        let folder = folder_of(path);
        self.by_path.get(folder)?.files.json_of(&photo).or_else(|| {
            let json = self.takeout_folder(folder)?.files.json_of(&photo)?;
            // The Takeouts of two people can have photos of the same name. A JSON with such a photo beside it belongs
            // to that photo.
            let is_taken = self.photos.contains(&folder_of(&json).join(&photo.folded));
            (!is_taken).then_some(json)
        })
    }

    /// The JSON about the album of a photo's folder.
    pub(crate) fn album(&self, path: &Path) -> Option<PathBuf> {
        let folder = Photo::at(path).map(|_| folder_of(path))?;
        let own_folder = self.by_path.get(folder)?.album.as_ref();
        let album = own_folder.or_else(|| self.takeout_folder(folder)?.album.as_ref());
        album.filter(|_| !is_year(folder)).cloned()
    }

    /// The files that all archives of a Takeout have in this folder. Returns `None` outside of a Takeout.
    fn takeout_folder(&self, folder: &Path) -> Option<&Folder> {
        self.by_takeout_path.get(&below_takeout(folder)?)
    }
}

/// The folder whose photos a file can describe. That is its own folder, except for the JSON files that Ente keeps in a
/// subfolder.
fn folder_of(path: &Path) -> &Path {
    let folder = path.parent().unwrap_or(Path::new(""));
    let is_for_jsons = JSON_FOLDERS.iter().any(|name| folder.ends_with(name));
    match folder.parent() {
        Some(above) if is_for_jsons && folded_name_without(path, ".json").is_some() => above,
        _ => folder,
    }
}

fn is_album_json(path: &Path) -> bool {
    folded_name_without(path, ".json").is_some_and(|name| names::is_album(&name))
}

fn is_year(folder: &Path) -> bool {
    names::is_year(&folder.file_name().unwrap_or_default().to_string_lossy())
}

//! Finds the sidecars of files that are known only by their paths, such as those that a browser is going to upload.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use super::files::{Files, JSON_FOLDERS, Photo, without};
use super::helpers;
use super::parts::below_takeout;
use kinfolio_formats::takeout::names;

/// All files of one import.
#[derive(Default)]
pub(crate) struct Folders<'a> {
    by_path: HashMap<&'a Path, Folder>,
    /// The same files by their path below `Takeout`, which unites the parts of a Takeout.
    by_part: HashMap<String, Folder>,
    /// The paths of all photos, with normalised names.
    photos: HashSet<PathBuf>,
}

#[derive(Default)]
struct Folder {
    files: Files,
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
        let mut all = Self::default();
        for path in paths {
            let folder = folder_of(path);
            all.by_path.entry(folder).or_default().add(path);
            if let Some(part) = below_takeout(folder) {
                all.by_part.entry(part).or_default().add(path);
            }
            let photo = Photo::at(path).map(|photo| folder.join(photo.folded));
            all.photos.extend(photo);
        }
        all
    }

    /// Whether an import leaves this file out: a camera's file beside its video, or the JSON about a year's folder.
    pub(crate) fn is_left_out(&self, path: &Path) -> bool {
        let folder = folder_of(path);
        let is_helper = |own: &Folder| helpers::owner(&own.files, path).is_some();
        self.by_path.get(folder).is_some_and(is_helper) || (is_album_json(path) && is_year(folder))
    }

    /// The XMP sidecar of a file.
    pub(crate) fn xmp(&self, path: &Path) -> Option<PathBuf> {
        let files = &self.by_path.get(folder_of(path))?.files;
        match Photo::at(path) {
            Some(photo) => files.sidecar_of(&photo),
            None => files.sidecar_of_other(path.file_name()?),
        }
    }

    /// The JSON file about a file.
    pub(crate) fn json(&self, path: &Path) -> Option<PathBuf> {
        let photo = Photo::at(path)?;
        let folder = folder_of(path);
        self.by_path.get(folder)?.files.json_of(&photo).or_else(|| {
            let json = self.part(folder)?.files.json_of(&photo)?;
            // Two people can have photos of the same name. Then each JSON belongs to the photo beside it.
            let is_taken = self.photos.contains(&folder_of(&json).join(&photo.folded));
            (!is_taken).then_some(json)
        })
    }

    /// The JSON about the album that a photo's folder is.
    pub(crate) fn album(&self, path: &Path) -> Option<PathBuf> {
        let folder = Photo::at(path).map(|_| folder_of(path))?;
        let own = self.by_path.get(folder)?.album.as_ref();
        let album = own.or_else(|| self.part(folder)?.album.as_ref());
        album.filter(|_| !is_year(folder)).cloned()
    }

    fn part(&self, folder: &Path) -> Option<&Folder> {
        self.by_part.get(&below_takeout(folder)?)
    }
}

/// The folder whose photos a file can describe.
fn folder_of(path: &Path) -> &Path {
    let folder = path.parent().unwrap_or(Path::new(""));
    let is_for_jsons = JSON_FOLDERS.iter().any(|name| folder.ends_with(name));
    match folder.parent() {
        Some(above) if is_for_jsons && without(path, ".json").is_some() => above,
        _ => folder,
    }
}

fn is_album_json(path: &Path) -> bool {
    without(path, ".json").is_some_and(|name| names::is_album(&name))
}

fn is_year(folder: &Path) -> bool {
    names::is_year(&folder.file_name().unwrap_or_default().to_string_lossy())
}

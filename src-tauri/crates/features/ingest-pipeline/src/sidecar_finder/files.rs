//! The naming rules by which a photo finds its XMP sidecar and its JSON file. [`Files`] sorts the files of a folder by
//! their endings, and looks up the sidecars of each photo.
//!
//! This module reads no content, so the same rules serve folders on a disk and the paths from a browser (`by_name.rs`).
//! Names are compared in *normalised* form: in lower case and in one Unicode normal form.

use std::collections::HashMap;
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_formats::endings::{MOVIES, PICTURES};
use kinfolio_formats::takeout::names;

/// Folders in which exports of Ente keep the JSON files of the photos beside them.
pub(super) const JSON_FOLDERS: [&str; 2] = ["metadata", ".meta"];

/// Files by their normalised names; several files can share one.
#[derive(Debug, Default)]
pub(super) struct ByName(HashMap<String, Vec<PathBuf>>);

impl ByName {
    fn insert(&mut self, key: String, path: PathBuf) {
        self.0.entry(key).or_default().push(path);
    }

    /// Finds the file with the normalised name `key`. If there are several, such as `a.xmp` and `A.xmp`, it prefers the
    /// file that is spelled like `photo_name`.
    pub(super) fn find(&self, key: &str, photo_name: &OsStr) -> Option<PathBuf> {
        let all = self.0.get(key)?;
        let photo_name = photo_name.as_encoded_bytes();
        let is_spelled_alike = |path: &&PathBuf| {
            photo_name.starts_with(path.file_stem().unwrap_or_default().as_encoded_bytes())
        };
        // All invalid UTF-8 is normalised to the same character, so such names must match exactly.
        let any = all.iter().min().filter(|_| !key.contains('\u{fffd}'));
        all.iter().find(is_spelled_alike).or(any).cloned()
    }

    /// All files with their normalised names.
    pub(super) fn all(&self) -> impl Iterator<Item = (&str, &PathBuf)> {
        let all = self.0.iter();
        all.flat_map(|(key, paths)| paths.iter().map(move |path| (key.as_str(), path)))
    }
}

/// A file whose ending is that of a picture or a video.
#[derive(Debug, Clone)]
pub(super) struct Photo {
    pub(super) path: PathBuf,
    /// Its normalised name.
    pub(super) folded: String,
    pub(super) is_movie: bool,
}

impl Photo {
    /// Returns `None` unless the path has the ending of a picture or a video.
    pub(super) fn at(path: &Path) -> Option<Self> {
        let folded = names::folded(&path.file_name()?.to_string_lossy());
        let extension = names::split(&folded).1.strip_prefix('.')?;
        let is_movie = MOVIES.contains(&extension);
        (is_movie || PICTURES.contains(&extension)).then(|| Self {
            path: path.to_owned(),
            is_movie,
            folded,
        })
    }

    pub(super) fn name(&self) -> &OsStr {
        self.path.file_name().unwrap_or_default()
    }
}

/// The files of one folder, or of the folders with the same name in several archives of a Takeout.
#[derive(Debug, Default)]
pub(super) struct Files {
    pub(super) photos: Vec<Photo>,
    /// The XMP files, by their names without `.xmp`.
    pub(super) xmps: ByName,
    /// The JSON files, by their names without `.json`.
    pub(super) jsons: ByName,
    /// Other files that can have a sidecar named after their full name.
    pub(super) others: Vec<PathBuf>,
    /// Indexes in `photos` by the stem of their names, for videos that belong to a photo.
    stems: HashMap<String, Vec<usize>>,
}

impl Files {
    /// Lists a folder. If it cannot be listed, it counts as empty.
    pub(super) fn in_folder(dir: &Path) -> Self {
        let mut files = Self::default();
        for (path, is_file) in entries(dir) {
            let name = path.file_name().unwrap_or_default();
            if is_file {
                files.add(path);
            } else if JSON_FOLDERS.iter().any(|folder| name == *folder) {
                files.add_jsons_in(&path);
            }
        }
        files
    }

    pub(super) fn add(&mut self, path: PathBuf) {
        if let Some(key) = folded_name_without(&path, ".xmp") {
            self.xmps.insert(key, path);
        } else if let Some(key) = folded_name_without(&path, ".json") {
            self.jsons.insert(key, path);
        } else if let Some(photo) = Photo::at(&path) {
            self.add_photo(photo);
        } else {
            self.others.push(path);
        }
    }

    fn add_photo(&mut self, photo: Photo) {
        let stem = names::split(&photo.folded).0.to_owned();
        self.stems.entry(stem).or_default().push(self.photos.len());
        self.photos.push(photo);
    }

    /// Adds the JSON files of one of the [`JSON_FOLDERS`]. If that folder has photos, it is an album that happens to
    /// have this name, and nothing is added.
    fn add_jsons_in(&mut self, dir: &Path) {
        let mut inner = Self::default();
        let files = entries(dir).filter(|(_, is_file)| *is_file);
        files.for_each(|(path, _)| inner.add(path));
        if inner.photos.is_empty() {
            self.add_jsons_of(inner);
        }
    }

    fn add_jsons_of(&mut self, other: Self) {
        for (key, paths) in other.jsons.0 {
            self.jsons.0.entry(key).or_default().extend(paths);
        }
    }

    /// Adds the photos and JSON files that another archive of the Takeout has in this folder.
    pub(super) fn unite(&mut self, mut other: Self) {
        for photo in std::mem::take(&mut other.photos) {
            self.add_photo(photo);
        }
        self.add_jsons_of(other);
    }

    /// The photos and videos with this normalised name before the extension.
    pub(super) fn with_stem(&self, stem: &str) -> impl Iterator<Item = &Photo> + use<'_> {
        let all = self.stems.get(stem).into_iter().flatten();
        all.map(move |at| &self.photos[*at])
    }

    /// The sidecar of a file that is not a photo. It must have the file's whole name, such as `a.pdf.xmp`.
    pub(super) fn sidecar_of_other(&self, name: &OsStr) -> Option<PathBuf> {
        self.xmps
            .find(&names::folded(&name.to_string_lossy()), name)
    }

    /// The sidecar of a photo: `IMG_1.JPG.xmp`, or else `IMG_1.xmp`.
    pub(super) fn sidecar_of(&self, photo: &Photo) -> Option<PathBuf> {
        let with_full_name = self.xmps.find(&photo.folded, photo.name());
        with_full_name.or_else(|| self.xmps.find(names::split(&photo.folded).0, photo.name()))
    }

    /// Each photo with its first and second sidecar. `IMG_1.xmp` is the second sidecar if the first is `IMG_1.JPG.xmp`.
    /// That does not apply if `IMG_1.xmp` is the first sidecar of another file, as when Lightroom wrote it for
    /// `IMG_1.NEF`.
    pub(super) fn sidecars(&self) -> Vec<(&Photo, Option<PathBuf>, Option<PathBuf>)> {
        let first = Vec::from_iter(self.photos.iter().map(|photo| self.sidecar_of(photo)));
        let taken = std::collections::HashSet::<_>::from_iter(first.iter().flatten());
        let second = |photo: &Photo| {
            let short = self.xmps.find(names::split(&photo.folded).0, photo.name());
            short.filter(|path| !taken.contains(path))
        };
        let all = self.photos.iter().zip(&first);
        all.map(|(photo, first)| (photo, first.clone(), second(photo)))
            .collect()
    }

    /// The JSON file about a photo or video.
    pub(super) fn json_of(&self, photo: &Photo) -> Option<PathBuf> {
        if self.jsons.0.is_empty() {
            return None;
        }
        self.own_json_of(photo).or_else(|| {
            // The video of a live photo has no JSON of its own: `IMG_1.MP4` beside `IMG_1.HEIC`, and `PXL_1.MP`
            // beside `PXL_1.MP.jpg`.
            let stills = [names::split(&photo.folded).0, &photo.folded];
            let stills = stills.into_iter().filter(|_| photo.is_movie);
            stills
                .flat_map(|stem| self.with_stem(stem))
                .filter(|still| !still.is_movie)
                .find_map(|still| self.own_json_of(still))
        })
    }

    fn own_json_of(&self, photo: &Photo) -> Option<PathBuf> {
        names::candidates(&photo.folded)
            .iter()
            .find_map(|key| self.jsons.find(key, photo.name()))
    }
}

/// The files and folders in a folder, with whether each is a file.
fn entries(dir: &Path) -> impl Iterator<Item = (PathBuf, bool)> + use<> {
    let entries = fs::read_dir(dir).into_iter().flatten().flatten();
    entries.filter_map(|entry| {
        let kind = entry.file_type().ok()?;
        let path = entry.path();
        // Metadata files that macOS creates on other file systems are never imported either.
        let is_macos_metadata = entry.file_name().as_encoded_bytes().starts_with(b"._");
        let is_file = kind.is_file() || (kind.is_symlink() && path.is_file());
        (!is_macos_metadata && (is_file || kind.is_dir())).then_some((path, is_file))
    })
}

/// The normalised file name without `ending`. Returns `None` if the name has another ending, or nothing before it.
pub(super) fn folded_name_without(path: &Path, ending: &str) -> Option<String> {
    let folded = names::folded(&path.file_name()?.to_string_lossy());
    folded
        .strip_suffix(ending)
        .filter(|key| !key.is_empty())
        .map(str::to_owned)
}

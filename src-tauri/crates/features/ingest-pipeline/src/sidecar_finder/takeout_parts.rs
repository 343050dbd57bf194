//! Pairs the photos and JSON files of a Google Takeout whose archives, called *Takeout parts*, are imported together.
//! `pipeline/walk.rs` computes the pairing once, when it reaches the first folder of a Takeout.
//!
//! Google can put a photo into one archive and its JSON into another: `001/Takeout/Trip/a.jpg` and
//! `002/Takeout/Trip/a.jpg.json`. Without this pairing, the photo would lack its date, place and album. Folders with
//! the same path below `Takeout` are therefore treated as one folder.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::album_of;
use super::files::Files;
use crate::paths::below_takeout;

/// What the other Takeout parts add to one folder.
#[derive(Debug, Default)]
pub(super) struct FolderPairing {
    /// For the photos in this folder that have no JSON beside them: the JSON in another Takeout part, by the photo's
    /// path.
    pub(super) jsons: HashMap<PathBuf, PathBuf>,
    /// The JSON files in this folder that describe photos in other Takeout parts.
    pub(super) describing: HashSet<PathBuf>,
    /// The JSON in this folder that describes the album.
    pub(super) album_json: Option<PathBuf>,
    /// The title of the album. Only one Takeout part has the JSON with it.
    pub(super) album: Option<Arc<str>>,
}

/// The pairing for each folder of an import that also occurs in another Takeout part.
#[derive(Debug, Default)]
pub(crate) struct TakeoutParts(HashMap<PathBuf, FolderPairing>);

impl TakeoutParts {
    /// Groups all folders of an import by their path below `Takeout`, and pairs the files within each group.
    pub(crate) fn of(folders: impl Iterator<Item = PathBuf>) -> Self {
        let mut by_key: BTreeMap<String, Vec<PathBuf>> = BTreeMap::new();
        for folder in folders {
            if let Some(key) = key(&folder) {
                by_key.entry(key).or_default().push(folder);
            }
        }
        let mut takeout_parts = Self::default();
        for mut folders in by_key.into_values() {
            folders.sort_unstable();
            folders.dedup();
            if folders.len() > 1 {
                takeout_parts.pair(&folders);
            }
        }
        takeout_parts
    }

    pub(super) fn of_folder(&self, folder: &Path) -> Option<&FolderPairing> {
        self.0.get(folder)
    }

    /// Pairs the files of `folders`, which have the same path in different Takeout parts.
    fn pair(&mut self, folders: &[PathBuf]) {
        let mut joined = Files::default();
        let mut without_json = Vec::new();
        let mut photo_paths = HashSet::new();
        let mut albums = Vec::new();
        for folder in folders {
            let files = Files::in_folder(folder);
            let mut describing = HashSet::new();
            for photo in &files.photos {
                photo_paths.insert(folder.join(&photo.folded));
                match files.json_of(photo) {
                    Some(json) => drop(describing.insert(json)),
                    None => without_json.push((folder, photo.clone())),
                }
            }
            albums.push(album_of(&files, folder, &describing));
            joined.unite(files);
        }
        for (folder, photo) in without_json {
            let Some(json) = joined.json_of(&photo) else {
                continue;
            };
            let Some(json_folder) = json.parent().map(Path::to_owned) else {
                continue;
            };
            // The Takeouts of two people can have photos of the same name. A JSON with such a photo beside it belongs
            // to that photo.
            if json_folder != *folder && photo_paths.contains(&json_folder.join(&photo.folded)) {
                continue;
            }
            let pairing = self.0.entry(json_folder).or_default();
            pairing.describing.insert(json.clone());
            let pairing = self.0.entry(folder.clone()).or_default();
            pairing.jsons.insert(photo.path, json);
        }
        // Without any photo, no file would get the album, so its JSON is imported as a file.
        if joined.photos.is_empty() {
            return;
        }
        let title = albums.iter().flatten().find_map(|album| album.1.clone());
        for (folder, album) in folders.iter().zip(albums) {
            let pairing = self.0.entry(folder.clone()).or_default();
            pairing.album_json = album.map(|album| album.0);
            pairing.album.clone_from(&title);
        }
    }
}

/// Whether a folder is inside a Takeout.
pub(crate) fn is_in_takeout(folder: &Path) -> bool {
    key(folder).is_some()
}

/// What the same folder has in common in all Takeout parts: its path below `Takeout`.
fn key(folder: &Path) -> Option<String> {
    below_takeout(&fs::canonicalize(folder).ok()?)
}

#[cfg(test)]
mod tests {
    use crate::paths::is_takeout;

    #[test]
    fn the_root_folder_of_a_takeout_may_have_a_number() {
        for (folder, expect) in [
            ("takeout", true),
            ("takeout 2", true),
            ("takeout (1)", true),
            ("takeout-3", true),
            ("takeout-20240101t000000z-001", false),
            ("takeouts", false),
            ("google photos", false),
        ] {
            assert_eq!(is_takeout(folder), expect, "{folder}");
        }
    }
}

//! Pairs the photos and JSON files of a Google Takeout that comes in several archives. A photo and its JSON can be in
//! different archives, and so in different folders of the same name. Such folders are compared by their path below
//! `Takeout`.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::album_of;
use super::files::Files;
use kinfolio_formats::takeout::names;

/// What the other parts of a folder add to it.
#[derive(Debug, Default)]
pub(super) struct Part {
    /// The JSON files of photos in this folder, by the photos' paths.
    pub(super) jsons: HashMap<PathBuf, PathBuf>,
    /// JSON files in this folder that describe photos in other parts.
    pub(super) describing: HashSet<PathBuf>,
    /// The JSON in this folder that describes the album.
    pub(super) album_json: Option<PathBuf>,
    /// The title of the album, which only one of the parts has.
    pub(super) album: Option<Arc<str>>,
}

/// The folders of one import that are parts of the same folder in a Takeout.
#[derive(Debug, Default)]
pub(crate) struct TakeoutParts(HashMap<PathBuf, Part>);

impl TakeoutParts {
    /// Compares all folders of an import.
    pub(crate) fn of(folders: impl Iterator<Item = PathBuf>) -> Self {
        let mut by_key: BTreeMap<String, Vec<PathBuf>> = BTreeMap::new();
        for folder in folders {
            if let Some(key) = key(&folder) {
                by_key.entry(key).or_default().push(folder);
            }
        }
        let mut parts = Self::default();
        for mut folders in by_key.into_values() {
            folders.sort_unstable();
            folders.dedup();
            if folders.len() > 1 {
                parts.pair(&folders);
            }
        }
        parts
    }

    pub(super) fn part(&self, folder: &Path) -> Option<&Part> {
        self.0.get(folder)
    }

    fn pair(&mut self, folders: &[PathBuf]) {
        let mut all = Files::default();
        let mut alone = Vec::new();
        let mut named = HashSet::new();
        let mut albums = Vec::new();
        for folder in folders {
            let files = Files::in_folder(folder);
            let mut describing = HashSet::new();
            for photo in &files.photos {
                named.insert(folder.join(&photo.folded));
                match files.json_of(photo) {
                    Some(json) => drop(describing.insert(json)),
                    None => alone.push((folder, photo.clone())),
                }
            }
            albums.push(album_of(&files, folder, &describing));
            all.unite(files);
        }
        for (folder, photo) in alone {
            let Some(json) = all.json_of(&photo) else {
                continue;
            };
            let Some(other) = json.parent().map(Path::to_owned) else {
                continue;
            };
            // Two people can have photos of the same name. Then each JSON belongs to the photo beside it.
            if other != *folder && named.contains(&other.join(&photo.folded)) {
                continue;
            }
            let part = self.0.entry(other).or_default();
            part.describing.insert(json.clone());
            let part = self.0.entry(folder.clone()).or_default();
            part.jsons.insert(photo.path, json);
        }
        if all.photos.is_empty() {
            return;
        }
        let title = albums.iter().flatten().find_map(|album| album.1.clone());
        for (folder, album) in folders.iter().zip(albums) {
            let part = self.0.entry(folder.clone()).or_default();
            part.album_json = album.map(|album| album.0);
            part.album.clone_from(&title);
        }
    }
}

/// Whether a folder is inside a Takeout.
pub(crate) fn is_in_takeout(folder: &Path) -> bool {
    key(folder).is_some()
}

fn key(folder: &Path) -> Option<String> {
    below_takeout(&fs::canonicalize(folder).ok()?)
}

/// The normalised path below `Takeout`.
pub(super) fn below_takeout(folder: &Path) -> Option<String> {
    let parts = folder
        .iter()
        .map(|part| names::folded(&part.to_string_lossy()));
    let parts: Vec<_> = parts.collect();
    let top = parts.iter().rposition(|part| is_takeout(part))?;
    Some(parts[top + 1..].join("/"))
}

/// Whether this is the topmost folder of an unpacked archive. A second one is named `Takeout 2` or `Takeout (1)` if it
/// is unpacked in the same place.
fn is_takeout(folder: &str) -> bool {
    folder.strip_prefix("takeout").is_some_and(|rest| {
        rest.chars()
            .all(|c| " -_()".contains(c) || c.is_ascii_digit())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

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

//! Handles paths given to an import that are only another program's previews. `scan.rs` calls [`replace`] before the
//! walk, which swaps each preview for its original, or rejects it if there is none.
//!
//! Dragging photos out of Apple Photos hands over paths such as `resources/derivatives/A/ID_1_105_c.jpeg`, which have
//! 1,024 pixels. If those became the photos, the family might delete its originals afterwards.

use std::collections::{HashMap, HashSet};
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::{fs, io};

use kinfolio_formats::ignored_paths::{apple_library_around, is_preview};
use kinfolio_messages::MessageText;

use crate::messages;
use crate::other_libraries::apple_id_of;

/// The files of a folder in a Photos library, by the id of their photo.
type ById = HashMap<String, Vec<PathBuf>>;

/// Replaces each preview among `paths` with the files of its photo. Returns the previews whose originals were not
/// found, each with the reason.
///
/// Any other file of a Photos library stays, and the remaining files of its photo are added. Importing only an edited
/// version would otherwise leave the original behind.
pub(super) fn replace(paths: &mut Vec<PathBuf>) -> Vec<(PathBuf, MessageText)> {
    let mut finder = OriginalFinder::default();
    let (mut originals, mut refused) = (Vec::new(), Vec::new());
    paths.retain(|path| {
        // Keep a path that does not exist, so that the walk reports it.
        let Ok(canonical) = fs::canonicalize(path) else {
            return true;
        };
        let is_preview = is_preview(&canonical, Path::exists);
        match finder.originals_of(&canonical) {
            Ok(found) => originals.extend(found),
            Err(reason) if is_preview => refused.push((path.clone(), reason)),
            Err(_) => {}
        }
        !is_preview
    });
    if !originals.is_empty() {
        let mut named: HashSet<_> = paths
            .iter()
            .filter_map(|path| fs::canonicalize(path).ok())
            .collect();
        // The files of one folder have to follow each other, or the walk lists that folder again for each file.
        originals.sort();
        paths.extend(
            originals
                .into_iter()
                .filter(|path| named.insert(path.clone())),
        );
    }
    refused
}

/// Finds the originals of previews. It lists each folder only once, however many photos were dragged.
#[derive(Default)]
struct OriginalFinder {
    listed: HashMap<PathBuf, Result<ById, io::ErrorKind>>,
}

impl OriginalFinder {
    /// The files of the photo that `file` belongs to, in a library of Apple Photos or on a Synology. The error is the
    /// reason to show if `file` is a preview.
    fn originals_of(&mut self, file: &Path) -> Result<Vec<PathBuf>, MessageText> {
        if let Some(library) = apple_library_around(file, Path::exists) {
            let id = apple_id_of(file).ok_or(messages::PREVIEW)?;
            return self.in_apple_library(library, id);
        }
        let original = synology_original(file).filter(|original| original.is_file());
        original
            .map(|original| vec![original])
            .ok_or(messages::PREVIEW)
    }

    /// The files of the photo `id`: the original, its Live Photo video or RAW file, and its edited version.
    fn in_apple_library(&mut self, library: &Path, id: &str) -> Result<Vec<PathBuf>, MessageText> {
        let mut files = match self.files_of(&library.join("originals"), id) {
            Err(io::ErrorKind::PermissionDenied) => return Err(messages::PREVIEW_ORIGINAL_DENIED),
            files => files.unwrap_or_default(),
        };
        // The main original is named exactly like the id. The video of a Live Photo can be here although the photo
        // itself is only in iCloud.
        if !files
            .iter()
            .any(|file| file.file_stem() == Some(OsStr::new(id)))
        {
            return Err(messages::PREVIEW_ORIGINAL_MISSING);
        }
        files.extend(
            self.files_of(&library.join("resources/renders"), id)
                .unwrap_or_default(),
        );
        Ok(files)
    }

    /// The files of the photo `id` below `top`. Photos spreads its files over folders that are named after the first
    /// character of their id.
    fn files_of(&mut self, top: &Path, id: &str) -> Result<Vec<PathBuf>, io::ErrorKind> {
        let listed = self
            .listed
            .entry(top.join(&id[..1]))
            .or_insert_with_key(|folder| list_by_id(folder));
        let by_id = listed.as_ref().map_err(|kind| *kind)?;
        Ok(by_id.get(id).cloned().unwrap_or_default())
    }
}

fn list_by_id(folder: &Path) -> Result<ById, io::ErrorKind> {
    let mut by_id = ById::new();
    for entry in fs::read_dir(folder)
        .map_err(|error| error.kind())?
        .flatten()
    {
        let path = entry.path();
        if let Some(id) = apple_id_of(&path) {
            by_id.entry(id.to_owned()).or_default().push(path.clone());
        }
    }
    Ok(by_id)
}

/// The path of the photo that a Synology preview shows. The previews of `Trip/a.jpg` are in `Trip/@eaDir/a.jpg/`.
fn synology_original(preview: &Path) -> Option<PathBuf> {
    let photo_folder = preview.parent()?;
    let previews = photo_folder
        .parent()
        .filter(|folder| folder.ends_with("@eaDir"))?;
    Some(previews.with_file_name(photo_folder.file_name()?))
}

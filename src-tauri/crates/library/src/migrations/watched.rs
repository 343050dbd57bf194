//! Converts the files in the folder `watched`.

use std::path::PathBuf;

use kinfolio_catalog::{FolderId, Following};
use kinfolio_common::files;
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_folders::Folders;
use serde::{Deserialize, Serialize};

use super::old_files;

/// Deletes the fingerprints of the files that were seen in watched folders. A fingerprint does not give its path back.
/// So the first scan hashes these files, and passes over those that the library has or has purged.
pub(super) fn delete_seen_files(layout: &Layout) -> Result<()> {
    for ending in ["seen", "log"] {
        for path in old_files::with_ending(&layout.watched(), ending)? {
            files::remove_file(&path).doing("remove", &path)?;
        }
    }
    Ok(())
}

/// An entry of `folders.json` up to version 0.5.
#[derive(Serialize, Deserialize)]
struct Entry {
    path: PathBuf,
    tags: Vec<String>,
    albums: Vec<String>,
    #[serde(default, skip_serializing)]
    in_place: bool,
    /// Only version 0.5 wrote this, for an entry that repeats a followed folder in place.
    #[serde(default, skip_serializing)]
    follows: Option<FolderId>,
}

/// Takes the folders in place out of `folders.json`, once the table says that they are followed.
pub(super) fn follow_folders_in_place(layout: &Layout) -> Result<()> {
    let file = StateFile::<Vec<Entry>>::json(layout.watched().join("folders.json"));
    let entries = file.read_if_intact()?.unwrap_or_default();
    let (followed, copied): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|entry| entry.in_place);
    if followed.is_empty() {
        return Ok(());
    }
    let in_place = Folders::open(layout.root())?;
    for entry in followed {
        // A folder that has left the list on purpose is gone from its path too. Otherwise the list was damaged.
        let is_lost = |id| in_place.folder(id).is_none() && entry.path.is_dir();
        if entry.follows.is_none_or(is_lost) {
            let Entry { tags, albums, .. } = entry;
            in_place.follow_listed(&entry.path, Following { tags, albums })?;
        }
    }
    file.write(&copied)
}

//! Converts the files in the folder `watched`.

use std::fs;
use std::path::PathBuf;

use kinfolio_catalog::{FolderId, Following};
use kinfolio_common::files;
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::folder::files::{AppendLog, StateFile};
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::stores::in_place::InPlace;
use serde::{Deserialize, Serialize};

use super::old_files;

/// Moves the fingerprints that version 0.2 has written to a folder's `*.seen` into the folder's log. Without them, the
/// file of a photo that was purged would count as new. A fingerprint that is in the log twice does no harm.
pub(super) fn convert_seen_files(layout: &Layout) -> Result<()> {
    for path in old_files::with_ending(&layout.watched(), "seen")? {
        let bytes = fs::read(&path).doing("read", &path)?;
        // A crash can have left a part of a fingerprint at the end.
        let (fingerprints, _) = bytes.as_chunks::<16>();
        let mut log = AppendLog::open(path.with_extension("log"), |_| {}, || Ok(()))?;
        log.append(fingerprints.chunks(1024).map(<[[u8; 16]]>::as_flattened))?;
        files::remove_file(&path).doing("remove", &path)?;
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

/// Takes the folders in place out of `folders.json`, once the list of folders in place says that they are followed.
pub(super) fn follow_folders_in_place(layout: &Layout) -> Result<()> {
    let file = StateFile::<Vec<Entry>>::json(layout.watched().join("folders.json"));
    let entries = file.read_if_intact()?.unwrap_or_default();
    let (followed, copied): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|entry| entry.in_place);
    if followed.is_empty() {
        return Ok(());
    }
    let in_place = InPlace::open(layout)?;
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

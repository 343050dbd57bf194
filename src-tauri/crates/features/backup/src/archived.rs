//! Remembers which originals a cloud has moved to an archive class, such as Glacier. `checking` finds them, and the
//! core asks here when it counts the copies of a photo.
//!
//! A restore cannot read an archived original, so it makes no photo safe. It is not uploaded again either, because the
//! same lifecycle rule would archive the new copy.
//!
//! This is a file and no value in the device store: without it, archived originals count as safe until the next check.

use std::collections::BTreeSet;
use std::path::Path;

use kinfolio_catalog::FileHash;
use kinfolio_core::folder::files::StateFile;
use parking_lot::RwLock;
use serde::{Deserialize, Serialize};

/// The file `backup-archived` and its contents.
pub(crate) struct Archived {
    file: StateFile<ArchivedOriginals>,
    saved: RwLock<ArchivedOriginals>,
}

/// The result of the last check. The file is binary, so the order of the fields must stay.
#[derive(Default, Serialize, Deserialize)]
struct ArchivedOriginals {
    /// Grows with each change.
    revision: u64,
    /// The backup's name. Empty if nothing is archived.
    name: String,
    /// The archived originals. `None` stands for all of them: a file is archived without which the backup does not
    /// open.
    originals: Option<BTreeSet<[u8; 32]>>,
}

impl Archived {
    pub(crate) fn read(root: &Path) -> Self {
        let file = StateFile::binary(root.join("backup-archived"));
        let saved = RwLock::new(file.read_cache().unwrap_or_default());
        Self { file, saved }
    }

    /// Whether the original `id` is archived in the backup with this name.
    pub(crate) fn has(&self, name: &str, id: &FileHash) -> bool {
        let saved = self.saved.read();
        saved.name == name
            && saved
                .originals
                .as_ref()
                .is_none_or(|ids| ids.contains(&id.0))
    }

    /// A number that grows with each change, so that callers know when to count again.
    pub(crate) fn revision(&self) -> u64 {
        self.saved.read().revision
    }

    /// Saves which originals are archived in the backup with this name. `None` stands for all. Returns whether that
    /// differs from what was saved.
    pub(crate) fn set(&self, name: &str, originals: Option<BTreeSet<FileHash>>) -> bool {
        // An empty set is saved without a name, so that all backups without archived originals compare equal.
        let (name, originals) = match originals {
            Some(ids) if ids.is_empty() => ("", None),
            _ => (
                name,
                originals.map(|ids| ids.iter().map(|id| id.0).collect()),
            ),
        };
        let mut saved = self.saved.write();
        let has_changed = saved.name != name || saved.originals != originals;
        if has_changed {
            *saved = ArchivedOriginals {
                revision: saved.revision + 1,
                name: name.to_owned(),
                originals,
            };
            self.file.write_cache(&saved);
        }
        has_changed
    }
}

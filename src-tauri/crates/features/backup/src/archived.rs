//! The originals that a cloud has moved to an archive class, as this device last found them. A restore cannot read
//! them, so they make no photo safe. They are not stored again: the same rule would archive the new copies.

use std::collections::BTreeSet;
use std::path::Path;

use kinfolio_catalog::FileHash;
use kinfolio_core::folder::files::StateFile;
use parking_lot::RwLock;
use serde::{Deserialize, Serialize};

/// The file `backup-archived` and its contents.
pub(crate) struct Archived {
    file: StateFile<Found>,
    found: RwLock<Found>,
}

#[derive(Default, Serialize, Deserialize)]
struct Found {
    revision: u64,
    /// The backup's name. Empty if nothing is archived.
    name: String,
    /// `None` if a file is archived without which the backup does not open.
    originals: Option<BTreeSet<[u8; 32]>>,
}

impl Archived {
    pub(crate) fn read(root: &Path) -> Self {
        let file = StateFile::binary(root.join("backup-archived"));
        let found = RwLock::new(file.read_cache().unwrap_or_default());
        Self { file, found }
    }

    /// Whether this original cannot be read in the backup with this name.
    pub(crate) fn has(&self, name: &str, id: &FileHash) -> bool {
        let found = self.found.read();
        found.name == name
            && found
                .originals
                .as_ref()
                .is_none_or(|all| all.contains(&id.0))
    }

    /// Grows with each change.
    pub(crate) fn revision(&self) -> u64 {
        self.found.read().revision
    }

    /// Notes the originals that cannot be read in a backup. `None` stands for all. Returns whether that is news.
    pub(crate) fn set(&self, name: &str, originals: Option<BTreeSet<FileHash>>) -> bool {
        let (name, originals) = match originals {
            Some(all) if all.is_empty() => ("", None),
            _ => (
                name,
                originals.map(|all| all.iter().map(|id| id.0).collect()),
            ),
        };
        let mut found = self.found.write();
        let is_news = found.name != name || found.originals != originals;
        if is_news {
            *found = Found {
                revision: found.revision + 1,
                name: name.to_owned(),
                originals,
            };
            self.file.write_cache(&found);
        }
        is_news
    }
}

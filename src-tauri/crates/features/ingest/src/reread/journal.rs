//! The file in which `reread.rs` collects its results until it writes them to the ledger as one action.
//!
//! Reading a large library takes long, and the journal keeps the results across restarts. Losing it does no harm:
//! photos without a result are read again.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{ActionId, FileHash, LibraryEdit};
use kinfolio_common::files::{self, ignore_missing};
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::folder::files::{AppendLog, Cursor};

pub(super) struct Journal {
    path: PathBuf,
    log: AppendLog,
    /// The photos that have a result in the log.
    photos: HashSet<FileHash>,
}

impl Journal {
    /// Opens the journal of an earlier process, if there is one.
    pub(super) fn open(path: &Path) -> Result<Self> {
        let mut photos = HashSet::new();
        let take = |record: &[u8]| {
            if let Ok(LibraryEdit::Reread { photos: read, .. }) = LibraryEdit::decode(record) {
                photos.extend(read);
            }
        };
        let log = AppendLog::open(path.to_owned(), take, || Ok(()))?;
        Ok(Self {
            path: path.to_owned(),
            log,
            photos,
        })
    }

    pub(super) fn contains(&self, id: &FileHash) -> bool {
        self.photos.contains(id)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.photos.is_empty()
    }

    /// Adds the result for a photo.
    pub(super) fn add(&mut self, id: FileHash, edit: &LibraryEdit) -> Result<()> {
        self.log.append([edit.encode()])?;
        self.photos.insert(id);
        Ok(())
    }

    /// Returns all results, and the id of the action that they belong to. The id stays the same after a restart, so one
    /// undo covers all results even if writing them was interrupted.
    pub(super) fn read(&self) -> Result<(Vec<LibraryEdit>, ActionId)> {
        let (start, frames, _) = self.log.after(Cursor::default(), u64::MAX)?;
        let records = AppendLog::records(&frames).0.into_iter();
        Ok((
            records
                .filter_map(|record| LibraryEdit::decode(record).ok())
                .collect(),
            ActionId(start.generation),
        ))
    }

    /// Deletes the journal. The next results belong to another action.
    pub(super) fn clear(&mut self) -> Result<()> {
        ignore_missing(files::remove_file(&self.path)).doing("remove", &self.path)?;
        *self = Self::open(&self.path)?;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_survive_a_restart() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("reread");
        let id = FileHash([1; 32]);
        let edit = LibraryEdit::Reread {
            revision: 1,
            photos: vec![id],
            metadata: None,
            details: None,
        };
        let mut journal = Journal::open(&path).unwrap();
        assert!(journal.is_empty());
        journal.add(id, &edit).unwrap();
        let mut again = Journal::open(&path).unwrap();
        assert!(again.contains(&id));
        assert_eq!(
            again.read().unwrap(),
            (vec![edit], journal.read().unwrap().1)
        );
        again.clear().unwrap();
        assert!(again.is_empty() && !path.exists());
    }
}

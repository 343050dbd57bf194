//! Recognises a backup's folder by the files that were seen in it. [`crate::mark`] says when that is checked.

use std::path::PathBuf;
use std::sync::Arc;

use bytes::Bytes;
use kinfolio_environment::threads::block_in_place;
use parking_lot::Mutex;

use crate::layout::OWN;

/// What a folder must contain to be the one that was opened.
#[derive(Debug)]
pub(crate) struct Guard {
    /// The path of the marker file.
    pub(crate) mark: PathBuf,
    /// Its content as stored. `None` if it does not exist.
    pub(crate) bytes: Option<Bytes>,
    /// Whether the marker identifies the backup.
    pub(crate) is_marked: bool,
    pub(crate) newest: Mutex<Option<PathBuf>>,
    /// Each original that is being written or verified holds a clone.
    pub(crate) users: Arc<()>,
}

impl Guard {
    pub(crate) fn holds(&self) -> bool {
        let newest = self.newest.lock().clone();
        let is_there = newest.as_deref();
        let is_there = is_there.is_none_or(|one| one.exists() || one.with_extension(OWN).exists());
        is_there
            && match &self.bytes {
                Some(bytes) => std::fs::read(&self.mark).is_ok_and(|found| found == *bytes),
                None => true,
            }
    }

    /// Whether a marker was written since.
    pub(crate) fn is_outdated(&self) -> bool {
        self.bytes.is_none() && block_in_place(|| self.mark.exists())
    }
}

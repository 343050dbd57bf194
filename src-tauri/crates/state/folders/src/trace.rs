//! Finds out whether the system has recorded a write to a file in place whose content has changed.
//!
//! `ingest/replacement.rs` needs this to distinguish an edit from damage. A program that saves a photo leaves a trace
//! in the file's times, whereas a failing disk changes bytes without any write.

use std::path::Path;

use kinfolio_catalog::FileHash;
use kinfolio_common::platform;
use kinfolio_stores::FileState;

use crate::{Folders, key_of};

/// What the system has recorded about a change of a file's content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trace {
    /// The system has recorded no write, although it records every write. So the change is damage.
    None,
    /// The file has its earlier length and time. `exiftool -P` and digiKam can leave it so.
    SameTime,
    /// The file was written, or nothing is known.
    Written,
}

impl Folders {
    /// Compares the length and times of the file at `path` with those that it had when it was hashed as the original
    /// `id`. It blocks.
    pub fn trace(&self, id: &FileHash, path: &Path) -> Trace {
        let key = key_of(path);
        let listed = self.files_of(id).into_iter().find(|file| file.key() == key);
        // Only a state that was confirmed by a hash counts. A file that has moved is listed before it is hashed.
        let hashed =
            listed.filter(|file| file.entry.is_trusted || self.found.lock().rotten.contains(&key));
        let now = path.metadata().ok().map(|found| FileState::of(&found));
        match hashed.map(|file| file.state()).zip(now) {
            Some((was, now)) if was == now && platform::records_each_write() => Trace::None,
            Some((was, now)) if (was.size, was.modified_ns) == (now.size, now.modified_ns) => {
                Trace::SameTime
            }
            _ => Trace::Written,
        }
    }
}

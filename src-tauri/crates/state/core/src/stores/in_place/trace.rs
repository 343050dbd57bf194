//! What the system has recorded about a file whose content has changed.

use std::path::Path;

use kinfolio_catalog::FileHash;
use kinfolio_common::platform;
use kinfolio_stores::FileState;

use super::{InPlace, key_of};

/// What the system says about a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trace {
    /// It has recorded no write, although it records each one.
    None,
    /// The file has its earlier length and time. `exiftool -P` and digiKam can leave it so.
    SameTime,
    /// The file was written, or nothing is known.
    Written,
}

impl InPlace {
    /// How the file at a path differs from when it was hashed as an original. It blocks.
    pub fn trace(&self, id: &FileHash, path: &Path) -> Trace {
        let key = key_of(path);
        let listed = self.files_of(id).into_iter().find(|file| file.key() == key);
        // A file that has moved is listed with its new state before it is hashed.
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

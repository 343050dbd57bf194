//! Originals that stay in a person's own folders. The store only reads them.

use std::fs::{self, Metadata};
use std::path::PathBuf;
use std::time::UNIX_EPOCH;

use kinfolio_common::platform;
use kinfolio_metadata::FileHash;
use serde::{Deserialize, Serialize};

/// Knows where such files are.
pub trait FilesInPlace: Send + Sync {
    /// The file of an original, if it has not changed since it was hashed.
    fn unchanged(&self, id: &FileHash) -> Option<FileInPlace>;
}

/// A person's file that was hashed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileInPlace {
    /// Its absolute path.
    pub path: PathBuf,
    /// What the system said about it then.
    pub state: FileState,
}

/// What changes when a file is written or replaced.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileState {
    /// Length in bytes.
    pub size: u64,
    /// The time that a file keeps when it is moved, in nanoseconds before or after 1970.
    pub modified_ns: u128,
    changed_ns: i128,
}

impl FileInPlace {
    /// Whether the file is still there as it was.
    pub fn is_unchanged(&self) -> bool {
        fs::metadata(&self.path).is_ok_and(|now| FileState::of(&now) == self.state)
    }
}

impl FileState {
    /// The state of a file.
    pub fn of(found: &Metadata) -> Self {
        let modified = found.modified().unwrap_or(UNIX_EPOCH);
        let since = modified.duration_since(UNIX_EPOCH);
        Self {
            size: found.len(),
            modified_ns: since.unwrap_or_else(|before| before.duration()).as_nanos(),
            changed_ns: platform::changed_ns(found),
        }
    }
}

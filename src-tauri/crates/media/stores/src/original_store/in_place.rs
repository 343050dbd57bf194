//! Originals that stay in a person's own folders. The store only reads them.

use std::fs::{self, Metadata};
use std::path::PathBuf;
use std::time::UNIX_EPOCH;

use kinfolio_common::platform;
use kinfolio_metadata::FileHash;
use serde::{Deserialize, Serialize};

/// Knows where such files are.
pub trait FilesInPlace: Send + Sync {
    /// Whether an original has such a file. This does not ask its disk.
    fn contains(&self, id: &FileHash) -> bool;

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

    /// The state of a file of which only the length is known.
    pub fn of_size(size: u64) -> Self {
        Self {
            size,
            ..Self::default()
        }
    }

    /// Whether the file was put on its disk only after the last change of a folder.
    pub fn has_come_after(&self, folder: &Metadata) -> bool {
        let changed_ns = self.changed_ns - platform::CHANGED_NS_AT_1970;
        i128::try_from(Self::of(folder).modified_ns).is_ok_and(|folder_ns| folder_ns < changed_ns)
    }
}

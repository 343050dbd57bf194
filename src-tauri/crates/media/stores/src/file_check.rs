//! Compares any file with the length and hash of an original. [`crate::original_check`] does so for a store.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

use kinfolio_formats::hash::Hash;
use kinfolio_metadata::FileHash;

/// A problem with a stored original.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OriginalFault {
    /// An expected original is not stored.
    Missing {
        /// The original's id.
        id: FileHash,
    },
    /// A stored original has a different length or content than expected.
    Altered {
        /// The original's id.
        id: FileHash,
        /// The difference.
        detail: String,
    },
    /// A stored original could not be read.
    Unreadable {
        /// The original's id.
        id: FileHash,
        /// The system's error.
        detail: String,
    },
    /// A file that is not expected. This can be an original whose ledger record was never written, because the import
    /// was killed; it does no harm.
    Unexpected {
        /// The path relative to the library's root.
        path: String,
    },
}

/// Checks that the file at `path` is this original.
pub fn check(path: &Path, id: FileHash, size: u64) -> Option<OriginalFault> {
    if let Some(fault) = length_fault(path, id, size) {
        return Some(fault);
    }
    match hash(path) {
        Ok(found) if found == id => None,
        Ok(found) => Some(OriginalFault::Altered {
            id,
            detail: format!("its bytes now hash to {found}"),
        }),
        Err(error) => Some(OriginalFault::Unreadable {
            id,
            detail: error.to_string(),
        }),
    }
}

/// Checks only the length of the file at `path`.
pub fn length_fault(path: &Path, id: FileHash, size: u64) -> Option<OriginalFault> {
    let length = match fs::metadata(path) {
        Ok(found) => found.len(),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            return Some(OriginalFault::Missing { id });
        }
        Err(error) => {
            return Some(OriginalFault::Unreadable {
                id,
                detail: error.to_string(),
            });
        }
    };
    if length != size {
        let detail = format!("it has {length} bytes instead of {size}");
        return Some(OriginalFault::Altered { id, detail });
    }
    None
}

/// The id that the content of a file has.
pub fn hash(path: &Path) -> io::Result<FileHash> {
    let mut file = File::open(path)?;
    let mut hasher = Hash::default();
    let mut chunk = vec![0; 1 << 20];
    loop {
        match file.read(&mut chunk) {
            Ok(0) => return Ok(hasher.id()),
            Ok(n) => hasher.update(&chunk[..n]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
}

//! Verifies stored originals: hashes every file again and compares it with the expected id. Writes nothing.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

use kinfolio_formats::hash::Hash;
use kinfolio_formats::names::escaped_path;
use kinfolio_metadata::PhotoId;
use walkdir::WalkDir;

use crate::original_store::{ORIGINALS, OriginalStore, STAGING};

/// An original in the ledger.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Expected {
    /// The SHA-256 of its content.
    pub id: PhotoId,
    /// Its length in bytes.
    pub size: u64,
}

/// A problem with a stored original.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OriginalFault {
    /// An expected original is not stored.
    Missing {
        /// The original's id.
        id: PhotoId,
    },
    /// A stored original has a different length or content than expected.
    Altered {
        /// The original's id.
        id: PhotoId,
        /// The difference.
        detail: String,
    },
    /// A stored original could not be read.
    Unreadable {
        /// The original's id.
        id: PhotoId,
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

/// Hashes every expected original below `root` again, and finds unexpected files. Returns problems as they are found;
/// the iterator keeps the expected ids (40 bytes each) in memory. Writes nothing.
pub fn verify(
    root: &Path,
    expected: impl IntoIterator<Item = Expected>,
) -> impl Iterator<Item = OriginalFault> {
    let dir = root.join(ORIGINALS);
    let expected: BTreeMap<PhotoId, u64> =
        expected.into_iter().map(|one| (one.id, one.size)).collect();
    let known: BTreeMap<PhotoId, u64> = expected.clone();
    let root = root.to_owned();
    let strangers = WalkDir::new(&dir)
        .sort_by_file_name()
        .into_iter()
        .filter_entry(|entry| !(entry.depth() == 1 && entry.file_name() == STAGING))
        .flatten()
        .filter(|entry| !entry.file_type().is_dir())
        .filter_map(move |entry| {
            let explained = entry
                .file_name()
                .to_str()
                .and_then(|name| name.parse::<PhotoId>().ok())
                .is_some_and(|id| known.contains_key(&id) && entry.path().ends_with(id.key()));
            let path = entry.path().strip_prefix(&root).unwrap_or(entry.path());
            (!explained).then(|| OriginalFault::Unexpected {
                path: escaped_path(path),
            })
        });
    expected
        .into_iter()
        .filter_map(move |(id, size)| check(&dir.join(id.key()), id, size))
        .chain(strangers)
}

/// Hashes one original again.
pub fn inspect(originals: &OriginalStore, id: PhotoId, size: u64) -> Option<OriginalFault> {
    check(&originals.path(&id), id, size)
}

/// Checks only the length of an original, without reading its content.
pub fn measure(originals: &OriginalStore, id: PhotoId, size: u64) -> Option<OriginalFault> {
    length_fault(&originals.path(&id), id, size)
}

/// Checks that the file at `path` is this original.
pub fn check(path: &Path, id: PhotoId, size: u64) -> Option<OriginalFault> {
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
pub fn length_fault(path: &Path, id: PhotoId, size: u64) -> Option<OriginalFault> {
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
pub fn hash(path: &Path) -> io::Result<PhotoId> {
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

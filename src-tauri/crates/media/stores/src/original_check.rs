//! Verifies stored originals: hashes every file again and compares it with the expected id. Writes nothing.

use std::collections::BTreeMap;
use std::path::Path;

use kinfolio_formats::ignored_paths::is_passed_over;
use kinfolio_formats::names::escaped_path;
use kinfolio_metadata::FileHash;
use walkdir::WalkDir;

use crate::file_check::{OriginalFault, check, length_fault};
use crate::original_store::{ORIGINALS, OriginalStore, STAGING};

/// An original in the ledger.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Expected {
    /// The SHA-256 of its content.
    pub id: FileHash,
    /// Its length in bytes.
    pub size: u64,
}

/// Hashes every expected original below `root` again, and finds unexpected files. Returns problems as they are found;
/// the iterator keeps the expected ids (40 bytes each) in memory. Writes nothing.
pub fn verify(
    root: &Path,
    expected: impl IntoIterator<Item = Expected>,
) -> impl Iterator<Item = OriginalFault> {
    let dir = root.join(ORIGINALS);
    let expected: BTreeMap<FileHash, u64> =
        expected.into_iter().map(|one| (one.id, one.size)).collect();
    let known: BTreeMap<FileHash, u64> = expected.clone();
    let root = root.to_owned();
    let strangers = WalkDir::new(&dir)
        .sort_by_file_name()
        .into_iter()
        .filter_entry(|entry| !(entry.depth() == 1 && entry.file_name() == STAGING))
        .flatten()
        .filter(|entry| !entry.file_type().is_dir())
        // The Finder leaves a `.DS_Store` in each folder that somebody has looked at.
        .filter(|entry| !is_passed_over(entry.path(), false, |_| false))
        .filter_map(move |entry| {
            let explained = entry
                .file_name()
                .to_str()
                .and_then(|name| name.parse::<FileHash>().ok())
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
pub fn inspect(originals: &OriginalStore, id: FileHash, size: u64) -> Option<OriginalFault> {
    check(&originals.path(&id), id, size)
}

/// Checks only the length of an original, without reading its content.
pub fn measure(originals: &OriginalStore, id: FileHash, size: u64) -> Option<OriginalFault> {
    length_fault(&originals.path(&id), id, size)
}

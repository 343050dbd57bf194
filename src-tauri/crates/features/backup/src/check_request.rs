//! Remembers across restarts that a backup must be checked with a sample of its originals.
//!
//! The request is a file in the library's folder, one for each backup disk. `checking` saves its progress in that file,
//! and deletes the file when the check is complete.

use std::path::{Path, PathBuf};

use kinfolio_core::backup_name::disk_of;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;

use crate::Backup;

/// Requests a check of the backup with this name from the first original on, and wakes the worker `Checking`.
pub(crate) fn request_check(backup: &Backup, name: &str) {
    let file = StateFile::text(path(backup.layout(), name));
    if let Err(error) = file.write(&String::new()) {
        tracing::warn!(%error, "cannot save that a backup must be checked");
    }
    backup.connection().notify_disk_change();
}

/// The file that exists while a check of the backup with this name is requested.
pub(crate) fn path(layout: &Layout, name: &str) -> PathBuf {
    for_disk(&layout.backup_check(), name)
}

/// The variant of a state file for the backup with this name. Each further disk has its id as the file's extension.
pub(crate) fn for_disk(file: &Path, name: &str) -> PathBuf {
    match disk_of(name) {
        None => file.to_path_buf(),
        Some(disk) => file.with_extension(disk),
    }
}

//! Remembers across restarts that a backup must be checked for missing originals.

use std::path::{Path, PathBuf};

use kinfolio_core::backup_name::disk_of;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;

use crate::Backup;

/// Notes that the backup with this name must be checked from the first original on.
pub(crate) fn request_check(backup: &Backup, name: &str) {
    let file = StateFile::text(path(backup.layout(), name));
    if let Err(error) = file.write(&String::new()) {
        tracing::warn!(%error, "cannot save that a backup must be checked");
    }
    backup.connection().notify_disk_change();
}

pub(crate) fn path(layout: &Layout, name: &str) -> PathBuf {
    of_disk(&layout.backup_check(), name)
}

/// The file with this progress for the backup with this name, if several disks alternate.
pub(crate) fn of_disk(file: &Path, name: &str) -> PathBuf {
    match disk_of(name) {
        None => file.to_path_buf(),
        Some(disk) => file.with_extension(disk),
    }
}

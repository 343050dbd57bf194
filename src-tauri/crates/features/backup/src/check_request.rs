//! Remembers across restarts that a backup must be checked with a sample of its originals.
//!
//! The request is a value in the device store, one for each backup disk. `checking` saves its progress in that value,
//! and removes it when the check is complete. If it is lost, the next scrub requests a check again. The lengths of all
//! originals are checked without a request, whenever the backup is opened.

use kinfolio_core::backup_name::disk_of;
use kinfolio_core::folder::layout::Layout;
use kinfolio_device_store::Value;
use kinfolio_node::Height;

use crate::Backup;

/// Requests a check of the backup with this name from the first original on, and wakes the worker `Checking`.
pub(crate) fn request_check(backup: &Backup, name: &str) {
    if let Err(error) = request(backup.layout(), name).write(&None) {
        tracing::warn!(%error, "cannot save that a backup must be checked");
    }
    backup.connection().notify_disk_change();
}

/// The value that exists while a check of the backup with this name is requested. It has the block that the check has
/// reached, if it has begun.
pub(crate) fn request(layout: &Layout, name: &str) -> Value<Option<Height>> {
    layout.store().json(&for_disk("backup-check", name))
}

/// The name under which `value` is stored for the backup `name`. Each further disk has its id after a dot.
pub(crate) fn for_disk(value: &str, name: &str) -> String {
    match disk_of(name) {
        None => value.to_owned(),
        Some(disk) => format!("{value}.{disk}"),
    }
}

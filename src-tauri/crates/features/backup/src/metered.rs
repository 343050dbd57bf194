//! Which work of the backup waits on a metered network.
//!
//! Originals and rehearsals (tests that a restore would work) are large, so they wait. Blocks, pending
//! edits and votes go on: they are small, and an edit that waited could be lost with the laptop.

use kinfolio_backup_store::BackupStore;
use kinfolio_core::tasks::power::Work;

/// The kind of work, for the power policy, of moving large files to or from this backup.
pub(crate) fn transfer_kind(store: &BackupStore) -> Work {
    if store.is_folder() {
        Work::Transfer
    } else {
        Work::InternetTransfer
    }
}

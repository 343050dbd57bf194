//! What the core has to know about the backup in order to say whether a photo is safe. The feature `backup` implements
//! [`KnownBackup`].

use std::collections::BTreeMap;
use std::path::PathBuf;

use kinfolio_catalog::FileHash;
use tokio::sync::watch;

/// What this device knows about the backup without sending a request to it. The default methods describe a library
/// without a backup.
pub trait KnownBackup: Send + Sync {
    /// The backup's name in the ledger: its address, and if disks are rotated there, also the id of the disk that was
    /// seen last.
    fn name(&self) -> Option<String> {
        None
    }

    /// The address in that name, whichever disk is connected.
    fn address_in_ledger(&self) -> Option<String> {
        None
    }

    /// The backup's address on this device. A disk can have another drive letter than its name says.
    fn address(&self) -> Option<String> {
        None
    }

    /// The backup's folder, unless it is in a cloud.
    fn folder(&self) -> Option<PathBuf> {
        None
    }

    /// The id of the disk on which that folder was last found, if the system tells one.
    fn disk_id(&self) -> Option<String> {
        None
    }

    /// Whether this folder in place may have been on the backup's physical disk when both were last connected.
    fn is_beside(&self, _folder: kinfolio_catalog::FolderId) -> bool {
        false
    }

    /// Saves the answer for [`KnownBackup::is_beside`]. It blocks.
    fn note_beside(&self, _folder: kinfolio_catalog::FolderId, _is_beside: bool) {}

    /// The name of the backup that is connected now.
    fn connected_name(&self) -> Option<String> {
        None
    }

    /// Whether the folder at this address may be on the originals' physical disk. `None` if it was never seen here.
    fn is_on_own_disk(&self, _address: &str) -> Option<bool> {
        None
    }

    /// When this device has last seen the backup or each of its disks, by name, in Unix milliseconds.
    fn seen(&self) -> BTreeMap<String, i64> {
        BTreeMap::new()
    }

    /// Whether a restore from the backup with this name would leave out this device's history. Its copies then do not
    /// count.
    fn leaves_out_history(&self, _name: &str) -> bool {
        false
    }

    /// Whether the provider of the backup with this name has archived this original, so that a restore cannot read it.
    fn is_archived(&self, _name: &str, _id: &FileHash) -> bool {
        false
    }

    /// Whether this device has seen the backup with this name erased, or without a part of the ledger. Its copies are
    /// not known to be lost then, but they make no photo safe.
    fn is_in_doubt(&self, _name: &str) -> bool {
        false
    }

    /// Changes whenever an answer of [`KnownBackup::is_archived`] or [`KnownBackup::is_in_doubt`] does.
    fn archive_revision(&self) -> u64 {
        0
    }

    /// The address of the backup that this device was restored from.
    fn origin_address(&self) -> Option<&str> {
        None
    }

    /// What this device was restored for. `None` if it was not restored.
    fn restore_mode(&self) -> Option<RestoreMode> {
        None
    }

    /// The household's name for the backup that this device was restored from.
    fn origin_name(&self) -> Option<&str> {
        None
    }

    /// The address of the backup that this device was restored from and whether it is encrypted, as long as the
    /// household's settings lack these.
    fn restored_from(&self) -> Option<(String, bool)> {
        None
    }

    /// Changes when another disk is connected, or when something on the current disk must be checked.
    fn disk_changes(&self) -> watch::Receiver<u64> {
        watch::channel(0).1
    }

    /// Changes when some work with the backup succeeds again after a failure.
    fn recoveries(&self) -> watch::Receiver<u64> {
        watch::channel(0).1
    }
}

/// What a device is restored for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoreMode {
    /// The device only shows the backup. It never writes there, and refuses changes.
    LookOnly,
    /// The device continues the household, and downloads all originals.
    CopyAll,
    /// The device continues the household, but first asks where the folders in place are now, and downloads none of
    /// their originals meanwhile.
    AskForFolders,
}

impl RestoreMode {
    /// The mode for the options of a restore. Nobody is asked anything on a device that only looks.
    pub fn of(is_read_only: bool, asks_for_folders: bool) -> Self {
        match (is_read_only, asks_for_folders) {
            (true, _) => Self::LookOnly,
            (false, true) => Self::AskForFolders,
            (false, false) => Self::CopyAll,
        }
    }
}

/// The [`KnownBackup`] of a library that is opened without the backup feature.
pub(crate) struct NoBackup;

impl KnownBackup for NoBackup {}

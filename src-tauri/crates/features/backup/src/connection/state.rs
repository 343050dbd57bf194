//! What is known about the backup on this device.

use kinfolio_backup_branches::joining::WaitReason;
use kinfolio_backup_store::Remark;
use kinfolio_messages::Trouble;
use kinfolio_node::DeviceId;

use crate::marker::Refused;

/// The status of the backup on this device.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The backup's address. `None` if the configured address is not valid.
    pub backup: Option<String>,
    /// Whether its contents are encrypted. Before the first contact: whether they should be.
    pub encrypted: bool,
    /// Whether it votes in the household.
    pub votes: bool,
    /// What is wrong and what to do about it. `None` if no problem is known.
    pub trouble: Option<Trouble>,
    /// Originals that the household's records place there. `None` until they are counted.
    pub originals: Option<u64>,
    /// Originals of the household that it is not known to hold, whether or not it can be reached.
    /// `None` until they are counted.
    pub waiting: Option<u64>,
    /// The mean length of those that this device stores next.
    pub mean_bytes: u64,
    /// New versions that this device stores only when people agree, because they are so many.
    pub new_versions: u64,
    /// Their length in bytes.
    pub new_version_bytes: u64,
    /// Originals that are missing there although the household's records say otherwise.
    pub lost: u64,
    /// Originals that this device has stored there since it started.
    pub stored: u64,
    /// Originals that could not be stored there since the start because of a fault in the original.
    pub failed: u64,
    /// Number of ledger blocks it holds, counted from the founding block. `None` until known.
    pub blocks: Option<u64>,
    /// Number of ledger blocks it does not hold yet. Pending changes that it lacks count as one more.
    /// `None` until known.
    pub blocks_behind: Option<u64>,
    /// What is in its folder instead of the backup. `None` if the backup is there, or if nothing
    /// is.
    pub refused: Option<Refused>,
    /// Whether `refused` is about a disk that is connected, and not about an empty mount point.
    pub is_other_disk: bool,
    /// Whether it is a folder whose disk is not connected.
    pub is_disconnected: bool,
    /// The backup disks that alternate in its folder.
    pub disks: Vec<Disk>,
    /// Number of pending changes on this device that it does not hold yet.
    pub changes_behind: u64,
    /// The height, and the number of pending batches, when it last had all of those.
    pub(crate) backed_up: Option<(u64, usize)>,
    /// The number of disk changes when its originals were last compared with the records.
    pub(crate) checked: Option<u64>,
    /// Whether it is a folder on the file system of the library, so that one broken disk ends both.
    pub is_on_own_disk: bool,
    /// Originals that have arrived on this device without a new photo, such as lost ones that were imported again.
    pub(crate) arrived: u64,
    /// Originals that its provider has archived, so that a restore cannot read them.
    pub archived: u64,
    /// What its cloud does that people should know, although nothing fails.
    pub remarks: Vec<Remark>,
    /// Changes that wait for a person.
    pub late: Vec<LateChanges>,
    /// Whether a restore from it would leave out this device's history.
    pub leaves_out_history: bool,
    /// When this device has last found everything that a restore needs, in Unix milliseconds.
    pub rehearsed_ms: Option<i64>,
}

/// Changes in the backup that this library takes only if a person agrees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LateChanges {
    /// The device that made them.
    pub device: DeviceId,
    /// Its last name.
    pub name: String,
    /// Why they wait.
    pub reason: WaitReason,
}

/// One of the disks that alternate at the backup's address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disk {
    /// Its id, or `first`.
    pub id: String,
    /// Whether it is connected.
    pub here: bool,
    /// Number of originals that it is known to hold.
    pub originals: u64,
    /// Those of them that are neither on a device nor on another disk.
    pub sole: u64,
    /// When this device last stored a part of the ledger there, in Unix milliseconds.
    pub seen_ms: Option<i64>,
}

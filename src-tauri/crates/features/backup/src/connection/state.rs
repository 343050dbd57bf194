//! The types of the backup's status, which `kinfolio status`, the app and the metrics show. The workers update most
//! fields as they go, and `status.rs` adds the counts.

use kinfolio_backup_branches::joining::WaitReason;
use kinfolio_backup_store::Remark;
use kinfolio_core::copies::safety::SharedDisk;
use kinfolio_messages::Trouble;
use kinfolio_node::DeviceId;

use crate::marker::Refused;

/// The status of the backup on this device.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The backup's address. `None` if the configured address is not valid.
    pub backup: Option<String>,
    /// Whether the backup is encrypted. Before the first contact: whether it should be.
    pub encrypted: bool,
    /// Whether the backup is a voter of the household.
    pub votes: bool,
    /// What is wrong and what to do about it. `None` if no problem is known.
    pub trouble: Option<Trouble>,
    /// How many originals the ledger lists in the backup. `None` until they are counted.
    pub originals: Option<u64>,
    /// How many originals the backup is not known to hold, whether or not it can be reached. `None` until they are
    /// counted.
    pub waiting: Option<u64>,
    /// The mean length of the originals that this device uploads next.
    pub mean_bytes: u64,
    /// How many new versions this device uploads only after a person agrees, because they are so many.
    pub new_versions: u64,
    /// The length of those versions in bytes.
    pub new_version_bytes: u64,
    /// How many originals are missing in the backup, although the ledger still lists them there.
    pub lost: u64,
    /// How many originals this device has uploaded since it started.
    pub stored: u64,
    /// How many uploads have failed since the start because of a fault in the original.
    pub failed: u64,
    /// How many blocks the backup holds, counted from the founding block. `None` until known.
    pub blocks: Option<u64>,
    /// How many blocks the backup lacks. Pending changes that it lacks count as one more. `None` until known.
    pub blocks_behind: Option<u64>,
    /// What is in the folder instead of the backup. `None` if the backup is there, or if the folder and its disk are
    /// missing.
    pub refused: Option<Refused>,
    /// Whether `refused` is about a disk that is connected, and not about an empty mount point.
    pub is_other_disk: bool,
    /// Whether the backup is a folder whose disk is not connected.
    pub is_disconnected: bool,
    /// The disks that take turns at the backup's address.
    pub disks: Vec<Disk>,
    /// How many pending batches of this device the backup lacks.
    pub changes_behind: u64,
    /// The ledger's height and the number of pending batches when the backup last had all those batches.
    pub(crate) flushed_at: Option<(u64, usize)>,
    /// The count of disk changes when the originals were last compared with the records.
    pub(crate) checked: Option<u64>,
    /// Whether the backup is a folder that may be on the library's physical disk, and so would fail with it.
    pub is_on_own_disk: bool,
    /// Why the backup's folder is no second copy of some photos of this device, if it is not.
    pub shared_disk: Option<SharedDisk>,
    /// How many originals have arrived on this device without a new photo, such as lost originals that were imported
    /// again.
    pub(crate) arrived: u64,
    /// How many originals the provider has archived, so that a restore cannot read them.
    pub archived: u64,
    /// What the cloud does that people should know, although nothing fails.
    pub remarks: Vec<Remark>,
    /// Changes that wait for a person.
    pub late: Vec<LateChanges>,
    /// Whether a restore from the backup would leave out this device's history.
    pub leaves_out_history: bool,
    /// When this device has last found everything that a restore needs, in Unix milliseconds.
    pub rehearsed_ms: Option<i64>,
}

/// Changes in the backup that this library takes only if a person agrees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LateChanges {
    /// The device that made them.
    pub device: DeviceId,
    /// The last known name of that device.
    pub name: String,
    /// Why they wait.
    pub reason: WaitReason,
}

/// One of the disks that take turns at the backup's address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disk {
    /// Its id, or `first`.
    pub id: String,
    /// Whether it is connected.
    pub here: bool,
    /// Number of originals that it is known to hold.
    pub originals: u64,
    /// How many of those originals are neither on a device nor on another disk.
    pub sole: u64,
    /// When this device last stored a part of the ledger there, in Unix milliseconds.
    pub seen_ms: Option<i64>,
}

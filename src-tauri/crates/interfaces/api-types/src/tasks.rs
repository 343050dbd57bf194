//! Tasks claimed in the household, and the state of the bucket.

use kinfolio_library::backup::{Disk, Refused, Status};
use kinfolio_library::household_tasks::Claimed;
use serde::{Deserialize, Serialize};

use super::moment;
use super::safety::LateChangesBody;
use crate::said::{self, SaidBody};

/// Tasks that only one device does for the household.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Tasks {
    /// Tasks that a device has claimed, by name.
    pub tasks: Vec<TaskBody>,
    /// The state of the household's bucket, as this device sees it; `null` if none is set.
    pub bucket: Option<BucketBody>,
}

/// A task that a device has claimed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TaskBody {
    /// The task's name.
    pub task: String,
    /// The id of the device that does it.
    pub device: String,
    /// That device's name; `null` if it has left the household.
    pub name: Option<String>,
    /// When another device may claim it, unless it is done or renewed before.
    pub until: String,
    /// The height of the block with the claim.
    pub token: u64,
}

/// The state of the bucket, as this device sees it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BucketBody {
    /// Its address; `null` if the configured address is not valid.
    pub bucket: Option<String>,
    /// Whether its files are encrypted; until the bucket has responded, the household's setting.
    pub encrypted: bool,
    /// Whether it has a vote in the household.
    pub votes: bool,
    /// The problem and what to do; `null` if no problem is known.
    pub trouble: Option<String>,
    /// The message of `trouble` for translation, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_said: Option<SaidBody>,
    /// The stable code of `trouble`, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_code: Option<String>,
    /// Only in `GET /api/v1/tasks`, and only with a problem: whether this device has no credentials for the cloud.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lacks_credentials: Option<bool>,
    /// Number of the household's originals that are known to be there; `null` until they are counted.
    pub originals: Option<u64>,
    /// Number of the household's originals that are not known to be there, whether or not the bucket responds; `null`
    /// until they are counted.
    pub waiting: Option<u64>,
    /// Those of `waiting` that are new versions of photos which the bucket has. There are so many that this device
    /// stores them only after `back_up_versions` in `PATCH /api/v1/household`.
    #[serde(default)]
    pub new_versions: u64,
    /// Their length in bytes.
    #[serde(default)]
    pub new_version_bytes: u64,
    /// Number of originals that this device has stored there since it started.
    pub stored: u64,
    /// Number of originals that this device could not store because of a problem with the original itself.
    pub failed: u64,
    /// Number of ledger blocks in the bucket, starting with the first one; `null` until it is known.
    pub blocks: Option<u64>,
    /// Number of blocks of this device's chain that are missing in the bucket; `null` until it is known.
    /// Pending changes that it lacks count as one more, so 0 always means that it has everything.
    pub blocks_behind: Option<u64>,
    /// Number of pending changes on this device that are missing in the bucket.
    #[serde(default)]
    pub changes_behind: u64,
    /// Whether it is a folder on the library's physical disk, or may be. Its copies then make no photo of this device
    /// safe.
    #[serde(default)]
    pub on_library_disk: bool,
    /// What its folder shares a physical disk with on this device. Left out if nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shared_disk: Option<super::backup::SharedDisk>,
    /// Number of originals that its provider has archived. A restore cannot read them, so they make no photo safe.
    #[serde(default)]
    pub archived: u64,
    /// What its cloud does that people should know, although nothing fails.
    #[serde(default)]
    pub remarks: Vec<super::remark::RemarkBody>,
    /// Devices whose changes wait for a person.
    #[serde(default)]
    pub late: Vec<LateChangesBody>,
    /// Whether a restore from it would leave out this device's photos and changes. It is no copy of them meanwhile.
    #[serde(default)]
    pub leaves_out_history: bool,
    /// When this device last read everything that a restore needs, with a sample of the originals, and all was well.
    #[serde(default)]
    pub rehearsed_at: Option<String>,
    /// If its address is a folder: what that contains instead of the backup; `null` if it contains the backup.
    #[serde(default)]
    pub refused: Option<RefusedBody>,
    /// Whether `refused` is about a disk that is connected, and not about an empty mount point. Unless it has another
    /// household's backup, `add_disk` or `replace_disk` in `PATCH /api/v1/household` starts a backup on it.
    #[serde(default)]
    pub other_disk: bool,
    /// Whether it is a folder whose disk is not connected. `trouble` says so too, but that is normal for a backup disk.
    #[serde(default)]
    pub disconnected: bool,
    /// The disks used in rotation at its address, if that is a folder.
    #[serde(default)]
    pub disks: Vec<DiskBody>,
}

/// What a bucket's address contains instead of the backup. Nothing is stored there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum RefusedBody {
    /// An empty folder, whose disk may not be connected. Or a connected disk without the folder.
    Empty,
    /// Something other than a backup of a household.
    Foreign,
    /// Another household's backup.
    OtherHousehold,
}

/// A backup disk that is used in rotation with others at one address.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DiskBody {
    /// Its id, or `first`.
    pub disk: String,
    /// Whether it is connected to this device.
    pub here: bool,
    /// Number of originals that are known to be on it.
    pub originals: u64,
    /// Those of them that are neither on a device nor on another disk. They count as lost if it is replaced.
    #[serde(default)]
    pub sole_originals: u64,
    /// When this device last stored part of the ledger there; `null` if it never did.
    pub seen_at: Option<String>,
}

impl TaskBody {
    /// Converts a claim.
    pub fn new(claimed: &Claimed) -> Self {
        Self {
            task: claimed.task.clone(),
            device: claimed.by.to_string(),
            name: claimed.name.clone(),
            until: moment(claimed.until_ms),
            token: claimed.token,
        }
    }
}

impl BucketBody {
    /// Whether it is a cloud, and no folder.
    pub fn is_cloud(&self) -> bool {
        let scheme = self
            .bucket
            .as_deref()
            .and_then(|address| address.split_once("://"));
        scheme.is_some_and(|(scheme, _)| scheme != "file")
    }
}

impl From<Status> for BucketBody {
    fn from(status: Status) -> Self {
        Self {
            bucket: status.backup,
            encrypted: status.encrypted,
            votes: status.votes,
            trouble: status.trouble.as_ref().map(ToString::to_string),
            trouble_said: status.trouble.as_ref().and_then(said::message_of),
            trouble_code: status.trouble.as_ref().and_then(said::code_of),
            lacks_credentials: None,
            originals: status.originals,
            waiting: status.waiting,
            new_versions: status.new_versions,
            new_version_bytes: status.new_version_bytes,
            stored: status.stored,
            failed: status.failed,
            blocks: status.blocks,
            blocks_behind: status.blocks_behind,
            changes_behind: status.changes_behind,
            on_library_disk: status.is_on_own_disk,
            shared_disk: status.shared_disk.map(Into::into),
            archived: status.archived,
            remarks: status.remarks.into_iter().map(Into::into).collect(),
            late: status.late.into_iter().map(LateChangesBody::from).collect(),
            leaves_out_history: status.leaves_out_history,
            rehearsed_at: status.rehearsed_ms.map(moment),
            refused: status.refused.map(Into::into),
            other_disk: status.is_other_disk,
            disconnected: status.is_disconnected,
            disks: status.disks.into_iter().map(Into::into).collect(),
        }
    }
}

impl From<Refused> for RefusedBody {
    fn from(refused: Refused) -> Self {
        match refused {
            Refused::Empty => Self::Empty,
            Refused::Foreign => Self::Foreign,
            Refused::OtherHousehold => Self::OtherHousehold,
        }
    }
}

impl From<Disk> for DiskBody {
    fn from(disk: Disk) -> Self {
        Self {
            disk: disk.id,
            here: disk.here,
            originals: disk.originals,
            sole_originals: disk.sole,
            seen_at: disk.seen_ms.map(moment),
        }
    }
}

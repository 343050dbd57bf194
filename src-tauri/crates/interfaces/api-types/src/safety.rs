//! How safe the photos are, and what becomes of a device that is gone.

use kinfolio_library::backup::setup::{address_of, disk_id};
use kinfolio_library::backup::{LateChanges, WaitReason};
use kinfolio_library::ledger::Overdue;
use kinfolio_library::safety::{Absent, CopyLocation, SafetyCounts};
use serde::{Deserialize, Serialize};

use super::moment;

/// How many of the photos outside the trash are safe. Files that belong together count once, as the least safe of them.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SafetyBody {
    /// The sum of `safe`, `one_copy` and `lost`.
    pub photos: u64,
    /// With verified copies on two devices, or on a device and in a bucket on another file system (`is:safe`).
    pub safe: u64,
    /// With a verified copy, but not safe (`is:only-copy`).
    pub one_copy: u64,
    /// Without a known copy (`is:lost`).
    pub lost: u64,
    /// The folders in place whose disks are not connected to this device. Their files still count, for up to 90 days.
    /// Absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub folders_away: Option<u64>,
}

impl From<SafetyCounts> for SafetyBody {
    fn from(counts: SafetyCounts) -> Self {
        Self {
            photos: counts.photos(),
            safe: counts.safe,
            one_copy: counts.one_copy,
            lost: counts.lost,
            folders_away: None,
        }
    }
}

/// A device or a backup that has copies and is not in reach.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AbsentBody {
    /// What it is.
    pub kind: PlaceKind,
    /// The id of a device, or that of a disk as in `bucket.disks`; `null` for a cloud.
    pub id: Option<String>,
    /// The name of a device, or the address of the backup.
    pub name: String,
    /// When it was last seen; `null` if that is not known.
    pub seen_at: Option<String>,
    /// Whether that is 90 days ago or more, so that its copies make no photo safe.
    pub overdue: bool,
}

/// What keeps a copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum PlaceKind {
    /// A device of the household.
    Device,
    /// A backup in a folder.
    Disk,
    /// A backup in a cloud.
    Cloud,
}

/// A device or a backup that was not seen for 90 days.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct OverdueBody {
    /// Which one.
    pub place: AbsentBody,
    /// The number of its originals outside the trash that are not safe without it.
    pub unsafe_originals: u64,
}

impl From<Absent> for AbsentBody {
    fn from(absent: Absent) -> Self {
        let (kind, id, name) = match absent.place {
            CopyLocation::Device(id, name) => (PlaceKind::Device, Some(id.to_string()), name),
            CopyLocation::Backup(name) if name.starts_with("file:") => {
                let id = disk_id(&name).to_owned();
                (PlaceKind::Disk, Some(id), address_of(&name).to_owned())
            }
            CopyLocation::Backup(name) => (PlaceKind::Cloud, None, name),
        };
        Self {
            kind,
            id,
            name,
            seen_at: absent.seen_ms.map(moment),
            overdue: absent.is_overdue,
        }
    }
}

impl From<Overdue> for OverdueBody {
    fn from(overdue: Overdue) -> Self {
        Self {
            place: overdue.absent.into(),
            unsafe_originals: overdue.unsafe_originals,
        }
    }
}

/// A device whose changes in the bucket are taken only if a person agrees.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct LateChangesBody {
    /// The device's id, hex.
    pub device: String,
    /// Its last name.
    pub name: String,
    /// Why they wait.
    #[serde(default)]
    pub reason: WaitReasonBody,
}

/// Why changes wait for a person.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum WaitReasonBody {
    /// A person has removed their device.
    #[default]
    Removed,
    /// Their device has only a recovery key that was replaced.
    OldKey,
    /// They could unhide a photo, or make a link show more.
    ShowsMore,
}

impl From<LateChanges> for LateChangesBody {
    fn from(late: LateChanges) -> Self {
        Self {
            device: late.device.to_string(),
            name: late.name,
            reason: match late.reason {
                WaitReason::Removed => WaitReasonBody::Removed,
                WaitReason::OldKey => WaitReasonBody::OldKey,
                WaitReason::ShowsMore => WaitReasonBody::ShowsMore,
            },
        }
    }
}

/// What becomes of the late changes of a removed device.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct LateChangesAnswer {
    /// `false` only stops this device from asking about them.
    pub accept: bool,
}

/// How a device is removed.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct RemoveQuery {
    /// The device is gone for good. If no majority is in reach, this device continues as the only voter instead of
    /// waiting for one.
    #[serde(default)]
    pub gone: bool,
    /// The device is in other hands. This includes `gone`. Its links and webhooks end too, all browsers are signed out,
    /// and the root certificate and the secrets of webhooks are replaced. `GET /api/v1/household/theft` has the rest.
    #[serde(default)]
    pub stolen: bool,
}

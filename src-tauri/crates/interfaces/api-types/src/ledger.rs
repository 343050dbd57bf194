//! The status of the chain and its members.

pub mod summary;

use std::cmp::Ordering;

use kinfolio_library::household::Device;
use kinfolio_library::ledger::Status;
use kinfolio_library::node::engine::VotingStatus;
use kinfolio_library::node::{FORMAT_VERSION, MemberStatus, Role};
use kinfolio_library::rebuilding::Progress;
use kinfolio_library::small_files::LostFile;
use serde::{Deserialize, Serialize};

use super::moment;
use super::power::PowerBody;
use super::safety::{OverdueBody, SafetyBody};
use super::said::SaidBody;
use super::tasks::BucketBody;
use super::transfers::{BehindBody, TransfersBody};
use summary::Summary;

/// This device's view of the household's chain.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct LedgerStatus {
    /// The household's name.
    pub household: String,
    /// This device.
    pub device: DeviceBody,
    /// The chain's height.
    pub height: u64,
    /// The hash of its last block.
    pub tip: String,
    /// Edits made on this device that are not in its chain yet.
    pub pending: u64,
    /// Whether enough voters are reachable to commit.
    pub quorum: bool,
    /// Whether this device votes: `good`; `healing` while it recovers a damaged ledger from the other devices;
    /// `superseded` if a copy of this device, or a later state of its disk, is in use; `removed` once the household
    /// has removed it; `forked` if another device has different blocks and no majority confirms either version.
    pub standing: String,
    /// Whether this device was restored from the bucket and has not written since. The first change here makes it the
    /// household's only member.
    pub restored: bool,
    /// Whether this device was restored with `--read-only`. It then never writes to the backup, and refuses changes.
    #[serde(default)]
    pub read_only: bool,
    /// Whether a restore has switched links and tokens off. `GET /api/v1/backup/paused-access` lists them, and
    /// `POST /api/v1/backup/resume-access` switches them on again.
    #[serde(default)]
    pub access_paused: bool,
    /// What a stolen device can still use. Absent if there was no theft, or the key and the password are replaced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub theft: Option<super::theft::UnfinishedTheft>,
    /// Files of this device that were lost or damaged not long ago, the most urgent first. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lost_files: Vec<LostFileBody>,
    /// Known photos, including the trash.
    pub photos: u64,
    /// On a device that has joined the household: how much of the ledger it has replayed. It shows the photos so far.
    /// Null once it shows the whole library.
    #[serde(rename = "proving")]
    pub catching_up: Option<ProvingBody>,
    /// How far this device's change of very many photos is, while one is running. Absent otherwise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub changing: Option<ProgressBody>,
    /// How far the search index is, while it is far behind the library. Absent otherwise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub indexing: Option<ProgressBody>,
    /// Originals that this device still has to download, counted up to the size of one batch. `null` before the first
    /// count, and if this device does not keep all originals.
    pub coming: Option<u64>,
    /// Originals that are not known to be on any device or in the bucket; `null` until they are counted.
    pub lost: Option<u64>,
    /// How many photos are safe; `null` until they are counted.
    #[serde(default)]
    pub safety: Option<SafetyBody>,
    /// What the app's status line says, decided from the other fields.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub summary: Summary,
    /// Whether some of the photos that are not safe were added more than four days ago.
    #[serde(default)]
    pub unsafe_for_days: bool,
    /// The same for the photos that the backup lacks.
    #[serde(default)]
    pub not_backed_up_for_days: bool,
    /// The devices and backup disks that were not seen for 90 days. Their copies make no photo safe until they are.
    #[serde(default)]
    pub overdue: Vec<OverdueBody>,
    /// How many of the photos in `safety.one_copy` were left in place on some device. Those files are no copies.
    #[serde(default)]
    pub in_place: Option<u64>,
    /// How many of `in_place` are also in a backup on another disk.
    #[serde(default)]
    pub in_place_backed_up: Option<u64>,
    /// How many photos `GET /api/v1/deleted-files` lists.
    #[serde(default)]
    pub deleted_files: u64,
    /// The files that have gone bad in this device's folders, if there are any. See `GET /api/v1/damaged-files`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub damage: Option<super::damage::DamageSummary>,
    /// How many changes wait, because they are not shared yet or a hidden photo would be shown. See
    /// `GET /api/v1/held-changes`.
    #[serde(default)]
    pub held_changes: u64,
    /// How many of them are only not shared yet. That is no reason for a warning.
    #[serde(default)]
    pub unshared_changes: u64,
    /// Whether an update has cancelled a purge that was waiting on this device, and its photos are still in the trash.
    /// It is reported for 30 days.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub purge_cancelled: bool,
    /// How many links in a cloud were revoked or have hidden, trashed or purged photos, and show them until a device
    /// has deleted the files. See `GET /api/v1/links`.
    #[serde(default)]
    pub links_to_clean: u64,
    /// For how many of the folders in `GET /api/v1/in-place` a person has to say where they are now.
    #[serde(default)]
    pub folder_questions: u64,
    /// How many of those were not seen for 90 days.
    #[serde(default)]
    pub folders_overdue: u64,
    /// How many followed folders have new photos that cannot be imported. `GET /api/v1/watched` says why.
    #[serde(default)]
    pub folders_with_trouble: u64,
    /// How many files are still to be written from the backup into a folder in place.
    #[serde(default)]
    pub files_to_get_back: u64,
    /// How many of the other photos in `safety.one_copy` are on this device.
    #[serde(default)]
    pub only_here: Option<u64>,
    /// How many of `safety.one_copy` are no photos or videos, such as documents.
    #[serde(default)]
    pub other_files: Option<u64>,
    /// How many of `other_files` were left in place.
    #[serde(default)]
    pub other_files_in_place: Option<u64>,
    /// Progress or result of the latest scrub.
    pub scrub: ScrubBody,
    /// The state of the household's bucket, as this device sees it; `null` if none is set.
    pub bucket: Option<BucketBody>,
    /// The version of the formats that this device writes.
    #[serde(default)]
    pub feature_level: u32,
    /// Changes that only a newer version of Kinfolio can read. They are kept, and applied once this device is
    /// updated.
    #[serde(default)]
    pub newer_edits: u64,
    /// Whether another device runs a newer version of Kinfolio, so that this one needs an update.
    #[serde(default)]
    pub needs_update: bool,
    /// Settings in `library.toml` that this version does not know and ignores.
    #[serde(default)]
    pub unknown_settings: Vec<String>,
    /// The copying of photos to and from this device.
    #[serde(default)]
    pub transfers: TransfersBody,
    /// What waits because of the battery or a metered network, and whether the computer is kept awake.
    #[serde(default)]
    pub power: PowerBody,
    /// Where other machines reach this device.
    #[serde(default)]
    pub addresses: Vec<String>,
    /// All members, including this device.
    pub members: Vec<MemberBody>,
}

/// A small file of the library that was lost or damaged.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct LostFileBody {
    /// Its path in the library's folder.
    pub name: String,
    /// What that means, and what to do.
    pub detail: String,
    /// The same for translation.
    pub said: SaidBody,
    /// Whether Kinfolio has put it back, so that nobody has to act.
    pub repaired: bool,
}

impl From<&LostFile> for LostFileBody {
    fn from(file: &LostFile) -> Self {
        Self {
            name: file.name.to_owned(),
            detail: file.message.to_string(),
            said: (&file.message).into(),
            repaired: file.is_repaired,
        }
    }
}

/// How far work on many photos is.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ProgressBody {
    /// Photos that are done.
    pub done: u64,
    /// All photos of the work.
    pub of: u64,
}

impl From<Progress> for ProgressBody {
    fn from(Progress { done, of }: Progress) -> Self {
        Self { done, of }
    }
}

/// How much of the ledger a new device has replayed.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ProvingBody {
    /// The last block that the device shows.
    pub height: u64,
    /// The block that it has to reach.
    pub of: u64,
}

/// The latest scrub, which hashes every original again and repairs damaged ones.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ScrubBody {
    /// Whether a scrub is running.
    pub running: bool,
    /// When the latest scrub finished; `null` before the first.
    pub finished_at: Option<String>,
    /// Number of originals hashed.
    pub checked: u64,
    /// Number of damaged originals and previews that were repaired.
    pub repaired: u64,
    /// Originals that are damaged or missing on this device and that no other copy could repair.
    pub missing: u64,
}

/// A device.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DeviceBody {
    /// Its id, hex.
    pub id: String,
    /// Its name.
    pub name: String,
    /// `voter` or `observer`.
    pub role: String,
}

/// A member of the household.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct MemberBody {
    /// Its id, hex.
    pub id: String,
    /// Its name.
    pub name: String,
    /// `voter` or `observer`.
    pub role: String,
    /// Whether it can be reached.
    pub reachable: bool,
    /// Its last known chain height.
    pub height: Option<u64>,
    /// The last known tip of its chain.
    pub tip: Option<String>,
    /// When this device last had contact with it.
    pub last_seen: Option<String>,
    /// Which originals it keeps: `all`, `recent:DAYS` (favourites, and photos taken or added within that many days)
    /// or `on-demand`.
    pub placement: String,
    /// How long it has been offline, in seconds, counted only while this device was part of a quorum. Always 0 for
    /// members that are not voters.
    pub silent_seconds: u64,
    /// The earliest time at which it stops counting towards the quorum if it stays offline; `null` if it never does
    /// or is not offline.
    pub prune_at: Option<String>,
    /// Whether it was offline for so long that it no longer counts towards the quorum. It votes again once it
    /// reconnects.
    pub pruned: bool,
    /// Why the two devices cannot sync, and what to do.
    pub trouble: Option<String>,
    /// The message of `trouble` for translation, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_said: Option<SaidBody>,
    /// Edits made there that are in no block, according to its last report.
    pub pending: Option<u64>,
    /// Number of originals that it is known to hold, because it hashed or added them; `null` until they are counted.
    pub originals: Option<u64>,
    /// How many of those are not known to be on another device or in the bucket; `null` for the bucket, and until
    /// they are counted.
    pub sole_originals: Option<u64>,
    /// How many of those have exactly one other copy, on a device or in the bucket, and would be left with one copy
    /// if this device stopped keeping them; `null` for the bucket, and until they are counted.
    #[serde(default)]
    pub paired_originals: Option<u64>,
    /// Free space on its library's disk in bytes, according to its last report.
    pub free_bytes: Option<u64>,
    /// Whether that disk was full at its last report. Until there is space, the device does not store or show new
    /// changes.
    pub disk_full: bool,
    /// How far its clock is ahead of the other reachable devices, in seconds; negative if it is behind. `null` unless
    /// the difference is more than ten minutes.
    pub clock_ahead_seconds: Option<i64>,
    /// Whether this is the responding device and its clock shows an impossible time, so that it must be corrected.
    #[serde(default)]
    pub clock_wrong: bool,
    /// Whether it runs an older version of Kinfolio than this device, or was not started since its update. The two
    /// exchange nothing until then.
    #[serde(default)]
    pub outdated: bool,
    /// The same as `outdated`: it still shows the photos that were hidden on this device since.
    #[serde(default)]
    pub shows_hidden: bool,
    /// Why it does not have everything, unless `trouble` or `disk_full` explains that.
    pub behind: Option<BehindBody>,
    /// The address that a person has entered for it on the responding device.
    pub address: Option<String>,
    /// What somebody has reported about it. Its removal waits for a majority then. Absent otherwise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reported: Option<ReportBody>,
}

/// Why a device is being removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum ReportBody {
    /// It is not used any more.
    Unused,
    /// It is in other hands.
    Stolen,
}

impl LedgerStatus {
    /// Converts the status. `summarise` decides its line from all other fields.
    pub fn new(status: &Status, summarise: fn(&Self) -> Summary) -> Self {
        let node = &status.node;
        let facts = Self {
            summary: Summary::default(),
            unsafe_for_days: status.waited_long.for_second_copy,
            not_backed_up_for_days: status.waited_long.for_backup,
            household: node.household.clone(),
            device: DeviceBody {
                id: node.device.id.to_string(),
                name: node.device.name.clone(),
                role: match node.standing {
                    VotingStatus::Removed => "removed",
                    _ => role(node.device.role),
                }
                .to_owned(),
            },
            height: node.tip.height,
            tip: node.tip.hash.to_string(),
            pending: node.pending,
            quorum: node.quorum,
            standing: standing(&node.standing).to_owned(),
            restored: status.restored,
            read_only: status.is_read_only,
            access_paused: status.is_access_paused,
            theft: status.theft.clone().map(Into::into),
            purge_cancelled: status.has_cancelled_purge,
            lost_files: status.lost_files.iter().map(Into::into).collect(),
            photos: status.photos,
            coming: status.coming,
            lost: status.lost,
            safety: status.safety.map(|counts| SafetyBody {
                folders_away: Some(status.folders.away).filter(|count| *count > 0),
                ..counts.into()
            }),
            overdue: super::bodies(status.overdue.clone()),
            in_place: status.safety.map(|safety| safety.in_place),
            in_place_backed_up: status.safety.map(|safety| safety.in_place_backed_up),
            deleted_files: status.deleted_files,
            damage: super::damage::DamageSummary::of(&status.damage),
            held_changes: status.held_changes + status.unshared_changes,
            unshared_changes: status.unshared_changes,
            links_to_clean: status.links_to_clean,
            folder_questions: status.folders.questions,
            folders_overdue: status.folders.overdue,
            folders_with_trouble: status.folders.with_trouble,
            files_to_get_back: status.folders.wanted,
            only_here: status.safety.map(|safety| safety.only_here),
            other_files: status.safety.map(|safety| safety.other_files),
            other_files_in_place: status.safety.map(|safety| safety.other_files_in_place),
            catching_up: status.catching_up.map(|progress| ProvingBody {
                height: progress.done,
                of: progress.of,
            }),
            changing: status.changing.map(Into::into),
            indexing: status.indexing.map(Into::into),
            scrub: ScrubBody {
                running: status.scrub.running,
                finished_at: status.scrub.finished_ms.map(moment),
                checked: status.scrub.checked,
                repaired: status.scrub.repaired,
                missing: status.scrub.missing,
            },
            bucket: status.backup.clone().map(Into::into),
            feature_level: FORMAT_VERSION.into(),
            newer_edits: status.newer_edits,
            needs_update: status.newer_edits > 0
                || (node.members.iter()).any(|member| member.version.is_some_and(Ordering::is_gt)),
            unknown_settings: status.unknown_settings.clone(),
            transfers: status.transfers.into(),
            power: status.power.clone().into(),
            addresses: status.addresses.iter().map(ToString::to_string).collect(),
            members: status.devices.iter().map(MemberBody::new).collect(),
        };
        Self {
            summary: summarise(&facts),
            ..facts
        }
    }
}

impl MemberBody {
    /// Converts the member.
    #[must_use]
    pub fn new(device: &Device) -> Self {
        let member = &device.member;
        let trouble = member.trouble.as_ref();
        Self {
            id: member.id.to_string(),
            name: member.name.clone(),
            role: role(member.role).to_owned(),
            reachable: member.reachable,
            height: member.tip.map(|tip| tip.height),
            tip: member.tip.map(|tip| tip.hash.to_string()),
            last_seen: member.last_seen_ms.map(moment),
            placement: device.placement.to_string(),
            silent_seconds: member.silent.as_secs(),
            prune_at: prune_at(member),
            pruned: member.role == Role::Silent,
            trouble: trouble.map(|trouble| trouble.text.clone()),
            trouble_said: trouble.and_then(|trouble| trouble.message.as_ref().map(SaidBody::from)),
            pending: member.pending,
            originals: device.originals,
            sole_originals: device.sole,
            paired_originals: device.paired,
            free_bytes: member.free_bytes,
            disk_full: member.disk_full,
            clock_ahead_seconds: member.clock_ahead_ms.map(|ms| ms / 1000),
            clock_wrong: device.clock_wrong,
            outdated: device.outdated,
            shows_hidden: device.outdated,
            behind: device.behind.map(Into::into),
            address: device.address.clone(),
            reported: device.report.map(|report| {
                if report.is_stolen {
                    ReportBody::Stolen
                } else {
                    ReportBody::Unused
                }
            }),
        }
    }
}

fn prune_at(member: &MemberStatus) -> Option<String> {
    let time_left = member.time_left.filter(|_| !member.silent.is_zero())?;
    let at = kinfolio_environment::now().checked_add(time_left).ok()?;
    Some(moment(at.as_millisecond()))
}

/// The API's name of a voting status.
pub fn standing(standing: &VotingStatus) -> &'static str {
    match standing {
        VotingStatus::Good => "good",
        VotingStatus::Healing => "healing",
        VotingStatus::Superseded { .. } => "superseded",
        VotingStatus::Removed => "removed",
        VotingStatus::Forked { .. } => "forked",
    }
}

/// The name of a role in JSON.
pub fn role(role: Role) -> &'static str {
    match role {
        Role::Voter => "voter",
        Role::Observer | Role::Silent => "observer",
        Role::Bucket => "bucket",
    }
}

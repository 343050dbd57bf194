//! The chain: its status and blocks.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use jiff::Timestamp;
use kinfolio_library::household::Device;
use kinfolio_library::ledger::Status;
use kinfolio_library::node::engine::VotingStatus;
use kinfolio_library::node::{Block, Edit, EditState, MemberStatus, Payload, Receipt, Role};
use kinfolio_library::rebuilding::Progress;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use super::safety::SafetyBody;
use super::tasks::BucketBody;
use super::transfers::{BehindBody, TransfersBody};
use super::{State, moment};

/// This device's view of the household's chain.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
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
    /// Known photos, including the trash.
    pub photos: u64,
    /// On a new device: how much of the state that it received from another device or the bucket is verified against
    /// the ledger. Null once all of it is verified.
    pub proving: Option<ProvingBody>,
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
    /// How many of the photos in `safety.one_copy` were left in place on some device. Those files are no copies.
    #[serde(default)]
    pub in_place: Option<u64>,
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
    /// The household's feature level, which all its voting devices support.
    #[serde(default)]
    pub feature_level: u32,
    /// Changes that only a newer version of Kinfolio can read. They are kept, and applied once this device is
    /// updated.
    #[serde(default)]
    pub newer_edits: u64,
    /// Whether this device needs a newer version of Kinfolio to show everything that the household recorded.
    #[serde(default)]
    pub needs_update: bool,
    /// Settings in `library.toml` that this version does not know and ignores.
    #[serde(default)]
    pub unknown_settings: Vec<String>,
    /// The copying of photos to and from this device.
    #[serde(default)]
    pub transfers: TransfersBody,
    /// Where other machines reach this device.
    #[serde(default)]
    pub addresses: Vec<String>,
    /// All members, including this device.
    pub members: Vec<MemberBody>,
}

/// How far work on many photos is.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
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

/// How much of a new device's state is verified.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProvingBody {
    /// The last verified block.
    pub height: u64,
    /// The block whose state the device shows.
    pub of: u64,
}

/// The latest scrub, which hashes every original again and repairs damaged ones.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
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
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DeviceBody {
    /// Its id, hex.
    pub id: String,
    /// Its name.
    pub name: String,
    /// `voter` or `observer`.
    pub role: String,
}

/// A member of the household.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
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
    /// Whether it runs an older version of Kinfolio than this device, which delays features that need the newer
    /// version on all devices.
    #[serde(default)]
    pub outdated: bool,
    /// Whether it may show hidden photos like any other, because its version is not known to hide them.
    #[serde(default)]
    pub shows_hidden: bool,
    /// Why it does not have everything, unless `trouble` or `disk_full` explains that.
    pub behind: Option<BehindBody>,
    /// The address that a person has entered for it on the responding device.
    pub address: Option<String>,
}

/// What to prove.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ProofParams {
    /// An edit id, as in its receipt.
    pub edit: Option<String>,
    /// The height of the edit's block; avoids a search for it.
    pub height: Option<u64>,
    /// The height of an older tip.
    pub from: Option<u64>,
    /// The height of the newer tip; the current tip by default.
    pub to: Option<u64>,
}

/// Which blocks to list.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct BlocksParams {
    /// The first height; 0 by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<u64>,
    /// Maximum number of blocks, 1 to 100,000; 100 by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(minimum = 1, maximum = 100000)]
    pub limit: Option<u32>,
}

/// The state of an entry.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EntryBody {
    /// Whether it is in a block.
    pub state: State,
    /// The height of its block, once it is in one.
    pub height: Option<u64>,
    /// The hash of that block.
    pub hash: Option<String>,
    /// The edit's id: device, incarnation and number.
    pub edit: String,
}

impl EntryBody {
    /// The state of an acknowledged entry.
    #[must_use]
    pub fn new(receipt: &Receipt) -> Self {
        Self {
            state: match receipt.state {
                EditState::Committed => State::Committed,
                EditState::Pending => State::Pending,
            },
            height: receipt.height,
            hash: receipt.hash.map(|hash| hash.to_string()),
            edit: receipt.first.to_string(),
        }
    }
}

/// What the writer of an entry waits for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum EntryWait {
    /// Until it is in a block.
    #[default]
    Committed,
    /// Until it is durable at least on this device.
    Pending,
}

/// Options for writing an entry.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct EntryParams {
    /// `pending`: respond as soon as the entry is durable at least on this device.
    #[serde(default)]
    #[param(inline)]
    pub wait: EntryWait,
}

/// A block without its edits.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BlockBody {
    /// Its height.
    pub height: u64,
    /// SHA-256 of its header.
    pub hash: String,
    /// The hash of the previous block; zeros at height 0.
    pub prev: String,
    /// The device that proposed it.
    pub proposer: String,
    /// When it was proposed, by the proposer's clock.
    pub timestamp: String,
    /// Number of its edits.
    pub edits: u64,
}

/// A block with its edits.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BlockDetail {
    /// Its height.
    pub height: u64,
    /// SHA-256 of its header.
    pub hash: String,
    /// The hash of the previous block; zeros at height 0.
    pub prev: String,
    /// The device that proposed it.
    pub proposer: String,
    /// When it was proposed, by the proposer's clock.
    pub timestamp: String,
    /// Its edits, in order.
    pub edits: Vec<EditBody>,
}

/// An edit in the chain.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EditBody {
    /// The device that made it.
    pub device: String,
    /// The incarnation of the device's process.
    pub incarnation: String,
    /// Its number within that incarnation.
    pub seq: u64,
    /// `founding`, `opaque`, `membership` or `task`.
    pub kind: String,
    /// The payload: opaque payloads in base64, others as text. `null` if it is about a hidden photo, and, without the
    /// scope `admin`, if it is about tokens or links.
    pub payload: Option<String>,
}

impl BlockBody {
    /// A summary of `block`.
    pub(crate) fn new(block: &Block) -> Self {
        let header = block.header();
        Self {
            height: header.height,
            hash: block.hash().to_string(),
            prev: header.prev.to_string(),
            proposer: header.proposer.device.to_string(),
            timestamp: moment(header.timestamp_ms),
            edits: block.edit_count(),
        }
    }
}

impl BlockDetail {
    /// `block` with its edits.
    pub(crate) fn new(block: &Block) -> Self {
        let short = BlockBody::new(block);
        Self {
            height: short.height,
            hash: short.hash,
            prev: short.prev,
            proposer: short.proposer,
            timestamp: short.timestamp,
            edits: block.edits().map(|edit| EditBody::new(&edit)).collect(),
        }
    }
}

impl EditBody {
    fn new(edit: &Edit) -> Self {
        let (kind, payload) = match &edit.payload {
            Payload::Founding(founding) => ("founding", Some(founding.household.clone())),
            Payload::Opaque(bytes) => ("opaque", Some(STANDARD.encode(bytes))),
            Payload::Membership(edit) => ("membership", Some(edit.change.to_string())),
            Payload::Task(task) => ("task", Some(task.to_string())),
            Payload::Epoch(epoch) => ("epoch", Some(epoch.to_string())),
            Payload::Newer { .. } => ("newer", None),
        };
        let incarnation = edit.id.incarnation;
        Self {
            device: edit.id.device.to_string(),
            incarnation: format!("{}.{:016x}", incarnation.counter, incarnation.nonce),
            seq: edit.id.seq,
            kind: kind.to_owned(),
            payload,
        }
    }
}

impl LedgerStatus {
    /// Converts the status.
    pub(crate) fn new(status: &Status) -> Self {
        let node = &status.node;
        Self {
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
            photos: status.photos,
            coming: status.coming,
            lost: status.lost,
            safety: status.safety.map(SafetyBody::from),
            in_place: status.safety.map(|safety| safety.in_place),
            only_here: status.safety.map(|safety| safety.only_here),
            other_files: status.safety.map(|safety| safety.other_files),
            other_files_in_place: status.safety.map(|safety| safety.other_files_in_place),
            proving: status.proving.map(|proving| ProvingBody {
                height: proving.height,
                of: proving.of,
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
            bucket: status.bucket.clone().map(Into::into),
            feature_level: status.features.level.0,
            newer_edits: status.features.newer_edits,
            needs_update: status.features.need_update(),
            unknown_settings: status.unknown_settings.clone(),
            transfers: status.transfers.into(),
            addresses: status.addresses.iter().map(ToString::to_string).collect(),
            members: status.devices.iter().map(MemberBody::new).collect(),
        }
    }
}

impl MemberBody {
    /// Converts the member.
    #[must_use]
    pub fn new(device: &Device) -> Self {
        let member = &device.member;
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
            trouble: member.trouble.clone(),
            pending: member.pending,
            originals: device.originals,
            sole_originals: device.sole,
            paired_originals: device.paired,
            free_bytes: member.free_bytes,
            disk_full: member.disk_full,
            clock_ahead_seconds: member.clock_ahead_ms.map(|ms| ms / 1000),
            clock_wrong: device.clock_wrong,
            outdated: device.outdated,
            shows_hidden: device.shows_hidden,
            behind: device.behind.map(Into::into),
            address: device.address.clone(),
        }
    }
}

fn prune_at(member: &MemberStatus) -> Option<String> {
    let time_left = member.time_left.filter(|_| !member.silent.is_zero())?;
    let at = Timestamp::now().checked_add(time_left).ok()?;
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

pub(crate) fn role(role: Role) -> &'static str {
    match role {
        Role::Voter => "voter",
        Role::Observer | Role::Silent => "observer",
        Role::Bucket => "bucket",
    }
}

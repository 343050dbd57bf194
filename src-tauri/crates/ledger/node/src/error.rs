//! The two error types of this crate. [`NodeError`] is for creating, opening and reading a ledger, and [`SubmitError`]
//! for requests to a running node.
//!
//! The engine also ends with a `NodeError` when it needs its runner to act. After `WentBack`, `BehindItself`, `GoBack`
//! and `Forked`, the event loop rebuilds or reopens the ledger (`event_loop/recovery.rs`).

use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_chain::store::StoreError;
use kinfolio_chain::{BlockHash, DeviceId, Height, InvitationId, Refusal};
use kinfolio_common::files::is_disk_full;
use kinfolio_transport::{IdentityError, JoinError};

use crate::node::PermissionError;

/// Why a node could not be created or opened, why its engine stopped, or why a block could not be read.
#[derive(Debug, thiserror::Error)]
pub enum NodeError {
    /// There is no ledger.
    #[error("{path} contains no ledger", path = path.display())]
    NoLedger {
        /// The library's folder.
        path: PathBuf,
    },
    /// There is a ledger already.
    #[error("{path} already contains a ledger", path = path.display())]
    Exists {
        /// The library's folder.
        path: PathBuf,
    },
    /// The device's key is missing or unreadable.
    #[error("the device's key in {path} cannot be used: {why}", path = path.display())]
    Identity {
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
        why: String,
    },
    /// The copy of the first block beside the key cannot be read, and the ledger has none either.
    #[error("{path}, which identifies this device's household, cannot be used: {why}. Replace it with the same \
    file from another device of the household", path = path.display())]
    Founding {
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
        why: String,
    },
    /// The household's recovery key is missing here or unreadable.
    #[error("the household's recovery key in {path} cannot be used: {why}", path = path.display())]
    RecoveryKey {
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
        why: String,
    },
    /// The recovery key differs from the one that the founding block names.
    #[error("this is not the recovery key of the household “{household}”")]
    OtherRecoveryKey {
        /// The household's name.
        household: String,
    },
    /// The key belongs to no member of the household.
    #[error(
        "this device's key belongs to no member of the household “{household}”. To use this device again, join the household in a new folder"
    )]
    Stranger {
        /// The household's name.
        household: String,
    },
    /// The household did not accept this device.
    #[error(transparent)]
    Join(#[from] JoinError),
    /// An invitation needs a device that listens.
    #[error("this device does not listen for others, so no device could join")]
    NotListening,
    /// More invitations than this device can store.
    #[error("{max} invitations are open already. Withdraw one, or wait until some have expired")]
    Invitations {
        /// The limit.
        max: usize,
    },
    /// This device did not create the invitation, or no longer stores it.
    #[error("this device has no invitation {id}")]
    NoInvitation {
        /// Its id.
        id: InvitationId,
    },
    /// The invitation was used and can no longer be withdrawn.
    #[error("“{name}” has already joined with that invitation. To undo this, remove the device")]
    InvitationUsed {
        /// The device that used it.
        name: String,
    },
    /// The change that adds the invited device may be in the ledger already, so a withdrawal cannot keep it out.
    #[error(
        "“{name}” is already being added with that invitation, and joins as soon as most devices are on. To undo this, remove the device then"
    )]
    AlreadyJoining {
        /// The device that uses the invitation.
        name: String,
    },
    /// A device nearby has no invitation that is open to others.
    #[error("that device does not invite others any more. Add a device there again")]
    NotInviting,
    /// No new device waits with this invitation.
    #[error(
        "no device is waiting to join with the invitation {id}. Start joining again on the new device, with a \
        new invitation if this one has expired"
    )]
    NoJoinRequest {
        /// Its id.
        id: InvitationId,
    },
    /// The check words are not those of the new device.
    #[error("“{name}” shows different check words. Compare both devices again")]
    OtherCheckWords {
        /// The device that asks.
        name: String,
    },
    /// A name that cannot be written into the ledger.
    #[error("the {what} must have 1 to {max} bytes and no control or invisible characters")]
    Name {
        /// Whose name it is.
        what: &'static str,
        /// The limit.
        max: usize,
    },
    /// The device's key cannot be used to authenticate to other devices.
    #[error(transparent)]
    Proof(#[from] IdentityError),
    /// The log cannot be read or written.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// An operation on another file or folder failed.
    #[error("{doing} {path}: {source}", path = path.display())]
    Io {
        /// What was tried, as "could not …".
        doing: &'static str,
        /// The file or folder.
        path: PathBuf,
        /// The error of the system.
        source: std::io::Error,
    },
    /// The files outside the library that identify its last run cannot be saved (`folder_marks`).
    #[error(
        "cannot keep the record of this device's last run in {folder} ({source}). Without it, a restart cannot be \
        told from a copied library. Make that folder writable, or set XDG_STATE_HOME to a writable folder beside \
        the library that is kept between runs"
    )]
    NoRecord {
        /// The folder of the record.
        folder: PathBuf,
        /// The cause.
        source: Box<NodeError>,
    },
    /// The log does not begin with a founding block.
    #[error("the ledger does not begin with a founding block")]
    NoChain,
    /// One ballot named two blocks: a device is faulty or malicious, or its disk went back in time.
    #[error(
        "device {device} proposed two blocks in one ballot at height {height} ({first} and {second}), so voting \
        has stopped here. Keep the ledger folders of both devices, and remove that device from the household",
        first = blocks[0], second = blocks[1]
    )]
    TwoBlocks {
        /// The height.
        height: Height,
        /// The device whose ballot it was.
        device: DeviceId,
        /// The two blocks.
        blocks: [BlockHash; 2],
    },
    /// This device's disk went back in time: another device has seen a later incarnation of it. When the ledger is
    /// opened again, its votes count as lost.
    #[error("device {by} knows a later state of this library, which catches up now: try again")]
    WentBack {
        /// The device that has seen it.
        by: DeviceId,
    },
    /// This device has taken edits of its own from a bundle that are newer than its library.
    #[error("this library is an earlier copy and has just got its later changes back: try again")]
    BehindItself,
    /// This device changes to the branch of another device, which left this branch below the tip. The ledger is rebuilt
    /// up to the fork.
    #[error(
        "device {to} continues from block {fork}: this device goes back to that block to join it"
    )]
    GoBack {
        /// The last common height.
        fork: Height,
        /// The device whose branch it joins.
        to: DeviceId,
        /// Whether the user chose that.
        chosen: bool,
    },
    /// A majority of the voters has a different chain than this device.
    #[error(
        "the ledger on this device differs from that on most other devices (block {height}): it was changed from outside"
    )]
    Forked {
        /// A height at which they differ.
        height: Height,
    },
    /// A decided block that does not follow the chain.
    #[error("the decided block {height} does not follow the chain on this device: {refusal}")]
    Unfit {
        /// Its height.
        height: Height,
        /// The reason.
        refusal: Refusal,
    },
    /// A block of the log differs from what was written.
    #[error("block {height} cannot be read: {detail}")]
    Unreadable {
        /// Its height.
        height: Height,
        /// What is wrong with it.
        detail: String,
    },
    /// The chain has no such block.
    #[error("the chain has no block {height}")]
    NoBlock {
        /// Its height.
        height: Height,
    },
    /// The node was closed.
    #[error("the library is closed. Start Kinfolio and try again")]
    Closed,
}

impl NodeError {
    /// Whether the cause is a full disk.
    pub fn is_disk_full(&self) -> bool {
        matches!(self, Self::Store(StoreError::DiskFull { .. }))
    }
}

/// Returns a function for `map_err` that adds the action and the path to an I/O error. A full disk becomes
/// `StoreError::DiskFull`, so that [`NodeError::is_disk_full`] recognises it.
pub(crate) fn io(doing: &'static str, path: &Path) -> impl FnOnce(std::io::Error) -> NodeError {
    move |source| {
        let path = path.to_path_buf();
        if is_disk_full(&source) {
            return NodeError::Store(StoreError::DiskFull { path });
        }
        NodeError::Io {
            doing,
            path,
            source,
        }
    }
}

/// Why edits were not accepted. It can be cloned, because one error may answer many waiting edits.
#[derive(Debug, Clone, thiserror::Error)]
pub enum SubmitError {
    /// No edits, too many, or too large.
    #[error(
        "a batch of {edits} edits with {bytes} bytes is outside the limits of {edits_max} edits and {bytes_max} bytes"
    )]
    Size {
        /// Number of edits.
        edits: usize,
        /// Their size.
        bytes: usize,
        /// Maximum number of edits.
        edits_max: usize,
        /// Maximum size in bytes.
        bytes_max: usize,
    },
    /// The log failed. The edits were not acknowledged; whether they are in the log is known only when it is opened
    /// again.
    #[error("{0}")]
    Ledger(Arc<NodeError>),
    /// The log is closed after a failure and cannot be opened again. None of these edits is in it.
    #[error("the change was not saved: {0}")]
    NotTaken(Arc<NodeError>),
    /// A majority of the voters is within reach, so no epoch is needed.
    #[error("enough of the household's devices are within reach, so there is nothing to recover")]
    HasQuorum,
    /// A restored device may not continue with the household.
    #[error(transparent)]
    Restored(#[from] PermissionError),
    /// A recovery is in progress already.
    #[error("this device is being recovered already. Wait a few seconds")]
    Recovering,
    /// This device neither listens nor dials, so it cannot follow another device.
    #[error("this device is not connected to the others now")]
    Alone,
    /// The device to follow is not another member of the household.
    #[error("device {device} is not another member of the household")]
    NoMember {
        /// The device.
        device: DeviceId,
    },
    /// This device was removed from the household.
    #[error(
        "this device was removed from the household “{household}”, so nothing can be changed here any more. Its \
        files are still in its folder. To join again, it needs an invitation and a new folder"
    )]
    Removed {
        /// The household's name.
        household: String,
    },
    /// Another device uses this one's id.
    #[error(
        "a copy of this device runs elsewhere, or its folder was restored from a backup, so nothing can be \
        changed here. Stop one of the two and start the other again. To keep both, invite the copy as a new \
        device in a new folder"
    )]
    Superseded,
    /// The node was closed before the edits were decided.
    #[error("the library is closed. Start Kinfolio and try again")]
    Closed,
}

impl SubmitError {
    /// Whether the cause is a full disk.
    pub fn is_disk_full(&self) -> bool {
        matches!(self, Self::Ledger(error) | Self::NotTaken(error) if error.is_disk_full())
    }
}

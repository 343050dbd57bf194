//! The reasons to refuse a block.

use crate::apply::EPOCHS_MAX;
use crate::edit::EditId;
use crate::id::{BlockHash, ConfigHash, DeviceId, Height, HistoryRoot, StateRoot};

/// Why a block may not follow the tip.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// Its height is not the next one.
    #[error("its height is {got}, but the next height is {expected}")]
    Height {
        /// The next height.
        expected: Height,
        /// The height of the block.
        got: Height,
    },
    /// It has a different parent.
    #[error("its parent is {got}, but the block below is {expected}")]
    Parent {
        /// The tip.
        expected: BlockHash,
        /// The block's parent.
        got: BlockHash,
    },
    /// Its history differs.
    #[error("its history root is {got}, but the blocks below it give {expected}")]
    History {
        /// The root over the blocks below.
        expected: HistoryRoot,
        /// The root in the block.
        got: HistoryRoot,
    },
    /// Its state root differs from the state of the chain below it, is missing at a checkpoint, or
    /// is present elsewhere.
    #[error("its state root is {got}, but must be {expected} at this height", got = told(*got), expected = told(*expected))]
    StateRoot {
        /// The root of the state below, if the block is a checkpoint.
        expected: Option<StateRoot>,
        /// The root in the block.
        got: Option<StateRoot>,
    },
    /// It was made for different members.
    #[error("it was decided by the members {got}, but the current members are {expected}")]
    Members {
        /// The current configuration.
        expected: ConfigHash,
        /// The configuration in the block.
        got: ConfigHash,
    },
    /// The members for the next height do not match its edits.
    #[error("it names the members {got} for the next height, but its edits give {expected}")]
    MembersNext {
        /// The result of its edits.
        expected: ConfigHash,
        /// The configuration in the block.
        got: ConfigHash,
    },
    /// Its edits do not match its header.
    #[error("its edits do not match the Merkle root in its header")]
    EditsRoot,
    /// Its header has a different number of edits.
    #[error("its header says {claimed} edits, but there are {found}")]
    EditCount {
        /// The number in the header.
        claimed: u64,
        /// The actual number.
        found: u64,
    },
    /// It is not a valid founding block.
    #[error("the founding block must contain exactly one founding edit, by one of its own voters")]
    NotFounding,
    /// It founds a household, but is not the first block.
    #[error("edit {edit} founds a household, which is only allowed in the first block")]
    FoundingAgain {
        /// The edit.
        edit: EditId,
    },
    /// An edit that starts an epoch is not alone in its block, or names another device.
    #[error(
        "an epoch must start with a block that contains nothing else and is proposed by the device that starts \
        the epoch"
    )]
    EpochNotAlone,
    /// A device claims to have the recovery key, but does not.
    #[error("device {device} starts an epoch without the household's recovery key")]
    NotRecovered {
        /// The device.
        device: DeviceId,
    },
    /// The household has the maximum number of epochs.
    #[error("the household already has the maximum of {EPOCHS_MAX} epochs")]
    Epochs,
    /// Edits for a branch that does not lead here.
    #[error("device {device} wrote the edits from {seq} on for a different branch of the ledger")]
    Branch {
        /// The author.
        device: DeviceId,
        /// The first sequence number of the batch.
        seq: u64,
    },
    /// More than one membership change.
    #[error("edit {edit} is the second membership change in its block; only one is allowed")]
    MembershipAgain {
        /// The second change.
        edit: EditId,
    },
    /// The author is not a member.
    #[error("device {device} wrote edits but is not a member")]
    Stranger {
        /// The author.
        device: DeviceId,
    },
    /// An invalid signature.
    #[error("the signature of device {device} on the edits from {seq} on is invalid")]
    Signature {
        /// The author.
        device: DeviceId,
        /// The first sequence number of the batch.
        seq: u64,
    },
    /// Edits that are in the chain already.
    #[error("edit {edit} is already in the chain")]
    Duplicate {
        /// The first of them.
        edit: EditId,
    },
    /// Earlier edits of the same author are missing.
    #[error("edit {edit} arrived before edit {expected} of the same author")]
    Gap {
        /// The first edit of the batch.
        edit: EditId,
        /// The expected sequence number.
        expected: u64,
    },
    /// The author claims to have seen blocks that do not exist yet.
    #[error("edit {edit} claims that its author had seen height {base}, which is not below it")]
    Base {
        /// The first edit of the batch.
        edit: EditId,
        /// The claimed base.
        base: Height,
    },
    /// An empty or too large batch.
    #[error("a batch of {edits} edits by {device} is not allowed; it must have 1 to {max}")]
    BatchSize {
        /// The author.
        device: DeviceId,
        /// Number of edits.
        edits: usize,
        /// The maximum.
        max: usize,
    },
}

fn told(root: Option<StateRoot>) -> String {
    root.map_or_else(|| "none".to_owned(), |root| root.to_string())
}

//! The receipts with which the engine acknowledges submitted edits.
//!
//! One batch can hold the edits of many callers. The mempool keeps a `Claim` for each caller with the batch, and turns
//! the claims into receipts when the batch is decided or stored as pending.

use kinfolio_chain::{BlockHash, EditId, Height, Owner, TaskOutcome};

/// The state of an acknowledged edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditState {
    /// In a decided block.
    Committed,
    /// On this device's disk. It enters a block once there is a quorum.
    Pending,
}

/// The acknowledgement of edits that were submitted together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    /// The state of the edits.
    pub state: EditState,
    /// The block that holds them, once committed.
    pub height: Option<Height>,
    /// That block's hash.
    pub hash: Option<BlockHash>,
    /// The id of the first edit. The others follow it.
    pub first: EditId,
    /// Number of edits.
    pub count: usize,
    /// The outcome, if the edits are about a task and committed.
    pub judgement: Option<TaskOutcome>,
}

/// The engine's id for a waiting caller.
pub type Ticket = u64;

/// A caller that waits for `count` edits of a batch, from the sequence number `first_seq` on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Claim {
    pub(crate) ticket: Ticket,
    pub(crate) first_seq: u64,
    pub(crate) count: usize,
}

/// One receipt for each claim on a batch of `author`. `block` is the block that has the batch, if it is decided.
pub(super) fn receipts(
    author: Owner,
    claims: &[Claim],
    (state, block): (EditState, Option<(Height, BlockHash)>),
) -> impl Iterator<Item = (Ticket, Receipt)> + '_ {
    claims.iter().map(move |claim| {
        let first = EditId {
            device: author.device,
            incarnation: author.incarnation,
            seq: claim.first_seq,
        };
        let receipt = Receipt {
            state,
            height: block.map(|(height, _)| height),
            hash: block.map(|(_, hash)| hash),
            first,
            count: claim.count,
            judgement: None,
        };
        (claim.ticket, receipt)
    })
}

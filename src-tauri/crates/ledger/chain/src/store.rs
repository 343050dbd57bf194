//! The storage of the chain: the log of votes, blocks and decisions of one device.
//!
//! The log and the originals are the only primary data of a device. Everything that a store knows
//! is in [`Recovered`] after opening; everything else is an index over the log.

pub mod disk;
pub mod end;
pub mod fault;
pub mod files;
pub mod memory;
mod missing_votes;
pub mod pending;
pub mod record;
mod replay;
pub mod salvage;
mod segment;
pub mod unsynced_tail;
pub mod verify;

#[cfg(test)]
pub(crate) mod conformance;

use std::sync::Arc;

use crate::apply::ChainState;
use crate::batch::Batch;
use crate::block::Block;
use crate::id::{DeviceId, Height, Incarnation};

pub use end::{EndObserver, LogEnd};
pub use fault::StoreError;
pub use missing_votes::MissingVotes;
pub use pending::StoredBatch;
pub use record::{Ballot, Record};

/// The log of one device.
///
/// # Durability
/// - [`append`](Store::append) alone guarantees nothing: after a crash the record and all later
///   ones may be missing or incomplete.
/// - After [`sync`](Store::sync) has returned, every record appended before it survives a crash,
///   complete and in order. If it fails, the state of those records is unknown: the store refuses
///   all further writes and must be opened again.
/// - Records survive as a prefix: never a later one without an earlier one.
pub trait Store {
    /// Adds a record at the end.
    ///
    /// # Errors
    /// If the store refuses writes after an earlier failure.
    fn append(&mut self, record: &Record) -> Result<(), StoreError>;

    /// Makes everything appended so far durable.
    ///
    /// # Errors
    /// If the disk is full or fails; see above.
    fn sync(&mut self) -> Result<(), StoreError>;

    /// The decided block at `height`, if this device has it.
    ///
    /// # Errors
    /// If the block cannot be read or is damaged.
    fn block(&self, height: Height) -> Result<Option<Block>, StoreError>;

    /// Stores edits that no block contains yet, separately from the log, and whether they came from a
    /// bundle. They are durable when this returns.
    ///
    /// # Errors
    /// If the disk is full or fails.
    fn set_aside(
        &mut self,
        batches: &[Batch],
        is_carried: bool,
    ) -> Result<Vec<Arc<StoredBatch>>, StoreError>;

    /// Removes the pending edits that `chain` contains now.
    ///
    /// # Errors
    /// If the disk fails. Some edits may then be stored longer than necessary.
    fn settle(&mut self, chain: &ChainState) -> Result<(), StoreError>;

    /// The pending edits in the order in which they were stored. Some may be settled already.
    fn pending(&self) -> Vec<Arc<StoredBatch>>;

    /// Ends the log for a clean exit. The seal contains the length and the checksum of the log.
    ///
    /// # Errors
    /// As [`Store::sync`].
    fn seal(&mut self) -> Result<(), StoreError>;
}

/// The contents of a log when it is opened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Recovered {
    /// The chain up to the last decided block. `None` if the log has no founding block.
    pub state: Option<ChainState>,
    /// The last incarnation of this device in the log.
    pub incarnation: Option<Incarnation>,
    /// The highest ballot promised at the height above the tip.
    pub promised: Option<Ballot>,
    /// The block accepted at the height above the tip, and under which ballot.
    pub accepted: Option<(Ballot, Arc<Block>)>,
    /// Which of this device's own votes are missing from the log.
    pub missing_votes: MissingVotes,
    /// Whether the last exit was a clean one.
    pub sealed: bool,
    /// Bytes of an incomplete last record that were cut off.
    pub torn_bytes: u64,
}

impl Recovered {
    /// The next incarnation of `device` after the last one in the log or the chain.
    pub fn next_incarnation(&self, device: DeviceId, nonce: u64) -> Incarnation {
        let in_chain = self
            .state
            .as_ref()
            .and_then(|state| state.last_incarnation(device));
        let last = self.incarnation.max(in_chain);
        Incarnation {
            counter: last.map_or(0, |last| last.counter) + 1,
            nonce,
        }
    }
}

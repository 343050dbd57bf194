//! Inputs and outputs of the engine.

use std::collections::BTreeSet;

use bytes::Bytes;
use kinfolio_chain::edit::{Change, Task};
use kinfolio_chain::{DeviceId, EpochId, Height};
use kinfolio_consensus::{Message, Micros};
use kinfolio_transport::{Ledger, PeerMessage, RefusalCode};

use super::bucket::Question;
use super::durable::Mark;
use super::epoch::EpochReason;
use crate::mempool::{Receipt, Ticket};

/// The current time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    /// Monotonic clock. All timeouts are measured with it.
    pub now: Micros,
    /// Milliseconds since 1970, shown to users.
    pub wall_ms: i64,
}

/// An input of the engine.
#[derive(Clone, Debug)]
pub enum Event {
    /// Append these edits, all in one block.
    Submit {
        /// The ticket to answer.
        ticket: Ticket,
        /// The payloads of the edits.
        payloads: Vec<Bytes>,
    },
    /// Change the household's members.
    Change {
        /// The ticket to answer.
        ticket: Ticket,
        /// The change.
        change: Change,
    },
    /// Claim, renew or finish a task. The receipt has the outcome.
    Task {
        /// The ticket to answer.
        ticket: Ticket,
        /// The task, and what to do with it.
        task: Task,
    },
    /// A device is within reach.
    Up(DeviceId),
    /// A device is within reach, as it already was for an earlier incarnation in the same process.
    StillUp(DeviceId),
    /// A device is no longer within reach.
    Down(DeviceId),
    /// A device sent a message.
    Received {
        /// The sender, as authenticated by the connection.
        from: DeviceId,
        /// The message.
        message: PeerMessage,
    },
    /// The complete list of voters that a device has not heard from for so long that, in its view,
    /// they may stop counting.
    Misses {
        /// The device that reports this.
        device: DeviceId,
        /// The voters that it misses.
        voters: BTreeSet<DeviceId>,
    },
    /// The household's bucket can be asked for its vote.
    BucketUp(DeviceId),
    /// The bucket voted, or reported its votes.
    BucketSaid(DeviceId, Message<Ledger>),
    /// The bucket can no longer be asked, with the reason.
    BucketDown(DeviceId, Option<String>),
    /// A device sent a message that cannot be read.
    Unreadable {
        /// The sender, as authenticated by the connection.
        from: DeviceId,
        /// What is wrong with the message.
        detail: String,
    },
    /// A connection attempt was rejected.
    Rejected,
    /// A device rejects this one because the household has removed it.
    ToldRemoved(DeviceId),
    /// Everything that was appended before [`Engine::begin_sync`] returned this mark is durable.
    Synced(Mark),
    /// Start an epoch: continue without a quorum, which is lost for good. If there is a quorum,
    /// nothing happens.
    Recover {
        /// The ticket to answer.
        ticket: Ticket,
        /// Random bytes.
        nonce: [u8; 32],
        /// Why this device may do that.
        right: EpochReason,
    },
    /// Report when this chain has everything that was acknowledged on any device before now.
    Read {
        /// The ticket to answer.
        ticket: Ticket,
    },
    /// Only time has passed.
    Tick,
}

/// An action for the runner.
#[derive(Clone, Debug)]
pub enum Action {
    /// Send this message. It may be lost.
    Send {
        /// The receiver.
        to: DeviceId,
        /// The message.
        message: PeerMessage,
    },
    /// Evaluate this question against the bucket's stored votes, and report the answer with
    /// [`Event::BucketSaid`]. It may be lost.
    AskBucket(Box<Question>),
    /// The edits of this ticket are safe.
    Acknowledge(Ticket, Receipt),
    /// The epoch of this ticket has started.
    EpochStart {
        /// The ticket to answer.
        ticket: Ticket,
        /// The epoch and the height of its first block. `None` if a quorum is within reach, so that
        /// no epoch was started.
        begun: Option<(EpochId, Height)>,
    },
    /// The read of this ticket can be answered from the current chain.
    Readable {
        /// The ticket to answer.
        ticket: Ticket,
        /// The height that the read had to wait for.
        height: Height,
    },
    /// A device sent something that is refused. The refusal is counted.
    Refused {
        /// The device.
        from: DeviceId,
        /// The kind of reason.
        code: RefusalCode,
        /// The reason in words.
        detail: String,
    },
}

/// Whether this device may vote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VotingStatus {
    /// It may vote.
    Good,
    /// Not yet: its log has lost votes, and the other devices are helping to repair it.
    Healing,
    /// No longer: another device uses its id. One of the two must join again with a new id.
    Superseded {
        /// The device that noticed.
        by: DeviceId,
    },
    /// No longer: it was removed from the household.
    Removed,
    /// No longer: others have different blocks than this device, and neither side has a majority.
    Forked {
        /// A height at which they differ.
        height: Height,
    },
}

/// Counters since the engine was opened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Decided blocks.
    pub blocks: u64,
    /// Ballots started by this device.
    pub ballots: u64,
    /// Ballots of this device that met a higher one.
    pub duels: u64,
    /// Refused messages.
    pub refused: u64,
    /// Rejected connections.
    pub rejected: u64,
    /// Messages that were dropped unread because their sender exceeded the rate limit.
    pub dropped: u64,
    /// Blocks of this log that could not be read when another device requested them.
    pub damaged: u64,
    /// How often the log was rebuilt.
    pub healed: u64,
}

//! The types that pass between the engine and its runner: events go in, and actions come out. The status types that the
//! engine reports are here too.
//!
//! In the names of variants, `Bucket` means the household's backup as a voter.

use std::collections::BTreeSet;

use bytes::Bytes;
use kinfolio_chain::edit::{Change, Task};
use kinfolio_chain::{DeviceId, EpochId, Height};
use kinfolio_consensus::{Message, Micros};
use kinfolio_transport::{Ledger, PeerMessage, RefusalCode};

use super::backup_vote::Question;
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
        /// The ticket to answer, which identifies the waiting caller.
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
    /// A connection to this peer has been opened.
    Up(DeviceId),
    /// A connection to this peer is still open from an earlier incarnation in the same process.
    StillUp(DeviceId),
    /// The last connection to this peer has been closed.
    Down(DeviceId),
    /// A device sent a message.
    Received {
        /// The sender, as authenticated by the connection.
        from: DeviceId,
        /// The message.
        message: PeerMessage,
    },
    /// The complete list of voters that a device has not heard from for so long that, in its view, they may stop
    /// counting.
    Misses {
        /// The device that reports this.
        device: DeviceId,
        /// The voters that it misses.
        voters: BTreeSet<DeviceId>,
    },
    /// The household's backup can be asked for its vote.
    BucketUp(DeviceId),
    /// The backup has answered a question: it has voted, or reported its votes.
    BucketSaid(DeviceId, Message<Ledger>),
    /// The backup can no longer be asked, with the reason.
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
    /// This peer has rejected a connection, and says that the household has removed this device.
    ToldRemoved(DeviceId),
    /// Everything that was appended before [`Engine::begin_sync`] returned this mark is durable.
    Synced(Mark),
    /// Start an epoch: continue without a quorum, which is lost for good. If there is a quorum, nothing happens.
    Recover {
        /// The ticket to answer.
        ticket: Ticket,
        /// Random bytes.
        nonce: [u8; 32],
        /// Why this device may start an epoch.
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
    /// Evaluate this question against the backup's stored votes, and report the answer with [`Event::BucketSaid`]. It
    /// may be lost.
    AskBucket(Box<Question>),
    /// The edits of this ticket are durable: decided, or stored as pending.
    Acknowledge(Ticket, Receipt),
    /// The epoch of this ticket has started.
    EpochStart {
        /// The ticket to answer.
        ticket: Ticket,
        /// The epoch and the height of its first block. `None` if a quorum is within reach, so that no epoch was
        /// started.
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
    /// This device may vote.
    Good,
    /// The log has lost votes. This device follows the chain, and votes only where they cannot matter.
    Healing,
    /// Another process uses this device's id, so this one no longer votes. One of the two must join again with a new
    /// id.
    Superseded {
        /// The device that noticed.
        by: DeviceId,
    },
    /// This device was removed from the household, and no longer votes.
    Removed,
    /// Half of the voters have different blocks than this device, so neither side has a majority. This device no longer
    /// votes.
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
    /// Ballots of this device that were outbid by a higher ballot.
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

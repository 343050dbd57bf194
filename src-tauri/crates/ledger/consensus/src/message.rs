//! Inputs, outputs and messages of this crate.

use std::collections::BTreeSet;

use crate::ballot::{Ballot, Proposer, Types};

/// Number of a record, counted from 1 in the order in which [`Output::Persist`] requested them.
pub type Lsn = u64;

/// The caller's monotonic clock, in microseconds.
pub type Micros = u64;

/// A block, and the ballot under which it was accepted.
pub type Vote<T> = (Ballot<T>, <T as Types>::Block);

/// Messages between devices about a height.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message<T: Types> {
    /// Phase 1a: asks for a promise to accept nothing below `ballot`.
    Prepare {
        /// The open height.
        height: u64,
        /// The ballot.
        ballot: Ballot<T>,
    },
    /// Phase 1b: the promise is durable. Includes what was accepted before.
    Promise {
        /// The open height.
        height: u64,
        /// The ballot for which the promise was made.
        ballot: Ballot<T>,
        /// The highest ballot that the sender has accepted, and its block.
        accepted: Option<Vote<T>>,
    },
    /// Phase 2a: asks to accept `block`.
    Accept {
        /// The open height.
        height: u64,
        /// The ballot.
        ballot: Ballot<T>,
        /// Its block, which is the same for every receiver (invariant B).
        block: T::Block,
    },
    /// Phase 2b: the acceptance is durable.
    Accepted {
        /// The open height.
        height: u64,
        /// The ballot.
        ballot: Ballot<T>,
        /// The accepted block.
        hash: T::Hash,
    },
    /// Refuses a ballot because of a higher promise.
    Nack {
        /// The open height.
        height: u64,
        /// The refused ballot.
        ballot: Ballot<T>,
        /// The higher ballot that was promised.
        promised: Ballot<T>,
    },
    /// A quorum accepted the block with this hash.
    Decided {
        /// The height.
        height: u64,
        /// The block.
        hash: T::Hash,
    },
    /// Asks for the highest height at which the receiver has accepted anything.
    Ask {
        /// The id of the read, chosen by the sender.
        read: u64,
    },
    /// The answer to [`Message::Ask`].
    Seen {
        /// The id of the read, chosen by the device that asked.
        read: u64,
        /// The highest height at which the sender has accepted anything.
        height: u64,
    },
}

/// Data that must be written to disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record<T: Types> {
    /// Nothing below `ballot` will be accepted at `height`.
    Promise {
        /// The height.
        height: u64,
        /// The ballot.
        ballot: Ballot<T>,
    },
    /// `block` is accepted under `ballot`.
    Accepted {
        /// The ballot.
        ballot: Ballot<T>,
        /// The block.
        block: T::Block,
    },
}

/// What is known when a height opens.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Begin<T: Types> {
    /// The height after the tip.
    pub height: u64,
    /// The voters of the height, which follow from the chain below (invariant M).
    pub voters: BTreeSet<T::Device>,
    /// The owner of round 0, as named by the block below.
    pub owner: Proposer<T>,
    /// The order in which the voters step in if the owner does not propose. It is the same on every
    /// device, and different at every height.
    pub order: Vec<T::Device>,
    /// The highest ballot that this device has promised at this height, from its log.
    pub promised: Option<Ballot<T>>,
    /// The highest ballot that this device has accepted at this height, and its block, from its
    /// log.
    pub accepted: Option<Vote<T>>,
}

/// An input of the replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input<T: Types> {
    /// A height is open, after the one below was decided and applied.
    Begin(Begin<T>),
    /// Whether edits wait for a block. If none do, no block is expected any more.
    WantToBid(bool),
    /// The block that [`Output::Build`] requested, if its height is still open. If the height was
    /// decided while the block was built, the caller drops the block.
    Propose(T::Block),
    /// A message arrived. If it contains a block, the block was checked against the chain below.
    Receive {
        /// The sender, as authenticated by the connection.
        from: T::Device,
        /// The message.
        message: Message<T>,
    },
    /// The block at the open height that others have decided.
    Learn(T::Block),
    /// Every record up to this one is durable.
    Synced(Lsn),
    /// A device is within reach, in this incarnation.
    Present(Proposer<T>),
    /// A device is out of reach.
    Away(T::Device),
    /// Find out what a consistent read must wait for. The id must be new. Otherwise an answer to an
    /// earlier read with the same id would be counted, even one of an earlier incarnation.
    Read(u64),
    /// Ask every device within reach what it has accepted at the open height, with or without a
    /// quorum. Used when this device is about to continue without one.
    Survey,
    /// Only time has passed.
    Tick,
}

/// An action for the caller. Actions must be carried out in this order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Output<T: Types> {
    /// Append this record to the log, and report [`Input::Synced`] when it is durable.
    Persist(Lsn, Record<T>),
    /// Send this message. Everything that it promises is durable. It may be lost.
    Send {
        /// The receiver.
        to: T::Device,
        /// The message.
        message: Message<T>,
    },
    /// Build a block for the open height, and answer with [`Input::Propose`].
    Build {
        /// The height.
        height: u64,
    },
    /// The open height is decided for good.
    Decide {
        /// The height.
        height: u64,
        /// Its block.
        block: T::Block,
    },
    /// Another device has a higher ballot, so this device's proposal pauses.
    Outbid {
        /// The height.
        height: u64,
        /// The higher ballot.
        by: Ballot<T>,
    },
    /// A device asks about a height that is already decided: send it the block.
    Behind {
        /// The device.
        device: T::Device,
        /// Its height.
        height: u64,
    },
    /// A device has blocks that are missing here: fetch them.
    Missing {
        /// The device.
        device: T::Device,
        /// The minimum height of its chain.
        height: u64,
    },
    /// The read can be answered from a chain that reaches `height`, as this one does.
    Readable {
        /// The read.
        read: u64,
        /// The tip here. Everything that was acknowledged before the read is at or below it.
        height: u64,
    },
    /// Call step again with [`Input::Tick`] at this time. This stays valid until another `WakeAt`
    /// replaces it.
    WakeAt(Micros),
    /// One ballot named two blocks: a device is faulty or malicious, or a disk went back in time.
    /// Stop voting.
    Alarm {
        /// The height.
        height: u64,
        /// The ballot.
        ballot: Ballot<T>,
        /// The block that it named first, and the other one.
        blocks: [T::Hash; 2],
    },
}

impl<T: Types> Message<T> {
    /// Whether a proposer asks for votes with this message.
    pub(crate) fn is_question(&self) -> bool {
        matches!(self, Self::Prepare { .. } | Self::Accept { .. })
    }

    /// The height of the message. `None` for messages about a read.
    pub fn height(&self) -> Option<u64> {
        match self {
            Self::Prepare { height, .. }
            | Self::Promise { height, .. }
            | Self::Accept { height, .. }
            | Self::Accepted { height, .. }
            | Self::Nack { height, .. }
            | Self::Decided { height, .. } => Some(*height),
            Self::Ask { .. } | Self::Seen { .. } => None,
        }
    }
}

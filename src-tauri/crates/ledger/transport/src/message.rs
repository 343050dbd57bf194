//! The messages between devices as domain types.
//!
//! This module uses the types of the chain and the consensus. It does not know how a message is
//! encoded ([`crate::convert`] does) or how it is handled.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinfolio_chain::{
    Batch, Block, BlockHash, DeviceId, EpochStart, FORMAT_VERSION, Height, HouseholdId, Incarnation,
};
use kinfolio_consensus::{Message, Types};

use crate::contact::{Condition, Contact};

/// The version of the protocol. Devices work together only if theirs are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Protocol(pub u32);

impl Protocol {
    /// That of this program. The formats 1 to 5 used the numbers 7 and 8, and take a higher one for a newer program.
    pub const OWN: Self = Self(3 + FORMAT_VERSION as u32);
}

/// The types with which a household uses the synod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ledger;

impl Types for Ledger {
    type Device = DeviceId;
    type Incarnation = Incarnation;
    type Hash = BlockHash;
    type Block = Arc<Block>;

    fn hash_of(block: &Arc<Block>) -> BlockHash {
        block.hash()
    }

    fn voters_after(block: &Arc<Block>, voters: &BTreeSet<DeviceId>) -> BTreeSet<DeviceId> {
        block.voters_after(voters)
    }
}

/// All messages between devices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeerMessage {
    /// The sender's identity and state. The first message on every link.
    Hello(Hello),
    /// A message of the consensus about a height.
    Synod(Message<Ledger>),
    /// Edits that wait for a block, for the next proposer.
    Edits(Vec<Batch>),
    /// The sender's chain has grown.
    Tip {
        /// The height of its last block.
        height: Height,
        /// The hash of that block.
        hash: BlockHash,
    },
    /// Requests blocks.
    Fetch {
        /// The height of the first one.
        from: Height,
        /// The maximum number of blocks.
        limit: u32,
    },
    /// The answer: consecutive blocks, together within [`crate::MESSAGE_BYTES_MAX`].
    Blocks(Vec<Arc<Block>>),
    /// The addresses of the sender and of other devices that it knows.
    Contacts(Vec<Contact>),
    /// The sender's condition.
    Condition(Condition),
    /// The sender refuses a message or the receiver.
    Refused {
        /// The reason for programs.
        code: RefusalCode,
        /// The reason in English, for the log.
        detail: String,
        /// Why the receiver itself is refused. `None` if the refusal is about one message, or about the version.
        mismatch: Option<Mismatch>,
    },
}

/// The identity of a device and the state of its chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hello {
    /// The protocol of the sender.
    pub protocol: Protocol,
    /// Its household.
    pub household: HouseholdId,
    /// The branches that led to its tip, the current one last; 1 to
    /// [`EPOCHS_MAX`](kinfolio_chain::apply::EPOCHS_MAX).
    pub branches: Vec<EpochStart>,
    /// Its incarnation.
    pub incarnation: Incarnation,
    /// The height of its tip.
    pub height: Height,
    /// The hash of its tip.
    pub tip: BlockHash,
    /// The highest height at which it has accepted a block.
    pub accepted: Height,
    /// Whether its log has every vote that it ever gave.
    pub has_all_votes: bool,
    /// What it has seen of the receiver, if anything.
    pub yours: Option<Sighting>,
    /// Whether it votes at the open height.
    pub votes: bool,
    /// Whether it needs another hello: the last one on this link was received by its earlier
    /// incarnation.
    pub again: bool,
}

/// What one device has seen of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sighting {
    /// Its latest incarnation.
    pub incarnation: Incarnation,
    /// The highest height that it reported as durable.
    pub height: Height,
    /// Whether that incarnation is within reach now.
    pub lives: bool,
}

/// What keeps two devices from working together until it is repaired. It describes the device that is refused.
///
/// It travels as a value and not as a sentence, so that each of the two can show it in its user's language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mismatch {
    /// It belongs to this other household.
    OtherHousehold(HouseholdId),
    /// It has the key of the device that refuses it, so one library is a copy of the other.
    IsCopy,
    /// A copy of its library runs elsewhere.
    HasCopy,
    /// It is behind its earlier state, as after an old disk image was put back.
    WentBack,
    /// It has a different block than the device that refuses it.
    OtherBlock {
        /// The height of that block.
        height: Height,
        /// Its hash on the refused device.
        hash: BlockHash,
    },
}

impl Mismatch {
    /// The code of the refusal.
    pub fn code(self) -> RefusalCode {
        match self {
            Self::OtherHousehold(_) => RefusalCode::Household,
            Self::IsCopy | Self::HasCopy => RefusalCode::Clone,
            Self::WentBack => RefusalCode::Past,
            Self::OtherBlock { .. } => RefusalCode::Fork,
        }
    }
}

/// Why a device refuses another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefusalCode {
    /// The receiver runs another version of Kinfolio.
    Version,
    /// The receiver belongs to another household.
    Household,
    /// The receiver is behind its earlier state: its disk went back in time.
    Past,
    /// The receiver has the same incarnation as another device: its disk was copied.
    Clone,
    /// The receiver is no longer a member.
    Member,
    /// The receiver sent a message before its hello.
    Ungreeted,
    /// The receiver sent a block that is invalid at its position.
    Block,
    /// The receiver sent edits that may not enter the chain.
    Edits,
    /// The receiver has a different block at the same height.
    Fork,
    /// The receiver sends too many messages.
    Flood,
    /// The receiver sent bytes that cannot be read as a message.
    Unreadable,
    /// A reason that only a newer version knows. The text describes it.
    Other,
}

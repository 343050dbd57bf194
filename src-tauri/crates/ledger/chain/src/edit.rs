//! Edits: the entries that devices write into the chain.

use bytes::Bytes;
use ed25519_dalek::VerifyingKey;
use sha2::{Digest, Sha256};

use crate::config::{MEMBERS_MAX, Member, NAME_BYTES_MAX, decode_key};
use crate::id::{DeviceId, Height, HouseholdId, Incarnation, Owner};
use crate::merkle;
use crate::wire::{Reader, WireError, Writer};

mod epoch;
mod membership;
mod task;

pub use epoch::{Epoch, EpochAuthor};
pub use membership::{Change, Membership};
pub use task::{TASK_NAME_BYTES_MAX, TERM_MS_MAX, TERM_MS_MIN, Task, TaskLimit, TaskName, Term};

/// Maximum size of the opaque payload of one edit, in bytes.
pub const PAYLOAD_BYTES_MAX: usize = 1 << 20;

/// The id of an edit. It ensures that the edit applies only once, even if it is sent again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, derive_more::Display)]
#[display("{device}-{}-{seq}", incarnation.counter)]
pub struct EditId {
    /// The author.
    pub device: DeviceId,
    /// The author's incarnation.
    pub incarnation: Incarnation,
    /// Counted from 0 within that incarnation, without gaps.
    pub seq: u64,
}

impl EditId {
    /// The edit of this author with this number.
    pub fn new(author: Owner, seq: u64) -> Self {
        Self {
            device: author.device,
            incarnation: author.incarnation,
            seq,
        }
    }

    /// The author and its incarnation.
    pub fn author(&self) -> Owner {
        Owner {
            device: self.device,
            incarnation: self.incarnation,
        }
    }

    /// Whether this is `later`, or an earlier edit of its device. Two incarnations with the same counter are a clone
    /// and its original, which do not know each other's edits.
    pub fn is_at_or_before(&self, later: &Self) -> bool {
        self.device == later.device
            && (self.incarnation.counter < later.incarnation.counter
                || self.incarnation == later.incarnation && self.seq <= later.seq)
    }

    pub(crate) fn encode_list(ids: &[Self], to: &mut Writer) {
        to.len(ids.len());
        for id in ids {
            encode_owner(&id.author(), to);
            to.u64(id.seq);
        }
    }

    pub(crate) fn decode_list(from: &mut Reader, max: usize) -> Result<Vec<Self>, WireError> {
        (0..from.len("a list of edits", max, 40)?)
            .map(|_| {
                Ok(Self::new(
                    decode_owner(from)?,
                    from.u64("an edit's number")?,
                ))
            })
            .collect()
    }
}

/// One edit in the chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    /// Its id.
    pub id: EditId,
    /// The height that its author had seen. The author had also seen its own earlier edits.
    pub base: Height,
    /// Its payload.
    pub payload: Payload,
}

impl Edit {
    /// The leaf hash of this edit in the Merkle trees of its batch and its block.
    pub fn leaf(&self) -> [u8; 32] {
        merkle::leaf(&self.canonical())
    }

    /// The canonical form, whose hash is the leaf in the Merkle trees.
    pub fn canonical(&self) -> Vec<u8> {
        canonical(self.id, self.base, &self.payload)
    }
}

/// The leaf hash of an edit, computed from its parts.
pub(crate) fn leaf(id: EditId, base: Height, payload: &Payload) -> [u8; 32] {
    merkle::leaf(&canonical(id, base, payload))
}

fn canonical(id: EditId, base: Height, payload: &Payload) -> Vec<u8> {
    let mut writer = Writer::new();
    writer.raw(&id.device.0);
    writer.u64(id.incarnation.counter);
    writer.u64(id.incarnation.nonce);
    writer.u64(id.seq);
    writer.u64(base);
    payload.encode(&mut writer);
    writer.finish()
}

/// The payload of an edit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Payload {
    /// Founds the household. Only valid as the first edit of the block at height 0.
    Founding(Founding),
    /// Bytes whose meaning is defined elsewhere.
    Opaque(Bytes),
    /// Changes the members of the household from the next height on.
    Membership(Membership),
    /// Claims, renews or finishes a task.
    Task(Task),
    /// Starts another branch of the ledger. The only edit of its block.
    Epoch(Epoch),
    /// A kind that a newer version wrote. It is stored and forwarded unchanged, and does not affect
    /// the state of the chain. A kind that does affect it requires a new version of the protocol.
    Newer {
        /// The kind.
        kind: u8,
        /// The payload.
        body: Bytes,
    },
}

/// The encoded kinds of payloads.
mod kind {
    pub(super) const FOUNDING: u8 = 1;
    pub(super) const OPAQUE: u8 = 2;
    pub(super) const MEMBERSHIP: u8 = 3;
    pub(super) const TASK: u8 = 4;
    pub(super) const EPOCH: u8 = 5;
}

impl Payload {
    /// Writes the canonical form.
    pub fn encode(&self, to: &mut Writer) {
        match self {
            Self::Founding(founding) => {
                to.u8(kind::FOUNDING);
                to.blob(&founding.encode());
            }
            Self::Opaque(bytes) => {
                to.u8(kind::OPAQUE);
                to.blob(bytes);
            }
            Self::Membership(membership) => {
                to.u8(kind::MEMBERSHIP);
                to.blob(&membership.encode());
            }
            Self::Task(task) => {
                to.u8(kind::TASK);
                to.blob(&task.encode());
            }
            Self::Epoch(epoch) => {
                to.u8(kind::EPOCH);
                to.blob(&epoch.encode());
            }
            Self::Newer { kind, body } => {
                to.u8(*kind);
                to.blob(body);
            }
        }
    }

    /// Reads the canonical form.
    ///
    /// # Errors
    /// If the bytes are not a payload.
    pub fn decode(from: &mut Reader) -> Result<Self, WireError> {
        let kind = from.u8("an edit's kind")?;
        let bytes = from.blob("an edit's payload", PAYLOAD_BYTES_MAX)?;
        match kind {
            kind::FOUNDING => Founding::decode(bytes).map(Self::Founding),
            kind::OPAQUE => Ok(Self::Opaque(bytes)),
            kind::MEMBERSHIP => Membership::decode(bytes).map(Self::Membership),
            kind::TASK => Task::decode(bytes).map(Self::Task),
            kind::EPOCH => Epoch::decode(bytes).map(Self::Epoch),
            // No version writes it, so these bytes are something else.
            0 => Err(WireError::Unknown {
                what: "an edit's kind",
                value: 0,
            }),
            kind => Ok(Self::Newer { kind, body: bytes }),
        }
    }

    /// The length of the canonical form in bytes.
    pub fn encoded_len(&self) -> usize {
        5 + match self {
            Self::Founding(founding) => founding.encode().len(),
            Self::Opaque(bytes) => bytes.len(),
            Self::Membership(membership) => membership.encode().len(),
            Self::Task(task) => task.encode().len(),
            Self::Epoch(epoch) => epoch.encode().len(),
            Self::Newer { body, .. } => body.len(),
        }
    }
}

/// The first edit of a household.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Founding {
    /// The household's name.
    pub household: String,
    /// Random, so that no two households have the same id.
    pub nonce: [u8; 32],
    /// The public half of the recovery key; see [`RecoveryKey`](crate::RecoveryKey).
    pub recovery: VerifyingKey,
    /// The first members, at least one of which votes.
    pub members: Vec<Member>,
}

impl Founding {
    /// The household's id.
    pub fn id(&self) -> HouseholdId {
        let hash = Sha256::new()
            .chain_update("kinfolio household v1\0")
            .chain_update(self.encode());
        HouseholdId(hash.finalize().into())
    }

    fn encode(&self) -> Vec<u8> {
        let mut writer = Writer::new();
        writer.blob(self.household.as_bytes());
        writer.raw(&self.nonce);
        writer.raw(self.recovery.as_bytes());
        writer.len(self.members.len());
        for member in &self.members {
            member.encode(&mut writer);
        }
        writer.finish()
    }

    fn decode(bytes: Bytes) -> Result<Self, WireError> {
        let mut reader = Reader::new(bytes);
        let household = reader.text("the household's name", NAME_BYTES_MAX)?;
        let nonce = reader.raw("the founding nonce")?;
        let recovery = decode_key("the recovery key", &mut reader)?;
        let count = reader.len("the first members", MEMBERS_MAX, 37)?;
        let members: Result<_, _> = (0..count).map(|_| Member::decode(&mut reader)).collect();
        let founding = Self {
            household,
            nonce,
            recovery,
            members: members?,
        };
        reader.end("the founding edit")?;
        Ok(founding)
    }
}

/// Writes an author and its incarnation.
pub(crate) fn encode_owner(owner: &Owner, to: &mut Writer) {
    to.raw(&owner.device.0);
    to.u64(owner.incarnation.counter);
    to.u64(owner.incarnation.nonce);
}

/// Reads an author and its incarnation.
pub(crate) fn decode_owner(from: &mut Reader) -> Result<Owner, WireError> {
    let device = DeviceId(from.raw("a device id")?);
    let counter = from.u64("an incarnation's counter")?;
    let nonce = from.u64("an incarnation's nonce")?;
    Ok(Owner {
        device,
        incarnation: Incarnation { counter, nonce },
    })
}

//! The vote of the household's bucket at one height, as stored there. It corresponds to a device's
//! log, with one object per height that is changed only by compare-and-swap.
//!
//! The format: `kinfolio`, a version byte, the key of the register (household, epoch, the bucket's
//! id, height), the promised ballot, the accepted ballot and block, if any, and a CRC-32C of all
//! that.

use std::sync::Arc;

use bytes::Bytes;

use crate::FORMAT_VERSION;
use crate::batch::Branch;
use crate::block::{BLOCK_BYTES_MAX, BLOCK_OVERHEAD_BYTES, Block};
use crate::id::{DeviceId, EpochId, Height, HouseholdId};
use crate::store::Ballot;
use crate::store::record::{decode_ballot, encode_ballot};
use crate::wire::{Reader, WireError, Writer};

const MARK: &[u8; 8] = b"kinfolio";

/// Bytes of the checksum at the end.
const SUM_BYTES: usize = 4;

/// Identifies a register.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RegisterKey {
    /// The household and epoch.
    pub branch: Branch,
    /// The bucket's id.
    pub voter: DeviceId,
    /// The height.
    pub height: Height,
}

/// The vote in a register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Register {
    /// No ballot below this one will be accepted.
    pub promised: Ballot,
    /// The highest accepted ballot and its block.
    pub accepted: Option<(Ballot, Arc<Block>)>,
}

/// Why some bytes are not the expected vote.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RegisterError {
    /// They are something else.
    #[error("it is not a vote of a Kinfolio household")]
    Foreign,
    /// A newer version wrote it.
    #[error("a newer version of Kinfolio wrote it (version {version}). Update this one")]
    Newer {
        /// The version of the format.
        version: u8,
    },
    /// It differs from what was written.
    #[error("it is damaged")]
    Damaged,
    /// It cannot be read.
    #[error(transparent)]
    Wire(#[from] WireError),
    /// It is the vote of another household, epoch, bucket or height.
    #[error("it belongs to another household, epoch, bucket or height")]
    OtherRegister,
}

impl Register {
    /// Writes it.
    pub fn encode(&self, key: RegisterKey) -> Vec<u8> {
        let mut to = Writer::new();
        to.raw(MARK);
        to.u8(FORMAT_VERSION);
        to.raw(&key.branch.household.0);
        to.raw(&key.branch.epoch.0);
        to.u32(key.branch.number);
        to.raw(&key.voter.0);
        to.u64(key.height);
        encode_ballot(&self.promised, &mut to);
        if let Some((ballot, block)) = &self.accepted {
            encode_ballot(ballot, &mut to);
            to.blob(&block.encode());
        }
        let mut bytes = to.finish();
        let sum = crc32c::crc32c(&bytes);
        bytes.extend_from_slice(&sum.to_le_bytes());
        bytes
    }

    /// Reads the vote of the register `key`.
    ///
    /// # Errors
    /// If the bytes are not that vote or are damaged.
    pub fn decode(key: RegisterKey, mut bytes: Bytes) -> Result<Self, RegisterError> {
        let Some(&version) = bytes.strip_prefix(MARK).and_then(|rest| rest.first()) else {
            return Err(RegisterError::Foreign);
        };
        if version > FORMAT_VERSION {
            return Err(RegisterError::Newer { version });
        }
        let at = bytes.len().saturating_sub(SUM_BYTES).max(MARK.len() + 1);
        let sum = bytes.split_off(at);
        if sum[..] != crc32c::crc32c(&bytes).to_le_bytes() {
            return Err(RegisterError::Damaged);
        }
        let mut from = Reader::new(bytes.slice(MARK.len() + 1..));
        let found = RegisterKey {
            branch: Branch {
                household: HouseholdId(from.raw("the household's id")?),
                epoch: EpochId(from.raw("the epoch")?),
                number: from.u32("the epoch's number")?,
            },
            voter: DeviceId(from.raw("the bucket's id")?),
            height: from.u64("the height")?,
        };
        if found != key {
            return Err(RegisterError::OtherRegister);
        }
        let promised = decode_ballot(&mut from)?;
        let accepted = match from.left() {
            0 => None,
            _ => {
                let ballot = decode_ballot(&mut from)?;
                let block = from.blob("a block", BLOCK_BYTES_MAX + BLOCK_OVERHEAD_BYTES)?;
                Some((ballot, Arc::new(Block::decode(block)?)))
            }
        };
        from.end("a vote")?;
        match &accepted {
            Some((_, block)) if block.height() != key.height => Err(RegisterError::OtherRegister),
            _ => Ok(Self { promised, accepted }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::id::{Incarnation, Owner};
    use crate::store::conformance::Author;

    #[test]
    fn a_register_round_trips_under_its_key_and_any_alteration_is_rejected() {
        let author = Author::new();
        let key = RegisterKey {
            branch: author.state.branch(),
            voter: DeviceId([7; 16]),
            height: 0,
        };
        let incarnation = Incarnation {
            counter: 3,
            nonce: 4,
        };
        let ballot = |round| Ballot {
            round,
            proposer: Owner {
                device: DeviceId([1; 16]),
                incarnation,
            },
        };
        let promised = Register {
            promised: ballot(2),
            accepted: None,
        };
        let accepted = Register {
            promised: ballot(2),
            accepted: Some((ballot(1), Arc::clone(&author.founding))),
        };
        for register in [promised, accepted] {
            let bytes = register.encode(key);
            let read = Register::decode(key, bytes.clone().into());
            assert_eq!(read, Ok(register.clone()));
            for length in 0..bytes.len() {
                let cut = Bytes::copy_from_slice(&bytes[..length]);
                assert!(Register::decode(key, cut).is_err(), "{length} bytes");
            }
            for at in 0..bytes.len() {
                let mut changed = bytes.clone();
                changed[at] ^= 1;
                let read = Register::decode(key, changed.into());
                assert!(read.is_err(), "byte {at}");
            }
            let elsewhere = RegisterKey { height: 1, ..key };
            let read = Register::decode(elsewhere, bytes.into());
            assert_eq!(read, Err(RegisterError::OtherRegister));
        }
    }
}

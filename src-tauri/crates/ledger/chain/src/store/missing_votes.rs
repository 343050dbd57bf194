//! Describes which of its device's own votes a log lacks after it was rebuilt from its readable
//! parts.
//!
//! A vote must not contradict an earlier one that was lost. Until a device knows that none of its
//! lost votes can matter any more, it follows the chain and writes edits, but does not vote
//! (invariant A).

use std::sync::Arc;

use bytes::Bytes;

use crate::block::Block;
use crate::id::Height;
use crate::store::Ballot;
use crate::store::record::{decode_ballot, encode_ballot};
use crate::wire::{Reader, WireError, Writer};

/// The votes of a device that are missing from its log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum MissingVotes {
    /// None, so the device may vote.
    #[default]
    Nothing,
    /// Some below a height. The votes at that height are these, and there were none above it.
    Below {
        /// The height.
        height: Height,
        /// The highest ballot promised at it.
        promised: Option<Ballot>,
        /// The block accepted at it, and under which ballot.
        accepted: Option<(Ballot, Arc<Block>)>,
    },
    /// Any: it is unknown up to which height the device has voted.
    Unknown,
}

impl MissingVotes {
    /// Writes the canonical form.
    pub(crate) fn encode(&self, to: &mut Writer) {
        match self {
            Self::Nothing => to.u8(0),
            Self::Unknown => to.u8(1),
            Self::Below {
                height,
                promised,
                accepted,
            } => {
                to.u8(2);
                to.u64(*height);
                to.u8(promised.is_some().into());
                if let Some(ballot) = promised {
                    encode_ballot(ballot, to);
                }
                if let Some((ballot, block)) = accepted {
                    encode_ballot(ballot, to);
                    to.raw(&block.encode());
                }
            }
        }
    }

    /// Reads the canonical form.
    ///
    /// # Errors
    /// If the bytes do not describe missing votes.
    pub(crate) fn decode(bytes: &Bytes) -> Result<Self, WireError> {
        let mut from = Reader::new(bytes.clone());
        let read = match from.u8("the kind of missing votes")? {
            0 => Self::Nothing,
            1 => Self::Unknown,
            2 => {
                let height = from.u64("the height of missing votes")?;
                let promised = match from.u8("the promise of missing votes")? {
                    0 => None,
                    _ => Some(decode_ballot(&mut from)?),
                };
                let accepted = match from.left() {
                    0 => None,
                    _ => {
                        let ballot = decode_ballot(&mut from)?;
                        let block = bytes.slice(bytes.len() - from.left()..);
                        Some((ballot, Arc::new(Block::decode(block)?)))
                    }
                };
                return Ok(Self::Below {
                    height,
                    promised,
                    accepted,
                });
            }
            value => {
                return Err(WireError::Unknown {
                    what: "the kind of missing votes",
                    value: value.into(),
                });
            }
        };
        from.end("an abstention")?;
        Ok(read)
    }
}

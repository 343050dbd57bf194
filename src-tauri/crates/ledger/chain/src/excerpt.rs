//! A sequence of decided blocks, as stored in the household's bucket.
//!
//! The format: `kinfolio`, a version byte, the household's id, the heights of the first and the
//! last block, the blocks, each after its length, and a CRC-32C of all that. The checksum shows
//! damage immediately. [`ChainState`](crate::ChainState) checks whether the blocks are valid.

use std::sync::Arc;

use bytes::Bytes;

use crate::block::{BLOCK_BYTES_MAX, Block};
use crate::id::{Height, HouseholdId};
use crate::wire::{Reader, WireError, Writer};
use crate::{FIRST_FILE_VERSION, FORMAT_VERSION};

const MARK: &[u8; 8] = b"kinfolio";

/// Bytes of the checksum at the end.
const SUM_BYTES: usize = 4;

/// One or more consecutive blocks of one household.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Excerpt {
    household: HouseholdId,
    blocks: Vec<Arc<Block>>,
}

/// Why some bytes are not an excerpt.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ExcerptError {
    /// They are something else.
    #[error("it is not part of a Kinfolio ledger")]
    Foreign,
    /// A newer version wrote it.
    #[error("it has format {version}")]
    Newer {
        /// The version of the format.
        version: u8,
    },
    /// It differs from what was written.
    #[error("it is damaged")]
    Damaged,
    /// A block in it cannot be read.
    #[error(transparent)]
    Block(#[from] WireError),
    /// Its blocks are not consecutive, or do not have the heights in its header.
    #[error("its blocks do not have the heights in its header")]
    Order,
}

impl ExcerptError {
    /// Whether a newer version can read them.
    pub fn is_newer(&self) -> bool {
        matches!(
            self,
            Self::Newer { .. } | Self::Block(WireError::Unknown { .. })
        )
    }
}

impl Excerpt {
    /// An excerpt of these blocks. `None` if there are none or they are not consecutive.
    pub fn new(household: HouseholdId, blocks: Vec<Arc<Block>>) -> Option<Self> {
        let is_run = blocks.windows(2).all(|pair| match pair {
            [below, above] => {
                above.height() == below.height() + 1 && above.header().prev == below.hash()
            }
            _ => false,
        });
        (is_run && !blocks.is_empty()).then_some(Self { household, blocks })
    }

    /// The household of the ledger.
    pub fn household(&self) -> HouseholdId {
        self.household
    }

    /// Its blocks in ascending order.
    pub fn blocks(&self) -> &[Arc<Block>] {
        &self.blocks
    }

    /// The height after its last block.
    pub fn end(&self) -> Height {
        self.blocks.last().map_or(0, |last| last.height() + 1)
    }

    /// Writes it.
    pub fn encode(&self) -> Vec<u8> {
        let mut to = Writer::new();
        to.raw(MARK);
        to.u8(FORMAT_VERSION);
        to.raw(&self.household.0);
        let first = self.blocks.first().map_or(0, |first| first.height());
        to.u64(first);
        to.u64(self.end().saturating_sub(1));
        for block in &self.blocks {
            to.blob(&block.encode());
        }
        let mut bytes = to.finish();
        let sum = crc32c::crc32c(&bytes);
        bytes.extend_from_slice(&sum.to_le_bytes());
        bytes
    }

    /// Reads it.
    ///
    /// # Errors
    /// If the bytes are not an excerpt or are damaged.
    pub fn decode(mut bytes: Bytes) -> Result<Self, ExcerptError> {
        let Some(&version) = bytes.strip_prefix(MARK).and_then(|rest| rest.first()) else {
            return Err(ExcerptError::Foreign);
        };
        let at = bytes.len().saturating_sub(SUM_BYTES).max(MARK.len() + 1);
        let sum = bytes.split_off(at);
        if version > FORMAT_VERSION {
            // If the checksum fits a known version, only this byte is damaged.
            let fits = |known| {
                let head = crc32c::crc32c_append(crc32c::crc32c(MARK), &[known]);
                sum[..] == crc32c::crc32c_append(head, &bytes[MARK.len() + 1..]).to_le_bytes()
            };
            return Err(if (FIRST_FILE_VERSION..=FORMAT_VERSION).any(fits) {
                ExcerptError::Damaged
            } else {
                ExcerptError::Newer { version }
            });
        }
        if sum[..] != crc32c::crc32c(&bytes).to_le_bytes() {
            return Err(ExcerptError::Damaged);
        }
        let mut from = Reader::new(bytes.slice(MARK.len() + 1..));
        let household = HouseholdId(from.raw("the household's id")?);
        let first = from.u64("the first height")?;
        let last = from.u64("the last height")?;
        let mut blocks = Vec::new();
        while from.left() > 0 {
            let block = from.blob("a block", BLOCK_BYTES_MAX)?;
            blocks.push(Arc::new(Block::decode(block)?));
        }
        let excerpt = Self::new(household, blocks).ok_or(ExcerptError::Order)?;
        let found = excerpt.blocks.first().map(|first| first.height());
        if found == Some(first) && excerpt.end().checked_sub(1) == Some(last) {
            Ok(excerpt)
        } else {
            Err(ExcerptError::Order)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::conformance::Author;

    fn excerpt() -> Excerpt {
        let mut author = Author::new();
        let founding = Arc::clone(&author.founding);
        let batch = author.batch(&["a"]);
        let next = author.block(vec![batch]);
        let household = author.state.branch().household;
        Excerpt::new(household, vec![founding, next]).unwrap()
    }

    #[test]
    fn an_excerpt_round_trips_and_any_alteration_is_rejected() {
        let whole = excerpt();
        let bytes = whole.encode();
        assert_eq!(Excerpt::decode(bytes.clone().into()), Ok(whole.clone()));
        assert_eq!((whole.blocks().len(), whole.end()), (2, 2));
        for length in 0..bytes.len() {
            let cut = Bytes::copy_from_slice(&bytes[..length]);
            assert!(Excerpt::decode(cut).is_err(), "{length} bytes");
        }
        for at in 0..bytes.len() {
            let mut changed = bytes.clone();
            changed[at] ^= 1;
            assert!(Excerpt::decode(changed.into()).is_err(), "byte {at}");
        }
        let mut newer = bytes;
        newer[8] = FORMAT_VERSION + 1;
        let damaged = Excerpt::decode(newer.clone().into());
        assert_eq!(damaged, Err(ExcerptError::Damaged));
        newer.push(0);
        let newer = Excerpt::decode(newer.into()).unwrap_err();
        assert_eq!(
            newer,
            ExcerptError::Newer {
                version: FORMAT_VERSION + 1
            }
        );
    }

    #[test]
    fn an_excerpt_of_non_consecutive_blocks_is_rejected() {
        let whole = excerpt();
        let mut backwards = whole.blocks().to_vec();
        backwards.reverse();
        assert_eq!(Excerpt::new(whole.household(), backwards), None);
        assert_eq!(Excerpt::new(whole.household(), Vec::new()), None);
    }
}

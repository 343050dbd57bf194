//! The Merkle tree over the hashes of all blocks, reduced to what is needed to extend it.
//!
//! Each block's header contains the root of this tree over the blocks below it. This module keeps
//! the compact range: the roots of the full subtrees over all blocks so far.

use crate::id::{BlockHash, HistoryRoot};
use crate::merkle;
use crate::wire::{Reader, WireError, Writer};

/// The tree over the blocks `0..len`. It takes at most 64 hashes, however long the chain is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    len: u64,
    /// Roots of full subtrees, the largest first. There is one for each set bit in `len`.
    peaks: Vec<[u8; 32]>,
}

impl History {
    /// A tree over no blocks.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds the next block. This takes one hash on average.
    pub fn push(&mut self, block: BlockHash) {
        let mut peak = merkle::leaf(&block.0);
        for _ in 0..self.len.trailing_ones() {
            if let Some(left) = self.peaks.pop() {
                peak = merkle::node(&left, &peak);
            }
        }
        self.peaks.push(peak);
        self.len += 1;
    }

    /// The RFC 6962 root.
    pub fn root(&self) -> HistoryRoot {
        let from_right = self.peaks.iter().rev().copied();
        let root = from_right.reduce(|right, left| merkle::node(&left, &right));
        root.map_or(HistoryRoot::EMPTY, HistoryRoot)
    }

    /// Writes the canonical form without the number of blocks, which is stored elsewhere.
    pub(crate) fn encode(&self, to: &mut Writer) {
        for peak in &self.peaks {
            to.raw(peak);
        }
    }

    /// Reads the canonical form of a tree over `len` blocks.
    pub(crate) fn decode(len: u64, from: &mut Reader) -> Result<Self, WireError> {
        let peaks = (0..len.count_ones()).map(|_| from.raw("a peak of the history"));
        let peaks = peaks.collect::<Result<_, _>>()?;
        Ok(Self { len, peaks })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_incremental_root_equals_the_root_of_all_leaves() {
        let mut history = History::new();
        let mut leaves = Vec::new();
        for n in 0..300u64 {
            assert_eq!(history.root().0, merkle::root(&leaves), "{n} blocks");
            let mut hash = BlockHash::NONE;
            hash.0[..8].copy_from_slice(&n.to_le_bytes());
            history.push(hash);
            leaves.push(merkle::leaf(&hash.0));
            assert_eq!(history.peaks.len(), (n + 1).count_ones() as usize);
        }
    }
}

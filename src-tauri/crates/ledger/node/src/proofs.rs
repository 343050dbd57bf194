//! Merkle proofs about this device's chain, for a verifier that trusts only the hash of a tip. An inclusion proof shows
//! that an edit is in the chain. A consistency proof shows that a later tip continues an earlier one.
//!
//! This module finds the blocks for `Node::prove_inclusion` and `Node::prove_consistency`. The crate `chain` builds the
//! proofs.

use kinfolio_chain::proof::{ConsistencyProof, HistoryTree, InclusionProof};
use kinfolio_chain::store::disk::BlockReader;
use kinfolio_chain::{DeviceId, Edit, EditId, Height};
use parking_lot::Mutex;

use crate::error::NodeError;

/// The name of an edit without its incarnation's nonce: `DEVICE-LIFE-NUMBER`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EditName {
    /// The author.
    pub device: DeviceId,
    /// The number of the incarnation, counted from 1.
    pub life: u64,
    /// The edit's number in that incarnation.
    pub seq: u64,
}

impl EditName {
    /// Whether this is the name of the edit `id`.
    fn names(&self, id: EditId) -> bool {
        (self.device, self.life, self.seq) == (id.device, id.incarnation.counter, id.seq)
    }
}

impl std::str::FromStr for EditName {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parsed = || {
            let mut parts = text.split('-');
            let name = Self {
                device: parts.next()?.parse().ok()?,
                life: parts.next()?.parse().ok()?,
                seq: parts.next()?.parse().ok()?,
            };
            parts.next().is_none().then_some(name)
        };
        parsed().ok_or_else(|| {
            format!("“{text}” is not the name of an edit. Use the form DEVICE-LIFE-NUMBER, as shown in the \
            receipt of an entry")
        })
    }
}

/// Creates proofs from the blocks on disk. The first proof reads the whole chain once. What later proofs need is kept
/// in memory, about half a byte per block.
#[derive(Debug, Default)]
pub(crate) struct Prover {
    tree: Mutex<HistoryTree>,
}

impl Prover {
    /// Clears the cache, because the chain changed to another branch.
    pub(crate) fn forget(&self) {
        *self.tree.lock() = HistoryTree::default();
    }

    /// Proves that `edit` is in the chain that ends at the height `tip`. If the height of its block is unknown, the
    /// blocks are searched from the tip down.
    pub(crate) fn inclusion(
        &self,
        blocks: &BlockReader,
        tip: Height,
        edit: EditName,
        height: Option<Height>,
    ) -> Result<Option<(InclusionProof, Edit)>, NodeError> {
        let (low, high) = height.map_or((0, tip), |height| (height, height.min(tip)));
        for height in (low..=high).rev() {
            let Some(block) = blocks.block(height)? else {
                continue;
            };
            let Some(found) = block.edits().find(|candidate| edit.names(candidate.id)) else {
                continue;
            };
            let Some(tip_block) = blocks.block(tip)? else {
                return Ok(None);
            };
            let mut tree = self.tree.lock();
            let read = |height| hash_at(blocks, height);
            let proof = InclusionProof::of(found.id, &block, tip_block.header(), &mut tree, read)?;
            return Ok(proof.map(|proof| (proof, found)));
        }
        Ok(None)
    }

    /// Proves that the block at `new` continues the one at `old`.
    pub(crate) fn consistency(
        &self,
        blocks: &BlockReader,
        old: Height,
        new: Height,
    ) -> Result<Option<ConsistencyProof>, NodeError> {
        let (Some(old), Some(new)) = (blocks.block(old)?, blocks.block(new)?) else {
            return Ok(None);
        };
        let mut tree = self.tree.lock();
        let read = |height| hash_at(blocks, height);
        ConsistencyProof::of(old.header(), new.header(), &mut tree, read)
    }
}

fn hash_at(blocks: &BlockReader, height: Height) -> Result<kinfolio_chain::BlockHash, NodeError> {
    let block = blocks.block(height)?;
    block
        .map(|block| block.hash())
        .ok_or(NodeError::NoBlock { height })
}

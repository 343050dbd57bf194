//! A backup without a vote: the blocks of each branch, and bundles that may be late, damaged or lost.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use kinfolio_chain::{Block, ChainState, EditRange, EpochStart};

use crate::plan::Time;

/// A bundle's edits, and a number that no other file has.
pub type FileName = (EditRange, u64);

#[derive(Debug, Default)]
pub struct SimBackup {
    /// The whole chain of each branch, in the order of their first uploads.
    chains: Vec<(Vec<EpochStart>, Vec<Arc<Block>>)>,
    pub bundles: BTreeMap<FileName, BundleFile>,
    written: u64,
}

#[derive(Debug)]
pub struct BundleFile {
    pub bytes: Bytes,
    /// When other devices see it. A folder that is synchronised gets its files in any order.
    pub listed_from: Time,
}

impl SimBackup {
    pub fn put(&mut self, range: EditRange, file: BundleFile) -> FileName {
        self.written += 1;
        self.bundles.insert((range, self.written), file);
        (range, self.written)
    }

    /// The stored chain of the last of these branches.
    pub fn chain_mut(&mut self, branches: &[EpochStart]) -> &mut Vec<Arc<Block>> {
        let known = self.chains.iter().position(|(of, _)| of == branches);
        let at = known.unwrap_or_else(|| {
            self.chains.push((branches.to_vec(), Vec::new()));
            self.chains.len() - 1
        });
        &mut self.chains[at].1
    }

    /// The chain that a restore takes.
    pub fn newest(&self) -> &[Arc<Block>] {
        let newest = self
            .chains
            .iter()
            .max_by_key(|(branches, _)| branches.len());
        newest.map_or(&[], |(_, blocks)| blocks)
    }

    /// The blocks that follow this tip: on the newest branch if that continues it, or else on its own.
    pub fn blocks_above(&self, state: &ChainState) -> Vec<Arc<Block>> {
        let own = self.chains.iter().filter(|(of, _)| of == state.branches());
        let mut chains = [self.newest()]
            .into_iter()
            .chain(own.map(|(_, blocks)| &blocks[..]));
        let above = chains.find_map(|chain| {
            let (tip, above) = chain.get(state.height() as usize..)?.split_first()?;
            (tip.hash() == state.tip()).then_some(above)
        });
        above.unwrap_or_default().to_vec()
    }
}

//! Hashes parts of a file within a budget.
//!
//! A file can name the same bytes again and again: the 1,000 pages of a small TIFF can all have one long colour table.
//! So no [`Digest`] exists without the budget of its file, and each addition can fail.

use kinfolio_common::budget::Budget;
use kinfolio_common::limits::{PICTURE_HASH_EXTRA_BYTES, PICTURE_HASH_GROWTH_MAX};

/// What all hashes of one file may read together.
pub(super) fn budget_for(file_bytes: u64) -> Budget {
    let bytes = file_bytes.saturating_mul(PICTURE_HASH_GROWTH_MAX);
    Budget::new(u64::MAX, bytes.saturating_add(PICTURE_HASH_EXTRA_BYTES))
}

/// A hash that is being computed.
pub(super) struct Digest<'b> {
    hasher: blake3::Hasher,
    budget: &'b Budget,
}

impl<'b> Digest<'b> {
    pub(super) fn new(budget: &'b Budget) -> Self {
        Self {
            hasher: blake3::Hasher::new(),
            budget,
        }
    }

    /// An empty hash with the same budget.
    pub(super) fn another(&self) -> Self {
        Self::new(self.budget)
    }

    /// `None` if the budget is used up.
    #[must_use]
    pub(super) fn add(&mut self, bytes: &[u8]) -> Option<()> {
        // Empty pieces take time too.
        self.budget.take_bytes(bytes.len().max(1) as u64).ok()?;
        self.hasher.update(bytes);
        Some(())
    }

    /// Adds the hash of a large piece. BLAKE3 is fastest on long runs that begin at the start of its input.
    #[must_use]
    pub(super) fn add_large(&mut self, bytes: &[u8]) -> Option<()> {
        self.budget.take_bytes(bytes.len() as u64).ok()?;
        self.add(blake3::hash(bytes).as_bytes())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.hasher.count() == 0
    }

    pub(super) fn bytes<const N: usize>(&self) -> [u8; N] {
        let hash = self.hasher.finalize();
        std::array::from_fn(|at| hash.as_bytes()[at])
    }

    pub(super) fn short(&self) -> u64 {
        u64::from_be_bytes(self.bytes())
    }
}

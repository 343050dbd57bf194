//! The ledger's types in their simplest form, and a seeded random generator.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use crate::{Proposer, Types};

/// A ledger of numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Numbers;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Block {
    pub(super) height: u64,
    pub(super) prev: u64,
    pub(super) edits: Vec<u32>,
    /// A device that gets a vote from the next height on, or loses it.
    pub(super) toggles: Option<u8>,
    pub(super) by: Proposer<Numbers>,
}

impl Types for Numbers {
    type Device = u8;
    type Incarnation = u32;
    type Hash = u64;
    type Block = Block;

    fn hash_of(block: &Block) -> u64 {
        let mut hasher = DefaultHasher::new();
        block.hash(&mut hasher);
        hasher.finish()
    }

    fn voters_after(block: &Block, voters: &BTreeSet<u8>) -> BTreeSet<u8> {
        match block.toggles {
            Some(one) => voters ^ &BTreeSet::from([one]),
            None => voters.clone(),
        }
    }
}

/// A small generator of our own, so that a seed always gives the same numbers (xorshift64*).
pub(super) struct Prng(pub(super) u64);

impl Prng {
    pub(super) fn below(&mut self, n: u64) -> u64 {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        (self.0.wrapping_mul(0x2545_f491_4f6c_dd1d) >> 33) % n
    }

    pub(super) fn one_in(&mut self, n: u64) -> bool {
        self.below(n) == 0
    }
}

pub(super) fn proposer(device: u8, incarnation: u32) -> Proposer<Numbers> {
    Proposer {
        device,
        incarnation,
    }
}

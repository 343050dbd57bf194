//! Ballots: numbered attempts to decide a height.

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::hash::Hash;

/// The types that the ledger provides. This crate only compares and copies them.
pub trait Types: Copy + Debug + Ord + Hash {
    /// A device of the household.
    type Device: Copy + Debug + Ord + Hash;
    /// One run of a process. It is never used twice, and a later one is greater.
    type Incarnation: Copy + Debug + Ord + Hash;
    /// Identifies a block: equal hashes mean equal blocks.
    type Hash: Copy + Debug + Ord + Hash;
    /// A block; cheap to clone.
    type Block: Clone + Debug + Eq + Hash;

    /// The hash of `block`.
    fn hash_of(block: &Self::Block) -> Self::Hash;

    /// The voters of the height above `block`, if `voters` vote at the block's own height.
    fn voters_after(block: &Self::Block, voters: &BTreeSet<Self::Device>)
    -> BTreeSet<Self::Device>;
}

/// A device in one of its incarnations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposer<T: Types> {
    /// The device.
    pub device: T::Device,
    /// Its incarnation. A ballot of an earlier incarnation is never continued (invariant I).
    pub incarnation: T::Incarnation,
}

/// One attempt to decide a height. Ordered by round, then by proposer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot<T: Types> {
    /// Round 0 belongs to the owner of the height. Any voter may start a later one.
    pub round: u64,
    /// The device that started it.
    pub proposer: Proposer<T>,
}

//! The household to check: how many devices there are, what they may do, and what may go wrong.
//! Also the ledger's types in their simplest form.

use std::collections::BTreeSet;

use kinfolio_consensus::{Mutant, Types};

/// A ledger of numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Numbers;

/// One device leaves, one joins, or one replaces another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Change {
    pub leaves: Option<u8>,
    pub joins: Option<u8>,
}

/// A block with one edit. A device builds at most one per incarnation and height.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Block {
    pub height: u8,
    /// The short name of the block below; 0 at the first height.
    pub prev: u16,
    /// It also identifies the author: see [`Block::author`].
    pub edit: u8,
    /// The incarnation of its author that built the block.
    pub life: u8,
    pub change: Option<Change>,
}

/// More than the number of devices. The edits of one device are this far apart.
const DEVICES_MAX: u8 = 8;

impl Block {
    /// The name of this block in the block above.
    pub fn short_name(&self) -> u16 {
        (u16::from(self.edit) << 8) | u16::from(self.life)
    }

    pub fn author(&self) -> u8 {
        self.edit % DEVICES_MAX
    }
}

impl Types for Numbers {
    type Device = u8;
    type Incarnation = u8;
    type Hash = u32;
    type Block = Block;

    fn hash_of(block: &Block) -> u32 {
        (u32::from(block.prev) << 16) | u32::from(block.short_name())
    }

    fn voters_after(block: &Block, voters: &BTreeSet<u8>) -> BTreeSet<u8> {
        let mut after = voters.clone();
        if let Some(change) = block.change {
            after.retain(|one| change.leaves != Some(*one));
            after.extend(change.joins);
        }
        after
    }
}

/// The household to check.
#[derive(Clone, Debug)]
pub struct Household {
    /// The devices from 0 on that vote at height 1. Device 0 owns it.
    pub voters: u8,
    /// All devices. Those that do not vote at first may join.
    pub devices: u8,
    /// Number of heights for which devices bid.
    pub heights: u8,
    /// The devices that bid, once per incarnation and height.
    pub bidders: &'static [u8],
    /// The devices that complete what others have started, without a block of their own, equally
    /// often.
    pub settlers: &'static [u8],
    /// How many processes crash and lose what was not synced.
    pub crashes: u8,
    /// How many disks go back to an empty log, and are told so.
    pub restores: u8,
    /// The change in the block of device 0 at height 1.
    pub change: Option<Change>,
    /// The deliberate fault.
    pub mutant: Option<Mutant>,
}

/// Three voters, of which two bid, and one height.
pub const THREE: Household = Household {
    voters: 3,
    devices: 3,
    heights: 1,
    bidders: &[0, 1],
    settlers: &[],
    crashes: 0,
    restores: 0,
    change: None,
    mutant: None,
};

impl Household {
    pub fn first_voters(&self) -> BTreeSet<u8> {
        (0..self.voters).collect()
    }

    /// The block that a device builds on its chain, with the first of its edits that is not in the
    /// chain.
    pub fn build(&self, device: u8, life: u8, chain: &[Block]) -> Block {
        let mut edits = (1..).map(|n| device + n * DEVICES_MAX);
        let is_new = |edit: &u8| chain.iter().all(|block| block.edit != *edit);
        let edit = edits.find(is_new).expect("fewer edits than numbers");
        let height = u8::try_from(chain.len() + 1).expect("few heights");
        Block {
            height,
            prev: chain.last().map_or(0, Block::short_name),
            edit,
            life,
            change: self.change.filter(|_| height == 1 && device == 0),
        }
    }
}

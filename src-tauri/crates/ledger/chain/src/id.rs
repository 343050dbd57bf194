//! The ids in the chain. Each kind has its own type, so that they cannot be confused.

use kinfolio_common::hex_id;
use serde::{Deserialize, Serialize};

/// Position of a block in the chain. The founding block has height 0.
pub type Height = u64;

hex_id!(
    /// SHA-256 of a block's canonical header. It identifies the block and all blocks before it.
    BlockHash, 32, "a block hash"
);
hex_id!(
    /// RFC 6962 Merkle root of a block's edits.
    EditsRoot, 32, "an edits root"
);
hex_id!(
    /// RFC 6962 Merkle root over the hashes of all blocks below a block.
    HistoryRoot, 32, "a history root"
);
hex_id!(
    /// A node of a Merkle tree on the path of a proof.
    NodeHash, 32, "a Merkle node"
);
hex_id!(
    /// SHA-256 of the canonical list of members and their roles.
    ConfigHash, 32, "a configuration hash"
);
hex_id!(
    /// SHA-256 of the state of the chain at a checkpoint.
    StateRoot, 32, "a state root"
);
hex_id!(
    /// SHA-256 of the founding edit. It identifies the household and never changes.
    HouseholdId, 32, "a household id"
);
hex_id!(
    /// One branch of a household's ledger. The id of the first epoch is the household's id.
    EpochId, 32, "an epoch id"
);
hex_id!(
    /// The first 16 bytes of the SHA-256 of a device's public key.
    DeviceId, 16, "a device id"
);

hex_id!(
    /// Derived from the secret of an invitation, without revealing it.
    InvitationId, 16, "an invitation's id"
);

impl BlockHash {
    /// The parent of the founding block.
    pub const NONE: Self = Self([0; 32]);
}

impl HistoryRoot {
    /// The root over no blocks, for the founding block: SHA-256 of nothing.
    pub const EMPTY: Self = Self([
        0xe3, 0xb0, 0xc4, 0x42, 0x98, 0xfc, 0x1c, 0x14, 0x9a, 0xfb, 0xf4, 0xc8, 0x99, 0x6f, 0xb9,
        0x24, 0x27, 0xae, 0x41, 0xe4, 0x64, 0x9b, 0x93, 0x4c, 0xa4, 0x95, 0x99, 0x1b, 0x78, 0x52,
        0xb8, 0x55,
    ]);
}

/// One run of the process on a device. It grows with every run and never repeats.
///
/// The counter orders the incarnations of one device. The nonce distinguishes a clone from the
/// original: two copies of a disk have the same counter, but different random nonces.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Incarnation {
    /// The number of this incarnation, counted from 1.
    pub counter: u64,
    /// A random number, chosen when this incarnation started.
    pub nonce: u64,
}

/// A device in one of its incarnations, as the proposer of a block, the owner of a round or the
/// author of an edit.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    derive_more::Display,
)]
#[display("{device}#{}", incarnation.counter)]
pub struct Owner {
    /// The device.
    pub device: DeviceId,
    /// Its incarnation.
    pub incarnation: Incarnation,
}

//! The first block of a household.

use ed25519_dalek::SigningKey;

use crate::batch::{Batch, Branch};
use crate::block::{Block, Draft};
use crate::config::Configuration;
use crate::edit::{Founding, Payload};
use crate::id::{BlockHash, EpochId, HistoryRoot, Owner};

/// The branch that a founding edit starts.
pub fn founding_branch(founding: &Founding) -> Branch {
    let household = founding.id();
    Branch {
        household,
        epoch: EpochId(household.0),
        number: 0,
    }
}

/// The block that founds a household. Its first device proposes and signs it alone.
pub fn founding_block(
    key: &SigningKey,
    owner: Owner,
    timestamp_ms: i64,
    founding: Founding,
) -> Block {
    let config_hash = Configuration::new(founding.members.iter().cloned()).hash();
    let draft = Draft {
        height: 0,
        prev: BlockHash::NONE,
        config_hash,
        config_hash_next: config_hash,
        history_root: HistoryRoot::EMPTY,
        state_root: None,
        timestamp_ms,
        proposer: owner,
        next_owner: owner,
    };
    let branch = founding_branch(&founding);
    let payloads = vec![Payload::Founding(founding)];
    Block::build(draft, vec![Batch::sign(key, branch, owner, 0, 0, payloads)])
}

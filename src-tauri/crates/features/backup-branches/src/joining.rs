//! Adopts the photos and edits of other branches into this device's ledger, each once. `docs/internals/ledger.md` has
//! the rules.
//!
//! For example, a spare PC was restored while the old PC stayed in use, and both have imported photos since. Their
//! chains cannot be merged, because they have different blocks at the same heights. So each PC reads the blocks of the
//! other PC from the backup, and signs the edits in them again for its own chain.
//!
//! A restore and a running device use the same two types: [`OtherBranches`] reads the batches, and an [`Adopter`]
//! decides about each batch. `held` has the ids for the parts of a batch that wait for a person, and [`news`] has the
//! texts that tell people about other branches.
//!
//! This module joins branches. It has no part in adding a new device to a household, which is also called joining.

mod adopting;
pub mod news;
mod reading;
mod stored_branches;
mod waiting_parts;

pub use adopting::{
    Adopter, Findings, RESTORE_AUTHOR, WaitReason, Waiting, empty_copy, ledger_has,
};
pub use reading::{Gap, OtherBranches, OwnChain, read_bundle};
pub use stored_branches::StoredBranch;

//! The chain: blocks of signed edits, linked by SHA-256, and the log that stores them.
//!
//! Everything here is pure except [`store`], which keeps the chain in memory or on disk. This crate
//! does not know what an edit means (payloads are opaque bytes) or how devices agree on a block
//! (`consensus` does that), and it uses no network and no clock.

pub mod apply;
pub mod batch;
pub mod block;
pub mod bundle;
pub mod config;
pub mod edit;
pub mod excerpt;
mod hash;
pub mod history;
pub mod id;
pub mod merkle;
mod note;
pub mod proof;
pub mod recovery;
pub mod register;
mod signers;
pub mod store;
mod summary;
pub mod wire;

pub use apply::{
    ChainState, EpochStart, Refusal, TaskClaim, TaskOutcome, TaskOutcomes, TaskState, Void,
};
pub use batch::Batch;
pub use block::{Block, Header};
pub use bundle::{Bundle, BundleError};
pub use config::{Configuration, Member, Role};
pub use edit::{
    Change, Edit, EditId, Epoch, EpochAuthor, Founding, Membership, Payload, Task, TaskLimit,
    TaskName, Term,
};
pub use excerpt::{Excerpt, ExcerptError};
pub use id::{
    BlockHash, ConfigHash, DeviceId, EditsRoot, EpochId, Height, HistoryRoot, HouseholdId,
    Incarnation, InvitationId, Owner, StateRoot,
};
pub use note::Note;
pub use recovery::{KeyError, KeyReplacement, RecoveryKey};
pub use register::{Register, RegisterError, RegisterKey};
pub use signers::{Signed, Signers};
pub use summary::{EditRange, Summary};

/// The version of everything that devices give each other: the protocol, the rules of edits, and the segments, bundles
/// and votes in a backup. Each release raises it. A program refuses all of these if they have a later version, so
/// devices of different releases never work together.
pub const FORMAT_VERSION: u8 = 6;

/// The version that segments, bundles and votes had in the formats 1 to 5. Their layout is the same as today's.
const FIRST_FILE_VERSION: u8 = 1;

#[cfg(test)]
mod tests;

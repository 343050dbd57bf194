//! The ledger node of one device. One event loop owns the log, carries out what `consensus`
//! requests, and acknowledges edits once they are decided.
//!
//! The node does not know what an edit means, or what a photo is. To follow the chain, watch the
//! tip and read the blocks.

mod bundling;
mod contacts;
mod discovery;
mod disk;
pub mod engine;
mod error;
mod event_loop;
mod folder_marks;
mod founding;
mod heal;
mod identity;
mod invitation;
mod mempool;
mod network;
mod node;
mod opening;
mod pairing;
mod proofs;
mod published;
mod restoring;
mod voting;

pub use bundling::BundlePlan;
pub use engine::{Holding, Intake, Waiting};
pub use error::{NodeError, SubmitError};
pub use folder_marks::{expect_writable_record, note_move};
pub use founding::Founder;
pub use heal::cut_at_fork;
pub use identity::{device, last_height, new_bucket, recovery_key, save_shown_height};
pub use invitation::{Admission, Invitation, ParseInvitationError};
pub use kinfolio_chain::bundle::BUNDLE_BYTES_MAX;
pub use kinfolio_chain::config::{MEMBERS_MAX, is_legible, is_same_name};
pub use kinfolio_chain::proof::{ConsistencyProof, InclusionProof};
pub use kinfolio_chain::store::verify::{Fault, Report, verify};
pub use kinfolio_chain::{
    Batch, Block, BlockHash, Bundle, BundleError, Change, DeviceId, Edit, EditId, EditRange,
    EpochAuthor, EpochId, EpochStart, Excerpt, ExcerptError, Height, HouseholdId, Incarnation,
    InvitationId, KeyError, KeyReplacement, Member, Note, Owner, Payload, RecoveryKey, Role,
    Signed, Signers, Summary, TaskClaim, TaskLimit, TaskName, TaskOutcome, TaskState, Term,
};
pub use kinfolio_transport::{
    Address, Checkpoint, Contact, DialError, Entry, EntryClient, EntryReceipt, EntryReceipts,
    EntryRefused, EntrySender, EntryStreamError, FetchError, FileOptions, FileRef, FileRefused,
    Files, INSPECTED_MAX, Inspected, Inviter, JoinError, JoinRefused, OpenedFile,
    ParseAddressError, Priority, Token as EntryToken, Traffic,
};
pub use mempool::{EditState, Positions, Receipt, Ticket};
pub use network::NetworkOptions;
pub use node::{Answer, NewEpoch, Node, PermissionError, Recovered, RestorePermission, TaskAnswer};
pub use pairing::{
    INVITATION_TIME_MAX, InvitationState, InvitationStatus, Joined, Nearby, NearbySearch, Newcomer,
    Progress, checkpoint, inviters_among, inviters_nearby,
};
pub use proofs::EditName;
pub use published::{MemberStatus, Status, Tip};
pub use restoring::{LastVote, Restored, RestoredBlocks, Restoring, Voted};
pub use voting::{Acceptor, Registers, VoteError};

/// The folder of the ledger inside a library.
pub const LEDGER_FOLDER: &str = "ledger";

/// The folder of the device's key inside a library.
pub const IDENTITY_FOLDER: &str = "identity";

#[cfg(test)]
mod tests;

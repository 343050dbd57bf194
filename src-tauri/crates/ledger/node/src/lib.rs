//! The ledger of one device. A node signs the device's edits, agrees with the household's other devices on their order,
//! and stores the resulting chain of blocks. It does not know what an edit means, or what a photo is.
//!
//! The rest of Kinfolio holds a [`Node`]. It submits edits as opaque bytes, and follows the chain by watching the tip
//! and reading the blocks. Inside, the work is divided like this:
//!
//! - [`engine`] makes all decisions, as a state machine without threads, sockets or clocks.
//! - `event_loop` runs the engine on its own thread, and connects it to the disk, to `network` and to `voting`.
//! - `published` holds the state that other threads can read without asking the event loop.
//! - `founding`, `pairing` and `restoring` create a device's ledger. `opening` opens it, and `heal` rebuilds it.
//!
//! `consensus/PROTOCOL.md` specifies the protocol. Comments here cite its invariants by letter, as in "invariant D".
//!
//! # Words
//!
//! Some public names are older than the glossary in `docs/internals`:
//!
//! - `bucket`, as in [`new_bucket`], [`Role::Bucket`] and [`Node::bucket_voter`], means the household's backup in its
//!   role as a voter. The backup may be a folder as well as a cloud.
//! - A `Link` is a connection between two devices.
//! - `life` is the counter of an incarnation, which is one run of a node.
//!
//! A *peer* is another device of the household. It is *within reach* while a connection to it is open. The *open
//! height* is the height above the tip, on which the voters are deciding.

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
pub mod messages;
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
pub use heal::{cut_at_fork, raise_ledger_version};
pub use identity::{device, forget_joined_at, joined_at, last_height, new_bucket, recovery_key};
pub use invitation::{Admission, Invitation, ParseInvitationError};
pub use kinfolio_chain::bundle::BUNDLE_BYTES_MAX;
pub use kinfolio_chain::config::{MEMBERS_MAX, is_legible, is_same_name};
pub use kinfolio_chain::proof::{ConsistencyProof, InclusionProof};
pub use kinfolio_chain::store::verify::{Fault, Report, verify};
pub use kinfolio_chain::{
    Batch, Block, BlockHash, Bundle, BundleError, Change, DeviceId, Edit, EditId, EditRange,
    EpochAuthor, EpochId, EpochStart, Excerpt, ExcerptError, FORMAT_VERSION, Height, HouseholdId,
    Incarnation, InvitationId, KeyError, KeyReplacement, Member, Note, Owner, Payload, RecoveryKey,
    Role, Signed, Signers, Summary, TaskClaim, TaskLimit, TaskName, TaskOutcome, TaskState, Term,
};
pub use kinfolio_transport::{
    Address, Contact, DialError, Entry, EntryClient, EntryReceipt, EntryReceipts, EntryRefused,
    EntrySender, EntryStreamError, FetchError, FileOptions, FileRef, FileRefused, Files,
    INSPECTED_MAX, Inspected, Inviter, JoinError, JoinRefused, OpenedFile, ParseAddressError,
    Priority, Token as EntryToken, Traffic,
};
pub use mempool::{EditState, Positions, Receipt, Ticket};
pub use network::NetworkOptions;
pub use node::{Answer, NewEpoch, Node, PermissionError, Recovered, RestorePermission, TaskAnswer};
pub use pairing::{
    INVITATION_TIME_MAX, InvitationState, InvitationStatus, Joined, Nearby, NearbySearch, Newcomer,
    Progress, inviters_among, inviters_nearby,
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

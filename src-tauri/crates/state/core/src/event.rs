//! The events that the core publishes when the library changes, such as a new block or changed photos.
//!
//! The code that opens a library passes a [`Listener`], which forwards the events to clients, so that the UI knows what
//! to reload. Features use the same `Listener` type for their own events.

use std::sync::Arc;

use kinfolio_catalog::FileHash;
use kinfolio_node::BlockHash;

/// Receives events. It must not block.
pub type Listener<T> = Arc<dyn Fn(T) + Send + Sync>;

/// Something that has changed in the library.
#[derive(Clone, Debug)]
pub enum Event {
    /// The catalogue has applied a new block.
    Block {
        /// Its height.
        height: u64,
        /// The chain's tip at that time.
        tip: BlockHash,
    },
    /// Photos were added or changed in the blocks up to `height`.
    Photos {
        /// The height that shows the change.
        height: u64,
        /// The photos. `None` if there are more than [`PHOTOS_NAMED_MAX`].
        ids: Option<Vec<FileHash>>,
    },
    /// A device came online or went offline, or the household's members changed.
    Devices {
        /// Number of members.
        members: usize,
        /// Number of reachable members, including this one.
        reachable: usize,
        /// Whether the reachable members are a quorum.
        quorum: bool,
    },

    /// A change of very many photos has begun. The ledger's status has its progress.
    Changing,
}

/// Largest number of photos listed in an event.
pub const PHOTOS_NAMED_MAX: usize = 500;

//! What the visitors of links get, and what they do not get yet.
//!
//! Each link has a published list in the ledger. [`lists`] reads it, [`shown`] turns one entry into the photo that is
//! sent, and [`unshared`] compares it with the album, so that a person can share the differences or leave them out.
//! `docs/internals/sharing.md` has the rules.

pub mod lists;
pub mod shown;
pub mod unshared;
mod watching;

use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use kinfolio_core::event::Listener;
use kinfolio_core::reading::query::Searcher;
use kinfolio_core::tasks::worker;

/// The handle of this feature for one open library. It never sees hidden photos.
#[derive(Clone, derive_more::Deref)]
pub struct Sharing {
    #[deref(forward)]
    searcher: Searcher,
    state: Arc<State>,
}

struct State {
    lists: lists::Cache,
    remembered: tokio::sync::Mutex<unshared::Remembered>,
    /// How many changes were not shared yet when that was last looked at.
    unshared: AtomicU64,
    /// It is called when that number has changed.
    listener: Listener<()>,
    is_node: bool,
}

impl Sharing {
    /// Creates the handle. In a process that stays open, a worker follows the library.
    pub fn start(searcher: &Searcher, is_node: bool, listener: Listener<()>) -> Self {
        let sharing = Self {
            searcher: searcher.showing_hidden(false),
            state: Arc::new(State {
                lists: lists::Cache::default(),
                remembered: Default::default(),
                unshared: AtomicU64::new(0),
                listener,
                is_node,
            }),
        };
        if is_node {
            worker::start(&sharing, watching::ComparingLinks);
        }
        sharing
    }
}

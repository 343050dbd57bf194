//! The data that a library derives from the ledger: the catalogue, the search index and the household's settings.
//!
//! The catalogue follows the ledger, and the index follows the catalogue, each with a short delay. So a search that
//! runs right after a photo was tagged may miss the tag. A caller that needs to see its own change waits with
//! [`Projection::wait_until_shown`] or [`Projection::wait_until_indexed`].
//!
//! [`updating`] makes the next revision of the catalogue, `followers` has the workers that call it, [`rebuilding`]
//! catches up while the library opens, and [`catching_up`] says whether a new device shows the whole library yet.

pub mod catching_up;
pub(crate) mod followers;
pub(crate) mod progress;
pub mod rebuilding;
pub mod replay;
pub mod updating;

use std::path::PathBuf;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

use kinfolio_catalog::{Catalog, Revision, Settings, View};
use kinfolio_search::Index;
use parking_lot::{Mutex, RwLock};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use crate::error::{LibraryError, Result};
use crate::known_backup::KnownBackup;
use catching_up::CatchingUp;
use progress::Followed;

/// The catalogue and the index, and how far they have followed the ledger. It always includes hidden photos, so answers
/// to a caller come from [`Core::read`](crate::Core::read).
pub struct Projection {
    /// The catalogue. Readers use a view of it instead.
    pub catalog: Catalog,
    /// The search index.
    pub index: Index,
    /// Whether this device is new, and shows only the beginning of the household's history.
    pub catching_up: CatchingUp,
    /// The revision that readers get.
    pub(crate) view: RwLock<View>,
    pub(crate) settings: watch::Sender<Settings>,
    pub(crate) catalog_progress: watch::Sender<Followed>,
    pub(crate) index_progress: watch::Receiver<Followed>,
    /// What the catalogue showed when the library was opened.
    pub(crate) opened_at: OnceLock<Revision>,
    /// Held while the next revision is made.
    pub(crate) updating: Mutex<()>,
    /// Held while the index follows a view, and while the index is cleared for another branch. Otherwise photos of the
    /// former branch could be indexed after the clearing.
    pub(crate) indexing: Mutex<()>,
    pub(crate) lacks_pending: AtomicBool,
    /// Whether the index was cleared for another history, and has not reached the chain's tip yet.
    pub(crate) is_reindexing: AtomicBool,
    /// The library's folder, for errors about its disk.
    pub(crate) root: PathBuf,
    pub(crate) closing: CancellationToken,
}

impl Projection {
    /// The current revision, with hidden photos.
    pub fn view(&self) -> View {
        self.view.read().clone()
    }

    /// Whether the view may lack some pending edits, as while the ledger is repaired or the catalogue is rebuilt.
    pub fn lacks_pending(&self) -> bool {
        self.lacks_pending.load(Ordering::Acquire)
    }

    /// The height that the catalogue shows.
    pub fn height(&self) -> u64 {
        self.catalog_progress.borrow().height.unwrap_or(0)
    }

    /// The household's settings, and their later changes.
    pub fn watch_settings(&self) -> watch::Receiver<Settings> {
        self.settings.subscribe()
    }

    /// Loads the household's settings from the catalogue.
    pub fn follow_settings(&self, backup: &dyn KnownBackup) -> Result<()> {
        let view = self.view();
        // Settings count once they are decided. Only a backup that was set up on this device is used while it is still
        // pending, because it is needed most when there is no majority.
        let mut settings = view.snapshot().settings()?;
        let pending = view.settings()?;
        (settings.backup, settings.backup_encrypted) = match backup.restored_from() {
            Some((address, is_encrypted)) => (Some(address), is_encrypted),
            None => (pending.backup, pending.backup_encrypted),
        };
        let sender = &self.settings;
        sender.send_if_modified(|before| std::mem::replace(before, settings.clone()) != settings);
        Ok(())
    }

    /// Changes whenever the library shows something new.
    pub fn watch_shown(&self) -> watch::Receiver<Followed> {
        self.catalog_progress.subscribe()
    }

    /// Notifies waiting tasks of what is shown now, and returns its height.
    pub(crate) fn notify_shown(&self) -> u64 {
        let now = Followed::at(&self.view());
        let height = now.height.unwrap_or(0);
        // Another task may have published a later revision already. Nobody is notified without a change, or a worker
        // that updates the view would keep waking itself.
        self.catalog_progress.send_if_modified(|published| {
            let is_newer = published.revision <= now.revision && *published != now;
            if is_newer {
                *published = now;
            }
            is_newer
        });
        height
    }

    /// Makes the waiting tasks fail with `error`, which is why the catalogue cannot be updated.
    pub(crate) fn notify_blocked(&self, error: &LibraryError) {
        let root = &self.root;
        self.catalog_progress
            .send_modify(|now| *now = now.blocked_by(error, root));
    }

    /// Whether a full disk prevents updates of the catalogue or the index.
    pub(crate) fn is_out_of_room(&self) -> bool {
        self.catalog_progress.borrow().is_out_of_room()
            || self.index_progress.borrow().is_out_of_room()
    }

    /// Waits until the catalogue shows `height`.
    pub async fn wait_until_shown(&self, height: u64) -> Result<()> {
        let shown = self.catalog_progress.subscribe();
        let is_reached = move |now: &Followed| now.height >= Some(height);
        self.wait_for(shown, is_reached, "catalogue").await
    }

    /// Waits until searches include everything that is shown now.
    pub async fn wait_until_indexed(&self) -> Result<()> {
        self.wait_until_indexed_from(self.view().revision()).await
    }

    /// Waits until searches include what was shown when the library was opened. While the index is rebuilt for another
    /// history, they wait for what is shown now.
    pub async fn wait_for_initial_index(&self) -> Result<()> {
        if self.is_reindexing.load(Ordering::Acquire) {
            return self.wait_until_indexed().await;
        }
        let opened_at = self.opened_at.get().copied();
        self.wait_until_indexed_from(opened_at.unwrap_or(0)).await
    }

    /// Waits until searches include a revision.
    pub async fn wait_until_indexed_from(&self, revision: Revision) -> Result<()> {
        let indexed = self.index_progress.clone();
        let is_reached = move |now: &Followed| now.height.is_some() && now.revision >= revision;
        self.wait_for(indexed, is_reached, "search index").await
    }

    /// Waits until the progress of a follower satisfies `is_reached`. Followers stop when the library closes, so the
    /// wait fails then.
    async fn wait_for(
        &self,
        followed: watch::Receiver<Followed>,
        is_reached: impl Fn(&Followed) -> bool,
        what: &'static str,
    ) -> Result<()> {
        let closing = &self.closing;
        tokio::select! {
            biased;
            waited = progress::wait_for(followed, is_reached, what, &self.root) => waited,
            () = closing.cancelled() => Err(LibraryError::Closing),
        }
    }
}

//! What the library currently shows, and how to wait for changes to appear. Does not know what
//! causes the changes.

use std::sync::atomic::Ordering;

use kinfolio_catalog::{Photo, PhotoId, Revision, View};
use tokio::sync::watch;

use crate::Core;
use crate::error::{LibraryError, Result};
use crate::follow_progress::{self, Followed};
use crate::shown::{At, Shown};

impl Core {
    /// The same library. Without hidden photos, [`Core::view`] and [`Core::read`] treat them as unknown.
    #[must_use]
    pub fn showing_hidden(&self, shows_hidden: bool) -> Self {
        Self {
            shows_hidden,
            ..self.clone()
        }
    }

    /// Whether this handle includes hidden photos.
    pub fn shows_hidden(&self) -> bool {
        self.shows_hidden
    }

    /// The current revision, as this handle may see it.
    pub fn view(&self) -> View {
        if self.shows_hidden {
            self.shown().view()
        } else {
            self.shown().view().without_hidden()
        }
    }

    /// The revisions, always with hidden photos.
    pub fn shown(&self) -> &Shown {
        &self.inner.shown
    }

    /// Changes whenever the library shows something new.
    pub fn watch_shown(&self) -> watch::Receiver<Followed> {
        self.inner.showing.subscribe()
    }

    /// Notifies waiting tasks of what is shown now, and returns its height.
    pub(crate) fn notify_shown(&self) -> u64 {
        let now = Followed::at(&self.inner.shown.view());
        let height = now.height.unwrap_or(0);
        // Another task that looked later may have notified them first. Without news nobody is notified, or a worker
        // that brings the view up to date would keep waking itself.
        self.inner.showing.send_if_modified(|told| {
            let later = told.revision <= now.revision && *told != now;
            if later {
                *told = now;
            }
            later
        });
        height
    }

    /// Notifies waiting tasks why the catalogue is not updated.
    pub(crate) fn notify_blocked(&self, error: &LibraryError) {
        let root = self.layout().root();
        self.inner
            .showing
            .send_modify(|now| *now = now.held_up(error, root));
    }

    /// Whether a full disk prevents updates of the catalogue or the index.
    pub(crate) fn is_out_of_room(&self) -> bool {
        self.inner.showing.borrow().is_out_of_room() || self.inner.indexed.borrow().is_out_of_room()
    }

    /// Reads from a single revision of what is shown, off the async threads.
    pub async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&View) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let here = self.clone();
        self.blocking(move || read(&here.view())).await
    }

    /// Like [`Core::read`], with the height of that revision.
    pub async fn read_at<T: Send + 'static>(
        &self,
        read: impl FnOnce(&View) -> Result<T> + Send + 'static,
    ) -> Result<At<T>> {
        let both = self.read(|view| Ok((view.height().unwrap_or(0), read(view)?)));
        both.await.map(|(height, value)| At { height, value })
    }

    /// The record of a photo, if the library has one.
    pub async fn find_photo(&self, id: PhotoId) -> Result<Option<Photo>> {
        self.read(move |view| Ok(view.photo(&id)?)).await
    }

    /// Waits until the catalogue shows `height`.
    pub async fn wait_until_shown(&self, height: u64) -> Result<()> {
        let showing = self.inner.showing.subscribe();
        let there = move |now: &Followed| now.height >= Some(height);
        self.wait_for(showing, there, "catalogue").await
    }

    /// Waits until searches include everything that is shown now.
    pub async fn wait_until_indexed(&self) -> Result<()> {
        self.wait_until_indexed_from(self.shown().view().revision())
            .await
    }

    /// Waits until searches include what was shown when the library was opened. While the index is rebuilt for another
    /// history, they wait for what is shown now.
    pub async fn wait_for_initial_index(&self) -> Result<()> {
        if self.shown().is_reindexing.load(Ordering::Acquire) {
            return self.wait_until_indexed().await;
        }
        let opened_at = self.inner.opened_at.get().copied();
        self.wait_until_indexed_from(opened_at.unwrap_or(0)).await
    }

    /// Waits until searches include a revision.
    pub async fn wait_until_indexed_from(&self, revision: Revision) -> Result<()> {
        let indexed = self.inner.indexed.clone();
        let there = move |now: &Followed| now.height.is_some() && now.revision >= revision;
        self.wait_for(indexed, there, "search index").await
    }

    /// Followers stop when the library closes, so nobody may wait for them then.
    async fn wait_for(
        &self,
        followed: watch::Receiver<Followed>,
        there: impl Fn(&Followed) -> bool,
        what: &'static str,
    ) -> Result<()> {
        let closing = self.closing();
        tokio::select! {
            biased;
            waited = follow_progress::wait_for(followed, there, what, self.layout().root()) => waited,
            () = closing.cancelled() => Err(LibraryError::Closing),
        }
    }
}

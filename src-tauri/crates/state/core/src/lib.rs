//! The core of an open library, on which every feature builds.
//!
//! [`Core`] owns the ledger's node, the catalogue and the search index that follow the ledger ([`projection`]), the
//! files of photos ([`stores`]) and the background work ([`tasks`]). Features ask questions through [`reading`], and
//! submit edits through [`writing`].
//!
//! The core knows no feature. It declares what it has to ask two of them: [`known_backup::KnownBackup`] and
//! [`reading::query::Findings`].

pub mod backup_name;
pub mod copies;
pub mod error;
pub mod event;
pub mod folder;
pub mod household;
pub mod known_backup;
pub mod lifecycle;
pub mod messages;
pub mod outgoing;
pub mod outsiders;
mod payload;
pub mod pending;
pub mod projection;
pub mod reading;
pub mod stores;
pub mod tasks;
pub mod writing;

use std::path::Path;
use std::sync::Arc;

use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{DeviceId, Node, SubmitError};
use kinfolio_stores::OriginalError;

use copies::Copies;
use error::{LibraryError, Result, original_error};
use event::{Event, Listener};
use folder::Folder;
use folder::device_settings::DeviceSettings;
use folder::layout::Layout;
use known_backup::NoBackup;
use lifecycle::opening::Locked;
use projection::Projection;
use projection::rebuilding::Reporter;
use stores::Stores;
use tasks::Tasks;
use tasks::power::Power;
use writing::Writing;

/// The core of an open library; clones share it. A function that needs only one of its parts takes that part.
#[derive(Clone)]
pub struct Core {
    inner: Arc<Inner>,
    /// Whether reads through this handle include hidden photos. See [`Core::showing_hidden`].
    shows_hidden: bool,
}

struct Inner {
    node: Node,
    projection: Projection,
    writing: Writing,
    stores: Stores,
    copies: Copies,
    former_folders: household::former_folders::Cache,
    unrecorded_reports: Vec<kinfolio_catalog::Report>,
    tasks: Tasks,
    power: Power,
    listener: Listener<Event>,
    /// This field must stay last. Fields are dropped in order, so the folder's lock is held until all files are closed.
    folder: Folder,
}

impl Core {
    /// Opens the library in `root` without any feature and without other devices.
    ///
    /// # Errors
    /// There is no library, another process owns it, or it is damaged.
    pub async fn open(root: &Path) -> Result<Self> {
        let layout = Layout::new(root);
        let open = move || Locked::open(layout)?.with_ledger(None, None, &Reporter::default());
        let parts = tokio::task::spawn_blocking(open).await??;
        parts.start(Arc::new(NoBackup), Arc::new(drop)).await
    }

    /// Stops all jobs and background workers, and waits for them.
    pub async fn stop_tasks(&self) {
        self.tasks().closing().cancel();
        self.stores().folders.stop();
        self.tasks().wait().await;
    }

    /// Stops imports and background tasks, syncs the derived data, and seals the ledger. Afterwards
    /// every use case fails. The library can be opened again as soon as the caller's clones are
    /// dropped.
    pub async fn close(&self) {
        self.stop_tasks().await;
        self.tasks().wait_for_blocking_work().await;
        if let Err(error) = self.projection().catalog.sync() {
            tracing::warn!(%error, "the catalogue was not synced; it will be rebuilt from the ledger");
        }
        if let Err(error) = self.inner.node.clone().close().await {
            tracing::warn!(%error, "the ledger was not sealed; no saved change is lost");
        }
    }

    /// The ledger of this device.
    pub fn node(&self) -> &Node {
        &self.inner.node
    }

    /// The catalogue and the index, always with hidden photos.
    pub fn projection(&self) -> &Projection {
        &self.inner.projection
    }

    /// What the tasks that write edits share.
    pub fn writing(&self) -> &Writing {
        &self.inner.writing
    }

    /// The files of photos on this device.
    pub fn stores(&self) -> &Stores {
        &self.inner.stores
    }

    /// What is known about the household's copies of originals.
    pub fn copies(&self) -> &Copies {
        &self.inner.copies
    }

    /// The work that is running.
    pub fn tasks(&self) -> &Tasks {
        &self.inner.tasks
    }

    /// Which work may run on the battery and on a metered network.
    pub fn power(&self) -> &Power {
        &self.inner.power
    }

    /// Paths inside the library's folder.
    pub fn layout(&self) -> &Layout {
        &self.inner.folder.layout
    }

    /// This device's settings, as read at the start.
    pub fn settings(&self) -> &DeviceSettings {
        &self.inner.folder.settings
    }

    /// This device's id.
    pub fn device(&self) -> DeviceId {
        self.inner.node.status().device.id
    }

    /// Whether the ledger lists this device as a member of the household. A restored device becomes a member only with
    /// its first edit. That edit starts a new branch, which the user has to decide, so background work checks this
    /// before it writes.
    pub fn belongs(&self) -> bool {
        let status = self.inner.node.status();
        let mut members = status.members.iter();
        members.any(|member| member.id == status.device.id)
    }

    /// Whether background work may write to the ledger: this device is a member, and its voting status is `Good` or
    /// `Healing` (it is repairing its ledger). No majority is needed, because edits can stay pending.
    pub fn may_record(&self) -> bool {
        self.belongs()
            && matches!(
                self.inner.node.status().standing,
                VotingStatus::Good | VotingStatus::Healing
            )
    }

    /// Passes an event to the listener.
    pub(crate) fn emit(&self, event: Event) {
        (self.inner.listener)(event);
    }

    /// Converts an error of the node that occurred while edits were submitted. For a full disk, the result says whether
    /// the edits may have been recorded.
    pub fn submit_error(&self, error: SubmitError) -> LibraryError {
        match error {
            SubmitError::NotTaken(_) if error.is_disk_full() => LibraryError::NotRecorded {
                path: self.layout().root().to_path_buf(),
            },
            full if full.is_disk_full() => LibraryError::LedgerFull {
                path: self.layout().root().to_path_buf(),
            },
            SubmitError::Closed => LibraryError::Closing,
            other => LibraryError::Submit(other),
        }
    }

    /// The error for the library's full disk.
    pub fn disk_full(&self) -> LibraryError {
        LibraryError::DiskFull {
            path: self.layout().root().to_path_buf(),
        }
    }

    /// The store's error, with the library's folder if the disk is full.
    pub fn original_error(&self, error: OriginalError) -> LibraryError {
        original_error(self.layout().root(), error)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use futures_util::FutureExt;
    use tempfile::TempDir;

    use super::*;
    use lifecycle::founding::{Founding, found};

    #[tokio::test(flavor = "multi_thread")]
    async fn the_core_closes_while_a_task_waits_for_a_change() {
        let folder = TempDir::new().unwrap();
        let root = folder.path().join("library");
        let household = "Home".to_owned();
        let device = "Here".to_owned();
        found(&root, &Founding { household, device }).unwrap();
        let core = Core::open(&root).await.unwrap();
        let here = core.clone();
        let waits = async move { here.projection().wait_until_shown(u64::MAX).await };
        let waits = core.tasks().spawn(waits);
        core.close().await;
        let ended = waits.await.unwrap();
        assert!(matches!(ended, Err(LibraryError::Closing)), "{ended:?}");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_closed_core_reopens_immediately_even_after_an_abandoned_blocking_task() {
        let folder = TempDir::new().unwrap();
        let root = folder.path().join("library");
        let household = "Home".to_owned();
        let device = "Here".to_owned();
        found(&root, &Founding { household, device }).unwrap();
        let core = Core::open(&root).await.unwrap();
        let held = core.clone();
        let (finish, finishing) = mpsc::channel::<()>();
        let work = core.tasks().blocking(move || {
            let _ = finishing.recv();
            drop(held);
            Ok(())
        });
        assert!(work.now_or_never().is_none());
        let closing = core.tasks().closing();
        tokio::spawn(async move {
            closing.cancelled().await;
            drop(finish);
        });
        core.close().await;
        drop(core);
        Core::open(&root).await.unwrap().close().await;
    }
}

//! What every feature of a library builds on: the ledger's node, the catalogue, the index, the stores of originals and
//! previews, submitting edits, and the loop of the background workers.
//!
//! It knows no feature. What features need from each other is declared in [`services`].

pub mod background;
pub mod backup_name;
pub mod changed_photos;
pub mod changes;
pub mod changing;
pub mod checkpoint;
pub mod claims;
pub mod copy_counts;
pub mod device_settings;
pub mod download_progress;
pub mod error;
pub mod event;
pub mod features;
pub mod file_names;
pub mod files;
pub mod folder_access;
mod follow;
mod follow_progress;
pub mod founding;
pub mod in_place;
pub mod items;
pub mod jobs;
pub mod labels;
pub mod layout;
pub mod location;
pub mod log_limit;
pub mod messages;
pub mod opening;
pub mod outgoing;
pub mod past;
pub mod peers;
pub mod pending;
pub mod photo;
pub mod purge_conflict;
pub mod query;
pub mod rebuilding;
pub mod replay;
mod reserve;
pub mod safety;
pub mod selection;
pub mod services;
pub mod settings;
mod showing;
pub mod shown;
pub mod submit;
pub mod suspect_copies;
pub mod token;
pub mod wrong_clock;

use std::any::Any;
use std::collections::BTreeMap;
use std::fs::File;
use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use kinfolio_catalog::{Catalog, Revision, Settings};
use kinfolio_environment::threads;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{DeviceId, Node, SubmitError};
use kinfolio_search::Index;
use kinfolio_stores::{ConvertedVideos, OriginalError, OriginalStore, PreviewStore};
use tokio::sync::{Mutex, watch};
use tokio::time::{Instant, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::{AbortOnDropHandle, TaskTracker};

use crate::event::Listener;
use crate::opening::Stores;
use crate::services::{BackupPlace, NoBackup};
use checkpoint::CheckpointVerification;
use claims::AddsInProgress;
use copy_counts::CopyCounts;
use device_settings::DeviceSettings;
use download_progress::DownloadProgress;
use error::{LibraryError, Result, original_error};
use event::Event;
use follow_progress::Followed;
use in_place::InPlace;
use layout::Layout;
use rebuilding::Reporter;
use shown::Shown;
use suspect_copies::SuspectCopies;

/// How long background work waits until the first photos are loaded.
const FIRST_SIGHT: Duration = Duration::from_secs(1);

/// How long closing waits for work that cannot be stopped, such as hashing a large file.
const WORK_TIME: Duration = Duration::from_secs(10);

/// The core of an open library; clones share it.
#[derive(Clone)]
pub struct Core {
    inner: Arc<Inner>,
    shows_hidden: bool,
}

struct Inner {
    layout: Layout,
    settings: DeviceSettings,
    node: Node,
    catalog: Catalog,
    index: Index,
    originals: OriginalStore,
    in_place: Arc<InPlace>,
    previews: PreviewStore,
    converted_videos: ConvertedVideos,
    listener: Listener<Event>,
    shown: Shown,
    /// The height that the catalogue shows.
    showing: watch::Sender<Followed>,
    /// The index's height, once it has one.
    indexed: watch::Receiver<Followed>,
    /// What the catalogue showed when the library was opened.
    opened_at: OnceLock<Revision>,
    started: Instant,
    claims: AddsInProgress,
    /// Whether the ledger records the feature level that this version supports.
    announced: AtomicBool,
    /// The household's settings.
    agreed: watch::Sender<Settings>,
    backup_place: Arc<dyn BackupPlace>,
    /// How far the shown checkpoint is proved. `None` if there is none or it is fully proved.
    proving: watch::Sender<Option<CheckpointVerification>>,
    copy_counts: watch::Sender<Option<CopyCounts>>,
    download_progress: watch::Sender<DownloadProgress>,
    undoing: Mutex<()>,
    worker_pauses: parking_lot::Mutex<BTreeMap<&'static str, u64>>,
    changing: changing::State,
    suspect_copies: Arc<SuspectCopies>,
    closing: CancellationToken,
    /// Cancelled once the first photos are loaded and background work may start.
    sighted: CancellationToken,
    tasks: TaskTracker,
    /// Blocking work that is running, whether or not a caller still waits for it.
    works: TaskTracker,
    /// Held while the library is open. The system releases it when the process ends.
    _lock: File,
}

impl Core {
    /// Opens the library in `root` without any feature and without other devices.
    ///
    /// # Errors
    /// There is no library, another process owns it, or it is damaged.
    pub async fn open(root: &Path) -> Result<Self> {
        let layout = Layout::new(root);
        let open = move || Stores::open(layout)?.with_ledger(None, None, &Reporter::default());
        let parts = tokio::task::spawn_blocking(open).await??;
        parts.start(Arc::new(NoBackup), Arc::new(drop)).await
    }

    /// Stops all jobs and background workers, and waits for them.
    pub async fn stop_tasks(&self) {
        self.inner.closing.cancel();
        self.inner.in_place.stop();
        self.inner.tasks.close();
        self.inner.tasks.wait().await;
    }

    /// Stops imports and background tasks, syncs the derived data, and seals the ledger. Afterwards
    /// every use case fails. The library can be opened again as soon as the caller's clones are
    /// dropped.
    pub async fn close(&self) {
        self.stop_tasks().await;
        self.inner.works.close();
        if timeout(WORK_TIME, self.inner.works.wait()).await.is_err() {
            tracing::warn!("the library was closed while files were still being read or written");
        }
        if let Err(error) = self.inner.catalog.sync() {
            tracing::warn!(%error, "the catalogue was not synced; it will be rebuilt from the ledger");
        }
        if let Err(error) = self.inner.node.clone().close().await {
            tracing::warn!(%error, "the ledger was not sealed; no saved change is lost");
        }
    }

    /// Paths inside the library's folder.
    pub fn layout(&self) -> &Layout {
        &self.inner.layout
    }

    /// This device's settings, as read at the start.
    pub fn settings(&self) -> &DeviceSettings {
        &self.inner.settings
    }

    /// This device's id.
    pub fn device(&self) -> DeviceId {
        self.inner.node.status().device.id
    }

    /// Whether this device belongs to the household. A restored device that has written nothing
    /// does not belong yet. Its first entry would start an epoch, and the user has to decide that.
    pub fn belongs(&self) -> bool {
        let status = self.inner.node.status();
        let mut members = status.members.iter();
        members.any(|one| one.id == status.device.id)
    }

    /// Whether background work may write to the ledger. That needs no majority.
    pub fn may_record(&self) -> bool {
        self.belongs()
            && matches!(
                self.inner.node.status().standing,
                VotingStatus::Good | VotingStatus::Healing
            )
    }

    /// The height that the catalogue shows.
    pub fn height(&self) -> u64 {
        self.inner.showing.borrow().height.unwrap_or(0)
    }

    /// How long it has been open.
    pub fn uptime(&self) -> Duration {
        self.inner.started.elapsed()
    }

    /// Cancelled when the library starts to close.
    pub fn closing(&self) -> CancellationToken {
        self.inner.closing.clone()
    }

    /// Waits until the first photos had time to load. Background work that reads all photos starts
    /// after that, or when somebody asks for the library's status.
    pub async fn after_first_photos(&self) {
        let _ = timeout(FIRST_SIGHT, self.inner.sighted.cancelled()).await;
        self.start_background_work();
    }

    /// Lets background work start.
    pub(crate) fn start_background_work(&self) {
        self.inner.sighted.cancel();
    }

    pub(crate) fn tell(&self, event: Event) {
        (self.inner.listener)(event);
    }

    /// The ledger of this device.
    pub fn node(&self) -> &Node {
        &self.inner.node
    }

    /// The search index.
    pub fn index(&self) -> &Index {
        &self.inner.index
    }

    /// The catalogue. Readers use [`Core::read`] or [`Core::shown`] instead.
    pub fn catalog(&self) -> &Catalog {
        &self.inner.catalog
    }

    /// The originals on this device.
    pub fn originals(&self) -> &OriginalStore {
        &self.inner.originals
    }

    /// The originals that it reads from a person's own folders.
    pub fn in_place(&self) -> &InPlace {
        &self.inner.in_place
    }

    /// The previews on this device.
    pub fn previews(&self) -> &PreviewStore {
        &self.inner.previews
    }

    /// The videos that were converted for browsers.
    pub fn converted_videos(&self) -> &ConvertedVideos {
        &self.inner.converted_videos
    }

    /// The originals that some task is working on.
    pub fn claims(&self) -> &AddsInProgress {
        &self.inner.claims
    }

    /// Whether the ledger records the feature level that this version supports.
    pub fn announced(&self) -> &AtomicBool {
        &self.inner.announced
    }

    /// Where the backup is, if there is one.
    pub fn backup_place(&self) -> &dyn BackupPlace {
        &*self.inner.backup_place
    }

    /// How far the shown checkpoint is verified. `None` if there is none, or if that is done.
    pub fn proving(&self) -> &watch::Sender<Option<CheckpointVerification>> {
        &self.inner.proving
    }

    /// The household's settings, and their later changes.
    pub fn agreed(&self) -> watch::Receiver<Settings> {
        self.inner.agreed.subscribe()
    }

    /// Loads the household's settings from the catalogue.
    pub fn follow_settings(&self) -> Result<()> {
        let view = self.shown().view();
        // A backup that was set up here is used at once. It is needed most when there is no majority.
        let mut settings = view.snapshot().settings()?;
        let pending = view.settings()?;
        (settings.bucket, settings.bucket_encrypted) = match self.backup_place().restored_from() {
            Some((address, is_encrypted)) => (Some(address), is_encrypted),
            None => (pending.bucket, pending.bucket_encrypted),
        };
        let agreed = &self.inner.agreed;
        agreed.send_if_modified(|before| std::mem::replace(before, settings.clone()) != settings);
        Ok(())
    }

    /// How many originals each place holds, once they are counted.
    pub fn copy_counts(&self) -> &watch::Sender<Option<CopyCounts>> {
        &self.inner.copy_counts
    }

    /// The download progress of the originals that this device keeps.
    pub fn download_progress(&self) -> &watch::Sender<DownloadProgress> {
        &self.inner.download_progress
    }

    pub(crate) fn changing(&self) -> &changing::State {
        &self.inner.changing
    }

    /// Locked during an undo, a redo, a shift or a rotation, whose edits depend on what is shown, and during a change
    /// in parts.
    pub fn undoing(&self) -> &Mutex<()> {
        &self.inner.undoing
    }

    /// Copies that may be missing or damaged although the ledger lists them.
    pub fn suspect_copies(&self) -> &SuspectCopies {
        &self.inner.suspect_copies
    }

    /// The tasks that closing waits for.
    pub fn tasks(&self) -> &TaskTracker {
        &self.inner.tasks
    }

    /// Runs work that goes through many originals at a low priority, with all tasks and blocking work that it starts.
    pub fn spawn_bulk<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> AbortOnDropHandle<T> {
        AbortOnDropHandle::new(self.tasks().spawn_on(work, &threads::low_priority()))
    }

    /// Runs blocking work off the async threads.
    pub async fn blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> Result<T> + Send + 'static,
    ) -> Result<T> {
        // With one type of task for all callers, tokio's code is compiled once instead of hundreds of times.
        let result = self
            .spawn_blocking(Box::new(|| Ok(Box::new(work()?))))
            .await?;
        result
            .downcast()
            .map(|value| *value)
            .map_err(|_| unreachable!("it is what the work returned"))
    }

    async fn spawn_blocking(
        &self,
        work: Box<dyn FnOnce() -> Result<Box<dyn Any + Send>> + Send>,
    ) -> Result<Box<dyn Any + Send>> {
        match self.inner.works.spawn_blocking(work).await {
            Ok(result) => result,
            Err(error) if error.is_panic() => std::panic::resume_unwind(error.into_panic()),
            Err(_) => Err(LibraryError::Closing),
        }
    }

    /// The ledger's error, with the library's folder if the disk is full.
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
    use founding::{Founding, found};

    #[tokio::test(flavor = "multi_thread")]
    async fn the_core_closes_while_a_task_waits_for_a_change() {
        let folder = TempDir::new().unwrap();
        let root = folder.path().join("library");
        let household = "Home".to_owned();
        let device = "Here".to_owned();
        found(&root, &Founding { household, device }).unwrap();
        let core = Core::open(&root).await.unwrap();
        let here = core.clone();
        let waits = async move { here.wait_until_shown(u64::MAX).await };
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
        let work = core.blocking(move || {
            let _ = finishing.recv();
            drop(held);
            Ok(())
        });
        assert!(work.now_or_never().is_none());
        let closing = core.closing();
        tokio::spawn(async move {
            closing.cancelled().await;
            drop(finish);
        });
        core.close().await;
        drop(core);
        Core::open(&root).await.unwrap().close().await;
    }
}

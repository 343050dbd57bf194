//! An open library: its node, catalogue, index and files. Use cases borrow it.

use std::fs::File;
use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use kinfolio_catalog::{Catalog, Revision};
use kinfolio_common::files;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{DeviceId, NetworkOptions, Node, SubmitError};
use kinfolio_photos::{ConvertedVideos, ImportError, OriginalError, OriginalStore, PreviewStore};
use kinfolio_search::Index;
use tokio::sync::{Mutex, broadcast, watch};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use crate::access::AccessState;
use crate::albums;
use crate::arrival::AddsInProgress;
use crate::bucket::Link;
use crate::changing;
use crate::checkpoint::CheckpointVerification;
use crate::copy_counts::CopyCounts;
use crate::device_settings::DeviceSettings;
use crate::error::LibraryError;
use crate::event::Event;
use crate::exchange::{DownloadProgress, RecentlyUsed, SuspectCopies};
use crate::export::Exports;
use crate::follow_progress::Followed;
use crate::household;
use crate::import::Imports;
use crate::layout::Layout;
use crate::rebuilding::Reporter;
use crate::restore::SourceBucket;
use crate::scrub;
use crate::secrets::Secrets;
use crate::shown::Shown;
use crate::undo::RedoStack;
use crate::upload::resumable;
use crate::videos::Conversions;

mod errors;
mod opening;
mod showing;

pub(crate) use errors::{node_error, original_error, preview_error};
use opening::Parts;
pub(crate) use opening::lock;

/// How long background work waits until the first photos are loaded.
const FIRST_SIGHT: Duration = Duration::from_secs(1);

/// How long closing waits for work that cannot be stopped, such as hashing a large file.
const WORK_TIME: Duration = Duration::from_secs(10);

/// An open library; clones share it.
#[derive(Clone)]
pub struct Library {
    inner: Arc<Inner>,
}

struct Inner {
    layout: Layout,
    settings: DeviceSettings,
    node: Node,
    catalog: Catalog,
    index: Index,
    originals: OriginalStore,
    previews: PreviewStore,
    converted_videos: ConvertedVideos,
    conversions: Conversions,
    events: broadcast::Sender<Event>,
    shown: Shown,
    /// The height that the catalogue shows.
    showing: watch::Sender<Followed>,
    /// The index's height, once it has one.
    indexed: watch::Receiver<Followed>,
    /// What the catalogue showed when the library was opened.
    opened_at: OnceLock<Revision>,
    started: Instant,
    access: AccessState,
    secrets: Arc<Secrets>,
    uploads: resumable::Active,
    phones: crate::phones::State,
    watched: crate::watched::State,
    recognition: Arc<crate::recognition::State>,
    imports: Imports,
    exports: Exports,
    claims: AddsInProgress,
    /// Whether the ledger records the feature level that this version supports.
    announced: AtomicBool,
    /// The household's settings.
    agreed: watch::Sender<household::Settings>,
    bucket: Link,
    origin: SourceBucket,
    /// How far the shown checkpoint is proved. `None` if there is none or it is fully proved.
    proving: watch::Sender<Option<CheckpointVerification>>,
    scrub: watch::Sender<scrub::Status>,
    copy_counts: watch::Sender<Option<CopyCounts>>,
    download_progress: watch::Sender<DownloadProgress>,
    albums: albums::Cache,
    undoing: Mutex<RedoStack>,
    changing: changing::State,
    copies_lock: Mutex<()>,
    recently_used: RecentlyUsed,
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

impl Library {
    /// Opens the library in `root`, brings its catalogue up to the chain's tip and starts to
    /// follow the chain. Needs a tokio runtime with more than one thread.
    ///
    /// # Errors
    /// There is no library, another process owns it, or it is damaged.
    pub async fn open(root: &Path) -> Result<Self, LibraryError> {
        Self::open_reporting(root, None, &Reporter::default()).await
    }

    /// Like [`Library::open`], but reports how far the catalogue is. With `options`, it also connects to the
    /// household's other devices, at the addresses in `library.toml`.
    ///
    /// # Errors
    /// As [`Library::open`].
    pub async fn open_reporting(
        root: &Path,
        options: Option<NetworkOptions>,
        reporter: &Reporter,
    ) -> Result<Self, LibraryError> {
        let (layout, reporter) = (Layout::new(root), reporter.clone());
        layout.expect_library()?;
        let path = layout.root().to_path_buf();
        let handle = tokio::task::spawn_blocking(move || Parts::open(layout, options, &reporter));
        let opened = async {
            handle
                .await
                .map_err(|_| LibraryError::Closing)??
                .start()
                .await
        };
        opened.await.map_err(|error| match error {
            LibraryError::Catalog(error) if error.is_disk_full() => LibraryError::DiskFull { path },
            other => other,
        })
    }

    /// Stops imports and background tasks, syncs the derived data, and seals the ledger. Afterwards
    /// every use case fails. The library can be opened again as soon as the caller's clones are
    /// dropped.
    pub async fn close(&self) {
        self.inner.closing.cancel();
        self.inner.tasks.close();
        self.inner.tasks.wait().await;
        crate::bucket::finish(self).await;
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
    pub(crate) fn belongs(&self) -> bool {
        let status = self.inner.node.status();
        let mut members = status.members.iter();
        members.any(|one| one.id == status.device.id)
    }

    /// Whether background work may write to the ledger. That needs no majority.
    pub(crate) fn may_record(&self) -> bool {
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
    pub(crate) fn uptime(&self) -> Duration {
        self.inner.started.elapsed()
    }

    /// Events from now on.
    pub fn events(&self) -> broadcast::Receiver<Event> {
        self.inner.events.subscribe()
    }

    /// Cancelled when the library starts to close.
    pub fn closing(&self) -> CancellationToken {
        self.inner.closing.clone()
    }

    /// Waits until the first photos had time to load. Background work that reads all photos starts
    /// after that, or when somebody asks for the library's status.
    pub(crate) async fn after_first_photos(&self) {
        let _ = timeout(FIRST_SIGHT, self.inner.sighted.cancelled()).await;
        self.start_background_work();
    }

    /// Lets background work start.
    pub(crate) fn start_background_work(&self) {
        self.inner.sighted.cancel();
    }

    pub(crate) fn tell(&self, event: Event) {
        // It is fine if nobody listens.
        let _ = self.inner.events.send(event);
    }

    pub(crate) fn node(&self) -> &Node {
        &self.inner.node
    }

    pub(crate) fn index(&self) -> &Index {
        &self.inner.index
    }

    pub(crate) fn catalog(&self) -> &Catalog {
        &self.inner.catalog
    }

    pub(crate) fn originals(&self) -> &OriginalStore {
        &self.inner.originals
    }

    pub(crate) fn previews(&self) -> &PreviewStore {
        &self.inner.previews
    }

    pub(crate) fn converted_videos(&self) -> &ConvertedVideos {
        &self.inner.converted_videos
    }

    pub(crate) fn conversions(&self) -> &Conversions {
        &self.inner.conversions
    }

    pub(crate) fn access(&self) -> &AccessState {
        &self.inner.access
    }

    pub(crate) fn albums(&self) -> &albums::Cache {
        &self.inner.albums
    }

    pub(crate) fn secrets(&self) -> &Secrets {
        &self.inner.secrets
    }

    pub(crate) fn phones(&self) -> &crate::phones::State {
        &self.inner.phones
    }

    pub(crate) fn recognition(&self) -> &crate::recognition::State {
        &self.inner.recognition
    }

    pub(crate) fn watched(&self) -> &crate::watched::State {
        &self.inner.watched
    }

    pub(crate) fn uploads(&self) -> &resumable::Active {
        &self.inner.uploads
    }

    pub(crate) fn imports(&self) -> &Imports {
        &self.inner.imports
    }

    pub(crate) fn exports(&self) -> &Exports {
        &self.inner.exports
    }

    pub(crate) fn claims(&self) -> &AddsInProgress {
        &self.inner.claims
    }

    /// Whether the ledger records the feature level that this version supports.
    pub(crate) fn announced(&self) -> &AtomicBool {
        &self.inner.announced
    }

    pub(crate) fn bucket(&self) -> &Link {
        &self.inner.bucket
    }

    /// The bucket that this device was restored from, if any.
    pub(crate) fn origin(&self) -> &SourceBucket {
        &self.inner.origin
    }

    pub(crate) fn proving(&self) -> &watch::Sender<Option<CheckpointVerification>> {
        &self.inner.proving
    }

    /// The household's settings, and their later changes.
    pub(crate) fn agreed(&self) -> watch::Receiver<household::Settings> {
        self.inner.agreed.subscribe()
    }

    /// Loads the household's settings from the catalogue.
    pub(crate) fn follow_settings(&self) -> Result<(), LibraryError> {
        let view = self.shown().view();
        // A backup that was set up here is used at once. It is needed most when there is no majority.
        let (mut settings, pending) = (view.snapshot().settings()?, view.settings()?);
        (settings.bucket, settings.bucket_encrypted) =
            match self.bucket().local().get().restored_from {
                Some((address, is_encrypted)) => (Some(address), is_encrypted),
                None => (pending.bucket, pending.bucket_encrypted),
            };
        let agreed = &self.inner.agreed;
        agreed.send_if_modified(|before| std::mem::replace(before, settings.clone()) != settings);
        Ok(())
    }

    /// The status of the current or latest scrub.
    pub(crate) fn scrub(&self) -> scrub::Status {
        *self.inner.scrub.borrow()
    }

    pub(crate) fn note_scrub(&self, status: scrub::Status) {
        self.inner.scrub.send_replace(status);
    }

    /// How many originals each place holds, once they are counted.
    pub(crate) fn copy_counts(&self) -> &watch::Sender<Option<CopyCounts>> {
        &self.inner.copy_counts
    }

    /// The download progress of the originals that this device keeps.
    pub(crate) fn download_progress(&self) -> &watch::Sender<DownloadProgress> {
        &self.inner.download_progress
    }

    pub(crate) fn changing(&self) -> &changing::State {
        &self.inner.changing
    }

    /// Locked during an undo, a redo, a shift or a rotation, whose edits depend on what is shown, and during a change
    /// in parts.
    pub(crate) fn undoing(&self) -> &Mutex<RedoStack> {
        &self.inner.undoing
    }

    /// Locked while originals are recorded as held, or deleted, so that the records are true.
    pub(crate) fn copies_lock(&self) -> &Mutex<()> {
        &self.inner.copies_lock
    }

    /// Originals that were recently requested.
    pub(crate) fn recently_used(&self) -> &RecentlyUsed {
        &self.inner.recently_used
    }

    /// Copies that may be missing or damaged although the ledger lists them.
    pub(crate) fn suspect_copies(&self) -> &SuspectCopies {
        &self.inner.suspect_copies
    }

    pub(crate) fn tasks(&self) -> &TaskTracker {
        &self.inner.tasks
    }

    /// Runs blocking work off the async threads.
    pub(crate) async fn blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> Result<T, LibraryError> + Send + 'static,
    ) -> Result<T, LibraryError> {
        match self.inner.works.spawn_blocking(work).await {
            Ok(result) => result,
            Err(error) if error.is_panic() => std::panic::resume_unwind(error.into_panic()),
            Err(_) => Err(LibraryError::Closing),
        }
    }

    pub(crate) fn submit_error(&self, error: SubmitError) -> LibraryError {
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

    pub(crate) fn import_error(&self, error: ImportError) -> LibraryError {
        match error {
            ImportError::DiskFull { .. } => self.disk_full(),
            other => LibraryError::Import(other),
        }
    }

    pub(crate) fn disk_full(&self) -> LibraryError {
        LibraryError::DiskFull {
            path: self.layout().root().to_path_buf(),
        }
    }

    pub(crate) fn original_error(&self, error: OriginalError) -> LibraryError {
        original_error(self.layout().root(), error)
    }
}

/// Replaces a file durably.
pub(crate) fn write_durably(path: &Path, bytes: &[u8]) -> Result<(), LibraryError> {
    files::replace_durably(path, bytes).map_err(|source| LibraryError::io("write", path, source))
}

#[cfg(test)]
mod tests {
    use std::thread;

    use tempfile::TempDir;

    use super::*;
    use crate::founding::{Founding, found};

    #[tokio::test(flavor = "multi_thread")]
    async fn it_closes_although_a_task_waits_for_a_change() {
        let folder = TempDir::new().unwrap();
        let root = folder.path().join("library");
        let (household, device) = ("Home".to_owned(), "Here".to_owned());
        found(&root, &Founding { household, device }).unwrap();
        let library = Library::open(&root).await.unwrap();
        let here = library.clone();
        let waits = async move { here.wait_until_shown(u64::MAX).await };
        let waits = library.tasks().spawn(waits);
        let closed = timeout(Duration::from_secs(20), library.close());
        closed.await.expect("nothing keeps it open");
        let ended = waits.await.unwrap();
        assert!(matches!(ended, Err(LibraryError::Closing)), "{ended:?}");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn one_that_is_closed_can_be_opened_at_once_whoever_gave_up_waiting_for_it() {
        let folder = TempDir::new().unwrap();
        let root = folder.path().join("library");
        let (household, device) = ("Home".to_owned(), "Here".to_owned());
        found(&root, &Founding { household, device }).unwrap();
        let library = Library::open(&root).await.unwrap();
        let held = library.clone();
        let work = library.blocking(move || {
            thread::sleep(Duration::from_millis(500));
            drop(held);
            Ok(())
        });
        assert!(timeout(Duration::from_millis(50), work).await.is_err());
        library.close().await;
        drop(library);
        Library::open(&root).await.unwrap().close().await;
    }
}

//! Opens a library: takes its lock, starts its node, brings its catalogue to the chain's tip, and
//! starts the background tasks.

use std::fs::{self, File, TryLockError};
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};
use std::time::Instant;

use kinfolio_catalog::{Catalog, CatalogError};
use kinfolio_common::platform;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{FileOptions, NetworkOptions, Node};
use kinfolio_photos::{ConvertedVideos, OriginalStore, PreviewStore};
use kinfolio_search::Index;
use tokio::runtime::Handle;
use tokio::sync::{Mutex, broadcast, watch};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::{Inner, Library, node_error, original_error, preview_error};
use crate::access::AccessState;
use crate::arrival::AddsInProgress;
use crate::bucket::{KnownHousehold, Link};
use crate::checkpoint::{self, CheckpointVerification};
use crate::device_settings::DeviceSettings;
use crate::error::LibraryError;
use crate::exchange::{
    self, DownloadKind, DownloadProgress, Downloads, FileProvider, RecentlyUsed, SuspectCopies,
};
use crate::export::Exports;
use crate::follow_progress::Followed;
use crate::import::Imports;
use crate::layout::{Layout, folder_marks};
use crate::rebuilding::{Progress, Rebuilding, Reporter};
use crate::restore::{ContinuationCheck, SourceBucket};
use crate::secrets::{self, Secrets};
use crate::shown::Shown;
use crate::upload::resumable;
use crate::videos::{self, Conversions};
use crate::{
    background, copy_counts, features, folder_access, follow, pending, recognition, renewal,
    reread, scrub, shown,
};

/// Events that a slow listener may fall behind before it misses some.
const EVENTS_BUFFERED: usize = 1024;

/// The parts that are opened before any task runs.
pub(super) struct Parts {
    layout: Layout,
    settings: DeviceSettings,
    node: Node,
    catalog: Catalog,
    index: Index,
    originals: OriginalStore,
    previews: PreviewStore,
    converted_videos: ConvertedVideos,
    proving: Option<CheckpointVerification>,
    suspect_copies: Arc<SuspectCopies>,
    secrets: Arc<Secrets>,
    recognition: Arc<recognition::State>,
    /// Whether this process connects to other devices.
    is_node: bool,
    lock: File,
}

impl Parts {
    pub(super) fn open(
        layout: Layout,
        options: Option<NetworkOptions>,
        reporter: &Reporter,
    ) -> Result<Self, LibraryError> {
        let lock = lock(&layout)?;
        let settings = DeviceSettings::read(&layout.settings())?;
        checkpoint::clear_false(&layout)?;
        // What cannot be deleted only takes room.
        let _ = std::fs::remove_dir_all(layout.scratch());
        let root = layout.root();
        let originals = OriginalStore::open(root).map_err(|error| original_error(root, error))?;
        let previews = PreviewStore::open(root).map_err(|error| preview_error(root, error))?;
        let converted_videos = ConvertedVideos::open(root)
            .map_err(|source| LibraryError::io("open the videos in", root, source))?;
        let given = Arc::new(OnceLock::new());
        let suspect_copies = Arc::new(SuspectCopies::default());
        let secrets = Arc::new(Secrets::read(layout.secrets())?);
        let recognition = Arc::new(recognition::State::new(&layout));
        let bundles = Arc::new(pending::Offer::default());
        let is_node = options.is_some();
        let node = match options {
            None => Node::open_with_folder_marks(root, folder_marks().as_deref()),
            Some(mut options) => {
                options.peers.extend(settings.peers());
                options.folder_marks = options.folder_marks.or_else(folder_marks);
                let (catalog, suspect_copies) = (Arc::clone(&given), Arc::clone(&suspect_copies));
                let provider = FileProvider::new(
                    originals.clone(),
                    previews.clone(),
                    converted_videos.clone(),
                    catalog,
                    suspect_copies,
                    Arc::clone(&secrets),
                    Arc::clone(&recognition),
                )
                .with_bundles(Arc::clone(&bundles));
                options.files = Some(FileOptions {
                    files: Arc::new(provider),
                    runtime: Handle::current(),
                });
                Node::open_with(root, options)
            }
        };
        let node = node.map_err(|error| node_error(root, error))?;
        bundles.start(&node);
        node.set_restore_permission(Arc::new(ContinuationCheck::of(root)));
        let (catalog, proving) = open_catalog(&layout, &node, reporter)?;
        if proving.is_none() {
            given.get_or_init(|| catalog.clone());
        }
        let index = Index::open(&layout.index())?;
        Ok(Self {
            layout,
            settings,
            node,
            catalog,
            index,
            originals,
            previews,
            converted_videos,
            proving,
            suspect_copies,
            secrets,
            recognition,
            is_node,
            lock,
        })
    }

    pub(super) async fn start(self) -> Result<Library, LibraryError> {
        let view = self.catalog.view()?;
        self.node.set_shown_edits(view.last_pending_edits()?).await;
        let indexed = watch::Sender::new(Followed::default());
        let (events, _) = broadcast::channel(EVENTS_BUFFERED);
        let root = self.layout.root().to_path_buf();
        let agreed = watch::Sender::new(self.catalog.snapshot()?.settings()?);
        let household = KnownHousehold {
            layout: self.layout.clone(),
            catalog: self.catalog.clone(),
            node: self.node.clone(),
        };
        let inner = Inner {
            started: Instant::now(),
            access: AccessState::read(&self.layout),
            secrets: self.secrets,
            recognition: self.recognition,
            uploads: resumable::Active::default(),
            phones: crate::phones::State::default(),
            watched: crate::watched::State::default(),
            layout: self.layout,
            settings: self.settings,
            node: self.node,
            catalog: self.catalog,
            index: self.index,
            originals: self.originals,
            previews: self.previews,
            converted_videos: self.converted_videos,
            conversions: Conversions::default(),
            events,
            showing: watch::Sender::new(Followed::at(&view)),
            shown: Shown::new(view),
            indexed: indexed.subscribe(),
            opened_at: OnceLock::new(),
            imports: Imports::default(),
            exports: Exports::default(),
            claims: AddsInProgress::default(),
            announced: AtomicBool::new(false),
            bucket: Link::new(&root, agreed.subscribe()).on(household),
            origin: SourceBucket::of(&root)?,
            agreed,
            proving: watch::Sender::new(self.proving),
            scrub: watch::Sender::new(scrub::Status::default()),
            copy_counts: watch::Sender::new(None),
            download_progress: watch::Sender::new(DownloadProgress::default()),
            albums: crate::albums::Cache::default(),
            undoing: Mutex::default(),
            changing: crate::changing::State::default(),
            copies_lock: Mutex::new(()),
            recently_used: RecentlyUsed::default(),
            suspect_copies: self.suspect_copies,
            closing: CancellationToken::new(),
            sighted: CancellationToken::new(),
            tasks: TaskTracker::new(),
            works: TaskTracker::new(),
            _lock: self.lock,
        };
        let library = Library {
            inner: Arc::new(inner),
        };
        // Show the edits that an earlier process left pending before any request is served. Some of
        // them may have been decided since the ledger was opened.
        shown::update(&library).await?;
        let opened_at = library.shown().view().revision();
        library.inner.opened_at.get_or_init(|| opened_at);
        background::start(&library, follow::CatalogFollower);
        background::start(&library, follow::IndexFollower { indexed });
        background::start(&library, follow::DeviceEvents);
        for what in [DownloadKind::Previews, DownloadKind::Originals] {
            background::start(&library, Downloads::read(&library, what));
        }
        background::start(&library, exchange::Purging::default());
        background::start(&library, exchange::Repairing::default());
        if self.is_node {
            background::start(&library, features::Announcing);
            background::start(&library, pending::FromDevices);
            background::start(&library, secrets::Fetching::default());
            background::start(&library, resumable::Expiring);
            background::start(&library, crate::phones::Hashing::default());
            recognition::start(&library);
        }
        scrub::start(&library);
        background::start(&library, videos::Converting::default());
        background::start(&library, reread::Rereading::default());
        background::start(&library, renewal::RenewingPreviews::default());
        background::start(&library, copy_counts::Measuring);
        background::start(&library, copy_counts::Counting);
        background::start(&library, follow::SettingsFollower);
        Ok(library)
    }
}

/// Takes the library's lock, or reports who may hold it. From then on no other account can open the
/// folder. If the access of other accounts cannot be removed, a new library is not created there.
pub(crate) fn lock(layout: &Layout) -> Result<File, LibraryError> {
    let root = layout.root();
    if let Err(source) = folder_access::restrict_access(root) {
        if !layout.settings().exists() {
            let path = root.to_path_buf();
            return Err(folder_access::FolderError::OpenToOthers { path, source }.into());
        }
        tracing::warn!(%source, path = %root.display(), "other accounts on this computer can open this library");
    }
    let path = layout.lock();
    let file = platform::private_file()
        .create(true)
        .truncate(false)
        .open(&path)
        .map_err(|source| LibraryError::io("open", &path, source))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(LibraryError::InUse {
            path: layout.root().to_path_buf(),
        }),
        Err(TryLockError::Error(source)) => Err(LibraryError::io("lock", &path, source)),
    }
}

/// The catalogue at the chain's tip. A damaged one is deleted and rebuilt. A catalogue from another
/// device may be far ahead of the chain until it is verified.
fn open_catalog(
    layout: &Layout,
    node: &Node,
    reporter: &Reporter,
) -> Result<(Catalog, Option<CheckpointVerification>), LibraryError> {
    let folder = layout.catalog();
    let attempt = || -> Result<(Catalog, Option<CheckpointVerification>), LibraryError> {
        let catalog = Catalog::open(&folder)?;
        if node.has_new_history() {
            // It is rebuilt before it is shown.
            return Ok((catalog, None));
        }
        if let Some(proving) = checkpoint::unproven(layout, &catalog) {
            return Ok((catalog, Some(proving)));
        }
        // While other devices repair a damaged ledger, the chain is shorter than the catalogue for
        // a while.
        let status = node.status();
        let healing = status.standing == VotingStatus::Healing && status.members.len() > 1;
        if catalog.height() > Some(node.tip().height) && !healing {
            return Err(LibraryError::Catalog(CatalogError::Rebuild {
                path: folder.clone(),
                why: "it is ahead of the chain".to_owned(),
            }));
        }
        follow::catch_up(node, &catalog, || {
            let (done, of) = (catalog.height().unwrap_or(0), node.tip().height);
            if done < of {
                reporter.send_replace(Some(Rebuilding::Catalog(Progress { done, of })));
            }
            Ok(())
        })?;
        Ok((catalog, None))
    };
    match attempt() {
        Err(LibraryError::Catalog(error)) if error.wants_rebuild() => {
            tracing::warn!(%error, "rebuilding the catalogue from the ledger");
            fs::remove_dir_all(&folder)
                .map_err(|source| LibraryError::io("remove", &folder, source))?;
            attempt()
        }
        result => result,
    }
}

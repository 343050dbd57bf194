//! Opens a library: takes its lock, starts its node, brings its catalogue to the chain's tip, and
//! starts the background tasks.

use std::fs::File;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};

use kinfolio_catalog::{Catalog, CatalogError, Settings};
use kinfolio_common::files;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{NetworkOptions, Node, RestorePermission};
use kinfolio_search::Index;
use kinfolio_stores::{ConvertedVideos, OriginalStore, PreviewStore};
use tokio::sync::{Mutex, watch};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use crate::checkpoint::{self, CheckpointVerification};
use crate::claims::AddsInProgress;
use crate::device_settings::DeviceSettings;
use crate::download_progress::DownloadProgress;
use crate::error::{IoContext, LibraryError, Result, node_error, original_error, preview_error};
use crate::event::{Event, Listener};
use crate::files::{lock, small_files};
use crate::follow_progress::Followed;
use crate::in_place::InPlace;
use crate::layout::{Layout, folder_marks};
use crate::rebuilding::{Progress, Rebuilding, Reporter};
use crate::services::BackupPlace;
use crate::shown::{self, Shown};
use crate::suspect_copies::SuspectCopies;
use crate::token::Token;
use crate::{
    Core, Inner, background, changing, copy_counts, features, follow, pending, replay, reserve,
};

/// The first step: the library is locked, and its stores of files are open.
pub struct Stores {
    layout: Layout,
    settings: DeviceSettings,
    /// What other devices can be served from.
    pub served: Served,
    in_place: Arc<InPlace>,
    lock: File,
}

/// What answers to other devices need. They can come before the library is open.
#[derive(Clone)]
pub struct Served {
    /// The originals.
    pub originals: OriginalStore,
    /// The previews.
    pub previews: PreviewStore,
    /// The videos that were converted for browsers.
    pub converted_videos: ConvertedVideos,
    /// Empty until the catalogue has reached the chain's tip.
    pub catalog: Arc<OnceLock<Catalog>>,
    /// Damaged or missing files are reported there.
    pub suspect_copies: Arc<SuspectCopies>,
    /// The pending edits.
    pub bundles: Arc<pending::Offer>,
}

/// The second step: ledger, catalogue and index are open too, and no task runs yet.
pub struct Parts {
    stores: Stores,
    /// The ledger.
    pub node: Node,
    /// The catalogue.
    pub catalog: Catalog,
    /// The household's settings.
    pub agreed: watch::Sender<Settings>,
    index: Index,
    proving: Option<CheckpointVerification>,
    /// Whether this process connects to other devices.
    is_node: bool,
}

impl Stores {
    /// Locks the library and opens its stores. Blocks.
    ///
    /// # Errors
    /// There is no library, another process owns it, or it cannot be read.
    pub fn open(layout: Layout) -> Result<Self> {
        layout.expect_library()?;
        let lock = lock(&layout)?;
        small_files::check_all(layout.root());
        Token::replace_if_lost(&layout.token());
        let settings = DeviceSettings::read(&layout.settings())?;
        checkpoint::clear_false(&layout)?;
        // What cannot be deleted only takes room.
        let _ = files::remove_dir_all(layout.scratch());
        let root = layout.root();
        let originals = OriginalStore::open(root).map_err(|error| original_error(root, error))?;
        let in_place = Arc::new(InPlace::open(&layout)?);
        let originals = originals.with_files_in_place(in_place.clone());
        let previews = PreviewStore::open(root).map_err(|error| preview_error(root, error))?;
        let converted_videos = ConvertedVideos::open(root).doing("open the videos in", root)?;
        let served = Served {
            originals,
            previews,
            converted_videos,
            catalog: Arc::default(),
            suspect_copies: Arc::default(),
            bundles: Arc::default(),
        };
        Ok(Self {
            layout,
            settings,
            served,
            in_place,
            lock,
        })
    }

    /// Opens ledger, catalogue and index. With `options`, the node also connects to the other devices. Blocks.
    ///
    /// # Errors
    /// One of them is damaged, or the disk is full.
    pub fn with_ledger(
        self,
        options: Option<NetworkOptions>,
        permission: Option<Arc<dyn RestorePermission>>,
        reporter: &Reporter,
    ) -> Result<Parts> {
        let root = self.layout.root();
        let is_node = options.is_some();
        let node = match options {
            None => Node::open_with_folder_marks(root, folder_marks().as_deref()),
            Some(mut options) => {
                options.peers.extend(self.settings.peers());
                options.folder_marks = options.folder_marks.or_else(folder_marks);
                Node::open_with(root, options)
            }
        };
        let node = node.map_err(|error| node_error(root, error))?;
        self.served.bundles.start(&node);
        if let Some(permission) = permission {
            node.set_restore_permission(permission);
        }
        let (catalog, proving) = loop {
            match open_catalog(&self.layout, &node, reporter) {
                Err(LibraryError::Catalog(error))
                    if error.is_disk_full() && reserve::release(&self.layout).unwrap_or(false) => {}
                opened => break opened?,
            }
        };
        if let Err(error) = reserve::fill(&self.layout) {
            tracing::debug!(%error, "no disk space was set aside");
        }
        if proving.is_none() {
            self.served.catalog.get_or_init(|| catalog.clone());
        }
        Ok(Parts {
            index: open_index(&self.layout, &node)?,
            agreed: watch::Sender::new(catalog.snapshot()?.settings()?),
            stores: self,
            node,
            catalog,
            proving,
            is_node,
        })
    }
}

impl Parts {
    /// Starts to follow the chain. Needs a tokio runtime with more than one thread.
    ///
    /// # Errors
    /// The catalogue cannot be brought up to date.
    pub async fn start(
        self,
        backup_place: Arc<dyn BackupPlace>,
        listener: Listener<Event>,
    ) -> Result<Core> {
        let Stores {
            layout,
            settings,
            served,
            in_place,
            lock,
        } = self.stores;
        let view = self.catalog.view()?;
        self.node.set_shown_edits(view.last_pending_edits()?).await;
        let indexed = watch::Sender::new(Followed::default());
        let inner = Inner {
            started: Instant::now(),
            layout,
            settings,
            node: self.node,
            catalog: self.catalog,
            index: self.index,
            originals: served.originals,
            in_place,
            previews: served.previews,
            converted_videos: served.converted_videos,
            listener,
            backup_place,
            showing: watch::Sender::new(Followed::at(&view)),
            shown: Shown::new(view),
            indexed: indexed.subscribe(),
            opened_at: OnceLock::new(),
            claims: AddsInProgress::default(),
            announced: AtomicBool::new(false),
            agreed: self.agreed,
            proving: watch::Sender::new(self.proving),
            copy_counts: watch::Sender::new(None),
            download_progress: watch::Sender::new(DownloadProgress::default()),
            undoing: Mutex::default(),
            worker_pauses: Default::default(),
            changing: changing::State::default(),
            suspect_copies: served.suspect_copies,
            closing: CancellationToken::new(),
            sighted: CancellationToken::new(),
            tasks: TaskTracker::new(),
            works: TaskTracker::new(),
            _lock: lock,
        };
        let core = Core {
            inner: Arc::new(inner),
            shows_hidden: true,
        };
        // Show the edits that an earlier process left pending before any request is served. Some of
        // them may have been decided since the ledger was opened.
        shown::update(&core).await?;
        let opened_at = core.shown().view().revision();
        core.inner.opened_at.get_or_init(|| opened_at);
        background::start(&core, follow::CatalogFollower);
        background::start(&core, follow::IndexFollower { indexed });
        background::start(&core, follow::DeviceEvents);
        if self.is_node {
            background::start(&core, features::Announcing);
            background::start(&core, pending::FromDevices);
        }
        background::start(&core, copy_counts::Measuring);
        background::start(&core, copy_counts::Counting);
        background::start(&core, follow::SettingsFollower);
        Ok(core)
    }
}

/// Opens the index, and empties it if it is from another history. A block that the ledger lacks proves nothing.
fn open_index(layout: &Layout, node: &Node) -> Result<Index> {
    let index = Index::open(&layout.index())?;
    if let Some(origin) = index.origin()
        && let Ok(Some(block)) = node.block(origin.height)
        && !origin.is(block.hash())
    {
        tracing::warn!(
            "rebuilding the search index, because it is from another copy of the library"
        );
        index.begin_again()?;
    }
    Ok(index)
}

/// The catalogue at the chain's tip. A damaged one is deleted and rebuilt. A catalogue from another
/// device may be far ahead of the chain until it is verified.
fn open_catalog(
    layout: &Layout,
    node: &Node,
    reporter: &Reporter,
) -> Result<(Catalog, Option<CheckpointVerification>)> {
    let folder = layout.catalog();
    let attempt = || -> Result<(Catalog, Option<CheckpointVerification>)> {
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
        replay::catch_up(node, &catalog, || {
            let done = catalog.height().unwrap_or(0);
            let of = node.tip().height;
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
            files::remove_dir_all(&folder).doing("remove", &folder)?;
            attempt()
        }
        result => result,
    }
}

//! Opens a library in three steps:
//!
//! 1. [`Locked::open`] takes the lock, checks the small files, and opens the stores of originals and previews.
//! 2. [`Locked::with_ledger`] starts the node, and brings the catalogue to the chain's tip.
//! 3. [`CoreParts::start`] builds the [`Core`] and starts its workers.
//!
//! The steps are separate because the crate `library` connects the features in between. For example, other devices can
//! ask for files as soon as the node runs, so the code that serves them needs the stores before the second step.

use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};

use kinfolio_catalog::{Catalog, CatalogError, Report, Settings};
use kinfolio_common::files::{self, FileLock};
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{NetworkOptions, Node, RestorePermission};
use kinfolio_search::Index;
use kinfolio_stores::{ConvertedVideos, OriginalStore, PreviewStore};
use parking_lot::{Mutex, RwLock};
use tokio::sync::watch;

use crate::copies::Copies;
use crate::copies::copy_counts;
use crate::copies::suspects::SuspectCopies;
use crate::error::{IoContext, LibraryError, Result, node_error, original_error, preview_error};
use crate::event::{Event, Listener};
use crate::folder::Folder;
use crate::folder::device_settings::DeviceSettings;
use crate::folder::files::{lock, small_files};
use crate::folder::layout::{Layout, folder_marks};
use crate::folder::reserve;
use crate::folder::token::Token;
use crate::known_backup::KnownBackup;
use crate::pending;
use crate::projection::Projection;
use crate::projection::catching_up::CatchingUp;
use crate::projection::followers;
use crate::projection::progress::Followed;
use crate::projection::rebuilding::{self, Reporter};
use crate::projection::updating;
use crate::stores::Stores;
use crate::stores::claims::Claims;
use crate::tasks::Tasks;
use crate::tasks::power::Power;
use crate::tasks::worker;
use crate::writing::Writing;
use crate::{Core, Inner};
use kinfolio_folders::Folders;

/// The first step: the library is locked, and its stores of files are open.
pub struct Locked {
    layout: Layout,
    settings: DeviceSettings,
    /// The parts from which the requests of other devices are answered.
    pub served: Served,
    folders: Arc<Folders>,
    lock: FileLock,
}

/// The parts that are needed to answer other devices, whose requests can arrive before the library is open.
#[derive(Clone)]
pub struct Served {
    /// The originals.
    pub originals: OriginalStore,
    /// The previews.
    pub previews: PreviewStore,
    /// The videos that were converted for browsers.
    pub converted_videos: ConvertedVideos,
    /// The catalogue, which says how a preview is turned. It is empty until the catalogue is open.
    pub catalog: Arc<OnceLock<Catalog>>,
    /// The queue in which damaged or missing files are reported.
    pub suspect_copies: Arc<SuspectCopies>,
    /// Serves the pending edits.
    pub bundles: Arc<pending::Offer>,
    /// Keeps the computer awake while it sends originals.
    pub power: Power,
}

/// The second step: ledger, catalogue and index are open too, and no task runs yet.
pub struct CoreParts {
    locked: Locked,
    /// The ledger.
    pub node: Node,
    /// The catalogue.
    pub catalog: Catalog,
    /// The household's settings.
    pub agreed: watch::Sender<Settings>,
    /// Reports of this device that the ledger may still lack. They count from the start of the first task.
    pub unrecorded_reports: Vec<Report>,
    index: Index,
    /// Whether this device has joined the household, and has not shown all of its ledger yet.
    is_new: bool,
    /// Whether this process connects to other devices.
    is_node: bool,
}

impl Locked {
    /// Locks the library and opens its stores. Blocks.
    ///
    /// # Errors
    /// There is no library, another process owns it, or it cannot be read.
    pub fn open(layout: Layout) -> Result<Self> {
        layout.expect_library()?;
        let lock = lock(&layout)?;
        Self::with_lock(layout, lock)
    }

    /// As [`Locked::open`], for a caller that has taken the library's lock to migrate its files.
    ///
    /// # Errors
    /// The library cannot be read.
    pub fn with_lock(layout: Layout, lock: FileLock) -> Result<Self> {
        small_files::check_all(layout.root());
        Token::replace_if_lost(&layout.token());
        let settings = DeviceSettings::read(&layout.settings())?;
        // What cannot be deleted only takes room.
        let _ = files::remove_dir_all(layout.scratch());
        let root = layout.root();
        let originals = OriginalStore::open(root).map_err(|error| original_error(root, error))?;
        let folders = Arc::new(Folders::open(root)?);
        let originals = originals.with_files_in_place(folders.clone());
        let previews = PreviewStore::open(root).map_err(|error| preview_error(root, error))?;
        let converted_videos = ConvertedVideos::open(root).doing("open the videos in", root)?;
        let served = Served {
            originals,
            previews,
            converted_videos,
            catalog: Arc::default(),
            suspect_copies: Arc::default(),
            bundles: Arc::default(),
            power: Power::default(),
        };
        Ok(Self {
            layout,
            settings,
            served,
            folders,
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
    ) -> Result<CoreParts> {
        let root = self.layout.root();
        let is_node = options.is_some();
        if is_node && let Err(error) = reserve::make_room(&self.layout) {
            tracing::debug!(%error, "no disk space was released");
        }
        let node = match options {
            None => Node::open_with_folder_marks(root, folder_marks().as_deref()),
            Some(mut options) => {
                options.peers.extend(self.settings.peers());
                options.folder_marks = options.folder_marks.or_else(folder_marks);
                Node::open_with(root, options)
            }
        };
        let node = node.map_err(|error| node_error(root, error))?;
        let is_new = is_node && kinfolio_node::joined_at(root).is_some();
        self.served.bundles.start(&node);
        if let Some(permission) = permission {
            node.set_restore_permission(permission);
        }
        let OpenedCatalog { catalog, index } = loop {
            match open_catalog(&self.layout, &node, is_new, reporter) {
                // On a full disk, release the reserve step by step until the catalogue opens.
                Err(LibraryError::Catalog(error))
                    if error.is_disk_full() && reserve::release(&self.layout).unwrap_or(false) => {}
                opened => break opened?,
            }
        };
        if let Err(error) = reserve::fill(&self.layout) {
            tracing::debug!(%error, "no disk space was set aside");
        }
        self.served.catalog.get_or_init(|| catalog.clone());
        Ok(CoreParts {
            index: index.map_or_else(|| rebuilding::open_index(&self.layout, &node), Ok)?,
            agreed: watch::Sender::new(catalog.snapshot()?.settings()?),
            unrecorded_reports: Vec::new(),
            locked: self,
            node,
            catalog,
            is_new,
            is_node,
        })
    }
}

impl CoreParts {
    /// Starts to follow the chain. Needs a tokio runtime with more than one thread.
    ///
    /// # Errors
    /// The catalogue cannot be brought up to date.
    pub async fn start(
        self,
        known_backup: Arc<dyn KnownBackup>,
        listener: Listener<Event>,
    ) -> Result<Core> {
        let Locked {
            layout,
            settings,
            served,
            folders,
            lock,
        } = self.locked;
        let view = self.catalog.view()?;
        self.node.set_shown_edits(view.last_pending_edits()?).await;
        let indexed = watch::Sender::new(Followed::default());
        let tasks = Tasks::default();
        let projection = Projection {
            catalog: self.catalog,
            index: self.index,
            catching_up: CatchingUp::of(layout.root(), &view),
            settings: self.agreed,
            catalog_progress: watch::Sender::new(Followed::at(&view)),
            index_progress: indexed.subscribe(),
            view: RwLock::new(view),
            opened_at: OnceLock::new(),
            updating: Mutex::default(),
            indexing: Mutex::default(),
            lacks_pending: AtomicBool::new(false),
            is_reindexing: AtomicBool::new(false),
            root: layout.root().to_path_buf(),
            closing: tasks.closing(),
        };
        let inner = Inner {
            node: self.node,
            projection,
            writing: Writing::default(),
            former_folders: Default::default(),
            unrecorded_reports: self.unrecorded_reports,
            stores: Stores {
                originals: served.originals,
                folders,
                previews: served.previews,
                converted_videos: served.converted_videos,
                claims: Claims::default(),
            },
            copies: Copies {
                known_backup,
                counts: watch::Sender::default(),
                downloads: watch::Sender::default(),
                suspects: served.suspect_copies,
            },
            tasks,
            power: served.power,
            listener,
            folder: Folder {
                layout,
                settings,
                _lock: lock,
            },
        };
        let core = Core {
            inner: Arc::new(inner),
            shows_hidden: true,
        };
        // Show the edits that an earlier process left pending before any request is served. Some of
        // them may have been decided since the ledger was opened. A new device without such edits
        // leaves the update to its worker, or the first photo would have to wait for the last block.
        let is_replaying = self.is_new && core.projection().catching_up.is_under_way();
        if !is_replaying || *core.node().watch_pending().borrow() > 0 {
            updating::update(&core).await?;
        }
        let opened_at = core.projection().view().revision();
        core.projection().opened_at.get_or_init(|| opened_at);
        // A short command would otherwise print the status before the worker has measured the disk. If this fails,
        // the worker tries again and reports why.
        let _ = worker::Worker::round(&mut copy_counts::Measuring, &core).await;
        core.power().start(core.tasks(), self.is_node);
        worker::start(&core, followers::CatalogFollower);
        worker::start(&core, followers::IndexFollower { indexed });
        worker::start(&core, followers::DeviceEvents);
        if self.is_node {
            worker::start(&core, pending::FromDevices);
        }
        worker::start(&core, copy_counts::Measuring);
        worker::start(&core, copy_counts::Counting);
        worker::start(&core, followers::SettingsFollower);
        Ok(core)
    }
}

struct OpenedCatalog {
    catalog: Catalog,
    /// The index, if it was opened to follow a long replay of the ledger.
    index: Option<Index>,
}

/// Opens the catalogue and brings it to the chain's tip. A damaged or outdated catalogue is deleted and rebuilt. A
/// device that `is_new` replays the chain only once it is open, so that it can show the photos so far.
fn open_catalog(
    layout: &Layout,
    node: &Node,
    is_new: bool,
    reporter: &Reporter,
) -> Result<OpenedCatalog> {
    let folder = layout.catalog();
    let attempt = || -> Result<OpenedCatalog> {
        let catalog = Catalog::open(&folder)?;
        // If the chain has changed to another branch, the first update rebuilds the catalogue before it is shown.
        if node.has_new_history() {
            let index = None;
            return Ok(OpenedCatalog { catalog, index });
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
        // A new device has the household's first block, whatever else it still lacks.
        if catalog.height().is_none() && kinfolio_node::joined_at(layout.root()).is_some() {
            catalog.apply(&node.blocks(0, 1).map_err(LibraryError::Node)?)?;
        }
        let index = if is_new {
            None
        } else {
            rebuilding::catch_up(layout, node, &catalog, reporter)?
        };
        Ok(OpenedCatalog { catalog, index })
    };
    match attempt() {
        Err(LibraryError::Catalog(error)) if error.wants_rebuild() => {
            tracing::warn!(%error, "rebuilding the catalogue from the ledger");
            // Another version may have hidden other photos, so the index is rebuilt too. It is deleted first, so that a
            // crash in between cannot leave the old index beside a new catalogue.
            if matches!(error, CatalogError::Outdated { .. }) {
                files::ignore_missing(files::remove_dir_all(layout.index()))
                    .doing("remove", &layout.index())?;
            }
            files::remove_dir_all(&folder).doing("remove", &folder)?;
            attempt()
        }
        result => result,
    }
}

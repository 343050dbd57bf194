//! Opens and closes a library, and hands each feature what it needs from the others.

use std::future::ready;
use std::path::Path;
use std::sync::{Arc, OnceLock};

use crate::event::CoreEvent;
use futures_util::FutureExt;
use kinfolio_access::Access;
use kinfolio_access::secrets::Secrets;
use kinfolio_backup::restore::ContinuationCheck;
use kinfolio_backup::{Backup, BackupConnection};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::event::Listener;
use kinfolio_core::folder::files::lock;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::household::peers::FileKind;
use kinfolio_core::lifecycle::opening::{CoreParts, Locked};
use kinfolio_core::projection::rebuilding::Reporter;
use kinfolio_core::reading::query::Findings;
use kinfolio_core::reading::query::Searcher;
use kinfolio_core::tasks::worker;
use kinfolio_export::Exporter;
use kinfolio_ingest::Ingest;
use kinfolio_node::{FileOptions, FileRefused, NetworkOptions};
use kinfolio_phones::Phones;
use kinfolio_recognition::Recognizer;
use kinfolio_replication::{FileProvider, Replication};
use kinfolio_sharing::Sharing;
use kinfolio_streets::Streets;
use kinfolio_videos::Videos;
use tokio::runtime::Handle;
use tokio::sync::broadcast;

use crate::event::Event;
use crate::household::network::NetworkSettings;
use crate::migrations::Migrating;
use crate::{Inner, Library};

/// Events that a slow listener may fall behind before it misses some.
const EVENTS_BUFFERED: usize = 1024;

impl Library {
    /// Opens the library in `root`, brings its catalogue up to the chain's tip and starts to
    /// follow the chain. Needs a tokio runtime with more than one thread.
    ///
    /// # Errors
    /// There is no library, another process owns it, or it is damaged.
    pub async fn open(root: &Path) -> Result<Self> {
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
    ) -> Result<Self> {
        let layout = Layout::new(root);
        let reporter = reporter.clone();
        let is_node = options.is_some();
        let read = tokio::task::spawn_blocking(move || Opened::read(&layout, options, &reporter));
        let opened = async { read.await??.start(is_node).await };
        opened.await.map_err(|error| match error {
            LibraryError::Catalog(error) if error.is_disk_full() => LibraryError::DiskFull {
                path: root.to_path_buf(),
            },
            other => other,
        })
    }

    /// Starts the work of the backup. A long-running process needs this, a short command does not.
    pub fn start_backup(&self) {
        let replication = self.replication().clone();
        let repair = move |id| {
            let replication = replication.clone();
            async move { kinfolio_replication::repair_if_damaged(&replication, id).await }.boxed()
        };
        kinfolio_backup::start(self.backup(), Arc::new(repair));
    }

    /// Stops all work, stores the last changes in the backup, and seals the ledger. Afterwards every use case fails.
    /// The library can be opened again as soon as the caller's clones are dropped.
    pub async fn close(&self) {
        self.core().stop_tasks().await;
        kinfolio_backup::finish(self.backup()).await;
        self.core().close().await;
    }
}

/// What is read from disk before any task runs.
struct Opened {
    parts: CoreParts,
    migrating: Migrating,
    network: NetworkSettings,
    link: Arc<BackupConnection>,
    secrets: Arc<Secrets>,
    findings: Arc<kinfolio_recognition::State>,
}

impl Opened {
    fn read(
        layout: &Layout,
        mut options: Option<NetworkOptions>,
        reporter: &Reporter,
    ) -> Result<Self> {
        layout.expect_library()?;
        let lock = lock(layout)?;
        let migrating = Migrating::begin(layout)?;
        let locked = Locked::with_lock(layout.clone(), lock)?;
        let secrets = Arc::new(Secrets::read(layout.secrets())?);
        let findings = Arc::new(kinfolio_recognition::State::new(layout));
        if let Some(options) = &mut options {
            options.banned = crate::household::removal::reported_as_stolen(layout)?;
            let secrets = secrets.clone();
            let findings = findings.clone();
            let files =
                FileProvider::new(
                    locked.served.clone(),
                    move |file, offset| match FileKind::of(file) {
                        Some(FileKind::Findings) => {
                            kinfolio_recognition::serve(findings.clone(), file.id, offset).boxed()
                        }
                        Some(FileKind::Model) => kinfolio_recognition::download::serve_model(
                            findings.clone(),
                            file.id,
                            offset,
                        )
                        .boxed(),
                        Some(FileKind::Secrets) => ready(Ok(secrets.serve())).boxed(),
                        _ => ready(Err(FileRefused::NotHere)).boxed(),
                    },
                );
            options.files = Some(FileOptions {
                files: Arc::new(files),
                runtime: Handle::current(),
            });
        }
        let network = NetworkSettings::read(layout)?;
        let permission = Arc::new(ContinuationCheck::of(layout.root()));
        let mut parts = locked.with_ledger(options, Some(permission), reporter)?;
        parts.unrecorded_reports = migrating.unrecorded_reports(layout)?;
        network.apply(&parts.node);
        let link = Arc::new(BackupConnection::new(layout, &parts)?);
        Ok(Self {
            parts,
            migrating,
            network,
            link,
            secrets,
            findings,
        })
    }

    /// `is_node` says whether this process connects to other devices.
    async fn start(self, is_node: bool) -> Result<Library> {
        let events = broadcast::Sender::new(EVENTS_BUFFERED);
        let core = self
            .parts
            .start(self.link.clone(), listener(&events, Event::Core))
            .await?;
        let mut migrating = self.migrating;
        migrating.write_now(&core).await;
        let access = Access::start(core.clone(), self.secrets, is_node);
        let backup = Backup::new(core.clone(), self.link);
        let replication = Replication::start(core.clone(), backup.clone());
        let started = Arc::new(OnceLock::<Ingest>::new());
        let imports = started.clone();
        let previews = kinfolio_tidy::Previews::new(core.stores().previews.clone());
        let recognizer = Recognizer::new(
            core.clone(),
            self.findings,
            replication.clone(),
            Arc::new(previews.clone()),
            Arc::new(move || imports.get().is_some_and(Ingest::is_importing)),
            listener(&events, |()| Event::Recognition),
        );
        let findings: Arc<dyn Findings> = Arc::new(recognizer.clone());
        let searcher = Searcher::new(core.clone(), findings);
        // Some migrations need searches. They come before a watched folder can change what an old link has shown.
        migrating.continue_in(&searcher).await;
        let imported = listener(&events, |job| Event::Import(Box::new(job)));
        let ingest = started
            .get_or_init(|| Ingest::start(core.clone(), is_node, imported))
            .clone();
        if is_node {
            recognizer.start();
        }
        let sharing = Sharing::start(
            &searcher,
            is_node,
            listener(&events, |()| Event::Core(CoreEvent::Changing)),
        );
        let exporter = Exporter::new(
            searcher.clone(),
            replication.clone(),
            listener(&events, |job| Event::Export(Box::new(job))),
        );
        let phones = Phones::new(core.clone(), access.clone(), ingest.clone());
        let videos = Videos::start(searcher.clone(), replication.clone());
        let inner = Arc::new(Inner {
            readers: [false, true].map(|shows_hidden| crate::Readers {
                exporter: exporter.showing_hidden(shows_hidden),
                phones: phones.showing_hidden(shows_hidden),
                recognizer: recognizer.showing_hidden(shows_hidden),
                searcher: searcher.showing_hidden(shows_hidden),
                videos: videos.showing_hidden(shows_hidden),
            }),
            access,
            backup,
            ingest,
            replication,
            sharing,
            streets: Streets::new(core.clone()),
            events,
            tidy: kinfolio_tidy::Tidy::new(&core, recognizer.clone(), previews),
            is_node,
            albums: Default::default(),
            suggestions: Default::default(),
            cloud_links: Default::default(),
            tv: Default::default(),
            offline: Default::default(),
            network: self.network.into(),
            redo: Default::default(),
            removing: Default::default(),
        });
        let library = Library {
            inner,
            shows_hidden: true,
            phone: None,
        };
        // A short command reaches no other device, so it would take all of them for lost.
        if is_node {
            worker::start(&library, crate::household::removal::FinishingRemovals);
            worker::start(&library, crate::cloud_links::RemovingLinkFiles);
            worker::start(&library, crate::tv::NarrowingShows);
            kinfolio_export::updated::start(library.exporter());
        }
        Ok(library)
    }
}

/// Passes the events of one crate on. It is fine if nobody listens.
fn listener<T: 'static>(events: &broadcast::Sender<Event>, event: fn(T) -> Event) -> Listener<T> {
    let events = events.clone();
    Arc::new(move |told| drop(events.send(event(told))))
}

//! Manages the library of this app and its state: opening, not created yet, open, or closed.
//!
//! Code that needs the library waits here for it. Creating and closing the library also happens here. This module
//! does not depend on windows.

use std::path::PathBuf;
use std::time::Duration;

use axum::Router;
use kinfolio_common::files;
use kinfolio_common::platform::socket;
use kinfolio_http::log::{self, Logging};
use kinfolio_http::{Access, serve};
use kinfolio_library::backup::credentials::Credentials;
use kinfolio_library::founding::{self, Joining};
use kinfolio_library::layout::Layout;
use kinfolio_library::node::{Invitation, Joined, RecoveryKey};
use kinfolio_library::rebuilding::{Progress, Rebuilding, Reporter};
use kinfolio_library::restore::{self, Restored};
use kinfolio_library::{Founding, Library, LibraryError, household, import};
use tokio::sync::{Mutex, Notify, watch};
use tokio::task::spawn_blocking;
use tokio::time::{Instant, timeout_at};

/// How long the window may stay empty while the library opens.
const OPENING_UNSHOWN_MAX: Duration = Duration::from_secs(2);

/// The library in one folder, for the whole run of the app.
pub struct LibraryHost {
    data: PathBuf,
    started: Instant,
    stage: watch::Sender<Stage>,
    /// Locked while the state changes, so that two requests never overlap. Holds the guard of the library's log
    /// between changes.
    moving: Mutex<Option<Logging>>,
    /// Number of ledger blocks restored so far; `None` if no restore is running.
    restoring: watch::Sender<Option<u64>>,
    rebuilding: Reporter,
    /// The check words that the user has to compare before the current join continues.
    to_compare: watch::Sender<Option<String>>,
    /// Cancels the current restore or join.
    stop: Notify,
}

#[derive(Clone)]
enum Stage {
    Opening,
    /// The folder has no library yet: the page asks for the household's name.
    NoLibrary,
    Open(Box<Open>),
    Closing,
    Closed,
}

#[derive(Clone)]
struct Open {
    library: Library,
    router: Router,
}

impl LibraryHost {
    /// The library in `data`, not opened yet.
    pub fn new(data: PathBuf) -> Self {
        Self {
            data,
            started: Instant::now(),
            stage: watch::Sender::new(Stage::Opening),
            moving: Mutex::new(None),
            restoring: watch::Sender::new(None),
            rebuilding: Reporter::default(),
            to_compare: watch::Sender::new(None),
            stop: Notify::new(),
        }
    }

    /// Opens the library if the folder holds one.
    pub async fn open(&self) -> Result<(), LibraryError> {
        let mut log = self.moving.lock().await;
        // Start logging first, so that errors on opening are logged.
        let layout = Layout::new(&self.data);
        let opened = layout
            .token()
            .exists()
            .then(|| log::to(&layout.logs(), &log::Also::default()));
        match household::open(&self.data, &self.rebuilding).await {
            Ok(library) => {
                *log = opened.flatten();
                self.enter(library);
                Ok(())
            }
            Err(LibraryError::NotALibrary { .. } | LibraryError::RestoreUnfinished { .. }) => {
                self.stage.send_replace(Stage::NoLibrary);
                Ok(())
            }
            Err(error) => Err(error),
        }
    }

    /// Creates a library in the empty folder and opens it. Does nothing if a library is already open.
    pub async fn found(&self, founding: Founding) -> Result<(), LibraryError> {
        let mut log = self.moving.lock().await;
        self.is_unfounded()?;
        let data = self.data.clone();
        let created = spawn_blocking(move || founding::found(&data, &founding));
        created.await.map_err(|_| LibraryError::Closing)??;
        self.open_made(&mut log).await
    }

    /// Makes the empty folder a new device, named `device`, of the household that sent the invitation, and opens the
    /// library. Returns `None` if the join was cancelled.
    pub async fn join(
        &self,
        invitation: &Invitation,
        device: &str,
    ) -> Result<Option<Joined>, LibraryError> {
        let mut log = self.moving.lock().await;
        self.is_unfounded()?;
        let stopped = self.stop.notified();
        let joining = Joining::begin(&self.data, invitation, device)?;
        let newcomer = joining.newcomer();
        let words = newcomer.is_confirmed().then(|| newcomer.check_words());
        self.to_compare.send_replace(words);
        let joined = joining.finish(stopped).await;
        self.to_compare.send_replace(None);
        let joined = joined?;
        if joined.is_some() {
            self.open_made(&mut log).await?;
        }
        Ok(joined)
    }

    /// Closes the library of a removed device and renames its folder, so that the first start follows. Nothing is
    /// deleted. Returns the new path of the folder; `None` if the device was not removed.
    pub async fn start_over(&self) -> Result<Option<PathBuf>, LibraryError> {
        let mut log = self.moving.lock().await;
        let library = match &*self.stage.borrow() {
            Stage::Open(open) if household::is_removed(&open.library) => open.library.clone(),
            _ => return Ok(None),
        };
        self.stage.send_replace(Stage::Opening);
        let _ = files::remove_file(library.layout().socket());
        library.close().await;
        *log = None;
        // Windows renames the folder only after its last user has closed its files. The rename waits for that.
        drop(library);
        let layout = Layout::new(&self.data);
        let aside = spawn_blocking(move || layout.set_aside()).await;
        self.stage.send_replace(Stage::NoLibrary);
        aside?.map(Some)
    }

    /// The check words that the user has to compare before the current join continues.
    pub fn to_compare(&self) -> Option<String> {
        self.to_compare.borrow().clone()
    }

    /// Restores the household from the bucket at `url` to the empty folder, as a new device named `device`, and opens
    /// the library. The originals are downloaded afterwards. Returns `None` if the restore was cancelled.
    pub async fn restore(
        &self,
        url: &str,
        credentials: Option<Credentials>,
        key: &RecoveryKey,
        device: &str,
    ) -> Result<Option<Restored>, LibraryError> {
        let mut log = self.moving.lock().await;
        self.is_unfounded()?;
        let stopped = self.stop.notified();
        let show = |blocks| {
            self.restoring.send_replace(Some(blocks));
        };
        show(0);
        let restored = tokio::select! {
            restored = restore::restore(&self.data, url, credentials, key, device, &show) => restored.map(Some),
            () = stopped => Ok(None),
        };
        self.restoring.send_replace(None);
        let restored = restored?;
        if restored.is_some() {
            self.open_made(&mut log).await?;
        }
        Ok(restored)
    }

    /// The page, and the routes that find a backup, while there is no library.
    pub fn welcome(&self) -> Router {
        kinfolio_http::without_library(self.data.clone())
    }

    /// Number of ledger blocks that the current restore has read.
    pub fn restoring(&self) -> Option<u64> {
        *self.restoring.borrow()
    }

    /// Cancels the current restore or join.
    pub fn stop(&self) {
        self.stop.notify_waiters();
    }

    /// Whether an earlier restore in this folder did not finish.
    pub fn is_half_restored(&self) -> bool {
        Layout::new(&self.data).is_half_restored()
    }

    fn is_unfounded(&self) -> Result<(), LibraryError> {
        match *self.stage.borrow() {
            Stage::NoLibrary => Ok(()),
            Stage::Opening | Stage::Open(_) => Err(LibraryError::AlreadyExists {
                path: self.data.clone(),
            }),
            Stage::Closing | Stage::Closed => Err(LibraryError::Closing),
        }
    }

    async fn open_made(&self, log: &mut Option<Logging>) -> Result<(), LibraryError> {
        let library = household::open(&self.data, &self.rebuilding).await?;
        *log = log::to(&library.layout().logs(), &log::Also::default());
        self.enter(library);
        Ok(())
    }

    /// Opens the library to the page and to the `kinfolio` command.
    fn enter(&self, library: Library) {
        tracing::info!(device = %library.device(), "open in a window");
        let router = kinfolio_http::router(&library.without_hidden(), Access::Local);
        let for_commands = kinfolio_http::router(&library, Access::Local);
        tokio::spawn(serve_commands(library.clone(), for_commands));
        tokio::spawn(resume_imports(library.clone()));
        tokio::spawn(kinfolio_http::webhooks::deliver(library.clone()));
        tokio::spawn(kinfolio_http::phones::serve(library.clone()));
        kinfolio_library::watched::start(library.ingest());
        library.start_backup();
        self.stage
            .send_replace(Stage::Open(Box::new(Open { library, router })));
    }

    /// The routes of the library, as soon as it is known whether there is one.
    pub(crate) async fn router(&self) -> Option<Router> {
        let mut stage = self.stage.subscribe();
        let known = stage.wait_for(|stage| !matches!(stage, Stage::Opening));
        match known.await.as_deref() {
            Ok(Stage::NoLibrary) => None,
            Ok(Stage::Open(open)) => Some(open.router.clone()),
            _ => Some(Router::new().fallback(async || crate::problem::closing())),
        }
    }

    /// Waits until the library is open, or turns out to be slow to open.
    pub async fn is_slow_to_open(&self) -> bool {
        let answering = timeout_at(self.started + OPENING_UNSHOWN_MAX, self.router());
        answering.await.is_err()
    }

    /// How far the catalogue is, if opening the library has to build it.
    pub fn rebuilding(&self) -> Option<Progress> {
        match *self.rebuilding.borrow() {
            Some(Rebuilding::Catalog(progress)) => Some(progress),
            _ => None,
        }
    }

    /// Waits for the library; `None` if the app closes without one.
    pub async fn library(&self) -> Option<Library> {
        let mut stage = self.stage.subscribe();
        let known = stage
            .wait_for(|stage| !matches!(stage, Stage::Opening | Stage::NoLibrary))
            .await;
        match known.as_deref() {
            Ok(Stage::Open(open)) => Some(open.library.clone()),
            _ => None,
        }
    }

    /// Whether [`LibraryHost::close`] has finished.
    pub fn is_closed(&self) -> bool {
        matches!(*self.stage.borrow(), Stage::Closed)
    }

    /// Seals the library. Later requests are refused.
    pub async fn close(&self) {
        self.stop();
        let mut log = self.moving.lock().await;
        if let Stage::Open(open) = self.stage.send_replace(Stage::Closing) {
            // Remove the socket first, so that no client connects to a library that is closing.
            let _ = files::remove_file(open.library.layout().socket());
            open.library.close().await;
        }
        tracing::info!("ended");
        *log = None;
        self.stage.send_replace(Stage::Closed);
    }
}

/// Serves the library's own socket, through which the `kinfolio` command reaches the running app.
async fn serve_commands(library: Library, router: Router) {
    let path = library.layout().socket();
    match socket::bind(&path) {
        Ok(listener) => serve::on(serve::Socket(listener), router, library.closing()).await,
        Err(error) => {
            tracing::error!(%error, path = %path.display(), "the `kinfolio` command cannot reach this app");
        }
    }
}

/// Resumes imports that were interrupted when the app ended.
async fn resume_imports(library: Library) {
    if let Err(error) = import::resume(library.ingest()).await {
        tracing::error!(%error, "an import that was interrupted was not resumed");
    }
}

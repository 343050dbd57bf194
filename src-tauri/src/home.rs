//! Manages the library of this app and its state: opening, not created yet, open, or closed.
//!
//! Code that needs the library waits here for it. Creating and closing the library also happens here. This module
//! does not depend on windows.

use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::Router;
use kinfolio_common::files;
use kinfolio_environment::net::socket;
use kinfolio_http::welcome::{self, Welcome};
use kinfolio_http::{Access, StaleEvents};
use kinfolio_http_server::serve;
use kinfolio_library::layout::Layout;
use kinfolio_library::rebuilding::{Progress, Rebuilding, Reporter};
use kinfolio_library::{Library, LibraryError, Token, household, import, location};
use kinfolio_monitoring::log::{self, Logging};
use tokio::sync::{Mutex, watch};
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep, timeout_at};

/// How long the last users of a closed library may take to let go of it.
const RELEASE_TIME_MAX: Duration = Duration::from_secs(30);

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
    welcome: Arc<Welcome>,
    rebuilding: Reporter,
    /// How many bytes of the library are copied, while it moves to another disk.
    copied: watch::Sender<Option<Progress>>,
    is_ending: Arc<AtomicBool>,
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
    /// Subscribed before the page can ask anything, so that none of its answers goes unwatched.
    stale: Arc<Mutex<StaleEvents>>,
}

impl LibraryHost {
    /// The library in `data`, not opened yet.
    pub fn new(data: PathBuf) -> Self {
        Self {
            welcome: Welcome::new(data.clone()),
            data,
            started: Instant::now(),
            stage: watch::Sender::new(Stage::Opening),
            moving: Mutex::new(None),
            rebuilding: Reporter::default(),
            copied: watch::Sender::new(None),
            is_ending: Arc::default(),
        }
    }

    /// The folder that the app was started with. The library may have moved elsewhere.
    pub fn data(&self) -> &Path {
        &self.data
    }

    /// Opens the library if the folder holds one.
    pub async fn open(&self) -> Result<(), LibraryError> {
        self.open_with(&mut *self.moving.lock().await).await
    }

    async fn open_with(&self, log: &mut Option<Logging>) -> Result<(), LibraryError> {
        // The page says so if the folder is on a disk that is not connected.
        let layout = Layout::new(&location::intended(&self.data)?);
        // Start logging first, so that errors on opening are logged.
        let opened = layout
            .token()
            .exists()
            .then(|| log::to(&layout.logs(), &log::Also::default()));
        match household::open(layout.root(), &self.rebuilding).await {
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

    /// Puts the library in the `chosen` folder, and opens it there. If that fails, it is opened where it was.
    pub async fn move_to(&self, chosen: PathBuf) -> Result<(), LibraryError> {
        let mut log = self.moving.lock().await;
        if self.is_closed() {
            return Err(LibraryError::Closing);
        }
        self.leave(Stage::Opening, &mut log).await;
        let data = self.data.clone();
        let copied = self.copied.clone();
        let is_ending = self.is_ending.clone();
        let go_on = move |progress| {
            copied.send_replace(Some(progress));
            !is_ending.load(Ordering::Relaxed)
        };
        let moved = once_released(move || location::choose(&data, &chosen, &go_on)).await;
        self.copied.send_replace(None);
        self.open_again(&mut log).await?;
        moved.map(drop)
    }

    /// Opens the library that the data folder leads to now, after it was closed for a change.
    async fn open_again(&self, log: &mut Option<Logging>) -> Result<(), LibraryError> {
        let opened = self.open_with(log).await;
        if opened.is_err() {
            self.stage.send_replace(Stage::Closed);
        }
        opened
    }

    /// How far the library is copied, while it moves.
    pub fn copied(&self) -> Option<Progress> {
        *self.copied.borrow()
    }

    /// Closes the library and renames its folder, so that the first start follows. Nothing is deleted, and neither the
    /// backup nor another device is told. If that fails, the library is opened again.
    ///
    /// Returns the new path of the folder; `None` if no library is open.
    pub async fn start_over(&self) -> Result<Option<PathBuf>, LibraryError> {
        let mut log = self.moving.lock().await;
        if !matches!(*self.stage.borrow(), Stage::Open(_)) {
            return Ok(None);
        }
        self.leave(Stage::Opening, &mut log).await;
        let data = self.data.clone();
        let aside = once_released(move || location::set_aside(&data)).await;
        self.open_again(&mut log).await?;
        aside.map(Some)
    }

    /// The page, and the routes that make a library, while there is none.
    pub fn welcome(self: &Arc<Self>) -> Router {
        self.welcome.clone().for_window(self.clone())
    }

    /// Goes on to the `next` stage, and seals the library if it is open.
    async fn leave(&self, next: Stage, log: &mut Option<Logging>) {
        if let Stage::Open(open) = self.stage.send_replace(next) {
            // Remove the socket first, so that no client connects to a library that is closing.
            let _ = files::remove_file(open.library.core().layout().socket());
            open.library.close().await;
        }
        tracing::info!("ended");
        *log = None;
    }

    /// Opens the library to the page and to the `kinfolio` command.
    fn enter(&self, library: Library) {
        tracing::info!(device = %library.core().device(), "open in a window");
        let (router, stale) = kinfolio_http::for_window(&library);
        let stale = Arc::new(Mutex::new(stale));
        let for_commands = kinfolio_http::router(&library, Access::Local);
        tokio::spawn(serve_commands(library.clone(), for_commands));
        tokio::spawn(resume_imports(library.clone()));
        tokio::spawn(kinfolio_webhooks::deliver(library.clone()));
        tokio::spawn(kinfolio_http::phones::serve(library.clone()));
        kinfolio_library::watched::start(library.ingest());
        library.start_backup();
        self.stage.send_replace(Stage::Open(Box::new(Open {
            library,
            router,
            stale,
        })));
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

    /// The library, if it is open now.
    pub fn open_library(&self) -> Option<Library> {
        match &*self.stage.borrow() {
            Stage::Open(open) => Some(open.library.clone()),
            _ => None,
        }
    }

    /// What tells the page that a status is out of date, if the library is open now.
    pub fn stale_events(&self) -> Option<Arc<Mutex<StaleEvents>>> {
        match &*self.stage.borrow() {
            Stage::Open(open) => Some(Arc::clone(&open.stale)),
            _ => None,
        }
    }

    /// Whether the folder has no library yet.
    pub fn lacks_library(&self) -> bool {
        matches!(*self.stage.borrow(), Stage::NoLibrary)
    }

    /// Changes whenever a library is opened or closed.
    pub fn watch(&self) -> watch::Receiver<impl Sized + use<>> {
        self.stage.subscribe()
    }

    /// Whether [`LibraryHost::close`] has finished.
    pub fn is_closed(&self) -> bool {
        matches!(*self.stage.borrow(), Stage::Closed)
    }

    /// Seals the library. Later requests are refused.
    pub async fn close(&self) {
        self.is_ending.store(true, Ordering::Relaxed);
        self.welcome.end().await;
        let mut log = self.moving.lock().await;
        self.leave(Stage::Closing, &mut log).await;
        self.stage.send_replace(Stage::Closed);
    }
}

impl welcome::Host for LibraryHost {
    fn made(
        &self,
    ) -> Pin<Box<dyn Future<Output = Result<Option<Token>, LibraryError>> + Send + '_>> {
        Box::pin(async {
            let mut log = self.moving.lock().await;
            if self.is_closed() {
                return Err(LibraryError::Closing);
            }
            self.open_with(&mut log).await.map(|()| None)
        })
    }
}

/// Runs a blocking change of the folder of a closed library, as soon as its last users have let go of it.
async fn once_released(
    change: impl Fn() -> Result<PathBuf, LibraryError> + Clone + Send + 'static,
) -> Result<PathBuf, LibraryError> {
    let released = Instant::now() + RELEASE_TIME_MAX;
    loop {
        match spawn_blocking(change.clone()).await? {
            Err(LibraryError::InUse { .. }) if Instant::now() < released => {
                sleep(Duration::from_millis(100)).await;
            }
            changed => return changed,
        }
    }
}

/// Serves the library's own socket, through which the `kinfolio` command reaches the running app.
async fn serve_commands(library: Library, router: Router) {
    let path = library.core().layout().socket();
    match socket::bind(&path) {
        Ok(listener) => serve::on_socket(listener, router, library.core().tasks().closing()).await,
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

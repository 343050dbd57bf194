//! Desktop features beside the window, as routes of the shell: the page changes them and reads their state.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use axum::extract::State;
use axum::routing::{get, post};
use axum::{Json, Router};
use kinfolio_api_types::Problem;
use serde::{Deserialize, Serialize};
use tokio::task::spawn_blocking;

use crate::background::preferences::{self, Preferences};
use crate::desktop_entry::Launch;
use crate::opened_files::{OpenedFiles, Taken};
use crate::problem::failed;
use crate::{at_login, open_with, tray};

/// Path prefix of these routes. All other routes belong to the library or the page.
pub const ROUTES: &str = "/shell";

/// State of the desktop integration.
pub struct DesktopIntegration {
    data: PathBuf,
    background: bool,
    /// Whether the app stays in the tray when its window is closed.
    kept_in_tray: AtomicBool,
    /// Files to import.
    pub opened_files: OpenedFiles,
    /// What the tray and the notifications need to know.
    pub preferences: Arc<preferences::Store>,
}

impl DesktopIntegration {
    /// The integration for the app with the library in `data`.
    pub fn new(data: &Path, background: bool) -> Self {
        Self {
            data: data.to_path_buf(),
            background,
            kept_in_tray: AtomicBool::new(false),
            opened_files: OpenedFiles::default(),
            preferences: Arc::default(),
        }
    }

    /// Whether the app was started without showing its window.
    pub fn is_in_background(&self) -> bool {
        self.background
    }

    /// Whether the tray can show the window again after it is closed.
    pub fn stays_in_tray(&self) -> bool {
        self.kept_in_tray.load(Ordering::Relaxed) && tray::is_shown()
    }

    fn tell(&self) -> io::Result<Told> {
        let launch = Launch::new(&self.data)?;
        Ok(Told {
            version: env!("CARGO_PKG_VERSION"),
            background: self.background,
            tray: tray::is_shown(),
            open_with: open_with::IS_OPTIONAL
                .then(|| open_with::is_enabled(&launch))
                .transpose()?,
            at_login: at_login::is_enabled(&launch)?,
        })
    }

    fn change(&self, request: &UpdateRequest) -> io::Result<Told> {
        if let Some(preferences) = &request.preferences {
            self.preferences.set(preferences);
        }
        let launch = Launch::new(&self.data)?;
        if let Some(enabled) = request.keep_in_tray {
            self.kept_in_tray.store(enabled, Ordering::Relaxed);
        }
        if let Some(enabled) = request.open_with.filter(|_| open_with::IS_OPTIONAL) {
            open_with::set_enabled(&launch, enabled)?;
        }
        if let Some(enabled) = request.at_login {
            at_login::set_enabled(&launch, enabled)?;
        }
        self.tell()
    }
}

/// The routes for reading and changing the desktop integration.
pub fn router(desktop: Arc<DesktopIntegration>) -> Router {
    Router::new()
        .route(ROUTES, get(tell).patch(change))
        .route("/shell/handed", post(take_handed))
        .with_state(desktop)
}

/// The current state.
#[derive(Serialize)]
struct Told {
    /// Version of this app.
    version: &'static str,
    /// Whether it was started without showing its window.
    background: bool,
    /// Whether the desktop shows a tray.
    tray: bool,
    /// Whether file managers offer this library for photos. `None` where the installation decides that.
    open_with: Option<bool>,
    /// Whether the app starts at login.
    at_login: bool,
}

/// The requested changes.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UpdateRequest {
    keep_in_tray: Option<bool>,
    open_with: Option<bool>,
    at_login: Option<bool>,
    preferences: Option<Preferences>,
}

async fn tell(State(desktop): State<Arc<DesktopIntegration>>) -> Result<Json<Told>, Problem> {
    let told = spawn_blocking(move || desktop.tell()).await;
    told.map_err(failed)?.map(Json).map_err(failed)
}

async fn change(
    State(desktop): State<Arc<DesktopIntegration>>,
    Json(request): Json<UpdateRequest>,
) -> Result<Json<Told>, Problem> {
    let told = spawn_blocking(move || desktop.change(&request)).await;
    told.map_err(failed)?.map(Json).map_err(failed)
}

async fn take_handed(State(desktop): State<Arc<DesktopIntegration>>) -> Json<Taken> {
    Json(desktop.opened_files.take())
}

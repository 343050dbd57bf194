//! The routes of the API. They contain no logic about photos: every handler parses the request, calls one use case of
//! `kinfolio-library` and converts the result.
//!
//! The program serves the committed OpenAPI description. So the attributes that describe the handlers are compiled
//! only for the test that writes it.

mod consistent;
#[cfg(all(test, feature = "openapi"))]
mod description;
pub mod extract;
mod hidden;
mod in_use;
mod parameter;
mod range;
pub mod routes;
mod stale;

use std::sync::Arc;

use axum::extract::{FromRef, Request, State};
use axum::middleware::Next;
use axum::response::Response;
use axum::{Extension, Router};
use kinfolio_api_types::Problem;
use kinfolio_http_access::{Caller, Guard};
use kinfolio_library::Library;
use kinfolio_library::access::Grant;

pub use stale::StaleEvents;

tokio::task_local! {
    /// Whose request is being handled.
    static GRANT: Option<Grant>;
}

/// State shared by all handlers. Most of them take only its [`Library`].
#[derive(Clone, derive_more::Deref)]
pub struct App(Arc<Shared>);

/// What the clones of an [`App`] share.
pub struct Shared {
    /// Without hidden photos.
    library: Library,
    is_for_commands: bool,
    hidden_keys: hidden::Keys,
    downloads: routes::downloads::Downloads,
    listeners: stale::Listeners,
    guard: Arc<Guard>,
    cloud_page: fn() -> Option<String>,
}

impl App {
    /// The API of `library`. Local requests see hidden photos if `library` does. `cloud_page` returns the page that is
    /// uploaded with each link in a cloud.
    pub fn new(library: &Library, guard: Arc<Guard>, cloud_page: fn() -> Option<String>) -> Self {
        Self(Arc::new(Shared {
            library: library.without_hidden(),
            is_for_commands: guard.is_local() && library.core().shows_hidden(),
            hidden_keys: hidden::Keys::default(),
            downloads: routes::downloads::Downloads::default(),
            listeners: stale::Listeners::default(),
            guard,
            cloud_page,
        }))
    }

    /// Whether requests to the API see hidden photos without a key.
    pub fn is_for_commands(&self) -> bool {
        self.is_for_commands
    }

    /// Says from now on when a status that `caller` has read is out of date.
    pub fn stale_events(&self, caller: &Caller) -> StaleEvents {
        self.listeners.subscribe(caller)
    }

    /// All routes. Their requests must have passed [`kinfolio_http_access::check`] and then [`prepare`].
    pub fn router(&self) -> Router {
        routes::all().with_state(self.clone())
    }
}

impl FromRef<App> for Library {
    fn from_ref(app: &App) -> Self {
        let library = hidden::library(app);
        match GRANT.try_with(|grant| *grant) {
            Ok(Some(grant)) => library.acting_for(grant),
            _ => library,
        }
    }
}

/// The layer for what all routes have in common, such as the parameters `consistent` and `hidden`.
pub async fn prepare(
    State(app): State<App>,
    Extension(caller): Extension<Caller>,
    mut request: Request,
    next: Next,
) -> Result<Response, Problem> {
    in_use::note(&app.library, &request);
    consistent::wait(&app.library, &mut request).await?;
    stale::respond_and_watch(app, caller, request, next).await
}

/// Runs the handler with the library as the caller may see it.
async fn respond(
    app: &App,
    caller: &Caller,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    GRANT
        .scope(caller.grant(), hidden::select(app, caller, request, next))
        .await
}

//! Tells the backup when a person uses the app, so that it asks a cloud more often for the changes of other devices.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use kinfolio_library::backup;

use crate::App;

/// The routes that show photos. Open pages and monitors read others regularly while nobody is there.
const BROWSING: [&str; 3] = ["timeline", "search", "photos"];

/// Notes each request that shows photos or changes something.
pub(crate) async fn note(State(app): State<App>, request: Request, next: Next) -> Response {
    if let Some(route) = request.uri().path().strip_prefix("/api/v1/")
        && (!request.method().is_safe() || BROWSING.iter().any(|one| route.starts_with(one)))
    {
        backup::note_use(app.library.backup());
    }
    next.run(request).await
}

//! Notes when a person uses the app. The backup then asks a cloud more often for the changes of other devices, and
//! recognition leaves cores free.

use axum::extract::Request;
use kinfolio_library::{Library, backup};

/// The routes that show photos. Open pages and monitors read others regularly while nobody is there.
const BROWSING: [&str; 3] = ["timeline", "search", "photos"];

/// Notes each request that shows photos or changes something.
pub(crate) fn note(library: &Library, request: &Request) {
    if let Some(route) = request.uri().path().strip_prefix("/api/v1/")
        && (!request.method().is_safe() || BROWSING.iter().any(|one| route.starts_with(one)))
    {
        backup::note_use(library.backup());
        library.core().power().note_use();
    }
}

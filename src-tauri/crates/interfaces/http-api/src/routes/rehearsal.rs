//! Testing the backup.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::rehearsal::RehearsalBody;
use kinfolio_library::backup::rehearsal;
use kinfolio_library::{Library, LibraryError};

/// Tests the backup
///
/// Reads all that a restore needs, with a sample of the originals, and writes again what is missing or damaged. That
/// can take minutes. `bucket.rehearsed_at` in `GET /api/v1/ledger` says when it last succeeded.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/backup/rehearsal",
    tag = "household",
    responses((status = 200, body = RehearsalBody))
))]
pub(crate) async fn rehearse_restore(
    State(library): State<Library>,
) -> Result<Json<RehearsalBody>, Problem> {
    let closing = library.core().tasks().closing();
    let rehearsed = closing.run_until_cancelled(rehearsal::run(library.backup()));
    Ok(Json(rehearsed.await.ok_or(LibraryError::Closing)??.into()))
}

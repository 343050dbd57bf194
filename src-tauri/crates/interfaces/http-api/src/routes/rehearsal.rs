//! Testing the backup, and what follows a restore from one with a gap.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::rehearsal::{AccessResumed, RehearsalBody};
use kinfolio_library::backup::rehearsal;
use kinfolio_library::{Library, LibraryError, restore};

/// Tests the backup
///
/// Reads all that a restore needs, with a sample of the originals, and writes again what is missing or damaged. That
/// can take minutes. `bucket.rehearsed_at` in `GET /api/v1/ledger` says when it last succeeded.
#[cfg_attr(test, utoipa::path(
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

/// Switches links and tokens on again
///
/// A restore from a backup with a gap switches them off, because the gap may have hidden a photo or revoked one of
/// them. `access_paused` in `GET /api/v1/ledger` says so. This also applies the settings from behind the gap.
#[cfg_attr(test, utoipa::path(
    post,
    path = "/api/v1/backup/resume-access",
    tag = "household",
    responses((status = 200, body = AccessResumed))
))]
pub(crate) async fn resume_access(
    State(library): State<Library>,
) -> Result<Json<AccessResumed>, Problem> {
    let resumed = restore::resume_access(library.backup()).await?;
    Ok(Json(AccessResumed { resumed }))
}

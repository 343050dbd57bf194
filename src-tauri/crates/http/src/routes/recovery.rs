//! The household's recovery key, only for this machine's window and command line.

use std::path::PathBuf;

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_library::{Library, restore};

use super::household::qr;
use crate::access::Caller;
use crate::dto::household::{RecoveryKeyBody, RecoveryKeyFile};
use crate::extract;
use crate::problem::Problem;

/// The error for requests over the network.
const ELSEWHERE: &str = "the recovery key is not available over the network: open Kinfolio on the machine itself, \
    or run `kinfolio recovery-key` there";

/// Returns the household's recovery key
///
/// Available only in the app's window and on the library's socket `api.sock`, because the key and the bucket together
/// give access to everything.
#[utoipa::path(
    get,
    path = "/api/v1/household/recovery-key",
    tag = "household",
    responses((status = 200, body = RecoveryKeyBody))
)]
pub(crate) async fn show(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<RecoveryKeyBody>, Problem> {
    caller.expect_local(ELSEWHERE)?;
    let key = restore::recovery_key(library.layout().root())?.to_text();
    Ok(Json(RecoveryKeyBody {
        qr: qr(&key.to_ascii_uppercase())?,
        recovery_key: key,
    }))
}

/// Writes the recovery key to a file
///
/// Only for the app's own window, which can select paths.
#[utoipa::path(
    post,
    path = "/api/v1/household/recovery-key/file",
    tag = "household",
    responses((status = 204))
)]
pub(crate) async fn save(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<RecoveryKeyFile>,
) -> Result<StatusCode, Problem> {
    caller.expect_local(ELSEWHERE)?;
    restore::save_recovery_key(library.layout().root(), &PathBuf::from(body.path))?;
    Ok(StatusCode::NO_CONTENT)
}

//! The household's recovery key, only for this machine's window and command line, and the steps after a theft.

use std::path::PathBuf;

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::household::{HouseholdChanged, RecoveryKeyBody, RecoveryKeyFile};
use kinfolio_api_types::theft::{SavedKey, TheftSteps};
use kinfolio_http_access::Caller;
use kinfolio_library::household::theft;
use kinfolio_library::node::{KeyError, RecoveryKey};
use kinfolio_library::{Library, restore};

use super::household::qr;
use crate::extract;

/// Returns the household's recovery key
///
/// Available only in the app's window and on the library's socket `api.sock`, because the key and the bucket together
/// give access to everything.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/household/recovery-key",
    tag = "household",
    responses((status = 200, body = RecoveryKeyBody))
))]
pub(crate) async fn show(State(library): State<Library>) -> Result<Json<RecoveryKeyBody>, Problem> {
    shown(&theft::recovery_key(library.core())?)
}

fn shown(key: &RecoveryKey) -> Result<Json<RecoveryKeyBody>, Problem> {
    let key = key.to_text();
    Ok(Json(RecoveryKeyBody {
        qr: qr(&key.to_ascii_uppercase())?,
        recovery_key: key,
    }))
}

/// Writes the recovery key to a file
///
/// Only for the app's own window, which can select paths.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/household/recovery-key/file",
    tag = "household",
    responses((status = 204))
))]
pub(crate) async fn save(
    State(library): State<Library>,
    extract::Json(body): extract::Json<RecoveryKeyFile>,
) -> Result<StatusCode, Problem> {
    let key = match body.next {
        Some(true) => theft::next_key(&library)?,
        Some(false) | None => theft::recovery_key(library.core())?,
    };
    restore::save_recovery_key(&key, &PathBuf::from(body.path))?;
    Ok(StatusCode::NO_CONTENT)
}

/// Returns the recovery key that would replace the current one
///
/// Changes nothing. The key stays the same until a device joins or leaves. Only in the app's window and on `api.sock`.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/household/recovery-key/next",
    tag = "household",
    responses((status = 200, body = RecoveryKeyBody))
))]
pub(crate) async fn next_key(
    State(library): State<Library>,
) -> Result<Json<RecoveryKeyBody>, Problem> {
    shown(&theft::next_key(&library)?)
}

/// Replaces the recovery key
///
/// Call this only after a person has saved the next key: from now on a restore needs it. Only in the app's window and
/// on `api.sock`.
#[cfg_attr(feature = "openapi", utoipa::path(
    put,
    path = "/api/v1/household/recovery-key",
    tag = "household",
    responses((status = 200, body = HouseholdChanged))
))]
pub(crate) async fn replace_key(
    State(library): State<Library>,
    extract::Json(body): extract::Json<SavedKey>,
) -> Result<Json<HouseholdChanged>, Problem> {
    let unread = |error: KeyError| Problem::unprocessable("bad_key", error.to_string());
    let saved = body.recovery_key.parse().map_err(unread)?;
    Ok(Json(theft::replace_key(&library, &saved).await?.into()))
}

/// Returns what is left to do after a device was stolen
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/household/theft",
    tag = "household",
    responses((status = 200, body = TheftSteps))
))]
pub(crate) async fn theft_steps(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<TheftSteps>, Problem> {
    Ok(Json(TheftSteps::new(
        theft::steps(&library)?,
        caller.is_local(),
    )))
}

/// Closes the list of steps after a theft
///
/// Refused until the recovery key and the password are replaced.
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/household/theft",
    tag = "household",
    responses((status = 204))
))]
pub(crate) async fn close_theft(State(library): State<Library>) -> Result<StatusCode, Problem> {
    theft::close(&library).await?;
    Ok(StatusCode::NO_CONTENT)
}

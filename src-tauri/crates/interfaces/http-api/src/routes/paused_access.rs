//! The links, tokens and phones that wait for a person after a restore.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::paused_access::{AccessResumed, PausedAccessList};
use kinfolio_api_types::{Problem, bodies};
use kinfolio_library::{Library, restore};
use serde::Deserialize;

use crate::extract::Query;

/// Lists the links, tokens and phones that a restore has switched off
///
/// A backup can be older than a revocation, so they wait on all devices until a person resumes them. `access_paused`
/// in `GET /api/v1/ledger` says whether there are any.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/backup/paused-access",
    tag = "household",
    responses((status = 200, body = PausedAccessList))
))]
pub(crate) async fn paused_access(
    State(library): State<Library>,
) -> Result<Json<PausedAccessList>, Problem> {
    let paused = bodies(restore::paused_access(library.backup())?);
    Ok(Json(PausedAccessList { paused }))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResumeParameters {
    #[serde(default)]
    except: String,
}

/// Switches links, tokens and phones on again
///
/// `GET /api/v1/backup/paused-access` lists them. After a restore with a gap, this also applies the settings from
/// behind the gap.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/backup/resume-access",
    tag = "household",
    params(("except" = Option<String>, Query, description = "The ids to revoke instead, separated by commas")),
    responses((status = 200, body = AccessResumed))
))]
pub(crate) async fn resume_access(
    State(library): State<Library>,
    Query(parameters): Query<ResumeParameters>,
) -> Result<Json<AccessResumed>, Problem> {
    let except = parameters.except.split_terminator(',');
    let except = except.map(str::to_owned).collect();
    let resumed = restore::resume_access(library.backup(), &except).await?;
    Ok(Json(resumed.into()))
}

//! The changes that wait for a person.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::held::{HeldAnswer, HeldAnswered, HeldChanges};
use kinfolio_library::{Library, waiting};
use serde::Deserialize;

use super::search::bounded;
use crate::extract::{self, Query};

const LIMIT_DEFAULT: u32 = 50;
const LIMIT_MAX: u32 = 1_000;

/// Which changes are listed, and how many are described.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct HeldParams {
    /// From 1 to 1,000. The default is 50.
    limit: Option<u32>,
    /// Only the changes of this album that are not shared yet.
    album: Option<String>,
    /// Only the photos that have joined an album, without other captions or versions of shared photos.
    #[serde(default)]
    new: bool,
}

/// Lists the changes that wait for a person
///
/// These are the differences between shared albums and what their links have published, and the edits of other
/// branches that would show a hidden photo.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/held-changes",
    tag = "share",
    params(HeldParams),
    responses((status = 200, body = HeldChanges))
))]
pub(crate) async fn list_held(
    State(library): State<Library>,
    Query(params): Query<HeldParams>,
) -> Result<Json<HeldChanges>, Problem> {
    let limit = bounded(params.limit, LIMIT_DEFAULT, LIMIT_MAX)?;
    Ok(Json(
        waiting::list(&library, params.album, params.new, limit)
            .await?
            .into(),
    ))
}

/// Shares changes that wait, or leaves them out
///
/// Ids of changes that wait no longer are skipped. Undo does not revert an answer.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/held-changes",
    tag = "share",
    responses((status = 200, body = HeldAnswered))
))]
pub(crate) async fn answer_held(
    State(library): State<Library>,
    extract::Json(body): extract::Json<HeldAnswer>,
) -> Result<Json<HeldAnswered>, Problem> {
    let (changes, state) =
        waiting::answer(&library, body.ids.into_iter().collect(), body.apply).await?;
    let state = state.into();
    Ok(Json(HeldAnswered { changes, state }))
}

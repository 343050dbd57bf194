//! The photos that have changed since a height.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::event::ChangesBody;
use kinfolio_library::{Library, change_feed};
use serde::Deserialize;

use crate::extract::Query;

const LIMIT_DEFAULT: u32 = 1000;
const LIMIT_MAX: u32 = 10_000;

/// Where to continue.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct ChangesParams {
    /// `height` of the last answer; 0 (the default) for all photos.
    #[serde(default)]
    since: Option<u64>,
    /// About how many photos to return: 1,000 by default, 10,000 at most. The list ends with a whole block.
    #[serde(default)]
    limit: Option<u32>,
}

/// Lists the photos that were added or changed after a height
///
/// Includes photos that were moved to the trash or purged. Heights are the same on all devices. Pending edits appear
/// once they are in a block.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/changes",
    tag = "events",
    params(ChangesParams),
    responses((status = 200, body = ChangesBody))
))]
pub(crate) async fn changes(
    State(library): State<Library>,
    Query(params): Query<ChangesParams>,
) -> Result<Json<ChangesBody>, Problem> {
    let limit = super::search::bounded(params.limit, LIMIT_DEFAULT, LIMIT_MAX)?;
    let changes = change_feed::since(library.core(), params.since.unwrap_or(0), limit).await?;
    Ok(Json(ChangesBody::from(&changes)))
}

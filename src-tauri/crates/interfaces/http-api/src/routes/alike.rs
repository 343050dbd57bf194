//! Photos that look alike: list the groups, and keep the best of one.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::alike::{AlikeBody, AlikeParams, GroupBody, KeepBody};
use kinfolio_api_types::change::EditsDone;
use kinfolio_library::Library;
use kinfolio_library::alike::{self, GROUPS_MAX};

use super::search::bounded;
use crate::extract::{self, Query};

/// Default number of groups per page.
const LIMIT_DEFAULT: u32 = 50;

/// Lists groups of photos that look alike
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/alike",
    tag = "organise",
    params(AlikeParams),
    responses((status = 200, body = AlikeBody))
))]
pub(crate) async fn groups(
    State(library): State<Library>,
    Query(params): Query<AlikeParams>,
) -> Result<Json<AlikeBody>, Problem> {
    let limit = bounded(params.limit, LIMIT_DEFAULT, GROUPS_MAX as u32)?;
    let skip = params.skip.unwrap_or(0) as usize;
    let found = alike::groups(
        &library,
        skip,
        limit,
        params.group != Some(false),
        params.archived == Some(true),
    )
    .await?;
    Ok(Json(AlikeBody {
        total: found.total as u64,
        groups: found.groups.iter().map(GroupBody::from).collect(),
    }))
}

/// Keeps one of several photos and merges the others into it
///
/// The photo gets their labels, captions and edits, and the best date, place and rating. They move to the trash.
/// `POST /undo` undoes all of it.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/alike/keep",
    tag = "organise",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn keep_best(
    State(library): State<Library>,
    extract::Json(body): extract::Json<KeepBody>,
) -> Result<Json<EditsDone>, Problem> {
    let of_whole_photos = body.group != Some(false);
    let (done, stayed) = alike::keep(&library, body.keep, body.others, of_whole_photos).await?;
    Ok(Json(EditsDone {
        stayed,
        ..done.into()
    }))
}

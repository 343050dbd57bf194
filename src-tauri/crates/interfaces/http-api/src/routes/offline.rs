//! The index with which a phone keeps its copy of the library current.

use axum::Json;
use axum::extract::State;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use kinfolio_api_types::Problem;
use kinfolio_api_types::offline::OfflineIndex;
use kinfolio_library::{Library, offline};

use super::conditions::not_modified;

/// The phone keeps the index itself.
const CACHING: &str = "no-store";

/// Lists the months and albums with tags that change with them
///
/// A client that keeps a copy sends the `ETag` in `If-None-Match`, and fetches the parts whose tags have changed.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/offline",
    tag = "phones",
    responses((status = 200, body = OfflineIndex), (status = 304, description = "Nothing has changed"))
))]
pub(crate) async fn offline_index(
    State(library): State<Library>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let index = offline::index(&library).await?;
    let tag = format!("\"{}\"", index.tag);
    if let Some(response) = not_modified(&headers, &tag, CACHING) {
        return Ok(response);
    }
    // Until its first copy, the browser has cached previews by itself, and the app could not drop a hidden one there.
    let is_first = !headers.contains_key(header::IF_NONE_MATCH);
    let clear = is_first.then_some([("clear-site-data", "\"cache\"")]);
    Ok((
        [(header::ETAG, tag)],
        clear,
        Json(OfflineIndex::from(&*index)),
    )
        .into_response())
}

//! What is new in the library, and who has sent it.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::albums::PageParams;
use kinfolio_api_types::arrivals::{RecentlyAdded, Senders};
use kinfolio_api_types::search::SearchResults;
use kinfolio_api_types::{Problem, bodies};
use kinfolio_library::query::SEARCH_LIMIT_MAX;
use kinfolio_library::{Library, arrivals};
use tokio::time::Instant;

use super::search::{LIMIT_DEFAULT, bounded};
use crate::extract::Query;

/// Lists the phones, programs, links and devices from which photos have come
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/senders",
    tag = "photos",
    responses((status = 200, body = Senders))
))]
pub(crate) async fn senders(State(library): State<Library>) -> Result<Json<Senders>, Problem> {
    let senders = bodies(arrivals::senders(library.core()).await?);
    Ok(Json(Senders { senders }))
}

/// Lists the recently added photos, by the day on which they came and by their sender
///
/// Archived and hidden photos are left out. Files that belong together are one photo.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/recently-added",
    tag = "photos",
    params(PageParams),
    responses((status = 200, body = RecentlyAdded))
))]
pub(crate) async fn recently_added(
    State(library): State<Library>,
    Query(params): Query<PageParams>,
) -> Result<Json<RecentlyAdded>, Problem> {
    let begun = Instant::now();
    let limit = bounded(params.limit, LIMIT_DEFAULT, SEARCH_LIMIT_MAX)?;
    let recent = arrivals::recent(library.core(), params.from as usize, limit).await?;
    Ok(Json(RecentlyAdded {
        batches: bodies(recent.batches),
        query: recent.query,
        page: SearchResults::new(recent.found, begun),
    }))
}

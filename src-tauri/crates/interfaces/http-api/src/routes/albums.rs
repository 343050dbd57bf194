//! Albums: their settings, and their photos in order.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::albums::{
    AlbumBody, AlbumChange, AlbumOverview, Albums, PageParams, PeriodParams, ReorderBody, ends,
};
use kinfolio_api_types::bodies;
use kinfolio_api_types::labels::Defined;
use kinfolio_api_types::search::SearchResults;
use kinfolio_api_types::whole_photos::GroupParams;
use kinfolio_library::query::{SEARCH_LIMIT_MAX, album_periods};
use kinfolio_library::{Library, albums, edit};
use tokio::time::Instant;

use super::search::{LIMIT_DEFAULT, bounded};
use crate::extract::{self, Query, Segment};

/// Lists the household's albums, with counts and settings
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/albums",
    tag = "organise",
    params(GroupParams, PeriodParams),
    responses((status = 200, body = Albums))
))]
pub(crate) async fn albums(
    State(library): State<Library>,
    Query(params): Query<GroupParams>,
    Query(with): Query<PeriodParams>,
) -> Result<Json<Albums>, Problem> {
    let mut albums: Vec<AlbumBody> = bodies(albums::list(&library, params.group).await?);
    if with.periods {
        let periods = album_periods(library.core()).await?;
        for album in &mut albums {
            (album.first, album.last) = ends(periods.get(&album.name));
        }
    }
    Ok(Json(Albums { albums }))
}

/// Returns the period, the area and a cover of an album
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/albums/{name}/overview",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = AlbumOverview))
))]
pub(crate) async fn album_overview(
    State(library): State<Library>,
    Segment(name): Segment<String>,
) -> Result<Json<AlbumOverview>, Problem> {
    Ok(Json(albums::overview(&library, &name).await?.into()))
}

/// Lists the photos of an album in its order
///
/// Files that belong together are one photo.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/albums/{name}/photos",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`"), PageParams),
    responses((status = 200, body = SearchResults))
))]
pub(crate) async fn album_photos(
    State(library): State<Library>,
    Segment(name): Segment<String>,
    Query(params): Query<PageParams>,
) -> Result<Json<SearchResults>, Problem> {
    let begun = Instant::now();
    let limit = bounded(params.limit, LIMIT_DEFAULT, SEARCH_LIMIT_MAX)?;
    let found = albums::page(&library, &name, params.from as usize, limit).await?;
    Ok(Json(SearchResults::new(found, begun)))
}

/// Changes the order, cover, folder or search of an album
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/albums/{name}/settings",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = Defined))
))]
pub(crate) async fn change_album(
    State(library): State<Library>,
    Segment(name): Segment<String>,
    extract::Json(body): extract::Json<AlbumChange>,
) -> Result<Json<Defined>, Problem> {
    let state = edit::album(&library, &name, body.into()).await?;
    Ok(Json(state.into()))
}

/// Moves photos within an album
///
/// Its order becomes `manual`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/albums/{name}/reorder",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = Defined))
))]
pub(crate) async fn reorder_album(
    State(library): State<Library>,
    Segment(name): Segment<String>,
    extract::Json(body): extract::Json<ReorderBody>,
) -> Result<Json<Defined>, Problem> {
    let state =
        albums::reorder(&library, &name, body.ids.into_iter().collect(), body.before).await?;
    Ok(Json(state.into()))
}

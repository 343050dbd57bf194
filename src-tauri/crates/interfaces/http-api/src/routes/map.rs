//! Clusters on the map, and places and cameras with their counts.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::labels::{Cameras, Counted, Places};
use kinfolio_api_types::map::{ClusterBody, MapBody, MapParams};
use kinfolio_library::Library;
use kinfolio_library::query::{self, ZOOM_MAX};

use crate::extract::Query;

/// Returns clusters of photos in a part of the map
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/map",
    tag = "photos",
    params(MapParams),
    responses((status = 200, body = MapBody))
))]
pub(crate) async fn map(
    State(library): State<Library>,
    Query(params): Query<MapParams>,
) -> Result<Json<MapBody>, Problem> {
    if params.zoom > ZOOM_MAX {
        let detail = format!("zoom must be between 0 and {ZOOM_MAX}, not {}", params.zoom);
        return Err(Problem::bad_request("bad_zoom", detail));
    }
    let found = query::clusters(library.core(), &params.bbox, params.zoom, params.group).await?;
    Ok(Json(MapBody {
        height: found.height,
        total: found
            .clusters
            .iter()
            .map(|(cluster, _)| cluster.count)
            .sum(),
        clusters: found.clusters.iter().map(ClusterBody::from).collect(),
    }))
}

/// Lists places where photos were taken, with counts
///
/// Town, region and country, with the names of GeoNames (CC BY 4.0).
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/places",
    tag = "organise",
    responses((status = 200, body = Places))
))]
pub(crate) async fn places(State(library): State<Library>) -> Result<Json<Places>, Problem> {
    let places = counted(query::places(library.core()).await?);
    Ok(Json(Places { places }))
}

/// Lists cameras that took photos, with counts
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/cameras",
    tag = "organise",
    responses((status = 200, body = Cameras))
))]
pub(crate) async fn cameras(State(library): State<Library>) -> Result<Json<Cameras>, Problem> {
    let cameras = counted(query::cameras(library.core()).await?);
    Ok(Json(Cameras { cameras }))
}

fn counted(names: Vec<(String, u64)>) -> Vec<Counted> {
    let names = names.into_iter();
    names.map(|(name, count)| Counted { name, count }).collect()
}

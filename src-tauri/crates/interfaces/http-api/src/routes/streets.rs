//! The street maps on this device, its map server, and their tiles.

use axum::body::Body;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use futures_util::TryStreamExt;
use kinfolio_api_types::Problem;
use kinfolio_api_types::bodies;
use kinfolio_http_access::Caller;
use kinfolio_http_access::policy::Elsewhere;
use kinfolio_library::Library;
use kinfolio_library::streets::server::{self, Choice, MapServer};
use kinfolio_library::streets::{self, StreetMap};
use serde::{Deserialize, Serialize};

use super::imports::absolute;
use crate::extract::{self, Query, Segment, Segments};

/// The street maps on this device.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct StreetMaps {
    /// By name.
    maps: Vec<StreetMapBody>,
}

/// A street map of a region.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct StreetMapBody {
    /// The name of its file.
    name: String,
    /// Its size in bytes.
    size: u64,
    /// `[south, west, north, east]` in degrees; `null` if the file is damaged.
    bbox: Option<[f64; 4]>,
    /// The lowest and the highest zoom of its tiles; `null` if the file is damaged.
    zooms: Option<[u8; 2]>,
}

impl From<StreetMap> for StreetMapBody {
    fn from(map: StreetMap) -> Self {
        let coverage = map.coverage.ok();
        Self {
            name: map.name,
            size: map.size,
            bbox: coverage.map(|of| of.bounds),
            zooms: coverage.map(|of| of.zooms.into()),
        }
    }
}

/// Lists the street maps on this device
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/streets",
    tag = "photos",
    responses((status = 200, body = StreetMaps))
))]
pub(crate) async fn street_maps(
    State(library): State<Library>,
) -> Result<Json<StreetMaps>, Problem> {
    let maps = bodies(streets::list(library.core()).await?);
    Ok(Json(StreetMaps { maps }))
}

/// Where a street map comes from.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct SourceParams {
    /// A file on this machine to copy instead of the body. Only for the app's window and the socket `api.sock`.
    path: Option<String>,
}

/// Adds a street map
///
/// The body is a `PMTiles` file of version 3 with vector tiles. It replaces a map with the same name.
#[cfg_attr(feature = "openapi", utoipa::path(
    put,
    path = "/api/v1/streets/{name}",
    tag = "photos",
    params(("name" = String, Path, description = "Ends with `.pmtiles`"), SourceParams),
    request_body(content = Vec<u8>, content_type = "application/octet-stream"),
    responses((status = 204, description = "Added"))
))]
pub(crate) async fn add_street_map(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Segment(name): Segment<String>,
    Query(params): Query<SourceParams>,
    body: Body,
) -> Result<StatusCode, Problem> {
    match params.path {
        Some(path) => {
            let detail = "only the machine that holds the library can name a path: send the file as the body";
            caller.expect_local(Elsewhere::new(detail))?;
            streets::copy(library.streets(), &name, &absolute(&path)?).await?;
        }
        None => {
            streets::add(
                library.streets(),
                &name,
                body.into_data_stream().map_err(std::io::Error::other),
            )
            .await?;
        }
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Removes a street map
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/streets/{name}",
    tag = "photos",
    params(("name" = String, Path, description = "Ends with `.pmtiles`")),
    responses((status = 204, description = "It is not there any more"))
))]
pub(crate) async fn remove_street_map(
    State(library): State<Library>,
    Segment(name): Segment<String>,
) -> Result<StatusCode, Problem> {
    streets::remove(library.streets(), &name).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Returns a tile of a street map
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/streets/{name}/{zoom}/{x}/{y}",
    tag = "photos",
    params(
        ("name" = String, Path, description = "Ends with `.pmtiles`"),
        ("zoom" = u8, Path, description = "As in web maps"),
        ("x" = u32, Path, description = "From the west"),
        ("y" = u32, Path, description = "From the north"),
    ),
    responses(
        (status = 200, body = Vec<u8>, content_type = "application/vnd.mapbox-vector-tile"),
        (status = 204, description = "The map has no tile there"),
    )
))]
pub(crate) async fn street_tile(
    State(library): State<Library>,
    Segments((name, zoom, x, y)): Segments<(String, u8, u32, u32)>,
) -> Result<Response, Problem> {
    Ok(tile_response(
        streets::tile(library.streets(), &name, zoom, x, y).await?,
    ))
}

fn tile_response(tile: Option<Vec<u8>>) -> Response {
    match tile {
        Some(tile) => (
            [(header::CONTENT_TYPE, "application/vnd.mapbox-vector-tile")],
            tile,
        )
            .into_response(),
        None => StatusCode::NO_CONTENT.into_response(),
    }
}

/// The server from which this device fetches streets.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct StreetServer {
    /// Whether an admin has agreed. No request is sent to it before.
    agreed: bool,
    /// The address of its `TileJSON`.
    address: String,
    /// Whose data it has, as plain text. Show it with the map.
    attribution: String,
    /// The highest zoom of its tiles.
    max_zoom: u8,
    /// The size of the tiles that this device keeps.
    cached_bytes: u64,
}

impl From<MapServer> for StreetServer {
    fn from(server: MapServer) -> Self {
        Self {
            agreed: server.agreed,
            address: server.address,
            attribution: server.attribution,
            max_zoom: server.max_zoom,
            cached_bytes: server.cached_bytes,
        }
    }
}

/// Whether to use a map server, and which.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub(crate) struct StreetServerChange {
    /// Whether it may be asked. It then learns which areas are looked at.
    agreed: bool,
    /// The address of its `TileJSON`, or `null` for that of `OpenFreeMap`. Without this field, the address stays.
    #[serde(default, deserialize_with = "kinfolio_api_types::change::present")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    #[expect(clippy::option_option, reason = "a missing field differs from `null`")]
    address: Option<Option<String>>,
}

/// Describes the map server of this device
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/street-server",
    tag = "photos",
    responses((status = 200, body = StreetServer))
))]
pub(crate) async fn street_server(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<StreetServer>, Problem> {
    let mut server = server::describe(library.streets()).await?;
    if !caller.is_admin() {
        // The query of an address can have a key.
        server
            .address
            .truncate(server.address.find('?').unwrap_or(usize::MAX));
    }
    Ok(Json(server.into()))
}

/// Agrees to use a map server, or ends that
///
/// A change deletes the tiles that were fetched.
#[cfg_attr(feature = "openapi", utoipa::path(
    put,
    path = "/api/v1/street-server",
    tag = "photos",
    responses((status = 200, body = StreetServer))
))]
pub(crate) async fn change_street_server(
    State(library): State<Library>,
    extract::Json(body): extract::Json<StreetServerChange>,
) -> Result<Json<StreetServer>, Problem> {
    let StreetServerChange { agreed, address } = body;
    let address = match address {
        Some(address) => address,
        None => Some(server::describe(library.streets()).await?.address),
    };
    Ok(Json(
        server::choose(library.streets(), Choice { agreed, address })
            .await?
            .into(),
    ))
}

/// Returns a tile of the map server
///
/// A tile that was fetched before also works offline.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/street-server/{zoom}/{x}/{y}",
    tag = "photos",
    params(
        ("zoom" = u8, Path, description = "As in web maps"),
        ("x" = u32, Path, description = "From the west"),
        ("y" = u32, Path, description = "From the north"),
    ),
    responses(
        (status = 200, body = Vec<u8>, content_type = "application/vnd.mapbox-vector-tile"),
        (status = 204, description = "The map has no tile there"),
        (status = 409, response = Problem),
    )
))]
pub(crate) async fn served_tile(
    State(library): State<Library>,
    Segments((zoom, x, y)): Segments<(u8, u32, u32)>,
) -> Result<Response, Problem> {
    Ok(tile_response(
        server::tile(library.streets(), zoom, x, y).await?,
    ))
}

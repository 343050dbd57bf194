//! The tree of places, and the household's own places.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::bodies;
use kinfolio_api_types::change::EditsDone;
use kinfolio_api_types::places::{OwnPlaceBody, OwnPlaces, PlaceOffers, PlaceReviews, PlaceTree};
use kinfolio_library::catalog::PlaceChange;
use kinfolio_library::{Library, places, query};

use crate::extract::{self, Segment};

/// Lists the countries, regions and towns with photos
///
/// Files that belong together are one photo.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/place-tree",
    tag = "organise",
    responses((status = 200, body = PlaceTree))
))]
pub(crate) async fn place_tree(State(library): State<Library>) -> Result<Json<PlaceTree>, Problem> {
    let places = bodies(query::place_tree(library.core()).await?);
    Ok(Json(PlaceTree { places }))
}

/// Lists the smart albums that a change of place names concerns
///
/// Set an album's search again to agree. It then leaves this list, and its links show the photos that have waited.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/place-reviews",
    tag = "organise",
    responses((status = 200, body = PlaceReviews))
))]
pub(crate) async fn place_reviews(
    State(library): State<Library>,
) -> Result<Json<PlaceReviews>, Problem> {
    let albums = bodies(places::reviews(&library).await?);
    Ok(Json(PlaceReviews { albums }))
}

/// Lists the household's own places
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/own-places",
    tag = "organise",
    responses((status = 200, body = OwnPlaces))
))]
pub(crate) async fn own_places(State(library): State<Library>) -> Result<Json<OwnPlaces>, Problem> {
    let places = bodies(places::list(library.core()).await?);
    Ok(Json(OwnPlaces { places }))
}

/// Lists the spots with many photos that have no own name yet
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/place-offers",
    tag = "organise",
    responses((status = 200, body = PlaceOffers))
))]
pub(crate) async fn place_offers(
    State(library): State<Library>,
) -> Result<Json<PlaceOffers>, Problem> {
    let spots = bodies(places::offers(library.core()).await?);
    Ok(Json(PlaceOffers { spots }))
}

/// Names a spot
///
/// All photos within the radius get the name, later ones too. One undo reverts it.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/own-places",
    tag = "organise",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn add_own_place(
    State(library): State<Library>,
    extract::Json(body): extract::Json<OwnPlaceBody>,
) -> Result<Json<EditsDone>, Problem> {
    change(&library, None, Some(body)).await
}

/// Renames, moves or resizes an own place
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/own-places/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn change_own_place(
    State(library): State<Library>,
    Segment(name): Segment<String>,
    extract::Json(body): extract::Json<OwnPlaceBody>,
) -> Result<Json<EditsDone>, Problem> {
    change(&library, Some(name), Some(body)).await
}

/// Removes an own place
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/own-places/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn remove_own_place(
    State(library): State<Library>,
    Segment(name): Segment<String>,
) -> Result<Json<EditsDone>, Problem> {
    change(&library, Some(name), None).await
}

async fn change(
    library: &Library,
    from: Option<String>,
    to: Option<OwnPlaceBody>,
) -> Result<Json<EditsDone>, Problem> {
    let to = to.map(Into::into);
    Ok(Json(
        places::change(library, PlaceChange { from, to })
            .await?
            .into(),
    ))
}

//! Custom fields and saved searches.

use axum::Json;
use axum::extract::{Path, State};
use kinfolio_api_types::Problem;
use kinfolio_api_types::labels::{Defined, FieldBody, FieldChange, Fields, SavedSearch, Searches};
use kinfolio_library::Library;
use kinfolio_library::fields;

use crate::extract;

/// Lists the household's custom fields, with counts
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/fields",
    tag = "organise",
    responses((status = 200, body = Fields))
))]
pub(crate) async fn fields(State(library): State<Library>) -> Result<Json<Fields>, Problem> {
    let known = fields::list(&library).await?;
    let offered = fields::offered(&library).await?;
    Ok(Json(Fields {
        fields: known.into_iter().map(FieldBody::from).collect(),
        offered: offered.into_iter().map(FieldBody::from).collect(),
    }))
}

/// Defines a field
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/fields",
    tag = "organise",
    responses((status = 200, body = Defined))
))]
pub(crate) async fn define_field(
    State(library): State<Library>,
    extract::Json(body): extract::Json<FieldBody>,
) -> Result<Json<Defined>, Problem> {
    let of = body.of.with(body.choices);
    Ok(Json(fields::define(&library, &body.name, of).await?.into()))
}

/// Changes the type of a field; existing values stay
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/fields/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "the field's name")),
    responses((status = 200, body = Defined))
))]
pub(crate) async fn change_field(
    State(library): State<Library>,
    Path(name): Path<String>,
    extract::Json(body): extract::Json<FieldChange>,
) -> Result<Json<Defined>, Problem> {
    let of = body.of.with(body.choices);
    Ok(Json(fields::change(&library, &name, of).await?.into()))
}

/// Removes a field; its values show again if a field with the same name is defined
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/fields/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "the field's name")),
    responses((status = 200, body = Defined))
))]
pub(crate) async fn remove_field(
    State(library): State<Library>,
    Path(name): Path<String>,
) -> Result<Json<Defined>, Problem> {
    Ok(Json(fields::remove(&library, &name).await?.into()))
}

/// Lists the household's saved searches
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/searches",
    tag = "organise",
    responses((status = 200, body = Searches))
))]
pub(crate) async fn searches(State(library): State<Library>) -> Json<Searches> {
    let searches = fields::searches(&library).into_iter();
    let searches = searches.map(|(name, query)| SavedSearch { name, query });
    Json(Searches {
        searches: searches.collect(),
    })
}

/// Saves a search under a name, and replaces an existing one
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/searches",
    tag = "organise",
    responses((status = 200, body = Defined))
))]
pub(crate) async fn save_search(
    State(library): State<Library>,
    extract::Json(body): extract::Json<SavedSearch>,
) -> Result<Json<Defined>, Problem> {
    Ok(Json(
        fields::save_search(&library, &body.name, body.query)
            .await?
            .into(),
    ))
}

/// Deletes a saved search
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/searches/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "the search's name, percent-encoded")),
    responses((status = 200, body = Defined))
))]
pub(crate) async fn forget_search(
    State(library): State<Library>,
    Path(name): Path<String>,
) -> Result<Json<Defined>, Problem> {
    Ok(Json(fields::forget_search(&library, &name).await?.into()))
}

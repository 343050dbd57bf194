//! Custom fields and saved searches.

use std::sync::Arc;

use axum::Json;
use axum::extract::{Path, State};
use kinfolio_library::LibraryError;
use kinfolio_library::edit::CommitState;
use kinfolio_library::fields;

use crate::App;
use crate::dto::labels::{Defined, FieldBody, FieldChange, Fields, SavedSearch, Searches};
use crate::extract;
use crate::problem::Problem;

/// Lists the household's custom fields, with counts
#[utoipa::path(
    get,
    path = "/api/v1/fields",
    tag = "organise",
    responses((status = 200, body = Fields))
)]
pub(crate) async fn fields(State(app): State<Arc<App>>) -> Result<Json<Fields>, Problem> {
    let known = fields::list(&app.library).await?;
    let offered = fields::offered(&app.library).await?;
    Ok(Json(Fields {
        fields: known.into_iter().map(FieldBody::from).collect(),
        offered: offered.into_iter().map(FieldBody::from).collect(),
    }))
}

/// Defines a field
#[utoipa::path(
    post,
    path = "/api/v1/fields",
    tag = "organise",
    responses((status = 200, body = Defined))
)]
pub(crate) async fn define_field(
    State(app): State<Arc<App>>,
    extract::Json(body): extract::Json<FieldBody>,
) -> Result<Json<Defined>, Problem> {
    let of = body.of.with(body.choices);
    defined(fields::define(&app.library, &body.name, of).await)
}

/// Changes the type of a field; existing values stay
#[utoipa::path(
    patch,
    path = "/api/v1/fields/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "the field's name")),
    responses((status = 200, body = Defined))
)]
pub(crate) async fn change_field(
    State(app): State<Arc<App>>,
    Path(name): Path<String>,
    extract::Json(body): extract::Json<FieldChange>,
) -> Result<Json<Defined>, Problem> {
    let of = body.of.with(body.choices);
    defined(fields::change(&app.library, &name, of).await)
}

/// Removes a field; its values show again if a field with the same name is defined
#[utoipa::path(
    delete,
    path = "/api/v1/fields/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "the field's name")),
    responses((status = 200, body = Defined))
)]
pub(crate) async fn remove_field(
    State(app): State<Arc<App>>,
    Path(name): Path<String>,
) -> Result<Json<Defined>, Problem> {
    defined(fields::remove(&app.library, &name).await)
}

/// Lists the household's saved searches
#[utoipa::path(
    get,
    path = "/api/v1/searches",
    tag = "organise",
    responses((status = 200, body = Searches))
)]
pub(crate) async fn searches(State(app): State<Arc<App>>) -> Json<Searches> {
    let searches = fields::searches(&app.library).into_iter();
    let searches = searches.map(|(name, query)| SavedSearch { name, query });
    Json(Searches {
        searches: searches.collect(),
    })
}

/// Saves a search under a name, and replaces an existing one
#[utoipa::path(
    post,
    path = "/api/v1/searches",
    tag = "organise",
    responses((status = 200, body = Defined))
)]
pub(crate) async fn save_search(
    State(app): State<Arc<App>>,
    extract::Json(body): extract::Json<SavedSearch>,
) -> Result<Json<Defined>, Problem> {
    defined(fields::save_search(&app.library, &body.name, body.query).await)
}

/// Deletes a saved search
#[utoipa::path(
    delete,
    path = "/api/v1/searches/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "the search's name, percent-encoded")),
    responses((status = 200, body = Defined))
)]
pub(crate) async fn forget_search(
    State(app): State<Arc<App>>,
    Path(name): Path<String>,
) -> Result<Json<Defined>, Problem> {
    defined(fields::forget_search(&app.library, &name).await)
}

fn defined(settled: Result<CommitState, LibraryError>) -> Result<Json<Defined>, Problem> {
    let state = settled?.into();
    Ok(Json(Defined { state }))
}

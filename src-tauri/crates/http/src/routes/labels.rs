//! Tags, albums and people: list, create, rename, merge and remove.

use std::sync::Arc;

use axum::Json;
use axum::extract::{Path, State};
use kinfolio_library::LibraryError;
use kinfolio_library::catalog::LabelKind;
use kinfolio_library::edit::Done;
use kinfolio_library::labels;

use crate::App;
use crate::dto::change::EditsDone;
use crate::dto::items::GroupParams;
use crate::dto::labels::{Counted, LabelChange, NewLabel, People, Tags};
use crate::extract::{self, Query};
use crate::problem::Problem;

/// Lists the household's tags, with counts
#[utoipa::path(
    get,
    path = "/api/v1/tags",
    tag = "organise",
    params(GroupParams),
    responses((status = 200, body = Tags))
)]
pub(crate) async fn tags(
    State(app): State<Arc<App>>,
    Query(params): Query<GroupParams>,
) -> Result<Json<Tags>, Problem> {
    let tags = listed(&app, LabelKind::Tags, params).await?;
    Ok(Json(Tags { tags }))
}

/// Creates a tag without photos
#[utoipa::path(
    post,
    path = "/api/v1/tags",
    tag = "organise",
    responses((status = 200, body = EditsDone))
)]
pub(crate) async fn make_tags(
    State(app): State<Arc<App>>,
    extract::Json(body): extract::Json<NewLabel>,
) -> Result<Json<EditsDone>, Problem> {
    done(labels::make(&app.library, LabelKind::Tags, &body.name).await)
}

/// Renames a tag and the tags nested in it, or merges it with another; always a single edit
#[utoipa::path(
    patch,
    path = "/api/v1/tags/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
)]
pub(crate) async fn rename_tags(
    State(app): State<Arc<App>>,
    Path(name): Path<String>,
    extract::Json(body): extract::Json<LabelChange>,
) -> Result<Json<EditsDone>, Problem> {
    done(labels::rename(&app.library, LabelKind::Tags, &name, &body.name).await)
}

/// Removes a tag and the tags nested in it from all photos; the photos stay
#[utoipa::path(
    delete,
    path = "/api/v1/tags/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
)]
pub(crate) async fn remove_tags(
    State(app): State<Arc<App>>,
    Path(name): Path<String>,
) -> Result<Json<EditsDone>, Problem> {
    done(labels::remove(&app.library, LabelKind::Tags, &name).await)
}

/// Creates an album without photos
#[utoipa::path(
    post,
    path = "/api/v1/albums",
    tag = "organise",
    responses((status = 200, body = EditsDone))
)]
pub(crate) async fn make_albums(
    State(app): State<Arc<App>>,
    extract::Json(body): extract::Json<NewLabel>,
) -> Result<Json<EditsDone>, Problem> {
    done(labels::make(&app.library, LabelKind::Albums, &body.name).await)
}

/// Renames an album, or merges it with another; always a single edit
#[utoipa::path(
    patch,
    path = "/api/v1/albums/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
)]
pub(crate) async fn rename_albums(
    State(app): State<Arc<App>>,
    Path(name): Path<String>,
    extract::Json(body): extract::Json<LabelChange>,
) -> Result<Json<EditsDone>, Problem> {
    done(labels::rename(&app.library, LabelKind::Albums, &name, &body.name).await)
}

/// Removes an album from all photos; the photos stay
#[utoipa::path(
    delete,
    path = "/api/v1/albums/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
)]
pub(crate) async fn remove_albums(
    State(app): State<Arc<App>>,
    Path(name): Path<String>,
) -> Result<Json<EditsDone>, Problem> {
    done(labels::remove(&app.library, LabelKind::Albums, &name).await)
}

/// Lists the household's people, with counts
#[utoipa::path(
    get,
    path = "/api/v1/people",
    tag = "organise",
    params(GroupParams),
    responses((status = 200, body = People))
)]
pub(crate) async fn people(
    State(app): State<Arc<App>>,
    Query(params): Query<GroupParams>,
) -> Result<Json<People>, Problem> {
    let people = listed(&app, LabelKind::People, params).await?;
    Ok(Json(People { people }))
}

/// Creates a person without photos
#[utoipa::path(
    post,
    path = "/api/v1/people",
    tag = "organise",
    responses((status = 200, body = EditsDone))
)]
pub(crate) async fn make_people(
    State(app): State<Arc<App>>,
    extract::Json(body): extract::Json<NewLabel>,
) -> Result<Json<EditsDone>, Problem> {
    done(labels::make(&app.library, LabelKind::People, &body.name).await)
}

/// Renames a person, or merges one with another; always a single edit
#[utoipa::path(
    patch,
    path = "/api/v1/people/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
)]
pub(crate) async fn rename_people(
    State(app): State<Arc<App>>,
    Path(name): Path<String>,
    extract::Json(body): extract::Json<LabelChange>,
) -> Result<Json<EditsDone>, Problem> {
    done(labels::rename(&app.library, LabelKind::People, &name, &body.name).await)
}

/// Removes a person from all photos; the photos stay
#[utoipa::path(
    delete,
    path = "/api/v1/people/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
)]
pub(crate) async fn remove_people(
    State(app): State<Arc<App>>,
    Path(name): Path<String>,
) -> Result<Json<EditsDone>, Problem> {
    done(labels::remove(&app.library, LabelKind::People, &name).await)
}

async fn listed(app: &App, list: LabelKind, params: GroupParams) -> Result<Vec<Counted>, Problem> {
    let labels = labels::list(&app.library, list, params.group)
        .await?
        .value
        .into_iter();
    let counted = labels.map(|one| Counted {
        name: one.name,
        count: one.count,
    });
    Ok(counted.collect())
}

fn done(done: Result<Done, LibraryError>) -> Result<Json<EditsDone>, Problem> {
    let done = done?;
    Ok(Json(done.into()))
}

//! Tags, albums and people: list, create, rename, merge and remove.

use axum::Json;
use axum::extract::{Path, State};
use kinfolio_api_types::Problem;
use kinfolio_api_types::change::EditsDone;
use kinfolio_api_types::labels::{Counted, LabelChange, NewLabel, People, Tags};
use kinfolio_api_types::whole_photos::GroupParams;
use kinfolio_library::Library;
use kinfolio_library::catalog::LabelKind;
use kinfolio_library::labels;

use crate::extract::{self, Query};

/// Lists the household's tags, with counts
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/tags",
    tag = "organise",
    params(GroupParams),
    responses((status = 200, body = Tags))
))]
pub(crate) async fn tags(
    State(library): State<Library>,
    Query(params): Query<GroupParams>,
) -> Result<Json<Tags>, Problem> {
    let tags = listed(&library, LabelKind::Tags, params).await?;
    Ok(Json(Tags { tags }))
}

/// Creates a tag without photos
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/tags",
    tag = "organise",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn make_tags(
    State(library): State<Library>,
    extract::Json(body): extract::Json<NewLabel>,
) -> Result<Json<EditsDone>, Problem> {
    Ok(Json(
        labels::make(&library, LabelKind::Tags, &body.name)
            .await?
            .into(),
    ))
}

/// Renames a tag and the tags nested in it, or merges it with another; always a single edit
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/tags/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn rename_tags(
    State(library): State<Library>,
    Path(name): Path<String>,
    extract::Json(body): extract::Json<LabelChange>,
) -> Result<Json<EditsDone>, Problem> {
    renamed(&library, LabelKind::Tags, &name, Some(&body.name)).await
}

/// Removes a tag and the tags nested in it from all photos; the photos stay
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/tags/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn remove_tags(
    State(library): State<Library>,
    Path(name): Path<String>,
) -> Result<Json<EditsDone>, Problem> {
    renamed(&library, LabelKind::Tags, &name, None).await
}

/// Creates an album without photos
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/albums",
    tag = "organise",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn make_albums(
    State(library): State<Library>,
    extract::Json(body): extract::Json<NewLabel>,
) -> Result<Json<EditsDone>, Problem> {
    Ok(Json(
        labels::make(&library, LabelKind::Albums, &body.name)
            .await?
            .into(),
    ))
}

/// Renames an album, or merges it with another; always a single edit
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/albums/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn rename_albums(
    State(library): State<Library>,
    Path(name): Path<String>,
    extract::Json(body): extract::Json<LabelChange>,
) -> Result<Json<EditsDone>, Problem> {
    renamed(&library, LabelKind::Albums, &name, Some(&body.name)).await
}

/// Removes an album from all photos; the photos stay
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/albums/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn remove_albums(
    State(library): State<Library>,
    Path(name): Path<String>,
) -> Result<Json<EditsDone>, Problem> {
    renamed(&library, LabelKind::Albums, &name, None).await
}

/// Lists the household's people, with counts
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/people",
    tag = "organise",
    params(GroupParams),
    responses((status = 200, body = People))
))]
pub(crate) async fn people(
    State(library): State<Library>,
    Query(params): Query<GroupParams>,
) -> Result<Json<People>, Problem> {
    let people = listed(&library, LabelKind::People, params).await?;
    Ok(Json(People { people }))
}

/// Creates a person without photos
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/people",
    tag = "organise",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn make_people(
    State(library): State<Library>,
    extract::Json(body): extract::Json<NewLabel>,
) -> Result<Json<EditsDone>, Problem> {
    Ok(Json(
        labels::make(&library, LabelKind::People, &body.name)
            .await?
            .into(),
    ))
}

/// Renames a person, or merges one with another; always a single edit
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/people/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn rename_people(
    State(library): State<Library>,
    Path(name): Path<String>,
    extract::Json(body): extract::Json<LabelChange>,
) -> Result<Json<EditsDone>, Problem> {
    renamed(&library, LabelKind::People, &name, Some(&body.name)).await
}

/// Removes a person from all photos; the photos stay
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/people/{name}",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn remove_people(
    State(library): State<Library>,
    Path(name): Path<String>,
) -> Result<Json<EditsDone>, Problem> {
    renamed(&library, LabelKind::People, &name, None).await
}

/// Without a new name, the label is removed.
async fn renamed(
    library: &Library,
    list: LabelKind,
    from: &str,
    to: Option<&str>,
) -> Result<Json<EditsDone>, Problem> {
    let done = labels::rename(library, list, from, to).await?;
    Ok(Json(done.into()))
}

async fn listed(
    library: &Library,
    list: LabelKind,
    params: GroupParams,
) -> Result<Vec<Counted>, Problem> {
    let labels = labels::list(library.core(), list, params.group)
        .await?
        .value
        .into_iter();
    let counted = labels.map(|one| Counted {
        name: one.name,
        count: one.count,
    });
    Ok(counted.collect())
}

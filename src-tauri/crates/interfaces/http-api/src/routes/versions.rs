//! The versions of a photo.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::change::EditsDone;
use kinfolio_api_types::versions::{VersionChosen, Versions};
use kinfolio_library::catalog::FileHash;
use kinfolio_library::{Library, versions};

use super::sharing::ShareParams;
use crate::extract::{self, Query, Segment};

/// Lists the versions of a photo
///
/// A photo gets a version each time that another program changes its file.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/versions",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of any of its versions, hex")),
    responses((status = 200, body = Versions))
))]
pub(crate) async fn list_versions(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
) -> Result<Json<Versions>, Problem> {
    let all = versions::list(&library, id).await?.into_iter();
    Ok(Json(Versions {
        versions: all.map(Into::into).collect(),
    }))
}

/// Shows a version for its photo, or makes it another photo
///
/// No file is changed or deleted, and undo takes it back. A link that shows the photo would show another picture then,
/// so `share` is `ask` by default.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/photos/{id}/versions",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the version, hex"), ShareParams),
    responses((status = 200, body = EditsDone), (status = 409, response = Problem))
))]
pub(crate) async fn choose_version(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
    Query(share): Query<ShareParams>,
    extract::Json(body): extract::Json<VersionChosen>,
) -> Result<Json<EditsDone>, Problem> {
    let done = versions::choose(&library, id, body.choice.into(), share.into()).await?;
    Ok(Json(done.into()))
}

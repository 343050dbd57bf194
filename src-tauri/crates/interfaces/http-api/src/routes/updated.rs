//! Folders that this device keeps up to date. Like exports, they are only for its own window and command line.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::bodies;
use kinfolio_api_types::updated::{NewUpdatedFolder, UpdatedFolders};
use kinfolio_library::Library;
use kinfolio_library::export::updated::{self, BY_DATE, Folder};

use super::imports::absolute;
use super::watched::FolderParams;
use crate::extract::{self, Query};

/// Lists the folders that this device keeps up to date
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/exports/folders",
    tag = "export",
    responses((status = 200, body = UpdatedFolders))
))]
pub(crate) async fn updated_folders(
    State(library): State<Library>,
) -> Result<Json<UpdatedFolders>, Problem> {
    Ok(Json(UpdatedFolders {
        folders: bodies(updated::list(library.exporter())?),
    }))
}

/// Keeps a folder up to date
///
/// It gets the originals of all photos that are neither hidden nor in the trash, with sidecars. Only files that this
/// device or a former one of the household wrote, and that nobody has changed since, are ever replaced or deleted.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/exports/folders",
    tag = "export",
    responses((status = 200, body = UpdatedFolders))
))]
pub(crate) async fn keep_updated(
    State(library): State<Library>,
    extract::Json(body): extract::Json<NewUpdatedFolder>,
) -> Result<Json<UpdatedFolders>, Problem> {
    let folder = Folder {
        path: absolute(&body.path)?,
        template: body.template.unwrap_or_else(|| BY_DATE.to_owned()),
    };
    updated::add(library.exporter(), folder).await?;
    if body.wait {
        Box::pin(updated::update(library.exporter())).await?;
    }
    updated_folders(State(library)).await
}

/// Stops keeping a folder up to date; its files stay
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/exports/folders",
    tag = "export",
    params(FolderParams),
    responses((status = 200, body = UpdatedFolders), (status = 422, response = Problem))
))]
pub(crate) async fn stop_updating(
    State(library): State<Library>,
    Query(params): Query<FolderParams>,
) -> Result<Json<UpdatedFolders>, Problem> {
    updated::remove(library.exporter(), &absolute(&params.path)?).await?;
    updated_folders(State(library)).await
}

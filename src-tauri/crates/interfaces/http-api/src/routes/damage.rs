//! The files that have gone bad in this device's folders.

use std::path::Path;

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use kinfolio_api_types::Problem;
use kinfolio_api_types::damage::{DamageDismissed, DamagedFolders, GoodFilesWanted};
use kinfolio_api_types::export::ExportJob;
use kinfolio_library::{Library, damage};

use super::imports::absolute;
use crate::extract;

/// Lists the folders with damaged files
///
/// These files were photos when Kinfolio imported them. They are not imported again, so their photos keep the good
/// originals. A file leaves the list when it is repaired or deleted.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/damaged-files",
    tag = "import",
    responses((status = 200, body = DamagedFolders))
))]
pub(crate) async fn damaged_files(
    State(library): State<Library>,
) -> Result<Json<DamagedFolders>, Problem> {
    let folders = damage::list(&library).await?.into_iter();
    Ok(Json(DamagedFolders {
        folders: folders.map(Into::into).collect(),
    }))
}

/// Writes the good originals of a folder's damaged files to another folder
///
/// This begins an export. The files get the folders and names that they had. Only for the app's window and `api.sock`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/damaged-files/get-back",
    tag = "import",
    responses((status = 202, description = "Begun", body = ExportJob), (status = 404, response = Problem))
))]
pub(crate) async fn get_good_files_back(
    State(library): State<Library>,
    extract::Json(wanted): extract::Json<GoodFilesWanted>,
) -> Result<(StatusCode, Json<ExportJob>), Problem> {
    let job = damage::get_back(&library, Path::new(&wanted.folder), absolute(&wanted.to)?).await?;
    Ok((StatusCode::ACCEPTED, Json(ExportJob::from(&job))))
}

/// Ends the report about a folder
///
/// Kinfolio follows the folder again if it has stopped. The damaged files stay out of the library.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/damaged-files/dismiss",
    tag = "import",
    responses((status = 200, body = DamagedFolders), (status = 404, response = Problem))
))]
pub(crate) async fn dismiss_damage(
    State(library): State<Library>,
    extract::Json(answer): extract::Json<DamageDismissed>,
) -> Result<Json<DamagedFolders>, Problem> {
    damage::dismiss(&library, Path::new(&answer.folder)).await?;
    damaged_files(State(library)).await
}

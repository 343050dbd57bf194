//! Which files of a folder a client uploads, and with which sidecars.

use axum::extract::State;
use kinfolio_library::{Library, upload};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::extract::Json;
use crate::problem::Problem;

/// The files that a client has.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct UploadPaths {
    /// Their paths, with `/` between folders. They are only compared, never opened.
    paths: Vec<String>,
}

/// The files to upload.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct UploadPlan {
    /// In the order of the paths.
    uploads: Vec<PlannedUpload>,
}

/// A file and its sidecars, as positions in `paths` from 0.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct PlannedUpload {
    /// The file.
    file: usize,
    /// Its XMP sidecar.
    xmp: Option<usize>,
    /// The file that has the name of Takeout's JSON about it.
    json: Option<usize>,
    /// The file that has the name of Takeout's JSON about its album.
    album: Option<usize>,
}

/// Plans the upload of a folder
///
/// Applies the rules of imports to the names of the files: leaves out trashes and caches of other programs, and finds
/// the sidecars of each file for `beside` of `POST /api/v1/files`. Changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/upload-plan",
    tag = "import",
    responses((status = 200, body = UploadPlan))
)]
pub(crate) async fn plan_uploads(
    State(library): State<Library>,
    Json(body): Json<UploadPaths>,
) -> Result<axum::Json<UploadPlan>, Problem> {
    let planned = upload::plan(library.ingest(), body.paths)
        .await?
        .into_iter();
    let uploads = planned.map(|one| PlannedUpload {
        file: one.file,
        xmp: one.xmp,
        json: one.json,
        album: one.album,
    });
    Ok(axum::Json(UploadPlan {
        uploads: uploads.collect(),
    }))
}

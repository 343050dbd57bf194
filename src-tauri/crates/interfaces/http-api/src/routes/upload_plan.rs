//! Which files of a folder a client uploads, and with which sidecars, and what its receipt says about them.

use std::pin::pin;

use axum::body::Body;
use axum::extract::State;
use axum::http::HeaderMap;
use futures_util::TryStreamExt;
use kinfolio_api_types::Problem;
use kinfolio_api_types::said::SaidBody;
use kinfolio_common::limits::JSON_BYTES_MAX;
use kinfolio_library::catalog::FileHash;
use kinfolio_library::upload::dropped::{DroppedDetails, DroppedLists};
use kinfolio_library::{Library, import, upload};
use serde::{Deserialize, Serialize};

use super::files::form::{self, FormFiles};
use crate::extract::Json;

/// The files that a client has.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub(crate) struct UploadPaths {
    /// Their paths, with `/` between folders. They are only compared, never opened.
    paths: Vec<String>,
}

/// The files to upload.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct UploadPlan {
    /// In the order of the paths.
    uploads: Vec<PlannedUpload>,
    /// Only if the folder has an export or a library of another program: the positions of its text files. Send these to
    /// `POST /api/v1/upload-details` before any upload. Otherwise photos that were hidden there are shown.
    #[serde(skip_serializing_if = "Option::is_none")]
    lists: Option<Vec<usize>>,
    /// Only if the folder has an encrypted backup of Kinfolio: the positions of its files. None of them is uploaded.
    #[serde(skip_serializing_if = "Option::is_none")]
    encrypted_backup: Option<Vec<usize>>,
}

/// A file and its sidecars, as positions in `paths` from 0.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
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
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/upload-plan",
    tag = "import",
    responses((status = 200, body = UploadPlan))
))]
pub(crate) async fn plan_uploads(
    State(library): State<Library>,
    Json(body): Json<UploadPaths>,
) -> Result<axum::Json<UploadPlan>, Problem> {
    let plan = upload::plan(library.ingest(), body.paths).await?;
    let uploads = plan.uploads.into_iter().map(|one| PlannedUpload {
        file: one.file,
        xmp: one.xmp,
        json: one.json,
        album: one.album,
    });
    Ok(axum::Json(UploadPlan {
        uploads: uploads.collect(),
        lists: plan.lists,
        encrypted_backup: Some(plan.of_backups).filter(|files| !files.is_empty()),
    }))
}

/// What an export says about the files of a folder.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct UploadDetails {
    /// Only the files that it knows, in the order of the paths.
    files: Vec<FileDetails>,
}

/// What an export says about one file.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct FileDetails {
    /// Its position in the paths, from 0.
    file: usize,
    /// A text to send as a further sidecar. `null` if the file is left out.
    sidecar: Option<String>,
    /// What to tell people about the file, or why it is left out.
    warning: Option<String>,
    /// The same for translation.
    warning_said: Vec<SaidBody>,
}

impl From<DroppedDetails> for FileDetails {
    fn from(details: DroppedDetails) -> Self {
        Self {
            file: details.file,
            sidecar: details.sidecar,
            warning: details.advice.as_ref().map(ToString::to_string),
            warning_said: details.advice.iter().map(Into::into).collect(),
        }
    }
}

/// Reads the text files of an export for the upload of its folder
///
/// The first file of the form is the body that `POST /api/v1/upload-plan` got. The others are the `lists` of that plan,
/// each with its position as its name. Changes nothing.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/upload-details",
    tag = "import",
    request_body(content = form::UploadForm, content_type = "multipart/form-data"),
    responses((status = 200, body = UploadDetails))
))]
pub(crate) async fn upload_details(
    State(library): State<Library>,
    headers: HeaderMap,
    body: Body,
) -> Result<axum::Json<UploadDetails>, Problem> {
    let boundary = form::boundary(&headers).ok_or_else(not_understood)?;
    let mut form = FormFiles::new(&library, body, boundary)?.without_count_limit();
    let paths = first_paths(&mut form).await?;
    let ingest = library.ingest();
    let mut lists = DroppedLists::new(ingest).await?;
    // Each list comes once, which also bounds their number.
    for _ in 0..paths.len() {
        let Some((name, bytes)) = form.next(0).await? else {
            break;
        };
        let position = name.parse().map_err(|_| not_understood())?;
        lists.receive(ingest, position, bytes).await?;
    }
    let files = lists.details(ingest, paths).await?.into_iter();
    Ok(axum::Json(UploadDetails {
        files: files.map(Into::into).collect(),
    }))
}

async fn first_paths(form: &mut FormFiles) -> Result<Vec<String>, Problem> {
    let (_, bytes) = form.next(0).await?.ok_or_else(not_understood)?;
    let mut bytes = pin!(bytes);
    let mut json = Vec::new();
    while let Some(piece) = bytes.try_next().await.map_err(|_| not_understood())? {
        json.extend(piece);
        if json.len() > JSON_BYTES_MAX {
            return Err(not_understood());
        }
    }
    let body: UploadPaths = serde_json::from_slice(&json).map_err(|_| not_understood())?;
    Ok(body.paths)
}

fn not_understood() -> Problem {
    let detail = "the form is not understood: send the body of the plan as its first file, and then each list with its \
        position as its name";
    Problem::bad_request("bad_body", detail)
}

/// The files that a client has uploaded.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub(crate) struct UploadedIds {
    /// The ids of those that were new.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    ids: Vec<FileHash>,
}

/// How many uploaded files are no new photos, as in the receipt of an import.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct UploadCounts {
    /// Changed files of photos that the library had.
    versions: u64,
    /// Files that belong to another photo, such as the video of a Live Photo.
    parts: u64,
    /// Files that are neither photos nor videos.
    other_files: u64,
}

/// Counts the uploaded files that are no new photos
///
/// Ask after the last upload, because a video becomes a part of its Live Photo only once both are there. Changes
/// nothing.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/upload-counts",
    tag = "import",
    responses((status = 200, body = UploadCounts))
))]
pub(crate) async fn upload_counts(
    State(library): State<Library>,
    Json(body): Json<UploadedIds>,
) -> Result<axum::Json<UploadCounts>, Problem> {
    let (versions, parts, other_files) = import::count_no_photos(library.core(), body.ids).await?;
    Ok(axum::Json(UploadCounts {
        versions,
        parts,
        other_files,
    }))
}

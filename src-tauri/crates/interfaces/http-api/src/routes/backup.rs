//! Choosing a place for the backup. These routes show this device's folders and send requests to other servers, so
//! they need the token itself, as changing the backup does.

use std::path::PathBuf;

use axum::extract::{FromRef, State};
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::backup::{BackupFolder, BackupLocation, BackupTested};
use kinfolio_http_access::Caller;
use kinfolio_library::backup::setup;
use kinfolio_library::{Code, Library, LibraryError};
use serde::Deserialize;

use crate::App;
use crate::extract::{self, Query};

/// The library's folder, which may be empty yet, and its folders in place.
#[derive(Clone)]
pub struct Root(pub setup::OwnFolders);

impl FromRef<App> for Root {
    fn from_ref(app: &App) -> Self {
        Self(setup::OwnFolders::of(app.library.core()))
    }
}

/// Lists the disks that are connected to this device
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/backup/disks",
    tag = "household",
    responses((status = 200, body = Vec<BackupFolder>))
))]
pub(crate) async fn backup_disks(
    State(Root(own)): State<Root>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<Vec<BackupFolder>>, Problem> {
    caller.expect_token()?;
    let disks = setup::disks(&own).await;
    Ok(Json(disks.into_iter().map(Into::into).collect()))
}

#[derive(Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct FolderQuery {
    /// An absolute path on this device.
    #[cfg_attr(feature = "openapi", param(value_type = String))]
    path: PathBuf,
}

/// Describes a folder of this device, or the nearest one above it that exists
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/backup/folder",
    tag = "household",
    params(FolderQuery),
    responses((status = 200, body = BackupFolder))
))]
pub(crate) async fn backup_folder(
    State(Root(own)): State<Root>,
    Extension(caller): Extension<Caller>,
    Query(FolderQuery { path }): Query<FolderQuery>,
) -> Result<Json<BackupFolder>, Problem> {
    caller.expect_token()?;
    if path.has_root()
        && let Some(folder) = setup::folder(&own, &path).await
    {
        return Ok(Json(folder.into()));
    }
    let detail = "this folder cannot be opened: give its whole path, and connect its disk";
    Err(Problem::bad_request("bucket_missing", detail))
}

#[derive(Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct TestQuery {
    /// Test only what a restore needs.
    #[serde(default)]
    read_only: bool,
}

/// Tests a place for the backup
///
/// Writes a few small files there and deletes them. Saves nothing. If the place cannot be used, the status is 409.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/backup/test",
    tag = "household",
    params(TestQuery),
    responses((status = 200, body = BackupTested))
))]
pub(crate) async fn test_backup(
    State(Root(own)): State<Root>,
    Extension(caller): Extension<Caller>,
    Query(query): Query<TestQuery>,
    extract::Json(body): extract::Json<BackupLocation>,
) -> Result<Json<BackupTested>, Problem> {
    caller.expect_token()?;
    let credentials = body.credentials.map(Into::into);
    let tested = setup::test(&own.root, &body.bucket, credentials, !query.read_only).await;
    Ok(Json(tested.map_err(unusable)?.into()))
}

/// Prepares this device for a backup
///
/// Creates the folder if it is called `Kinfolio Backup`, and tests the place. Credentials that work are saved on this
/// device only, and take effect at once. `PATCH /api/v1/household` makes the place the household's backup.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/backup/prepare",
    tag = "household",
    responses((status = 200, body = BackupTested))
))]
pub(crate) async fn prepare_backup(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<BackupLocation>,
) -> Result<Json<BackupTested>, Problem> {
    caller.expect_token()?;
    let tested = setup::prepare(
        library.backup(),
        &body.bucket,
        body.credentials.map(Into::into),
    )
    .await;
    Ok(Json(tested.map_err(unusable)?.into()))
}

/// A place that fails the test is no failure of this server.
pub(super) fn unusable(error: LibraryError) -> Problem {
    match error.code() {
        Code::Unreachable(code) => Problem::new(StatusCode::CONFLICT, code, error.to_string()),
        _ => error.into(),
    }
}

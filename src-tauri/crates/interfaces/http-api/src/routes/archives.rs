//! Imports of ZIP files that a client uploads.

use axum::body::Body;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::import::ImportJob;
use kinfolio_http_access::Caller;
use kinfolio_library::Library;
use kinfolio_library::import::UploadedArchives;

use super::files::form::{self, FormFiles};

/// Imports the photos in ZIP files
///
/// Send all parts of an export in one form. Nothing is stored yet when this responds: follow the import until it is
/// done. It does not continue after a restart.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/archives",
    tag = "import",
    request_body(content = form::UploadForm, content_type = "multipart/form-data"),
    responses((status = 202, description = "Begun", body = ImportJob))
))]
pub(crate) async fn import_archives(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    headers: HeaderMap,
    body: Body,
) -> Result<(StatusCode, Json<ImportJob>), Problem> {
    let boundary = form::boundary(&headers).ok_or_else(|| {
        let detail =
            "the body is not a form: send one, for example with `curl -F file=@photos.zip`";
        Problem::bad_request("bad_body", detail)
    })?;
    let origin = super::files::origin(&library, &caller)?;
    let mut form = FormFiles::new(&library, body, boundary)?;
    let ingest = library.ingest();
    let mut archives = UploadedArchives::new(ingest);
    while let Some((name, bytes)) = form.next(0).await? {
        archives.receive(ingest, &name, bytes).await?;
    }
    Ok((
        StatusCode::ACCEPTED,
        Json(ImportJob::new(&archives.start(ingest, origin)?)),
    ))
}

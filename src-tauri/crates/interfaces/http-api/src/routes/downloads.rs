//! Copies as responses: one photo, or many as a ZIP.

use std::collections::VecDeque;

use axum::body::Body;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use kinfolio_api_types::export::{DownloadBody, FormatBody, NewDownload};
use kinfolio_api_types::{Problem, bodies};
use kinfolio_http_access::Caller;
use kinfolio_library::access::Grant;
use kinfolio_library::catalog::{FileHash, PhotoFile};
use kinfolio_library::edit::{Selection, near_misses};
use kinfolio_library::export::exported_file::{self, Content, ExportedFile};
use kinfolio_library::export::{self, DownloadPermit, ExportError, ExportId, Purpose};
use kinfolio_library::{Library, LibraryError, browse, query};
use parking_lot::Mutex;

use super::edits::selected;
use super::photos::{disposition, whole_file};
use super::videos::{file_response, unreadable};
use crate::App;
use crate::extract::{self, Query, Segment};

/// A further download makes the oldest address unknown. A ZIP that has begun goes on.
const PREPARED_MAX: usize = 32;
const NAME_CHARS_MAX: usize = 100;
const ZIP: &str = "application/zip";

/// The selections behind the addresses of downloads. A browser can save only what it gets by a short address.
#[derive(Default)]
pub(crate) struct Downloads(Mutex<VecDeque<Prepared>>);

#[derive(Clone)]
struct Prepared {
    id: ExportId,
    grant: Option<Grant>,
    photos: Selection,
    purpose: Purpose,
    name: String,
}

struct SignedIn(Caller, Library);

impl DownloadPermit for SignedIn {
    fn is_valid(&self) -> bool {
        self.0.is_valid(&self.1)
    }
}

/// Returns a photo as an export would write it
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/export",
    tag = "export",
    params(("id" = String, Path, description = "SHA-256 of the original, hex"), FormatBody),
    responses((status = 200, body = Vec<u8>, content_type = "*/*"), (status = 409, response = Problem))
))]
pub(crate) async fn exported(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
    Query(format): Query<FormatBody>,
) -> Result<Response, Problem> {
    let photo = browse::photo(library.core(), id).await?.value.what;
    let mut response =
        copy_response(&library, photo, format.try_into()?, &HeaderMap::new()).await?;
    // The same address gives something else after an edit.
    response.headers_mut().remove(header::CACHE_CONTROL);
    Ok(response)
}

/// Prepares the download of many photos as one ZIP
///
/// Returns its address, which works only with the same credentials and on this device. Fetch it right away.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/downloads",
    tag = "export",
    responses((status = 201, body = DownloadBody), (status = 404, response = Problem))
))]
pub(crate) async fn prepare_download(
    State(app): State<App>,
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<NewDownload>,
) -> Result<(StatusCode, Json<DownloadBody>), Problem> {
    let id = ExportId(kinfolio_environment::random());
    let purpose = body.files.try_into()?;
    let photos = selected(body.ids, body.query, body.except, body.group)?;
    export::check(library.exporter(), &photos).await?;
    let hidden = export::count_hidden(library.exporter(), photos.clone(), purpose).await?;
    let searcher = library.searcher();
    let mut did_you_mean = Vec::new();
    if let Selection::Query { query: text, .. } = &photos
        && query::count(searcher, text).await? == 0
    {
        did_you_mean = bodies(near_misses::of(searcher, text).await?);
    }
    let name = body
        .name
        .as_deref()
        .unwrap_or("Photos")
        .chars()
        .take(NAME_CHARS_MAX)
        .collect();
    let mut all = app.downloads.0.lock();
    all.truncate(PREPARED_MAX - 1);
    all.push_front(Prepared {
        id,
        grant: caller.grant(),
        photos,
        purpose,
        name,
    });
    let url = format!("/api/v1/downloads/{id}");
    Ok((
        StatusCode::CREATED,
        Json(DownloadBody {
            url,
            hidden: hidden.included,
            did_you_mean,
        }),
    ))
}

/// Returns a prepared ZIP
///
/// It is made while it is sent. If any photos are missing, its last file lists them.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/downloads/{id}",
    tag = "export",
    params(("id" = String, Path, description = "The download's id")),
    responses((status = 200, body = Vec<u8>, content_type = "application/zip"))
))]
pub(crate) async fn download(
    State(app): State<App>,
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Segment(id): Segment<ExportId>,
) -> Result<Response, Problem> {
    let found = app
        .downloads
        .0
        .lock()
        .iter()
        .find(|one| one.id == id && one.grant == caller.grant())
        .cloned();
    let Prepared {
        photos,
        purpose,
        name,
        ..
    } = found.ok_or_else(|| LibraryError::from(ExportError::Unknown { id }))?;
    export::check(library.exporter(), &photos).await?;
    let zip = export::zip(
        library.exporter(),
        photos,
        purpose,
        SignedIn(caller, library.clone()),
    );
    Ok(zip_response(&name, Body::from_stream(zip)))
}

pub(super) fn zip_response(name: &str, zip: Body) -> Response {
    let headers = [
        (header::CONTENT_TYPE, ZIP),
        (header::CACHE_CONTROL, "no-store"),
    ];
    (
        headers,
        [(
            header::CONTENT_DISPOSITION,
            disposition(ZIP, &format!("{name}.zip")),
        )],
        zip,
    )
        .into_response()
}

pub(super) async fn copy_response(
    library: &Library,
    photo: PhotoFile,
    purpose: Purpose,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let ExportedFile { photo, content, .. } =
        exported_file::make_named(library.exporter(), photo, purpose).await?;
    let response = match content {
        Content::Original => return whole_file(library, &photo, headers).await,
        Content::Drawn(drawn) => drawn.bytes.into_response(),
        Content::Video(path) => {
            let file = tokio::fs::File::open(&path)
                .await
                .map_err(|error| unreadable(&error))?;
            file_response(file, photo.size, headers).await?
        }
    };
    let named = disposition(&photo.metadata.mime, &photo.name);
    Ok((
        [
            (header::CONTENT_TYPE, photo.metadata.mime),
            (header::CONTENT_DISPOSITION, named),
        ],
        response,
    )
        .into_response())
}

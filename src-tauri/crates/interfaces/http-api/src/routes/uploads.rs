//! Resumable uploads: tus 1.0 with the extensions `creation`, `termination` and `expiration`.

use axum::body::{Body, HttpBody};
use axum::extract::State;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use base64::prelude::{BASE64_STANDARD, Engine};
use futures_util::TryStreamExt;
use jiff::Timestamp;
use jiff::fmt::rfc2822::DateTimePrinter;
use jiff::tz::TimeZone;
use kinfolio_api_types::Problem;
use kinfolio_http_access::Caller;
use kinfolio_library::Library;
use kinfolio_library::Origin;
use kinfolio_library::upload::resumable::{self, Progress, UploadId};
use kinfolio_library::upload::{self, Upload};
use serde::Serialize;

use crate::extract::Segment;

/// The path of these routes. All their responses name the protocol's version.
pub const PATH: &str = "/api/v1/uploads";
/// The header that names it.
pub const RESUMABLE: HeaderName = HeaderName::from_static("tus-resumable");
/// The version of tus.
pub const VERSION: &str = "1.0.0";
const VERSIONS: HeaderName = HeaderName::from_static("tus-version");
const OFFSET: &str = "upload-offset";
const LENGTH: &str = "upload-length";
const METADATA: &str = "upload-metadata";
/// Longer metadata is used, but not returned.
const METADATA_BYTES_MAX: usize = 16 << 10;
const PIECE_TYPE: &str = "application/offset+octet-stream";

/// How far an upload is.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct UploadProgress {
    /// The size of the file in bytes.
    length: u64,
    /// How many bytes are stored.
    offset: u64,
    /// The id of the photo, once the upload is complete.
    photo: Option<String>,
}

/// Says what the server supports of tus
#[cfg_attr(feature = "openapi", utoipa::path(
    options,
    path = "/api/v1/uploads",
    tag = "import",
    responses((status = 204, description = "See `Tus-Version`, `Tus-Extension` and `Tus-Max-Size`"))
))]
pub(crate) async fn upload_options(State(library): State<Library>) -> Response {
    let max = library
        .core()
        .settings()
        .limits
        .upload_bytes_max
        .to_string();
    let headers = [
        ("tus-extension", "creation,termination,expiration"),
        ("tus-max-size", &max),
    ];
    (StatusCode::NO_CONTENT, [(VERSIONS, VERSION)], headers).into_response()
}

/// Begins a resumable upload
///
/// Follows tus 1.0. An upload is deleted a day after its last change.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/uploads",
    tag = "import",
    params(
        ("Tus-Resumable" = String, Header, description = "`1.0.0`"),
        ("Upload-Length" = u64, Header, description = "The size of the file in bytes"),
        (
            "Upload-Metadata" = Option<String>,
            Header,
            description = "`filename` (or `name`), `modified`, `zone` and `import` as for `POST /files`, in base64"
        ),
    ),
    responses(
        (status = 201, description = "`Location` names the upload"),
        (status = 412, response = Problem),
        (status = 413, response = Problem),
    )
))]
pub(crate) async fn create_upload(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    if let Some(refusal) = other_version(&headers) {
        return Ok(refusal);
    }
    let note = headers.get(METADATA).and_then(|pairs| pairs.to_str().ok());
    let note = note
        .filter(|pairs| pairs.len() <= METADATA_BYTES_MAX)
        .map(str::to_owned);
    let id = resumable::create(
        library.ingest(),
        about(super::files::origin(&library, &caller)?, &headers)?,
        number(&headers, LENGTH)?,
        note,
    )
    .await?;
    Ok((
        StatusCode::CREATED,
        [(header::LOCATION, format!("{PATH}/{id}"))],
        expires(),
    )
        .into_response())
}

/// Returns how far an upload is
///
/// `HEAD` returns the same in `Upload-Offset` and `Upload-Length`. A request that still sends bytes is stopped.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/uploads/{id}",
    tag = "import",
    params(("id" = String, Path, description = "The upload's id")),
    responses((status = 200, body = UploadProgress), (status = 507, response = Problem))
))]
pub(crate) async fn upload_progress(
    State(library): State<Library>,
    Segment(id): Segment<UploadId>,
) -> Result<Response, Problem> {
    let progress = resumable::progress(library.ingest(), id).await?;
    let headers = progress_headers(&progress);
    let Progress {
        length,
        offset,
        photo,
        ..
    } = progress;
    Ok((
        headers,
        Json(UploadProgress {
            length,
            offset,
            photo,
        }),
    )
        .into_response())
}

/// Adds bytes to an upload
///
/// With the last byte, the file is stored as by `POST /files`, and `Kinfolio-Photo` has the photo's id.
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/uploads/{id}",
    tag = "import",
    params(
        ("id" = String, Path, description = "The upload's id"),
        ("Tus-Resumable" = String, Header, description = "`1.0.0`"),
        ("Upload-Offset" = u64, Header, description = "Where the bytes belong in the file"),
    ),
    request_body(content = Vec<u8>, content_type = "application/offset+octet-stream"),
    responses(
        (status = 204, description = "The bytes up to `Upload-Offset` are safe"),
        (status = 412, response = Problem),
    )
))]
pub(crate) async fn continue_upload(
    State(library): State<Library>,
    Segment(id): Segment<UploadId>,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    if let Some(refusal) = other_version(&headers) {
        return Ok(refusal);
    }
    if headers
        .get(header::CONTENT_TYPE)
        .is_none_or(|kind| kind != PIECE_TYPE)
    {
        let detail =
            format!("a part of an upload has another type: send `Content-Type: {PIECE_TYPE}`");
        return Err(Problem::new(
            StatusCode::UNSUPPORTED_MEDIA_TYPE,
            "bad_header",
            detail,
        ));
    }
    upload::check_length(library.ingest(), body.size_hint().lower())?;
    let bytes = body.into_data_stream().map_err(std::io::Error::other);
    let progress =
        resumable::append(library.ingest(), id, number(&headers, OFFSET)?, bytes).await?;
    Ok((
        StatusCode::NO_CONTENT,
        progress_headers(&progress),
        expires(),
    )
        .into_response())
}

/// Cancels an upload
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/uploads/{id}",
    tag = "import",
    params(("id" = String, Path, description = "The upload's id")),
    responses((status = 204, description = "Its bytes are deleted"))
))]
pub(crate) async fn cancel_upload(
    State(library): State<Library>,
    Segment(id): Segment<UploadId>,
) -> Result<StatusCode, Problem> {
    resumable::cancel(library.ingest(), id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Does what `X-HTTP-Method-Override` says
///
/// For clients that cannot send `PATCH` or `DELETE`. The other headers and the body are as for these.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/uploads/{id}",
    tag = "import",
    params(
        ("id" = String, Path, description = "The upload's id"),
        ("X-HTTP-Method-Override" = String, Header, description = "`PATCH` or `DELETE`"),
    ),
    responses(
        (status = 204, description = "As for that method"),
        (status = 412, response = Problem),
        (status = 413, response = Problem),
        (status = 415, response = Problem),
    )
))]
pub(crate) async fn override_upload(
    library: State<Library>,
    id: Segment<UploadId>,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    match headers
        .get("x-http-method-override")
        .map(HeaderValue::as_bytes)
    {
        Some(b"PATCH") => continue_upload(library, id, headers, body).await,
        Some(b"DELETE") => Ok(cancel_upload(library, id).await?.into_response()),
        _ => {
            let detail = "an upload is continued with PATCH: send that, or name it in X-HTTP-Method-Override";
            Err(Problem::bad_request("bad_header", detail))
        }
    }
}

fn progress_headers(progress: &Progress) -> HeaderMap {
    let mut headers = HeaderMap::new();
    headers.insert(OFFSET, progress.offset.into());
    headers.insert(LENGTH, progress.length.into());
    if let Some(Ok(photo)) = progress.photo.as_deref().map(HeaderValue::from_str) {
        headers.insert("kinfolio-photo", photo);
    }
    if let Some(Ok(pairs)) = progress.note.as_deref().map(HeaderValue::from_str) {
        headers.insert(METADATA, pairs);
    }
    headers
}

fn expires() -> [(&'static str, String); 1] {
    let end = kinfolio_environment::now()
        .saturating_add(resumable::RETENTION)
        .unwrap_or(Timestamp::MAX);
    [(
        "upload-expires",
        DateTimePrinter::new()
            .timestamp_to_rfc9110_string(&end)
            .unwrap_or_default(),
    )]
}

fn other_version(headers: &HeaderMap) -> Option<Response> {
    headers
        .get(RESUMABLE)
        .is_none_or(|version| version != VERSION)
        .then(|| {
            let detail =
                format!("resumable uploads follow tus {VERSION}: send `Tus-Resumable: {VERSION}`");
            let problem = Problem::new(StatusCode::PRECONDITION_FAILED, "bad_header", detail);
            ([(VERSIONS, VERSION)], problem).into_response()
        })
}

fn number(headers: &HeaderMap, name: &str) -> Result<u64, Problem> {
    let number = headers
        .get(name)
        .and_then(|value| value.to_str().ok()?.parse().ok());
    number.ok_or_else(|| {
        let detail =
            format!("the header {name} is missing or not valid: send a number of bytes in it");
        Problem::bad_request("bad_header", detail)
    })
}

/// Keys that mean nothing here are ignored, because clients add their own.
fn about(origin: Origin, headers: &HeaderMap) -> Result<Upload, Problem> {
    let pairs = headers.get(METADATA).map(HeaderValue::as_bytes);
    let mut about = Upload::new(origin, "upload");
    for pair in String::from_utf8_lossy(pairs.unwrap_or_default()).split(',') {
        let (key, value) = pair.trim().split_once(' ').unwrap_or_default();
        let mut read = || {
            let text = || String::from_utf8(BASE64_STANDARD.decode(value).ok()?).ok();
            match key {
                "filename" | "name" => about.name = text()?,
                "modified" => about.modified = Some(text()?.parse::<Timestamp>().ok()?.into()),
                "zone" => about.zone = Some(TimeZone::get(&text()?).ok()?),
                "import" => about.import = Some(text()?.parse().ok()?),
                _ => {}
            }
            Some(())
        };
        read().ok_or_else(|| {
            let detail = format!("{key} in Upload-Metadata is not valid: see /docs for its form, and encode it in base64");
            Problem::bad_request( "bad_header", detail)
        })?;
    }
    Ok(about)
}

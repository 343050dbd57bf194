//! Streamed uploads of any kind of file.

pub(super) mod form;

use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody};
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::{Extension, Json};
use bytes::BytesMut;
use futures_util::{Stream, StreamExt, TryStreamExt, stream};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use kinfolio_api_types::Problem;
use kinfolio_api_types::State as CommitState;
use kinfolio_api_types::said::SaidBody;
use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_http_access::Caller;
use kinfolio_library::catalog::ImportId;
use kinfolio_library::messages::united;
use kinfolio_library::phones::{PhoneError, uploads};
use kinfolio_library::upload::{self, Upload};
use kinfolio_library::{Library, Origin};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};

use crate::extract::Query;

/// Limits for reading the rest of a refused upload.
const READ_ON_BYTES_MAX: usize = 16 << 20;
const READ_ON_TIME_MAX: Duration = Duration::from_secs(5);

/// The file's name and other details.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct UploadParams {
    /// The file's name. It is stored only as text and never used as a path. Folders before it are shown. Needed unless
    /// the body is a form.
    #[cfg_attr(feature = "openapi", param(example = "2019/IMG_0001.JPG"))]
    name: Option<String>,
    /// When the file was last modified. Used as the capture time if the file has no better one.
    #[cfg_attr(feature = "openapi", param(value_type = Option<String>, format = DateTime))]
    #[serde(default, deserialize_with = "moment")]
    modified: Option<Timestamp>,
    /// The sender's time zone, for example `Europe/Berlin`, for dates in UTC if nothing tells where the file was taken.
    /// The device that receives it uses its own by default.
    #[cfg_attr(feature = "openapi", param(value_type = Option<String>))]
    #[serde(default, deserialize_with = "zone")]
    zone: Option<TimeZone>,
    /// Comma-separated lengths in bytes of the file's sidecars (XMP, or JSON of Google Takeout about it or its
    /// album), which precede the file in the body. 16 MiB together at most.
    beside: Option<String>,
    /// Sixteen random hex digits, the same for all files that are uploaded together, so that they are undone
    /// together.
    #[cfg_attr(feature = "openapi", param(value_type = Option<String>))]
    import: Option<ImportId>,
    /// It has no effect, because an upload never changes what a link shows.
    #[serde(default)]
    #[expect(dead_code, reason = "unknown parameters are refused")]
    hold: bool,
}

/// Whether the file is new.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum UploadStatus {
    /// New.
    Added,
    /// Already in the library.
    Duplicate,
}

/// Result of an upload.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct Uploaded {
    /// SHA-256 of the bytes, hex.
    id: String,
    /// Whether the file is new.
    status: UploadStatus,
    /// Whether its photo is already in the library and stays in the trash.
    trashed: bool,
    /// Whether its photo was known but its original was missing on every device of the household.
    returned: bool,
    /// Whether the stored original was damaged and is now repaired.
    #[serde(default)]
    mended: bool,
    /// Whether the upload supplied details that the photo lacked or that were only estimated.
    #[serde(default)]
    completed: bool,
    /// Details in the upload that differ from the photo's. The photo keeps its own.
    #[serde(default)]
    differing: Option<String>,
    /// The same as separate messages, for translation.
    #[serde(default)]
    differing_said: Vec<SaidBody>,
    /// Parts that could not be read, although the file was stored.
    warning: Option<String>,
    /// The same as separate messages, for translation.
    warning_said: Vec<SaidBody>,
    /// Whether the record is in the chain.
    state: CommitState,
    /// The chain height that includes it.
    height: u64,
    /// If the body is a form with several files: the results of those after the first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "openapi", schema(no_recursion))]
    others: Vec<Uploaded>,
}

impl From<upload::Uploaded> for Uploaded {
    fn from(done: upload::Uploaded) -> Self {
        Self {
            id: done.id.to_string(),
            status: if done.new {
                UploadStatus::Added
            } else {
                UploadStatus::Duplicate
            },
            trashed: done.trashed,
            returned: done.returned,
            mended: done.repaired,
            completed: done.completed,
            differing: united(&done.differing),
            differing_said: done.differing.iter().map(Into::into).collect(),
            warning: united(&done.warnings),
            warning_said: done.warnings.iter().map(Into::into).collect(),
            state: done.settled.into(),
            height: done.height,
            others: Vec::new(),
        }
    }
}

/// Stores a file
///
/// The body is the file, or a form with files. Responds once the bytes are durable and
/// the record is committed or durably pending.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/files",
    tag = "import",
    params(UploadParams),
    request_body(content((Vec<u8> = "application/octet-stream"), (form::UploadForm = "multipart/form-data"))),
    responses(
        (status = 201, description = "Stored", body = Uploaded),
        (status = 200, description = "The file is already in the library", body = Uploaded),
    )
))]
pub(crate) async fn upload(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Query(params): Query<UploadParams>,
    headers: HeaderMap,
    body: Body,
) -> Result<(StatusCode, Json<Uploaded>), Problem> {
    let boundary = form::boundary(&headers);
    if params.name.is_none() && boundary.is_none() {
        let detail = "the file has no name: give one in the parameter `name`";
        return Err(Problem::bad_request("bad_parameter", detail));
    }
    let lengths = lengths(params.beside.as_deref().unwrap_or_default())?;
    let about = Upload {
        modified: params.modified.map(Into::into),
        zone: params.zone,
        import: params.import,
        ..Upload::new(origin(&library, &caller)?, &params.name.unwrap_or_default())
    };
    let stored = match boundary {
        Some(boundary) => form::store(&library, about, body, boundary).await?,
        None => vec![store(&library, about, &lengths, body).await?],
    };
    let status = if stored.iter().any(|done| done.new) {
        StatusCode::CREATED
    } else {
        StatusCode::OK
    };
    let mut results = stored.into_iter().map(Uploaded::from);
    let first = results.next().ok_or_else(|| {
        let detail = "the form has no file: add one, for example with `curl -F file=@photo.jpg`";
        Problem::bad_request("bad_body", detail)
    })?;
    let others = results.collect();
    Ok((status, Json(Uploaded { others, ..first })))
}

/// The origin of a caller's files.
pub(super) fn origin(library: &Library, caller: &Caller) -> Result<Origin, PhoneError> {
    let grant = caller.grant().ok_or(PhoneError::Scope)?;
    let library = crate::hidden::unless_locked(library.clone(), caller);
    Ok(uploads::origin_of(library.core(), grant))
}

/// Stores a body that has sidecars of these lengths, and then the file.
async fn store(
    library: &Library,
    about: Upload,
    lengths: &[usize],
    body: Body,
) -> Result<upload::Uploaded, Problem> {
    let of_sidecars = lengths.iter().sum::<usize>() as u64;
    let announced = body.size_hint().lower().saturating_sub(of_sidecars);
    upload::check_length(library.ingest(), announced)?;
    let mut body = body.into_data_stream().map_err(std::io::Error::other);
    let (beside, begun) = beside(&mut body, lengths).await?;
    let mut bytes = stream::iter(begun.map(Ok)).chain(body);
    let stored = upload::store(library.ingest(), Upload { beside, ..about }, &mut bytes).await;
    if stored.is_err() {
        read_on(bytes).await;
    }
    Ok(stored?)
}

fn moment<'de, D: Deserializer<'de>>(value: D) -> Result<Option<Timestamp>, D::Error> {
    let text = String::deserialize(value)?;
    text.parse().map(Some).map_err(D::Error::custom)
}

fn zone<'de, D: Deserializer<'de>>(value: D) -> Result<Option<TimeZone>, D::Error> {
    let name = String::deserialize(value)?;
    TimeZone::get(&name).map(Some).map_err(D::Error::custom)
}

/// Parses the lengths of the sidecars before the file.
fn lengths(text: &str) -> Result<Vec<usize>, Problem> {
    let parts = text.split(',').filter(|part| !part.is_empty());
    let lengths: Result<Vec<usize>, _> = parts.map(str::parse).collect();
    let together = |lengths: &Vec<usize>| {
        let sum = lengths
            .iter()
            .try_fold(0_usize, |sum, length| sum.checked_add(*length));
        sum.is_some_and(|sum| sum <= SIDECAR_BYTES_MAX)
    };
    lengths.ok().filter(together).ok_or_else(|| {
        let detail = format!(
            "beside is {text:?}; it must be a comma-separated list of lengths in bytes, {} MiB together at most",
            SIDECAR_BYTES_MAX >> 20
        );
        Problem::bad_request( "bad_parameter", detail)
    })
}

/// Reads sidecars of these lengths from the start of a body. Also returns the part of the file that was read with
/// them.
async fn beside(
    body: &mut (impl Stream<Item = std::io::Result<Bytes>> + Unpin),
    lengths: &[usize],
) -> Result<(Vec<Bytes>, Option<Bytes>), Problem> {
    let wanted: usize = lengths.iter().sum();
    let mut begun = BytesMut::new();
    while begun.len() < wanted {
        let Some(Ok(piece)) = body.next().await else {
            let detail =
                "the body ended within the sidecars that `beside` announces: send it again";
            return Err(Problem::bad_request("bad_body", detail));
        };
        begun.extend_from_slice(&piece);
    }
    let mut begun = begun.freeze();
    let beside = lengths.iter().map(|length| begun.split_to(*length));
    let beside = beside.collect();
    Ok((beside, Some(begun).filter(|rest| !rest.is_empty())))
}

/// Reads the rest of a refused upload if it is short. Many clients read no response before they have sent everything,
/// and would only see the connection break.
async fn read_on(mut bytes: impl Stream<Item = std::io::Result<Bytes>> + Unpin) {
    let rest = async {
        let mut left = READ_ON_BYTES_MAX;
        while let Some(Ok(piece)) = bytes.next().await {
            left = left.saturating_sub(piece.len());
            if left == 0 {
                return;
            }
        }
    };
    // After the time limit, the connection is closed.
    let _ = tokio::time::timeout(READ_ON_TIME_MAX, rest).await;
}

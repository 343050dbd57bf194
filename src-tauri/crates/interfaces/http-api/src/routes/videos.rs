//! Videos in a form that every browser plays.

use std::io::{self, SeekFrom};

use axum::Json;
use axum::body::Body;
use axum::extract::State;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use kinfolio_api_types::Problem;
use kinfolio_http_server::media::DURATION;
use kinfolio_library::Library;
use kinfolio_library::catalog::FileHash;
use kinfolio_library::videos::{self, Playable, Sound};
use serde::{Deserialize, Serialize};
use tokio::fs::File;
use tokio::io::{AsyncReadExt, AsyncSeekExt};
use tokio_util::io::ReaderStream;

use crate::extract::Segment;
use crate::range::{self, Asked, asked, unsatisfiable};

/// Bytes that are read from a file at once.
const PIECE_BYTES: usize = 256 << 10;

const MP4: &str = "video/mp4";

/// Whether a video can be played in a browser.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum VideoState {
    /// It is finished: players can jump in it.
    Ready,
    /// It is being converted. It plays from its beginning.
    Converting,
}

/// The state of a converted video.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct Prepared {
    /// Whether it is finished.
    state: VideoState,
    /// While it is being converted: the share that is done, from 0 to 1. Absent if the video's length is unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    progress: Option<f64>,
}

/// Whether browsers play the sound of a video's original.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub(crate) enum SoundKind {
    /// It has no sound, or none that can be converted.
    None,
    /// Most browsers play it, such as AAC.
    Common,
    /// Most browsers need the converted video, such as for Dolby, ADPCM or AMR.
    Rare,
}

/// The sound of a video.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct VideoSound {
    /// Whether browsers play it.
    sound: SoundKind,
}

/// Tells whether browsers play the sound of a video
///
/// A browser that knows only the picture's codec plays the original in silence, and reports no error. If the sound is
/// `rare`, play `/photos/{id}/video` instead.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/sound",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the original, hex")),
    responses((status = 200, body = VideoSound), (status = 409, response = Problem))
))]
pub(crate) async fn sound(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
) -> Result<Json<VideoSound>, Problem> {
    let sound = match videos::sound(library.videos(), id).await? {
        None => SoundKind::None,
        Some(Sound::Common) => SoundKind::Common,
        Some(Sound::Rare) => SoundKind::Rare,
    };
    Ok(Json(VideoSound { sound }))
}

/// Converts a video for browsers
///
/// For videos whose original a browser does not play, such as HEVC, AVI or WMV. Responds as soon as the beginning can
/// be played. Repeat the request to learn whether the rest is finished.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/photos/{id}/video",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the original, hex")),
    responses((status = 200, body = Prepared))
))]
pub(crate) async fn prepare(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
) -> Result<Json<Prepared>, Problem> {
    let (state, progress) = match videos::playable(library.videos(), id).await? {
        Playable::Ready { .. } => (VideoState::Ready, None),
        Playable::Converting(conversion) => (
            VideoState::Converting,
            videos::progress(library.videos(), id, &conversion).await?,
        ),
    };
    Ok(Json(Prepared { state, progress }))
}

/// Returns a video that every browser plays
///
/// An MP4 file with H.264 and AAC, 1080p at most. It is converted when it is requested for the first time. Until it is
/// finished, it is streamed from its beginning. Then range requests are supported.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/video",
    tag = "photos",
    params(
        ("id" = String, Path, description = "SHA-256 of the original, hex"),
        ("Range" = Option<String>, Header, description = "One range of bytes"),
    ),
    responses(
        (status = 200, description = "All of it", body = Vec<u8>, content_type = "video/mp4"),
        (status = 206, description = "The range asked for", body = Vec<u8>, content_type = "video/mp4"),
    )
))]
pub(crate) async fn video(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    converted(&library, id, &headers).await
}

/// A converted video for visitors, TVs and apps, which cannot ask how far a conversion is. Safari first asks for two
/// bytes, and refuses the video unless exactly those come. So that request waits until ranges can be answered.
///
/// # Errors
/// It is no video, no device in reach has it, or it cannot be converted.
pub async fn converted_for_guests(
    library: &Library,
    id: FileHash,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    if headers
        .get(header::RANGE)
        .is_some_and(|range| range == "bytes=0-1")
        && let Playable::Converting(conversion) = videos::playable(library.videos(), id).await?
    {
        conversion.ended().await;
    }
    converted(library, id, headers).await
}

async fn converted(
    library: &Library,
    id: FileHash,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let (file, size, duration) = match videos::playable(library.videos(), id).await? {
        Playable::Ready {
            file,
            size,
            duration,
        } => (file, size, duration),
        Playable::Converting(conversion) => {
            let pieces = conversion.stream().map_err(|error| unreadable(&error))?;
            let headers = [(header::CONTENT_TYPE, MP4), (header::ACCEPT_RANGES, "none")];
            return Ok((headers, Body::from_stream(pieces)).into_response());
        }
    };
    let response = file_response(File::from_std(file), size, headers).await?;
    let duration = duration.map(|duration| [(DURATION, duration.as_secs_f64().to_string())]);
    Ok(if response.status().is_success() {
        ([(header::CONTENT_TYPE, MP4)], duration, response).into_response()
    } else {
        response
    })
}

pub(super) fn unreadable(error: &io::Error) -> Problem {
    Problem::internal(format!(
        "the converted video cannot be read ({error}): try again"
    ))
}

/// A converted video, or the range of it that is asked for.
pub(super) async fn file_response(
    mut file: File,
    size: u64,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let range = headers.get(header::RANGE);
    let range = match asked(range.and_then(|range| range.to_str().ok()), size) {
        Asked::Whole => None,
        Asked::Part(range) => Some(range),
        Asked::Unsatisfiable => return Ok(unsatisfiable(size)),
    };
    let part = range.clone().unwrap_or(0..size);
    let start = file.seek(SeekFrom::Start(part.start)).await;
    start.map_err(|error| unreadable(&error))?;
    let pieces = ReaderStream::with_capacity(file.take(part.end - part.start), PIECE_BYTES);
    Ok(range::response(
        range.as_ref(),
        size,
        Body::from_stream(pieces),
    ))
}

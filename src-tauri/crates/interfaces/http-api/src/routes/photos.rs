//! One photo: its record, original, history, and changes.

use std::ops::Range;

use axum::body::Body;
use axum::extract::State;
use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::change::ChangeBody;
use kinfolio_api_types::history::{History, HistoryItem, Names};
use kinfolio_api_types::record::{PhotoEdited, PhotoRecord};
use kinfolio_api_types::whole_photos::GroupParams;
use kinfolio_environment::PerProcess;
use kinfolio_http_access::Caller;
use kinfolio_http_server::media::DURATION;
use kinfolio_library::catalog::{FileHash, HistoryEvent, PhotoChange, PhotoFile};
use kinfolio_library::edit::{self, Selection};
use kinfolio_library::{Library, LibraryError, browse};
use kinfolio_library::{export, phones, whole_photos};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::conditions::{expect_match, not_modified, record_tag};
use super::sharing::ShareParams;
use crate::extract::{self, Query, Segment};
use crate::range::{self, Asked, asked, unsatisfiable};

/// How long browsers keep a picture.
pub(super) const FOR_GOOD: &str = "private, max-age=31536000, immutable";
pub(super) const ASK_AGAIN: &str = "private, no-cache";

/// Returns a photo's record
///
/// Its `ETag` is for `If-Match` of a change. Only an admin gets the name and the details of a purged photo.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the original, hex")),
    responses((status = 200, body = PhotoRecord))
))]
pub(crate) async fn record(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Segment(id): Segment<FileHash>,
) -> Result<Response, Problem> {
    let record = current(&library, &caller, id).await?;
    Ok(([(header::ETAG, record_tag(&record))], Json(record)).into_response())
}

/// Whether a caller must not learn more about a photo than that it was purged.
async fn is_withheld(library: &Library, caller: &Caller, id: FileHash) -> Result<bool, Problem> {
    Ok(!caller.is_admin() && browse::photo(library.core(), id).await?.value.what.purged)
}

async fn current(library: &Library, caller: &Caller, id: FileHash) -> Result<PhotoRecord, Problem> {
    let mut at = browse::photo(library.core(), id).await?;
    let is_withheld = at.value.what.purged && !caller.is_admin();
    if is_withheld {
        at.value.what = at.value.what.without_details();
    }
    let replicas = browse::replicas(library, id).await?;
    let in_place_on = browse::left_in_place(library, id).await?;
    let whole_photo = whole_photos::of_file(library.core(), id).await?;
    let sha1 = kinfolio_library::phones::uploads::sha1(library.core(), id)
        .await?
        .map(hex::encode);
    let recognised =
        kinfolio_library::recognition::people::in_photo(library.recognizer(), &at.value.what)
            .await?;
    let record = PhotoRecord::new(&at, &replicas, &whole_photo);
    if is_withheld {
        let files = Vec::new();
        return Ok(PhotoRecord {
            sha1,
            files,
            ..record
        });
    }
    Ok(PhotoRecord {
        sha1,
        in_place_on: in_place_on.iter().map(ToString::to_string).collect(),
        ..record.with_recognised(recognised)
    })
}

/// Changes a photo
///
/// `If-Match` is compared with the record as this device shows it. Changes on other devices that it does not know yet
/// become conflicts, as without it.
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/photos/{id}",
    tag = "photos",
    params(
        ("id" = String, Path, description = "SHA-256 of the original, hex"),
        GroupParams,
        ShareParams,
        ("If-Match" = Option<String>, Header, description = "The `ETag` that the record must still have"),
    ),
    responses((status = 200, body = PhotoEdited), (status = 412, response = Problem))
))]
pub(crate) async fn change(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Segment(id): Segment<FileHash>,
    Query(params): Query<GroupParams>,
    headers: HeaderMap,
    Query(share): Query<ShareParams>,
    extract::Json(body): extract::Json<ChangeBody>,
) -> Result<Response, Problem> {
    /// Of two changes with the same `If-Match`, only one may pass.
    static CONDITIONAL: PerProcess<tokio::sync::Mutex<()>> =
        PerProcess::new(|| tokio::sync::Mutex::new(()));
    let mut _turn = None;
    if headers.contains_key(header::IF_MATCH) {
        _turn = Some(CONDITIONAL.lock().await);
        expect_match(&headers, &current(&library, &caller, id).await?)?;
    }
    let selection = if params.group {
        Selection::WholePhotos(vec![id])
    } else {
        Selection::Ids(vec![id])
    };
    let change = PhotoChange::try_from(body)?;
    let done = edit::apply(&library, selection, change, share.into()).await?;
    // The change may have hidden it.
    let photo = current(&library.with_hidden(), &caller, id).await?;
    let tag = [(header::ETAG, record_tag(&photo))];
    let edited = PhotoEdited {
        state: done.settled.into(),
        height: done.height,
        photo,
    };
    Ok((tag, Json(edited)).into_response())
}

/// Lists every edit of a photo
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/history",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the original, hex")),
    responses((status = 200, body = History))
))]
pub(crate) async fn history(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Segment(id): Segment<FileHash>,
) -> Result<Json<History>, Problem> {
    let mut at = browse::history(library.core(), id).await?;
    if is_withheld(&library, &caller, id).await? {
        let has_no_details =
            |what: &HistoryEvent| matches!(what, HistoryEvent::Added | HistoryEvent::Purged);
        at.value.what.retain(|entry| has_no_details(&entry.what));
    }
    let names = Names::new(at.value.devices);
    let mut entries = Vec::new();
    for entry in &at.value.what {
        let phone = phones::name_in_history(library.phones(), &id, entry);
        entries.push(HistoryItem::new(entry, entries.last(), &names, phone));
    }
    Ok(Json(History {
        height: at.height,
        entries,
    }))
}

/// Returns what people recorded about a photo, as XMP
///
/// For programs that read a sidecar beside the original. It contains tags, albums, people, caption, rating, place,
/// time and fields, and everything else that was in the sidecar with which the photo was imported.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/sidecar",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the original, hex")),
    responses(
        (status = 200, body = String, content_type = "application/rdf+xml"),
    )
))]
pub(crate) async fn sidecar(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Segment(id): Segment<FileHash>,
) -> Result<Response, Problem> {
    if is_withheld(&library, &caller, id).await? {
        return Err(LibraryError::Purged { id }.into());
    }
    let sidecar = export::xmp(library.exporter(), id).await?;
    let kind = [(header::CONTENT_TYPE, "application/rdf+xml")];
    Ok((kind, sidecar).into_response())
}

/// Returns a photo's original
///
/// The bytes are identical to the imported file. If that is lost, another version of it is sent, whose id is in the
/// `ETag`. Range requests are supported.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/original",
    tag = "photos",
    params(
        ("id" = String, Path, description = "SHA-256 of the original, hex"),
        ("Range" = Option<String>, Header, description = "One range of bytes"),
    ),
    responses(
        (status = 200, description = "All of it", body = Vec<u8>, content_type = "*/*"),
        (status = 206, description = "The range asked for", body = Vec<u8>, content_type = "*/*"),
        (status = 304, description = "You have it"),
    )
))]
pub(crate) async fn original(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let available = browse::available_version(library.core(), id).await?;
    let photo = browse::photo(library.core(), available).await?.value.what;
    let mut response = whole_file(&library, &photo, &headers).await?;
    if available != id {
        // The version that was asked for may come back.
        let ask_again = HeaderValue::from_static(ASK_AGAIN);
        response
            .headers_mut()
            .insert(header::CACHE_CONTROL, ask_again);
    }
    Ok(response)
}

/// The original of `photo`, or the range of it that the request's `headers` ask for.
///
/// # Errors
/// No device in reach has it, or it may contain a hidden photo.
pub async fn whole_file(
    library: &Library,
    photo: &PhotoFile,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let duration = browse::duration(library.core(), photo).await;
    let whole = FilePart {
        tag: format!("\"{}\"", photo.id),
        within: 0..photo.size,
        mime: &photo.metadata.mime,
        name: &photo.name,
    };
    let mut response = file_part(library, photo, &whole, headers).await?;
    let seconds = duration.map(|duration| duration.as_secs_f64().to_string());
    if let Some(Ok(seconds)) = seconds.as_deref().map(HeaderValue::from_str) {
        response.headers_mut().insert(DURATION, seconds);
    }
    Ok(response)
}

/// Returns the short video inside a motion photo
///
/// Only for photos that have it in their own file. The video of a Live Photo is a file with an id of its own. Range
/// requests are supported. `/photos/{id}/video` returns a version that every browser plays.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/motion",
    tag = "photos",
    params(
        ("id" = String, Path, description = "SHA-256 of the original, hex"),
        ("Range" = Option<String>, Header, description = "One range of bytes"),
    ),
    responses(
        (status = 200, description = "All of it", body = Vec<u8>, content_type = "video/mp4"),
        (status = 206, description = "The range asked for", body = Vec<u8>, content_type = "video/mp4"),
        (status = 304, description = "You have it"),
    )
))]
pub(crate) async fn motion(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let photo = browse::photo(library.core(), id).await?.value.what;
    let Some(video) = photo.metadata.motion else {
        let detail = "there is no video inside this file: `files` in its record names others that belong to it";
        return Err(Problem::not_found("no_motion", detail));
    };
    let part = FilePart {
        tag: format!("\"{id}-motion\""),
        within: video.start..video.start + video.length,
        mime: "video/mp4",
        name: &format!("{}.mp4", photo.name),
    };
    file_part(&library, &photo, &part, &headers).await
}

/// A part of an original that is sent like a file.
struct FilePart<'a> {
    tag: String,
    within: Range<u64>,
    mime: &'a str,
    name: &'a str,
}

async fn file_part(
    library: &Library,
    photo: &PhotoFile,
    part: &FilePart<'_>,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let FilePart {
        tag,
        within,
        mime,
        name,
    } = part;
    let size = within.end - within.start;
    if let Some(response) = not_modified(headers, tag, FOR_GOOD) {
        return Ok(response);
    }
    let text = |name| {
        headers
            .get(name)
            .and_then(|value: &HeaderValue| value.to_str().ok())
    };
    // A range of another version is useless, so send the whole file (RFC 9110, 13.1.5).
    let same = text(header::IF_RANGE).is_none_or(|known| known == tag);
    let asked = if same {
        asked(text(header::RANGE), size)
    } else {
        Asked::Whole
    };
    let range = match asked {
        Asked::Whole => None,
        Asked::Part(range) => Some(range),
        Asked::Unsatisfiable => return Ok(unsatisfiable(size)),
    };
    let in_file = match &range {
        Some(range) => Some(within.start + range.start..within.start + range.end),
        None if size < photo.size => Some(within.clone()),
        None => None,
    };
    let bytes = browse::original(library, photo, in_file).await?;
    let mut response = range::response(range.as_ref(), size, Body::from_stream(bytes));
    let into = response.headers_mut();
    let mut set = |name: HeaderName, value: &str| {
        if let Ok(value) = HeaderValue::from_str(value) {
            into.insert(name, value);
        }
    };
    set(header::CONTENT_TYPE, mime);
    set(header::ETAG, tag);
    set(header::CACHE_CONTROL, FOR_GOOD);
    set(header::CONTENT_DISPOSITION, &disposition(mime, name));
    // An imported file must never run as a page of this origin.
    set(
        header::CONTENT_SECURITY_POLICY,
        "default-src 'none'; sandbox",
    );
    Ok(response)
}

/// Characters of a file name that a header may not contain as they are.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

/// Types that a browser cannot execute are shown inline; others are offered as a download.
pub(super) fn disposition(mime: &str, name: &str) -> String {
    let kind = mime.split('/').next().unwrap_or_default();
    let inline = matches!(kind, "image" | "video" | "audio") && !mime.contains("svg");
    let way = if inline { "inline" } else { "attachment" };
    let plain: String = name
        .chars()
        .map(|c| {
            if c.is_ascii_graphic() && !"\"\\%;/".contains(c) || c == ' ' {
                c
            } else {
                '_'
            }
        })
        .collect();
    let encoded = utf8_percent_encode(name, RESERVED);
    format!("{way}; filename=\"{plain}\"; filename*=UTF-8''{encoded}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_cannot_break_out_of_its_header() {
        let check = |mime: &str, name: &str, expect: &str| {
            let value = disposition(mime, name);
            assert_eq!(value, expect);
            HeaderValue::from_str(&value).unwrap();
        };
        check(
            "image/jpeg",
            "a b.jpg",
            "inline; filename=\"a b.jpg\"; filename*=UTF-8''a%20b.jpg",
        );
        check(
            "text/html",
            "x\"\r\nSet-Cookie: a=b",
            "attachment; filename=\"x___Set-Cookie: a=b\"; \
             filename*=UTF-8''x%22%0D%0ASet-Cookie%3A%20a%3Db",
        );
        check(
            "image/svg+xml",
            "ä",
            "attachment; filename=\"_\"; filename*=UTF-8''%C3%A4",
        );
        check(
            "video/mp4",
            "..\\x",
            "inline; filename=\".._x\"; filename*=UTF-8''..%5Cx",
        );
    }

    #[test]
    fn the_web_ui_asks_for_previews_of_this_revision() {
        let client = include_str!("../../../../../../ui/src/backend/previews.svelte.ts");
        let revision = format!("const PREVIEW_REVISION = {};", browse::PREVIEW_REVISION);
        assert!(client.contains(&revision), "{revision}");
    }

    #[test]
    fn known_tags_are_recognised() {
        let check = |value: &'static str, expect: bool| {
            let mut headers = HeaderMap::new();
            headers.insert(header::IF_NONE_MATCH, HeaderValue::from_static(value));
            assert_eq!(
                not_modified(&headers, "\"a\"", FOR_GOOD).is_some(),
                expect,
                "{value}"
            );
        };
        check("\"a\"", true);
        check("\"b\", W/\"a\"", true);
        check("*", true);
        check("\"b\"", false);
        check("a", false);
    }
}

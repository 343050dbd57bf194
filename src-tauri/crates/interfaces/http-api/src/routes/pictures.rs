//! Pictures that are drawn of a photo, with its adjustments: previews and the whole picture.

use axum::Json;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use kinfolio_api_types::Problem;
use kinfolio_api_types::adjustments::{ChannelsBody, RotateBody, ToneBody, turns};
use kinfolio_api_types::change::EditsDone;
use kinfolio_library::browse::{self, PreviewSize};
use kinfolio_library::catalog::{Adjustments, FileHash};
use kinfolio_library::{Library, export, pictures};
use serde::Deserialize;

use super::conditions::not_modified;
use super::edits::{answer, selected};
use super::photos::{ASK_AGAIN, FOR_GOOD};
use super::sharing::ShareParams;
use crate::extract::{self, Query, Segment};

const JPEG: &str = "image/jpeg";

/// Selects the preview.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct ThumbnailParams {
    /// Longest edge in px: 256 (the default) or 1080.
    #[serde(default)]
    size: Option<u32>,
    /// The revision of the previews. Browsers keep each address for a year, so the web UI uses a new one after updates
    /// that draw previews better.
    #[serde(default)]
    revision: Option<u8>,
    /// Whether the small picture inside a HEIC file may be sent if the preview is not drawn yet. That is faster, but
    /// it can show something else. Ask again once the photo has a `thumbhash`.
    #[serde(default)]
    placeholder: bool,
    /// The value of `adjusted` in the photo's record, or `none`. By default, its current adjustments apply.
    #[serde(default)]
    adjust: Option<String>,
}

/// Selects the size and the adjustments.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct PictureParams {
    /// The pixels that a screen needs on the longest edge. The picture can have more. By default it has all.
    #[serde(default)]
    size: Option<u32>,
    /// The value of `adjusted` in the photo's record, or `none`. By default, its current adjustments apply.
    #[serde(default)]
    adjust: Option<String>,
}

fn parsed(adjust: Option<&str>) -> Result<Option<Adjustments>, Problem> {
    let parsed = adjust.map(str::parse::<Adjustments>).transpose();
    parsed.map_err(|error| Problem::bad_request("bad_parameter", error.to_string()))
}

/// The end of an `ETag`.
fn tag_of(adjustments: Adjustments) -> String {
    if adjustments.is_none() {
        String::new()
    } else {
        format!("-{adjustments}")
    }
}

/// Returns a photo's preview, upright and as it was edited
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/thumbnail",
    tag = "photos",
    params(
        ("id" = String, Path, description = "SHA-256 of the original, hex"),
        ThumbnailParams,
    ),
    responses(
        (status = 200, body = Vec<u8>, content_type = "image/jpeg"),
        (status = 304, description = "You have it"),
    )
))]
pub(crate) async fn thumbnail(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
    Query(params): Query<ThumbnailParams>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let px = params.size.unwrap_or(PreviewSize::Small.px());
    let Some(size) = PreviewSize::from_px(px) else {
        let detail = format!("the size of a preview must be 256 or 1080, not {px}");
        return Err(Problem::bad_request("bad_size", detail));
    };
    let adjustments = match parsed(params.adjust.as_deref())? {
        Some(given) => given,
        None => pictures::adjustments(library.core(), id).await?,
    };
    if params.placeholder
        && adjustments.is_none()
        && let Some(jpeg) = pictures::placeholder(&library, id).await?
    {
        return Ok(jpeg_response(
            jpeg,
            format!("\"{id}-placeholder\""),
            "no-store",
        ));
    }
    let end = tag_of(adjustments);
    // Browsers have to ask again while previews are renewed, and for adjustments that are not in the address.
    let is_final = params.revision.is_none() || browse::previews_are_current(library.core());
    let (tag, caching) = match is_final {
        true if params.adjust.is_some() || adjustments.is_none() => {
            (format!("\"{id}-{px}{end}\""), FOR_GOOD)
        }
        true => (format!("\"{id}-{px}{end}\""), ASK_AGAIN),
        false => (format!("\"{id}-{px}{end}-earlier\""), ASK_AGAIN),
    };
    if let Some(response) = not_modified(&headers, &tag, caching) {
        return Ok(response);
    }
    Ok(jpeg_response(
        pictures::preview(&library, id, size, adjustments).await?,
        tag,
        caching,
    ))
}

/// Returns a photo as JPEG at full size, upright and as it was edited
///
/// For edited photos, and for originals that a browser does not show, such as HEIC. Very large photos are reduced.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/picture",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the original, hex"), PictureParams),
    responses(
        (status = 200, body = Vec<u8>, content_type = "image/jpeg"),
        (status = 304, description = "You have it"),
    )
))]
pub(crate) async fn picture(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
    Query(params): Query<PictureParams>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let photo = browse::photo(library.core(), id).await?.value.what;
    let adjustments = parsed(params.adjust.as_deref())?.unwrap_or(photo.adjustments);
    let tag = format!(
        "\"{id}-picture-{}{}\"",
        browse::PREVIEW_REVISION,
        tag_of(adjustments)
    );
    if let Some(response) = not_modified(&headers, &tag, ASK_AGAIN) {
        return Ok(response);
    }
    Ok(jpeg_response(
        export::whole(library.exporter(), &photo, adjustments, params.size).await?,
        tag,
        ASK_AGAIN,
    ))
}

/// Suggests a tone that improves a photo
///
/// Changes nothing. To apply it, send it as `tone` in the photo's `adjustments`.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/improvement",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the original, hex")),
    responses((status = 200, body = ToneBody))
))]
pub(crate) async fn improvement(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
) -> Result<Json<ToneBody>, Problem> {
    Ok(Json(pictures::improvement(&library, id).await?.into()))
}

/// Suggests levels that restore faded colours
///
/// Changes nothing. To apply them, send them as `channels` in the photo's `adjustments`.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/restoration",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the original, hex")),
    responses((status = 200, body = ChannelsBody))
))]
pub(crate) async fn restoration(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
) -> Result<Json<ChannelsBody>, Problem> {
    Ok(Json(pictures::restoration(&library, id).await?.into()))
}

/// Rotates many photos
///
/// Their other adjustments stay. Videos and other files are not rotated. One undo reverts it.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/rotate",
    params(ShareParams),
    tag = "photos",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn rotate(
    State(library): State<Library>,
    Query(share): Query<ShareParams>,
    extract::Json(body): extract::Json<RotateBody>,
) -> Result<Json<EditsDone>, Problem> {
    let selection = selected(body.ids, body.query.clone(), body.except, body.group)?;
    let done = pictures::rotate(&library, selection, turns(body.degrees)?, share.into()).await?;
    Ok(Json(answer(&library, done, body.query).await?))
}

pub(super) fn jpeg_response(bytes: Bytes, tag: String, caching: &str) -> Response {
    let headers = [
        (header::CONTENT_TYPE, JPEG.to_owned()),
        (header::ETAG, tag),
        (header::CACHE_CONTROL, caching.to_owned()),
    ];
    (headers, bytes).into_response()
}

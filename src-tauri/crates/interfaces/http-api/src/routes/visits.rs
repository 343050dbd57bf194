//! The routes for visitors of a shared album. They take no token and no session, only the cookie of a visit, and no
//! other route takes that cookie.

use axum::body::{Body, HttpBody};
use axum::extract::State;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use futures_util::TryStreamExt;
use kinfolio_api_types::Problem;
use kinfolio_api_types::albums::PageParams;
use kinfolio_api_types::links::{NewVisit, SharedPage, VisitBody};
use kinfolio_http_access::client::Client;
use kinfolio_http_access::cookie;
use kinfolio_library::Library;
use kinfolio_library::browse::PreviewSize;
use kinfolio_library::catalog::{FileHash, PhotoFile};
use kinfolio_library::export::Purpose;
use kinfolio_library::links::{LinkError, LinkId, Visit};
use kinfolio_library::pictures;
use kinfolio_library::query::SEARCH_LIMIT_MAX;
use serde::Deserialize;
use sha2::{Digest, Sha256};

use super::conditions::not_modified;
use super::downloads::{copy_response, zip_response};
use super::photos::ASK_AGAIN;
use super::pictures::jpeg_response;
use super::search::{LIMIT_DEFAULT, bounded};
use super::session::count_attempt;
use super::videos::converted_for_guests;
use crate::App;
use crate::extract::{self, Query, Segment, Segments};

/// Opens a link
///
/// Sets a cookie for the other routes of this link. `link_password` (403) if its password is missing or wrong.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/visits",
    tag = "share",
    responses((status = 200, body = VisitBody), (status = 429, response = Problem))
))]
pub(crate) async fn begin_visit(
    State(app): State<App>,
    Extension(client): Extension<Client>,
    extract::Json(body): extract::Json<NewVisit>,
) -> Result<Response, Problem> {
    client.expect_secure()?;
    let visit = match (
        Visit::begin(&app.library, &body.secret, None).await,
        &body.password,
    ) {
        (Err(LinkError::Password), Some(given)) => {
            count_attempt(&app, &client, "passwords")?;
            let visit = Visit::begin(&app.library, &body.secret, Some(given)).await;
            app.guard.throttle().lesser_secret_checked(
                client.address,
                "password of a link",
                visit.is_ok(),
            );
            visit
        }
        (visit, _) => visit,
    };
    let visit = visit.map_err(for_visitor)?;
    let title = visit.title(&app.library).map_err(for_visitor)?;
    let cookie = cookie::write_ticket(&client, visit.link().id(), &visit.ticket());
    Ok((
        [(header::SET_COOKIE, cookie)],
        Json(VisitBody::new(visit.link(), title)),
    )
        .into_response())
}

/// Visitors are told only what is about their link or their file.
fn for_visitor(error: LinkError) -> Problem {
    match error {
        LinkError::Library(_) | LinkError::Access(_) => neutral(&error.into()),
        error => error.into(),
    }
}

/// Keeps only the status. The reasons name photos, devices and folders of the household.
fn neutral(problem: &Problem) -> Problem {
    tracing::debug!(problem.code, problem.detail, "a visitor's request failed");
    let status = StatusCode::from_u16(problem.status).unwrap_or(StatusCode::SERVICE_UNAVAILABLE);
    let detail =
        "this is not possible right now: try again later, or tell the person who shared the album";
    Problem::new(status, "unavailable", detail)
}

fn resume(
    library: &Library,
    client: &Client,
    link: LinkId,
    headers: &HeaderMap,
) -> Result<Visit, Problem> {
    client.expect_secure()?;
    let visit = Visit::resume(
        library,
        cookie::read_ticket(headers).ok_or(LinkError::Unknown)?,
    )
    .map_err(for_visitor)?;
    Ok(Some(visit)
        .filter(|visit| visit.link().id() == link)
        .ok_or(LinkError::Unknown)?)
}

/// Lists the photos of a shared album
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/visits/{link}/photos",
    tag = "share",
    params(("link" = String, Path, description = "The link's id"), PageParams),
    responses((status = 200, body = SharedPage), (status = 403, response = Problem))
))]
pub(crate) async fn shared_photos(
    State(library): State<Library>,
    Extension(client): Extension<Client>,
    Segment(link): Segment<LinkId>,
    Query(params): Query<PageParams>,
    headers: HeaderMap,
) -> Result<Json<SharedPage>, Problem> {
    let visit = resume(&library, &client, link, &headers)?;
    let limit = bounded(params.limit, LIMIT_DEFAULT, SEARCH_LIMIT_MAX)?;
    let page = visit.page(&library, params.from as usize, limit).await;
    let (photos, next) = page.map_err(for_visitor)?;
    Ok(Json(SharedPage {
        photos: photos.into_iter().map(Into::into).collect(),
        next: next.map(|next| next.to_string()),
    }))
}

/// A version of a shared photo.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub(crate) enum Version {
    /// The preview of 256 px.
    Small,
    /// The preview of 1080 px.
    Large,
    /// A picture for a whole screen, or a video that every browser plays.
    Screen,
    /// The original if the link allows that, it is not edited and nothing was removed from it. Otherwise a full copy.
    Download,
}

/// Selects the version.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct VersionParams {
    /// Which one.
    #[cfg_attr(feature = "openapi", param(inline))]
    version: Version,
}

/// Returns a photo or video of a shared album
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/visits/{link}/photos/{id}",
    tag = "share",
    params(
        ("link" = String, Path, description = "The link's id"),
        ("id" = String, Path, description = "The photo's id"),
        VersionParams,
        ("Range" = Option<String>, Header, description = "One range of bytes"),
    ),
    responses(
        (status = 200, description = "All of it", body = Vec<u8>, content_type = "*/*"),
        (status = 206, description = "The range asked for", body = Vec<u8>, content_type = "*/*"),
        (status = 304, description = "You have it"),
        (status = 403, response = Problem),
        (status = 409, response = Problem),
    )
))]
pub(crate) async fn shared_photo(
    State(library): State<Library>,
    Extension(client): Extension<Client>,
    Segments((link, id)): Segments<(LinkId, FileHash)>,
    Query(VersionParams { version }): Query<VersionParams>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let visit = resume(&library, &client, link, &headers)?;
    let shown = visit.photo(&library, id).await.map_err(for_visitor)?;
    let purpose = match version {
        Version::Download => visit
            .purpose(&library, shown.clone())
            .await
            .map_err(|error| for_visitor(error.into()))?,
        _ => Purpose::LinkDownload,
    };
    for_other_people(&library, shown.photo, version, purpose, &headers).await
}

/// A version of a photo for somebody who is not of the household.
pub(super) async fn for_other_people(
    library: &Library,
    photo: PhotoFile,
    version: Version,
    download: Purpose,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let response = version_of(library, photo, version, download, headers).await;
    let mut response = response.map_err(|problem| neutral(&problem))?;
    // Browsers ask each time, so that a revoked link shows nothing.
    response
        .headers_mut()
        .insert(header::CACHE_CONTROL, HeaderValue::from_static(ASK_AGAIN));
    Ok(response)
}

async fn version_of(
    library: &Library,
    photo: PhotoFile,
    version: Version,
    download: Purpose,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    // A copy contains the caption, so a browser must not keep it after that was removed.
    let words = Sha256::digest(format!("{} {}", photo.taken_at, photo.caption));
    let tag = format!(
        "\"{}-{version:?}-{}-{}\"",
        photo.id,
        photo.adjustments,
        hex::encode(&words[..8])
    );
    if let Some(response) = not_modified(headers, &tag, ASK_AGAIN) {
        return Ok(response);
    }
    let size = match version {
        Version::Small => PreviewSize::Small,
        Version::Large => PreviewSize::Large,
        Version::Download => return copy_response(library, photo, download, headers).await,
        Version::Screen if !photo.is_picture() => {
            return converted_for_guests(library, photo.id, headers).await;
        }
        Version::Screen => {
            let purpose = Purpose::link_screen(photo.shown_size());
            let copy = copy_response(library, photo, purpose, headers).await?;
            return Ok(([(header::ETAG, tag)], copy).into_response());
        }
    };
    let bytes = pictures::preview(library, photo.id, size, photo.adjustments).await?;
    Ok(jpeg_response(bytes, tag, ASK_AGAIN))
}

/// Returns all photos and videos of a shared album as one ZIP
///
/// It has the same files as the single downloads. If any are missing, its last file lists them.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/visits/{link}/download",
    tag = "share",
    params(("link" = String, Path, description = "The link's id")),
    responses((status = 200, body = Vec<u8>, content_type = "application/zip"), (status = 403, response = Problem))
))]
pub(crate) async fn shared_download(
    State(library): State<Library>,
    Extension(client): Extension<Client>,
    Segment(link): Segment<LinkId>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let visit = resume(&library, &client, link, &headers)?;
    let album = visit.title(&library).map_err(for_visitor)?;
    let zip = visit.zip(&library).await.map_err(for_visitor)?;
    Ok(zip_response(&album, Body::from_stream(zip)))
}

/// Names a guest's file.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct GuestParams {
    /// The file's name.
    name: String,
}

/// Adds a guest's photo or video to a shared album
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/visits/{link}/files",
    tag = "share",
    params(("link" = String, Path, description = "The link's id"), GuestParams),
    request_body(content = Vec<u8>, content_type = "application/octet-stream"),
    responses((status = 204, description = "The household has it"), (status = 409, response = Problem))
))]
pub(crate) async fn guest_upload(
    State(library): State<Library>,
    Extension(client): Extension<Client>,
    Segment(link): Segment<LinkId>,
    Query(params): Query<GuestParams>,
    headers: HeaderMap,
    body: Body,
) -> Result<StatusCode, Problem> {
    let visit = resume(&library, &client, link, &headers)?;
    let size = body.size_hint().exact();
    let bytes = body.into_data_stream().map_err(std::io::Error::other);
    let added = visit.add(&library, &params.name, size, bytes).await;
    added.map(|()| StatusCode::NO_CONTENT).map_err(for_visitor)
}

//! Links to albums, for the household. `visits` has the routes for their visitors.

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::labels::Defined;
use kinfolio_api_types::links::{LinkCreated, Links, NewLinkBody, PhotoSharing};
use kinfolio_http_access::Caller;
use kinfolio_library::catalog::{FileHash, Span};
use kinfolio_library::links::{self, LinkId, NewLink};
use kinfolio_library::{Library, cloud_links, household};

use super::cloud_links::overview;
use super::session::grant;
use crate::extract::{self, Segment};

/// Lists the links to albums, and those in the cloud
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/links",
    tag = "share",
    responses((status = 200, body = Links))
))]
pub(crate) async fn list_links(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<Links>, Problem> {
    Ok(Json(Links {
        public_address: household::settings(library.core()).public_address,
        links: links::list(&library)?.iter().map(Into::into).collect(),
        cloud: overview(&library, &caller).await?,
    }))
}

/// Creates a link to an album
///
/// It publishes the album as it is, and ends with the caller's token. Every device of the household accepts it. Its
/// address begins with the household's `public_address`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/links",
    tag = "share",
    responses((status = 201, body = LinkCreated))
))]
pub(crate) async fn create_link(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<NewLinkBody>,
) -> Result<(StatusCode, Json<LinkCreated>), Problem> {
    let lifetime = body.expires.parse::<Span>();
    let new = NewLink {
        album: body.album,
        lifetime: lifetime
            .map_err(|error| Problem::bad_request("bad_setting", error.to_string()))?,
        password: body.password,
        uploads: body.uploads,
        originals: body.originals,
    };
    let (url, listed, state) = links::create(&library, new, grant(&caller)?).await?;
    Ok((
        StatusCode::CREATED,
        Json(LinkCreated {
            url,
            link: (&listed).into(),
            state: state.into(),
        }),
    ))
}

/// Lists the albums whose links show a photo
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/sharing",
    tag = "share",
    params(("id" = String, Path, description = "The photo's id")),
    responses((status = 200, body = PhotoSharing))
))]
pub(crate) async fn photo_sharing(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
) -> Result<Json<PhotoSharing>, Problem> {
    let albums = links::albums_showing(&library, id).await?;
    Ok(Json(PhotoSharing { albums }))
}

/// Revokes a link
///
/// A link in the cloud works until its files are deleted. If that is not possible at once, it stays in the list.
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/links/{id}",
    tag = "share",
    params(("id" = String, Path, description = "The link's id")),
    responses((status = 200, body = Defined))
))]
pub(crate) async fn revoke_link(
    State(library): State<Library>,
    Segment(id): Segment<LinkId>,
) -> Result<Json<Defined>, Problem> {
    let state = match cloud_links::revoke(&library, id).await? {
        Some(state) => state,
        None => links::revoke(&library, id).await?,
    };
    Ok(Json(state.into()))
}

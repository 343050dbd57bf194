//! Links to albums, for the household. `visits` has the routes for their visitors.

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use kinfolio_api_types::Problem;
use kinfolio_api_types::labels::Defined;
use kinfolio_api_types::links::{LinkCreated, Links, NewLinkBody};
use kinfolio_library::catalog::Span;
use kinfolio_library::links::{self, LinkId, NewLink};
use kinfolio_library::{Library, household};

use crate::extract::{self, Segment};

/// Lists the links to albums
#[cfg_attr(test, utoipa::path(
    get,
    path = "/api/v1/links",
    tag = "share",
    responses((status = 200, body = Links))
))]
pub(crate) async fn list_links(State(library): State<Library>) -> Result<Json<Links>, Problem> {
    Ok(Json(Links {
        public_address: household::settings(library.core()).public_address,
        links: links::list(&library)?.iter().map(Into::into).collect(),
    }))
}

/// Creates a link to an album
///
/// Every device of the household accepts it. Its address begins with the household's `public_address`.
#[cfg_attr(test, utoipa::path(
    post,
    path = "/api/v1/links",
    tag = "share",
    responses((status = 201, body = LinkCreated))
))]
pub(crate) async fn create_link(
    State(library): State<Library>,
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
    let (url, listed, state) = links::create(&library, new).await?;
    Ok((
        StatusCode::CREATED,
        Json(LinkCreated {
            url,
            link: (&listed).into(),
            state: state.into(),
        }),
    ))
}

/// Revokes a link
#[cfg_attr(test, utoipa::path(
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
    Ok(Json(links::revoke(&library, id).await?.into()))
}

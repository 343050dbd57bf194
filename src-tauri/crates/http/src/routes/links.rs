//! Links to albums, for the household. `visits` has the routes for their visitors.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use kinfolio_library::catalog::Span;
use kinfolio_library::household;
use kinfolio_library::links::{self, LinkId, NewLink};

use crate::App;
use crate::dto::labels::Defined;
use crate::dto::links::{LinkCreated, Links, NewLinkBody};
use crate::extract::{self, Segment};
use crate::problem::Problem;

/// Lists the links to albums
#[utoipa::path(get, path = "/api/v1/links", tag = "share", responses((status = 200, body = Links)))]
pub(crate) async fn list_links(State(app): State<Arc<App>>) -> Result<Json<Links>, Problem> {
    Ok(Json(Links {
        public_address: household::settings(&app.library).public_address,
        links: links::list(&app.library)?.iter().map(Into::into).collect(),
    }))
}

/// Creates a link to an album
///
/// Every device of the household accepts it. Its address begins with the household's `public_address`.
#[utoipa::path(
    post,
    path = "/api/v1/links",
    tag = "share",
    responses((status = 201, body = LinkCreated))
)]
pub(crate) async fn create_link(
    State(app): State<Arc<App>>,
    extract::Json(body): extract::Json<NewLinkBody>,
) -> Result<(StatusCode, Json<LinkCreated>), Problem> {
    let lifetime = body.expires.parse::<Span>();
    let new = NewLink {
        album: body.album,
        lifetime: lifetime.map_err(|error| {
            Problem::new(StatusCode::BAD_REQUEST, "bad_setting", error.to_string())
        })?,
        password: body.password,
        uploads: body.uploads,
        originals: body.originals,
    };
    let (url, listed, state) = links::create(&app.library, new).await?;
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
#[utoipa::path(
    delete,
    path = "/api/v1/links/{id}",
    tag = "share",
    params(("id" = String, Path, description = "The link's id")),
    responses((status = 200, body = Defined))
)]
pub(crate) async fn revoke_link(
    State(app): State<Arc<App>>,
    Segment(id): Segment<LinkId>,
) -> Result<Json<Defined>, Problem> {
    Ok(Json(Defined {
        state: links::revoke(&app.library, id).await?.into(),
    }))
}

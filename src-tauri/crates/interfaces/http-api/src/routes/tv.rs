//! Playing photos on a TV. The routes below `/tv` take only the cookie of a TV, also without TLS, and no other route
//! takes that cookie. Those below `/tv-shows` are for the household.

use std::sync::Arc;

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use kinfolio_api_types::tv::{NewTvShow, TvShow, TvShows, TvStatus};
use kinfolio_api_types::{Problem, bodies};
use kinfolio_http_access::client::Client;
use kinfolio_http_access::{Caller, cookie};
use kinfolio_library::catalog::FileHash;
use kinfolio_library::export::Purpose;
use kinfolio_library::tv::{self, ShowId, Status, TvError};
use kinfolio_library::{Library, LibraryError, phones};

use super::cloud_links::chosen;
use super::session::count_attempt;
use super::visits::{Version, for_other_people};
use crate::App;
use crate::extract::{self, Segment};

const TITLE_CHARS_MAX: usize = 200;

fn status_of(library: &Library, headers: &HeaderMap) -> Result<Status, Problem> {
    Ok(tv::status(
        library,
        cookie::read_tv(headers).unwrap_or_default(),
    )?)
}

async fn described(library: &Library, status: Status) -> Result<Json<TvStatus>, Problem> {
    Ok(Json(match status {
        Status::Waiting(code) => TvStatus {
            code: Some(code),
            show: None,
            photos: Vec::new(),
        },
        Status::Playing(show) => TvStatus {
            code: None,
            show: Some((&show).into()),
            photos: bodies(show.photos(library).await?),
        },
    }))
}

/// Gives a TV a code to show
///
/// Sets a cookie for the other routes of a TV. The code can be entered for five minutes, at this device.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/tv",
    tag = "share",
    responses((status = 200, body = TvStatus))
))]
pub(crate) async fn tv_code(
    State(library): State<Library>,
    Extension(client): Extension<Client>,
) -> Result<Response, Problem> {
    let (ticket, status) = tv::wait(&library, client.address)?;
    let cookie = [(header::SET_COOKIE, cookie::write_tv(&client, &ticket))];
    Ok((cookie, described(&library, status).await?).into_response())
}

/// Tells a TV what it plays
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/tv",
    tag = "share",
    responses((status = 200, body = TvStatus), (status = 404, response = Problem))
))]
pub(crate) async fn tv_status(
    State(library): State<Library>,
    headers: HeaderMap,
) -> Result<Json<TvStatus>, Problem> {
    described(&library, status_of(&library, &headers)?).await
}

/// Returns a photo or video that a TV plays
///
/// It is the picture for a whole screen or the video that the visitor of a link gets.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/tv/photos/{id}",
    tag = "share",
    params(
        ("id" = String, Path, description = "The photo's id"),
        ("Range" = Option<String>, Header, description = "One range of bytes"),
    ),
    responses(
        (status = 200, description = "All of it", body = Vec<u8>, content_type = "*/*"),
        (status = 206, description = "The range asked for", body = Vec<u8>, content_type = "*/*"),
        (status = 304, description = "You have it"),
        (status = 409, response = Problem),
    )
))]
pub(crate) async fn tv_photo(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let Status::Playing(show) = status_of(&library, &headers)? else {
        return Err(LibraryError::from(TvError::NotShown).into());
    };
    let photo = show.photo(&library, id).await?.photo;
    for_other_people(
        &library,
        photo,
        Version::Screen,
        Purpose::LinkDownload,
        &headers,
    )
    .await
}

/// Lists what the TVs at this device play
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/tv-shows",
    tag = "share",
    responses((status = 200, body = TvShows))
))]
pub(crate) async fn tv_shows(State(library): State<Library>) -> Json<TvShows> {
    let addresses = phones::own_addresses(library.phones()).into_iter();
    Json(TvShows {
        addresses: addresses
            .map(|address| format!("http://{address}/tv"))
            .collect(),
        shows: tv::shows(&library).iter().map(Into::into).collect(),
    })
}

/// Plays an album or some photos on the TV that shows a code
///
/// The TV can see these photos for six hours, or until the caller's credentials end. Wrong codes count as wrong
/// passwords do.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/tv-shows",
    tag = "share",
    responses((status = 201, body = TvShow), (status = 404, response = Problem), (status = 429, response = Problem))
))]
pub(crate) async fn play_on_tv(
    State(app): State<App>,
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Extension(client): Extension<Client>,
    extract::Json(body): extract::Json<NewTvShow>,
) -> Result<(StatusCode, Json<TvShow>), Problem> {
    let chosen = chosen(body.album, body.ids, body.query, body.except)?;
    let title = body
        .title
        .map(|title| title.chars().take(TITLE_CHARS_MAX).collect());
    count_attempt(&app, &client, "codes")?;
    let permit = Arc::new(move |library: &Library| caller.is_valid(library));
    let show = tv::play(&library, &body.code, chosen, title, permit).await;
    let is_wrong =
        matches!(&show, Err(error) if matches!(error.of_feature(), Some(TvError::CodeUnknown)));
    app.guard
        .throttle()
        .lesser_secret_checked(client.address, "code of a TV", !is_wrong);
    Ok((StatusCode::CREATED, Json((&show?).into())))
}

/// Ends what a TV plays
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/tv-shows/{id}",
    tag = "share",
    params(("id" = String, Path, description = "The show's id")),
    responses((status = 204, description = "It has ended"))
))]
pub(crate) async fn stop_tv(
    State(library): State<Library>,
    Segment(id): Segment<ShowId>,
) -> StatusCode {
    tv::stop(&library, id);
    StatusCode::NO_CONTENT
}

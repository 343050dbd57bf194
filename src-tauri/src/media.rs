//! Routes of the shell with which the page opens a loopback address for a video, and closes it again.

use std::collections::VecDeque;
use std::sync::Arc;

use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::routing::{delete, post};
use axum::{Json, Router};
use kinfolio_api_types::Problem;
use kinfolio_http_server::media::MediaAddress;
use kinfolio_library::catalog::FileHash;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use crate::home::LibraryHost;

/// Addresses that are open at the same time. A slideshow needs two. If there are more, the oldest one closes.
const OPEN_MAX: usize = 4;

/// The open addresses.
pub struct PlayingVideos {
    home: Arc<LibraryHost>,
    open: Mutex<Open>,
}

#[derive(Default)]
struct Open {
    addresses: VecDeque<(u64, MediaAddress)>,
    last: u64,
}

impl PlayingVideos {
    /// No address is open yet.
    pub fn new(home: Arc<LibraryHost>) -> Self {
        Self {
            home,
            open: Mutex::default(),
        }
    }

    /// Closes all addresses. A page that is loaded again does not know those of the page before.
    pub fn close_all(&self) {
        self.open.lock().addresses.clear();
    }
}

/// The routes that open and close addresses.
pub fn router(playing: Arc<PlayingVideos>) -> Router {
    Router::new()
        .route("/shell/videos", post(open))
        .route("/shell/videos/{id}", delete(close))
        .with_state(playing)
}

/// The video to play.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MediaRequest {
    photo: String,
    /// Whether to play the version for browsers instead of the original.
    #[serde(default)]
    converted: bool,
    /// Whether the video is a part of the original, which is a photo.
    #[serde(default)]
    motion: bool,
    /// The key to the hidden photos, if their page is open.
    #[serde(default)]
    hidden: Option<String>,
}

/// Where it plays.
#[derive(Serialize)]
struct Opened {
    id: u64,
    url: String,
}

async fn open(
    State(playing): State<Arc<PlayingVideos>>,
    Json(request): Json<MediaRequest>,
) -> Result<(StatusCode, Json<Opened>), Problem> {
    let photo: FileHash = request.photo.parse().map_err(|_| {
        let detail = "this is not the id of a photo: search for it again";
        Problem::new(StatusCode::NOT_FOUND, "photo_unknown", detail)
    })?;
    let Some(router) = playing.home.router().await else {
        let detail = "the library is not open: open it, then play the video again";
        let status = StatusCode::SERVICE_UNAVAILABLE;
        return Err(Problem::new(status, "desktop", detail));
    };
    let version = match (request.converted, request.motion) {
        (true, _) => "video",
        (false, true) => "motion",
        (false, false) => "original",
    };
    let key = request
        .hidden
        .map(|key| format!("?hidden={key}"))
        .unwrap_or_default();
    let path = format!("/api/v1/photos/{photo}/{version}{key}");
    let address = MediaAddress::open(router, &path).await.map_err(|error| {
        let detail = format!(
            "this computer has no free port to play the video from ({error}): close other programs, then try again"
        );
        crate::problem::failed(detail)
    })?;
    let url = address.url().to_owned();
    let mut open = playing.open.lock();
    open.last += 1;
    let id = open.last;
    open.addresses.push_back((id, address));
    if open.addresses.len() > OPEN_MAX {
        open.addresses.pop_front();
    }
    Ok((StatusCode::CREATED, Json(Opened { id, url })))
}

async fn close(State(playing): State<Arc<PlayingVideos>>, Path(id): Path<u64>) -> StatusCode {
    let mut open = playing.open.lock();
    open.addresses.retain(|(other, _)| *other != id);
    StatusCode::NO_CONTENT
}

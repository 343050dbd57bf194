//! A loopback address for one video. WebKitGTK loads no video from the scheme of the app's window, so the window plays
//! it from such an address, which is open only meanwhile.
//!
//! The address answers GET and HEAD for its one URL, which contains a secret, if the `Host` header names the address
//! itself. Everything else gets a 404 without content.

use std::io;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use futures_util::StreamExt;
use kinfolio_environment::net::TcpListener;
use kinfolio_library::Token;
use tokio::time::{Instant, sleep_until};
use tokio_util::sync::{CancellationToken, DropGuard};
use tower::ServiceExt;

use crate::serve;

/// The header with the length of a video in seconds. It is older than this program: some players read it.
pub const DURATION: &str = "x-content-duration";

/// Bytes that a response sends at full speed, so that the video starts at once.
const AT_ONCE_BYTES: u64 = 16 << 20;

/// How much faster than it plays the rest of a video is sent. WebKitGTK copies all that it gets to `/var/tmp`,
/// which would be a whole film as soon as it begins.
const TIMES_AS_FAST: f64 = 2.0;

/// Speed for videos of unknown length, in bytes per second: twice that of a 4K video from a phone.
const SPEED: f64 = 16e6;

/// Speed for videos that are still being converted, whose size is unknown. WebKitGTK keeps what it gets of them in
/// memory. They have 1 MB a second at most.
const SPEED_UNFINISHED: f64 = 2e6;

/// An address of one video. It closes when this value is dropped.
pub struct MediaAddress {
    url: String,
    _closed: DropGuard,
}

impl MediaAddress {
    /// Opens an address for the video that `router` returns at `path`.
    ///
    /// # Errors
    /// `path` is not a path, or this computer has no free port.
    pub async fn open(router: Router, path: &str) -> io::Result<Self> {
        let path = path.parse().map_err(io::Error::other)?;
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0).into()).await?;
        let host = listener.local_addr()?.to_string();
        let secret = Token::temporary();
        let url = format!("http://{host}/{}", secret.secret());
        let video = Video {
            router,
            path,
            host,
            secret,
        };
        let only = Router::new().fallback(answer).with_state(Arc::new(video));
        let closed = CancellationToken::new();
        tokio::spawn(serve::on_loopback(listener, only, closed.clone()));
        Ok(Self {
            url,
            _closed: closed.drop_guard(),
        })
    }

    /// The URL to play. Anybody who knows it can read the video, so never log it.
    pub fn url(&self) -> &str {
        &self.url
    }
}

struct Video {
    router: Router,
    path: Uri,
    host: String,
    secret: Token,
}

impl Video {
    fn accepts(&self, request: &Request) -> bool {
        // Without this check, a web page whose host name leads to this computer could send requests as well.
        let host = request.headers().get(header::HOST);
        let secret = request.uri().path().strip_prefix('/');
        matches!(*request.method(), Method::GET | Method::HEAD)
            && host.is_some_and(|host| host == self.host.as_str())
            && secret.is_some_and(|secret| self.secret.accepts(secret))
    }
}

async fn answer(State(video): State<Arc<Video>>, request: Request) -> Response {
    if !video.accepts(&request) {
        return StatusCode::NOT_FOUND.into_response();
    }
    let mut inner = Request::new(Body::empty());
    *inner.method_mut() = request.method().clone();
    *inner.uri_mut() = video.path.clone();
    for name in [header::RANGE, header::IF_RANGE] {
        if let Some(value) = request.headers().get(&name) {
            inner.headers_mut().insert(name, value.clone());
        }
    }
    let mut response = match video.router.clone().oneshot(inner).await {
        Ok(response) => response,
        Err(never) => match never {},
    };
    let headers = response.headers_mut();
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    let speed = speed(headers);
    response.map(|body| slowed(body, speed))
}

/// How many bytes of a video to send in a second.
fn speed(headers: &HeaderMap) -> f64 {
    let number = |name: &str| -> Option<f64> { headers.get(name)?.to_str().ok()?.parse().ok() };
    let range = headers.get(header::CONTENT_RANGE);
    let size = range.and_then(|range| range.to_str().ok()?.rsplit('/').next()?.parse().ok());
    let size = size.or_else(|| number("content-length"));
    let seconds = number(DURATION).filter(|&seconds| seconds > 0.0);
    match (size, seconds) {
        (Some(size), Some(seconds)) => TIMES_AS_FAST * size / seconds,
        (Some(_), None) => SPEED,
        (None, _) => SPEED_UNFINISHED,
    }
}

/// Sends the first part of a body at once, and the rest at this speed, in bytes per second.
fn slowed(body: Body, speed: f64) -> Body {
    let began = Instant::now();
    let mut sent = 0;
    let pieces = body.into_data_stream().then(move |piece| {
        let ahead = u64::saturating_sub(sent, AT_ONCE_BYTES) as f64 / speed;
        sent += piece.as_ref().map_or(0, |piece| piece.len() as u64);
        let due = Duration::try_from_secs_f64(ahead).ok();
        async move {
            if let Some(due) = due.and_then(|due| began.checked_add(due)) {
                sleep_until(due).await;
            }
            piece
        }
    });
    Body::from_stream(pieces)
}

#[cfg(test)]
mod tests;

//! Sends API requests: over the socket of the node that owns the library, or to the same router in this process if no
//! node runs.

use std::convert::Infallible;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use hyper::client::conn::http1;
use hyper::{Method, Request, StatusCode, header};
use hyper_util::rt::TokioIo;
use kinfolio_api_types::Problem;
use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_environment::net::socket;
use kinfolio_http::{Access, router};
use kinfolio_library::layout::Layout;
use kinfolio_library::rebuilding::Reporter;
use kinfolio_library::{Library, LibraryError, household};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;
use tower::ServiceExt;

use crate::failure::{Failure, Result};
use crate::progress;

/// How long to wait for another command that has the library open.
const TIMEOUT: Duration = Duration::from_secs(10);

/// How often to check whether that command has ended.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The API of one library.
pub(crate) struct Api {
    way: Connection,
}

enum Connection {
    /// Over a node's socket, one connection per request.
    Socket(PathBuf),
    /// In this process, which owns the library.
    Here { library: Library, router: Router },
}

impl Api {
    /// Connects to the node that owns the library in `root`, or opens the library here. If another command has it
    /// open, waits a few seconds for it.
    pub(crate) async fn open(root: &Path) -> Result<Self> {
        let reporter = Reporter::default();
        progress::rebuilding(
            &reporter,
            progress::OPENING,
            Self::open_by(root, || Library::open_reporting(root, None, &reporter)),
        )
        .await
    }

    /// As [`Api::open`], but a library that is opened here connects to the household's other devices.
    pub(crate) async fn open_and_meet(root: &Path) -> Result<Self> {
        let reporter = Reporter::default();
        progress::rebuilding(
            &reporter,
            progress::OPENING,
            Self::open_by(root, || household::open(root, &reporter)),
        )
        .await
    }

    async fn open_by<F: Future<Output = Result<Library, LibraryError>>>(
        root: &Path,
        open: impl Fn() -> F,
    ) -> Result<Self> {
        let layout = Layout::new(root);
        layout.expect_access()?;
        let path = layout.socket();
        let begun = Instant::now();
        loop {
            match socket::connect(&path).await {
                Ok(Some(trial)) => {
                    drop(trial);
                    let api = Self {
                        way: Connection::Socket(path),
                    };
                    api.expect_own_version().await?;
                    return Ok(api);
                }
                Ok(None) => {}
                Err(source) => return Err(Failure::NodeUnreachable { path, source }),
            }
            match open().await {
                Ok(library) => {
                    let router = router(&library, Access::Local);
                    return Ok(Self {
                        way: Connection::Here { library, router },
                    });
                }
                Err(LibraryError::InUse { .. }) if begun.elapsed() < TIMEOUT => {
                    tokio::time::sleep(POLL_INTERVAL).await;
                }
                Err(error) => return Err(error.into()),
            }
        }
    }

    /// Fails if the node has another version, as it does after an update until it is restarted. It could understand a
    /// request differently, and for example edit other photos, so no command is sent to it.
    async fn expect_own_version(&self) -> Result<()> {
        #[derive(Deserialize)]
        struct Health {
            version: String,
        }
        let Health { version } = self.get("/healthz").await?;
        if version == env!("CARGO_PKG_VERSION") {
            Ok(())
        } else {
            Err(Failure::OtherVersion { running: version })
        }
    }

    /// Whether another process serves the library.
    pub(crate) fn is_running_node(&self) -> bool {
        matches!(self.way, Connection::Socket(_))
    }

    /// The library, if this process has it open.
    pub(crate) fn library(&self) -> Option<&Library> {
        match &self.way {
            Connection::Here { library, .. } => Some(library),
            Connection::Socket(_) => None,
        }
    }

    /// Closes the library if this process has it open.
    pub(crate) async fn close(self) {
        if let Connection::Here { library, .. } = self.way {
            library.close().await;
        }
    }

    /// Waits for the answer to a request, and shows how far a large change or the search index is meanwhile.
    pub(crate) fn with_progress<T>(
        &self,
        answer: impl Future<Output = T>,
    ) -> impl Future<Output = T> {
        progress::beside(answer, self.show_progress())
    }

    async fn show_progress(&self) -> Infallible {
        let look = async || {
            let ledger = self.get::<LedgerStatus>("/api/v1/ledger").await;
            match ledger.map(|ledger| (ledger.changing, ledger.indexing)) {
                Ok((Some(at), _)) => ("Changing the photos", Some((at.done, at.of))),
                Ok((None, Some(at))) => (progress::INDEXING, Some((at.done, at.of))),
                Ok((None, None)) | Err(_) => ("Working", None),
            }
        };
        progress::show(look).await
    }

    pub(crate) fn get<T: DeserializeOwned>(&self, path: &str) -> impl Future<Output = Result<T>> {
        self.ask(Method::GET, path, Ok(Vec::new()))
    }

    pub(crate) fn delete<T: DeserializeOwned>(
        &self,
        path: &str,
    ) -> impl Future<Output = Result<T>> {
        self.ask(Method::DELETE, path, Ok(Vec::new()))
    }

    pub(crate) fn post<B: Serialize, T: DeserializeOwned>(
        &self,
        path: &str,
        body: &B,
    ) -> impl Future<Output = Result<T>> {
        self.send(Method::POST, path, body)
    }

    pub(crate) fn patch<B: Serialize, T: DeserializeOwned>(
        &self,
        path: &str,
        body: &B,
    ) -> impl Future<Output = Result<T>> {
        self.send(Method::PATCH, path, body)
    }

    /// Sends a request and writes the response to `out` while it arrives.
    pub(crate) async fn copy<B: Serialize>(
        &self,
        path: &str,
        body: &B,
        out: &mut impl Write,
    ) -> Result<()> {
        let body = serde_json::to_vec(body).map_err(Failure::not_understood)?;
        let (status, mut body) = self.begin(Method::POST, path, body.into()).await?;
        if !status.is_success() {
            return Err(refusal(status, &self.whole(body).await?));
        }
        while let Some(frame) = body.frame().await {
            let frame = frame.map_err(|error| self.broke_off(&error))?;
            if let Some(piece) = frame.data_ref() {
                out.write_all(piece).map_err(Failure::Print)?;
            }
        }
        out.flush().map_err(Failure::Print)
    }

    pub(crate) fn send<B: Serialize, T: DeserializeOwned>(
        &self,
        method: Method,
        path: &str,
        body: &B,
    ) -> impl Future<Output = Result<T>> {
        self.ask(method, path, serde_json::to_vec(body))
    }

    /// This is compiled for each type of answer, so it leaves all that it can to [`Api::exchange`].
    async fn ask<T: DeserializeOwned>(
        &self,
        method: Method,
        path: &str,
        body: serde_json::Result<Vec<u8>>,
    ) -> Result<T> {
        let (status, body) = self.exchange(method, path, body).await?;
        serde_json::from_slice(&body).map_err(|error| unexpected(status, &error))
    }

    /// The status and the JSON of a successful response.
    async fn exchange(
        &self,
        method: Method,
        path: &str,
        body: serde_json::Result<Vec<u8>>,
    ) -> Result<(StatusCode, Bytes)> {
        let body = body.map_err(Failure::not_understood)?;
        let (status, body) = self.begin(method, path, body.into()).await?;
        let body = self.whole(body).await?;
        if !status.is_success() {
            Err(refusal(status, &body))
        } else if body.is_empty() {
            Ok((status, Bytes::from_static(b"null")))
        } else {
            Ok((status, body))
        }
    }

    async fn whole(&self, body: Body) -> Result<Bytes> {
        let collected = body.collect().await;
        let collected = collected.map_err(|error| self.broke_off(&error))?;
        Ok(collected.to_bytes())
    }

    /// The error for a response that ended early.
    fn broke_off(&self, error: &axum::Error) -> Failure {
        let detail = error.to_string();
        match &self.way {
            Connection::Here { .. } => Failure::NotUnderstood { detail },
            Connection::Socket(path) => Failure::NodeGone {
                path: path.clone(),
                detail,
            },
        }
    }

    async fn begin(&self, method: Method, path: &str, body: Bytes) -> Result<(StatusCode, Body)> {
        let request = Request::builder()
            .method(method)
            .uri(path)
            .header(header::HOST, "localhost")
            .header(header::CONTENT_TYPE, "application/json");
        let not_understood = Failure::not_understood::<axum::http::Error>;
        match &self.way {
            Connection::Here { router, .. } => {
                let request = request.body(Body::from(body)).map_err(not_understood)?;
                let Ok(response) = router.clone().oneshot(request).await;
                Ok((response.status(), response.into_body()))
            }
            Connection::Socket(path) => {
                let request = request.body(Full::new(body)).map_err(not_understood)?;
                over_socket(path, request).await
            }
        }
    }
}

async fn over_socket(path: &Path, request: Request<Full<Bytes>>) -> Result<(StatusCode, Body)> {
    let gone = |detail: String| Failure::NodeGone {
        path: path.to_path_buf(),
        detail,
    };
    let stream = match socket::connect(path).await {
        Ok(Some(stream)) => stream,
        Ok(None) => return Err(gone("it has stopped".to_owned())),
        Err(source) => {
            return Err(Failure::NodeUnreachable {
                path: path.to_path_buf(),
                source,
            });
        }
    };
    let (mut sender, connection) = http1::handshake(TokioIo::new(stream))
        .await
        .map_err(|error| gone(error.to_string()))?;
    // The connection ends with the response body.
    tokio::spawn(connection);
    let response = sender
        .send_request(request)
        .await
        .map_err(|error| gone(error.to_string()))?;
    Ok((response.status(), Body::new(response.into_body())))
}

/// The error that a response without success describes.
fn refusal(status: StatusCode, body: &[u8]) -> Failure {
    match serde_json::from_slice::<Box<Problem>>(body) {
        Ok(problem) => Failure::Api(problem),
        Err(error) => unexpected(status, &error),
    }
}

fn unexpected(status: StatusCode, error: &serde_json::Error) -> Failure {
    let detail = format!("{status}: {error}");
    Failure::NotUnderstood { detail }
}

/// Appends names and values to a path as a percent-encoded query string.
pub(crate) fn with_parameters(path: &str, parameters: &[(&str, &str)]) -> String {
    let pair = |(name, value): &(&str, &str)| format!("{name}={}", encoded(value));
    let pairs: Vec<_> = parameters.iter().map(pair).collect();
    format!("{path}?{}", pairs.join("&"))
}

/// Percent-encodes a text for a URL.
pub(crate) fn encoded(text: &str) -> String {
    utf8_percent_encode(text, NON_ALPHANUMERIC).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parameters_are_escaped() {
        let url = with_parameters("/s", &[("q", "a b&c=ä"), ("limit", "3")]);
        assert_eq!(url, "/s?q=a%20b%26c%3D%C3%A4&limit=3");
    }
}

//! The HTTP layer between `object_store` and a cloud. Every request passes through [`Connection`], which has two jobs.
//!
//! It gives an upload a timeout that grows with the upload's length. With one fixed timeout, a large photo on a slow
//! line would time out on every attempt.
//!
//! It also reads what `object_store` ignores in a response. [`Observed`] records facts such as which originals the
//! provider has archived. An error that shows only in the headers is rewritten as a body with `<Code>…</Code>`, so that
//! `error.rs` can tell the user "set this device's clock" instead of only "forbidden".

use std::collections::HashSet;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::time::{Duration, SystemTime};

use async_trait::async_trait;
use kinfolio_environment::threads::outside;
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse, HttpService,
    ReqwestConnector,
};
use object_store::{ClientConfigKey, ClientOptions};
use parking_lot::Mutex;
use reqwest::header::{DATE, HeaderMap, LOCATION};
use reqwest::{Method, StatusCode};

use crate::xml;

/// An upload that is slower than this, in bytes a second, times out. Up to eight requests share the line, and at 1
/// Mbit/s each of them gets four times this rate.
const UPLOAD_RATE_MIN: u64 = 4000;

/// S3 and Azure refuse a request if its time differs from theirs by more than this.
const CLOCK_SKEW_MAX: Duration = Duration::from_secs(15 * 60);

/// The storage classes of S3 and the access tier of Azure whose objects cannot be read.
const ARCHIVE_CLASSES: [&str; 3] = ["GLACIER", "DEEP_ARCHIVE", "Archive"];

/// What was learnt about one cloud from its requests and responses.
#[derive(Debug, Default)]
pub(crate) struct Observed {
    /// The number of requests sent, including retries.
    pub(crate) requests: AtomicU64,
    /// When the SAS token expires. `None` without a token, or if the token does not say.
    pub(crate) token_end: Option<SystemTime>,
    /// The stored names of the objects that were last listed in an archive class.
    pub(crate) archived: Mutex<HashSet<String>>,
    /// Whether the response to the last deletion said that the object can be brought back.
    pub(crate) deletes_softly: AtomicBool,
    /// Whether the last read was refused because of the account's cap.
    is_capped: AtomicBool,
}

/// Is added to the extensions of a `HEAD` response if the object is archived and so cannot be read.
#[derive(Clone, Copy)]
pub(crate) struct InArchive;

/// Creates a [`Connection`] whenever `object_store` needs an HTTP client. Clones share one [`Observed`].
#[derive(Clone, Debug)]
pub(crate) struct Connector {
    pub(crate) observed: Arc<Observed>,
    last_client: Arc<Mutex<Option<HttpClient>>>,
}

impl Connector {
    pub(crate) fn new(token_end: Option<SystemTime>) -> Self {
        Self {
            observed: Arc::new(Observed {
                token_end,
                ..Observed::default()
            }),
            last_client: Arc::default(),
        }
    }

    /// The HTTP client of the store that was built with this connector. That is the last client created, because
    /// `object_store` first creates the clients that fetch credentials.
    pub(crate) fn client(&self) -> Option<HttpClient> {
        self.last_client.lock().clone()
    }
}

impl HttpConnector for Connector {
    fn connect(&self, options: &ClientOptions) -> object_store::Result<HttpClient> {
        let connect = |options: &ClientOptions| ReqwestConnector::default().connect(options);
        let read_timeout = options.get_config_value(&ClientConfigKey::ReadTimeout);
        let client = HttpClient::new(Connection {
            client_with_timeout: connect(options)?,
            upload_client: connect(&options.clone().with_read_timeout_disabled())?,
            read_timeout: read_timeout.and_then(|time| humantime::parse_duration(&time).ok()),
            observed: Arc::clone(&self.observed),
        });
        *self.last_client.lock() = Some(client.clone());
        Ok(client)
    }
}

/// An HTTP client that adjusts timeouts and inspects responses.
#[derive(Debug)]
struct Connection {
    /// Sends the requests whose body is small or empty.
    client_with_timeout: HttpClient,
    /// Sends uploads. It has no read timeout, because that would include the time for sending.
    upload_client: HttpClient,
    /// The configured read timeout, which is how long the cloud may take to answer.
    read_timeout: Option<Duration>,
    observed: Arc<Observed>,
}

/// The kinds of request whose responses are inspected differently.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RequestKind {
    Head,
    Read,
    List,
    /// Azure's request for deletions.
    Batch,
    /// S3's request for deletions.
    Delete,
    Other,
}

impl RequestKind {
    fn of(request: &HttpRequest) -> Self {
        let query = request.uri().query().unwrap_or_default();
        let has = |wanted| query.split('&').any(|field| field == wanted);
        match *request.method() {
            Method::HEAD => Self::Head,
            Method::GET if has("list-type=2") || has("comp=list") => Self::List,
            Method::GET if !has("uploads=") => Self::Read,
            Method::POST if has("comp=batch") => Self::Batch,
            Method::POST if has("delete") || has("delete=") => Self::Delete,
            _ => Self::Other,
        }
    }
}

#[async_trait]
impl HttpService for Connection {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        self.observed.requests.fetch_add(1, Relaxed);
        let kind = RequestKind::of(&request);
        outside(async {
            let response = self.send(request).await?;
            // A download can be large, so it is streamed and its body is not inspected. In a simulation it is buffered
            // too, because the simulated clock must stand still until the whole response has arrived.
            let is_streamed = kind == RequestKind::Read && !kinfolio_environment::is_simulated();
            if is_streamed && response.status().is_success() {
                self.observed.is_capped.store(false, Relaxed);
                return Ok(response);
            }
            let (parts, body) = response.into_parts();
            let body = body.bytes().await?;
            let mut response = HttpResponse::from_parts(parts, body.clone().into());
            self.observed
                .inspect(kind, &mut response, &String::from_utf8_lossy(&body));
            Ok(response)
        })
        .await
    }
}

impl Connection {
    /// Sends a request. An upload gets the read timeout plus the time that its body takes at [`UPLOAD_RATE_MIN`].
    async fn send(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let sending_time =
            Duration::from_secs(request.body().content_length() as u64 / UPLOAD_RATE_MIN);
        let Some(read_timeout) = self.read_timeout.filter(|_| !sending_time.is_zero()) else {
            return self.client_with_timeout.execute(request).await;
        };
        let upload = self.upload_client.execute(request);
        let limited = tokio::time::timeout(read_timeout.saturating_add(sending_time), upload);
        let timed_out = |elapsed| HttpError::new(HttpErrorKind::Timeout, elapsed);
        limited.await.map_err(timed_out)?
    }
}

impl Observed {
    /// Records what a response shows. If the response holds an error that `object_store` would miss, its status and
    /// body are replaced with that error.
    fn inspect(&self, kind: RequestKind, response: &mut HttpResponse, body: &str) {
        let is_success = response.status().is_success();
        if kind == RequestKind::Read {
            let is_capped = !is_success && crate::error::is_cap(body);
            self.is_capped.store(is_capped, Relaxed);
        }
        let mut error = None;
        match kind {
            _ if !is_success => error = self.hidden_error(kind, response),
            RequestKind::Head if is_in_archive(response.headers()) => {
                response.extensions_mut().insert(InArchive);
            }
            RequestKind::List => self.record_storage_classes(body),
            RequestKind::Batch => {
                let permanence = line_after(body, "x-ms-delete-type-permanent:");
                self.deletes_softly
                    .store(permanence == Some("false"), Relaxed);
                error = refusal_in_batch(body);
            }
            RequestKind::Delete => {
                self.deletes_softly.store(xml::leaves_marker(body), Relaxed);
            }
            RequestKind::Head | RequestKind::Read | RequestKind::Other => {}
        }
        if let Some((status, body)) = error {
            *response.status_mut() = status;
            *response.body_mut() = body.into();
        }
    }

    /// The status and body for an error that only the headers or an earlier response reveal. `None` leaves the response
    /// as it is.
    fn hidden_error(
        &self,
        kind: RequestKind,
        response: &HttpResponse,
    ) -> Option<(StatusCode, String)> {
        let status = response.status();
        let headers = response.headers();
        // S3 answers like this if the bucket is in another region.
        if status == StatusCode::MOVED_PERMANENTLY && !headers.contains_key(LOCATION) {
            let region = header(headers, "x-amz-bucket-region").unwrap_or_default();
            let body = format!("<Code>PermanentRedirect</Code><Region>{region}</Region>");
            // `object_store` does not read the body of a redirect.
            return Some((StatusCode::BAD_REQUEST, body));
        }
        let is_forbidden = status == StatusCode::FORBIDDEN;
        let now = SystemTime::from(kinfolio_environment::now());
        // If this device's clock is wrong, it cannot tell whether the token has expired.
        let has_expired = self.token_end.is_some_and(|end| end < now) && !is_skewed(headers);
        let code = if is_forbidden && has_expired {
            "SasTokenExpired"
        } else if kind != RequestKind::Head || !status.is_client_error() {
            // The remaining cases are for refused `HEAD` requests, whose responses have no body with an error code.
            return None;
        } else if is_forbidden && is_skewed(headers) {
            "RequestTimeTooSkewed"
        } else if is_forbidden && self.is_capped.load(Relaxed) {
            "CapExceeded"
        } else {
            header(headers, "x-ms-error-code")?
        };
        Some((status, format!("<Code>{code}</Code>")))
    }

    /// Updates `archived` from one page of a listing.
    fn record_storage_classes(&self, listing: &str) {
        let objects = xml::storage_classes(listing);
        let mut archived = self.archived.lock();
        for (key, class) in objects {
            // The stored name of an original has four components, as in `originals/aa/bb/<hash>`. What comes before
            // them is the backup's prefix.
            let prefix_end = key.rmatch_indices('/').nth(3);
            let stored_name = prefix_end.map_or(key.as_str(), |(slash, _)| &key[slash + 1..]);
            if class.is_some_and(|class| ARCHIVE_CLASSES.contains(&class.as_str())) {
                archived.insert(stored_name.to_owned());
            } else {
                archived.remove(stored_name);
            }
        }
    }
}

/// Whether the headers of an object say that it is archived. A copy that S3 has restored for some days does not count.
fn is_in_archive(headers: &HeaderMap) -> bool {
    let class = header(headers, "x-amz-storage-class").or(header(headers, "x-ms-access-tier"));
    class.is_some_and(|class| ARCHIVE_CLASSES.contains(&class))
        || headers.contains_key("x-amz-archive-status")
}

/// The first refused deletion in a response to a batch. Azure accepts a batch as a whole, and answers each deletion
/// inside the body.
fn refusal_in_batch(body: &str) -> Option<(StatusCode, String)> {
    body.split("HTTP/1.1 ").skip(1).find_map(|answer| {
        let status: StatusCode = answer.get(..3)?.parse().ok()?;
        let code = line_after(answer, "x-ms-error-code:").unwrap_or_default();
        let is_gone = status.is_success() || status == StatusCode::NOT_FOUND;
        (!is_gone).then(|| (status, format!("<Code>{code}</Code>")))
    })
}

/// The rest of the first line that begins with `start`.
fn line_after<'a>(text: &'a str, start: &str) -> Option<&'a str> {
    let rest = text.lines().find_map(|line| line.strip_prefix(start));
    rest.map(str::trim)
}

/// The value of a header, if it is present and is text.
pub(crate) fn header<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

/// Whether the `Date` of a response differs from this device's clock by more than [`CLOCK_SKEW_MAX`].
pub(crate) fn is_skewed(headers: &HeaderMap) -> bool {
    clock_difference(headers).is_some_and(|difference| difference > CLOCK_SKEW_MAX)
}

/// How far the `Date` of a response is from this device's clock, in either direction.
pub(crate) fn clock_difference(headers: &HeaderMap) -> Option<Duration> {
    let date = httpdate::parse_http_date(header(headers, DATE.as_str())?).ok()?;
    let difference = SystemTime::from(kinfolio_environment::now()).duration_since(date);
    Some(difference.unwrap_or_else(|ahead| ahead.duration()))
}

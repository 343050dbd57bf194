//! Requests to a cloud: how long an upload may take, and what the answers say that `object_store` leaves out.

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

/// The slowest upload that is not given up, in bytes a second. Up to eight requests share the line,
/// and at 1 Mbit/s each of them gets four times as much.
const UPLOAD_RATE_MIN: u64 = 4000;

/// S3 and Azure refuse a request if its time differs from theirs by more than this.
const CLOCK_SKEW_MAX: Duration = Duration::from_secs(15 * 60);

/// The storage classes of S3 and the access tier of Azure whose objects cannot be read.
const ARCHIVES: [&str; 3] = ["GLACIER", "DEEP_ARCHIVE", "Archive"];

/// What the requests to one cloud and its answers have shown.
#[derive(Debug, Default)]
pub(crate) struct Observed {
    pub(crate) requests: AtomicU64,
    /// When the SAS token ends.
    pub(crate) token_end: Option<SystemTime>,
    /// The stored names of the objects that were last listed in an archive class.
    pub(crate) archived: Mutex<HashSet<String>>,
    /// Whether the store has said of the last deletion that it can be undone.
    pub(crate) deletes_softly: AtomicBool,
    /// Whether the last read was refused because of the account's cap.
    is_capped: AtomicBool,
}

/// Marks an answer about an object that cannot be read because it is archived.
#[derive(Clone, Copy)]
pub(crate) struct InArchive;

/// Makes the connections to a cloud. Clones share what they observe.
#[derive(Clone, Debug)]
pub(crate) struct Connector {
    pub(crate) observed: Arc<Observed>,
    last: Arc<Mutex<Option<HttpClient>>>,
}

impl Connector {
    pub(crate) fn new(token_end: Option<SystemTime>) -> Self {
        Self {
            observed: Arc::new(Observed {
                token_end,
                ..Observed::default()
            }),
            last: Arc::default(),
        }
    }

    /// The client of the store that was built with this. Those that fetch credentials are made before it.
    pub(crate) fn client(&self) -> Option<HttpClient> {
        self.last.lock().clone()
    }
}

impl HttpConnector for Connector {
    fn connect(&self, options: &ClientOptions) -> object_store::Result<HttpClient> {
        let connect = |options: &ClientOptions| ReqwestConnector::default().connect(options);
        let answer_time = options.get_config_value(&ClientConfigKey::ReadTimeout);
        let client = HttpClient::new(Connection {
            usual: connect(options)?,
            uploading: connect(&options.clone().with_read_timeout_disabled())?,
            answer_time: answer_time.and_then(|time| humantime::parse_duration(&time).ok()),
            observed: Arc::clone(&self.observed),
        });
        *self.last.lock() = Some(client.clone());
        Ok(client)
    }
}

#[derive(Debug)]
struct Connection {
    usual: HttpClient,
    /// Has no read timeout, because that would include the time for sending.
    uploading: HttpClient,
    /// How long a store may take to answer.
    answer_time: Option<Duration>,
    observed: Arc<Observed>,
}

/// The kinds of request whose answers are treated differently.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Asked {
    Head,
    Read,
    List,
    /// Azure's request for deletions.
    Batch,
    /// S3's request for deletions.
    Delete,
    Other,
}

impl Asked {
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
        let asked = Asked::of(&request);
        outside(async {
            let response = self.send(request).await?;
            // A simulated clock must stand still until the whole answer is here.
            let is_streamed = asked == Asked::Read && !kinfolio_environment::is_simulated();
            if is_streamed && response.status().is_success() {
                self.observed.is_capped.store(false, Relaxed);
                return Ok(response);
            }
            let (parts, body) = response.into_parts();
            let body = body.bytes().await?;
            let mut response = HttpResponse::from_parts(parts, body.clone().into());
            self.observed
                .explain(asked, &mut response, &String::from_utf8_lossy(&body));
            Ok(response)
        })
        .await
    }
}

impl Connection {
    async fn send(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let sending = Duration::from_secs(request.body().content_length() as u64 / UPLOAD_RATE_MIN);
        let Some(answer_time) = self.answer_time.filter(|_| !sending.is_zero()) else {
            return self.usual.execute(request).await;
        };
        let upload = self.uploading.execute(request);
        let timely = tokio::time::timeout(answer_time.saturating_add(sending), upload);
        let late = |elapsed| HttpError::new(HttpErrorKind::Timeout, elapsed);
        timely.await.map_err(late)?
    }
}

impl Observed {
    /// Notes what an answer shows. If it has an error that `object_store` would drop, that becomes its body.
    fn explain(&self, asked: Asked, response: &mut HttpResponse, body: &str) {
        let is_success = response.status().is_success();
        if asked == Asked::Read {
            let is_capped = !is_success && crate::error::is_cap(body);
            self.is_capped.store(is_capped, Relaxed);
        }
        let mut error = None;
        match asked {
            _ if !is_success => error = self.hidden_error(asked, response),
            Asked::Head if is_in_archive(response.headers()) => {
                response.extensions_mut().insert(InArchive);
            }
            Asked::List => self.note_classes(body),
            Asked::Batch => {
                let permanence = line_after(body, "x-ms-delete-type-permanent:");
                self.deletes_softly
                    .store(permanence == Some("false"), Relaxed);
                error = refusal_in_batch(body);
            }
            Asked::Delete => {
                let leaves_marker = body.contains("<DeleteMarker>true</DeleteMarker>");
                self.deletes_softly.store(leaves_marker, Relaxed);
            }
            Asked::Head | Asked::Read | Asked::Other => {}
        }
        if let Some((status, body)) = error {
            *response.status_mut() = status;
            *response.body_mut() = body.into();
        }
    }

    /// The error that only the headers of an answer tell, or only what was seen before.
    fn hidden_error(&self, asked: Asked, response: &HttpResponse) -> Option<(StatusCode, String)> {
        let status = response.status();
        let headers = response.headers();
        if status == StatusCode::MOVED_PERMANENTLY && !headers.contains_key(LOCATION) {
            let region = header(headers, "x-amz-bucket-region").unwrap_or_default();
            let body = format!("<Code>PermanentRedirect</Code><Region>{region}</Region>");
            // `object_store` does not read the body of a redirect.
            return Some((StatusCode::BAD_REQUEST, body));
        }
        let is_forbidden = status == StatusCode::FORBIDDEN;
        let now = SystemTime::from(kinfolio_environment::now());
        let has_expired = self.token_end.is_some_and(|end| end < now) && !is_skewed(headers);
        let code = if is_forbidden && has_expired {
            "SasTokenExpired"
        } else if asked != Asked::Head || !status.is_client_error() {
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

    /// Notes which objects of a listing are archived.
    fn note_classes(&self, listing: &str) {
        let mut archived = self.archived.lock();
        for [object, name, class] in [
            ["Contents", "Key", "StorageClass"],
            ["Blob", "Name", "AccessTier"],
        ] {
            for object in xml::elements(listing, object) {
                let key = xml::elements(object, name).next().unwrap_or_default();
                // The name of an original has four parts. The backup's prefix comes before them.
                let prefix_end = key.rmatch_indices('/').nth(3);
                let at = prefix_end.map_or(key, |(slash, _)| &key[slash + 1..]);
                if xml::elements(object, class).any(|class| ARCHIVES.contains(&class)) {
                    archived.insert(at.to_owned());
                } else {
                    archived.remove(at);
                }
            }
        }
    }
}

/// Whether the headers of an object say that it is archived. A copy that S3 has restored for some days does not count.
fn is_in_archive(headers: &HeaderMap) -> bool {
    let class = header(headers, "x-amz-storage-class").or(header(headers, "x-ms-access-tier"));
    class.is_some_and(|class| ARCHIVES.contains(&class))
        || headers.contains_key("x-amz-archive-status")
}

/// Azure accepts a batch as a whole, and answers each deletion inside the body. This is the first refusal there.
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

pub(crate) fn header<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

/// Whether the time of an answer is too far from this device's.
pub(crate) fn is_skewed(headers: &HeaderMap) -> bool {
    clock_difference(headers).is_some_and(|apart| apart > CLOCK_SKEW_MAX)
}

/// How far the time of an answer is from this device's, in either direction.
pub(crate) fn clock_difference(headers: &HeaderMap) -> Option<Duration> {
    let date = httpdate::parse_http_date(header(headers, DATE.as_str())?).ok()?;
    let apart = SystemTime::from(kinfolio_environment::now()).duration_since(date);
    Some(apart.unwrap_or_else(|ahead| ahead.duration()))
}

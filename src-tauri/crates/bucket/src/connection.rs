//! Requests to a cloud: how long an upload may take, and what an error's headers say.

use std::time::{Duration, SystemTime};

use async_trait::async_trait;
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse, HttpService,
    ReqwestConnector,
};
use object_store::{ClientConfigKey, ClientOptions};
use reqwest::header::{DATE, HeaderMap, LOCATION};
use reqwest::{Method, StatusCode};

/// The slowest upload that is not given up, in bytes a second. Up to eight requests share the line,
/// and at 1 Mbit/s each of them gets four times as much.
const UPLOAD_RATE_MIN: u64 = 4000;

/// S3 and Azure refuse a request if its time differs from theirs by more than this.
const CLOCK_SKEW_MAX: Duration = Duration::from_secs(15 * 60);

/// Makes the connections to a cloud.
#[derive(Debug)]
pub(crate) struct Connector;

impl HttpConnector for Connector {
    fn connect(&self, options: &ClientOptions) -> object_store::Result<HttpClient> {
        let connect = |options: &ClientOptions| ReqwestConnector::default().connect(options);
        let answer_time = options.get_config_value(&ClientConfigKey::ReadTimeout);
        Ok(HttpClient::new(Connection {
            usual: connect(options)?,
            uploading: connect(&options.clone().with_read_timeout_disabled())?,
            answer_time: answer_time.and_then(|time| humantime::parse_duration(&time).ok()),
        }))
    }
}

#[derive(Debug)]
struct Connection {
    usual: HttpClient,
    /// Has no read timeout, because that would include the time for sending.
    uploading: HttpClient,
    /// How long a store may take to answer.
    answer_time: Option<Duration>,
}

#[async_trait]
impl HttpService for Connection {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let is_head = request.method() == Method::HEAD;
        let sending = Duration::from_secs(request.body().content_length() as u64 / UPLOAD_RATE_MIN);
        let response = match self.answer_time.filter(|_| !sending.is_zero()) {
            Some(answer_time) => {
                let upload = self.uploading.execute(request);
                let timely = tokio::time::timeout(answer_time.saturating_add(sending), upload);
                let late = |elapsed| HttpError::new(HttpErrorKind::Timeout, elapsed);
                timely.await.map_err(late)??
            }
            None => self.usual.execute(request).await?,
        };
        Ok(explained(response, is_head))
    }
}

/// Moves what only the headers of an error say into its body, because `object_store` drops them.
fn explained(response: HttpResponse, is_head: bool) -> HttpResponse {
    let (mut parts, body) = response.into_parts();
    let headers = &parts.headers;
    let is_bare_redirect =
        parts.status == StatusCode::MOVED_PERMANENTLY && !headers.contains_key(LOCATION);
    let told = if is_bare_redirect {
        // `object_store` does not read the body of a redirect.
        parts.status = StatusCode::BAD_REQUEST;
        let region = header(headers, "x-amz-bucket-region").unwrap_or_default();
        Some(format!(
            "<Code>PermanentRedirect</Code><Region>{region}</Region>"
        ))
    } else if !is_head || !parts.status.is_client_error() {
        None
    } else if parts.status == StatusCode::FORBIDDEN && is_skewed(headers) {
        Some("<Code>RequestTimeTooSkewed</Code>".to_owned())
    } else {
        header(headers, "x-ms-error-code").map(|code| format!("<Code>{code}</Code>"))
    };
    HttpResponse::from_parts(parts, told.map_or(body, Into::into))
}

fn header<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

/// Whether the time of an answer is too far from this device's.
fn is_skewed(headers: &HeaderMap) -> bool {
    let date = header(headers, DATE.as_str());
    let date = date.and_then(|date| httpdate::parse_http_date(date).ok());
    date.is_some_and(|date| {
        let apart = SystemTime::from(kinfolio_environment::now()).duration_since(date);
        apart.unwrap_or_else(|ahead| ahead.duration()) > CLOCK_SKEW_MAX
    })
}

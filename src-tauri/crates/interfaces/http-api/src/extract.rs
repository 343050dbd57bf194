//! axum's extractors, with RFC 9457 problems instead of plain-text rejections.

use std::fmt;
use std::marker::PhantomData;
use std::str::FromStr;

use axum::body::{Body, Bytes, HttpBody};
use axum::extract::rejection::JsonRejection;
use axum::extract::{DefaultBodyLimit, FromRequest, FromRequestParts, Request};
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode};
use kinfolio_api_types::Problem;
use kinfolio_common::limits::{BODY_TIME_MAX, SIGN_IN_BYTES_MAX};
use kinfolio_environment::PerProcess;
use kinfolio_http_access::Caller;
use kinfolio_library::catalog::FileHash;
use serde::de::value::MapAccessDeserializer;
use serde::de::{DeserializeOwned, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::timeout;

/// Bodies above the limit for strangers are read a few at a time, so that many connections do not take much memory.
static LARGE_BODIES: PerProcess<Semaphore> = PerProcess::new(|| Semaphore::new(4));

/// A JSON body; needs `Content-Type: application/json`.
pub struct Json<T>(pub T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequest<S> for Json<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        let (bytes, _turn) = read_json(request).await?;
        match axum::Json::from_bytes(&bytes) {
            Ok(axum::Json(Object(value))) => Ok(Self(value)),
            Err(rejection) => Err(refused(&rejection)),
        }
    }
}

/// The part of [`Json`] that is the same for all types. A large body comes with its turn, which lasts until it is
/// parsed.
async fn read_json(
    mut request: Request,
) -> Result<(Bytes, Option<SemaphorePermit<'static>>), Problem> {
    let is_small = request
        .body()
        .size_hint()
        .upper()
        .is_some_and(|size| size <= SIGN_IN_BYTES_MAX as u64);
    let mut turn = None;
    if matches!(request.extensions().get(), Some(Caller::Stranger)) {
        DefaultBodyLimit::max(SIGN_IN_BYTES_MAX).apply(&mut request);
    } else if !is_small {
        turn = LARGE_BODIES.acquire().await.ok();
    }
    expect_json(request.headers().clone()).await?;
    match timeout(BODY_TIME_MAX, Bytes::from_request(request, &())).await {
        Ok(Ok(bytes)) => Ok((bytes, turn)),
        Ok(Err(rejection)) => Err(refused(&rejection.into())),
        Err(_) => {
            let detail = "the request's body did not arrive within a minute: send it again";
            Err(Problem::bad_request("bad_body", detail))
        }
    }
}

/// Checks the media type. axum does that only while it parses a body, so it gets one that is valid.
async fn expect_json(headers: HeaderMap) -> Result<(), Problem> {
    let mut request = Request::new(Body::from("null"));
    *request.headers_mut() = headers;
    match axum::Json::<()>::from_request(request, &()).await {
        Ok(_) => Ok(()),
        Err(rejection) => Err(refused(&rejection)),
    }
}

fn refused(rejection: &JsonRejection) -> Problem {
    let status = rejection.status();
    if status == StatusCode::PAYLOAD_TOO_LARGE {
        let detail = "the request's body is too large: send it in several smaller requests";
        return Problem::new(status, "bad_body", detail);
    }
    let code = match rejection {
        JsonRejection::JsonSyntaxError(_) => "bad_json",
        JsonRejection::MissingJsonContentType(_) => "not_json",
        _ => "bad_body",
    };
    Problem::new(status, code, rejection.body_text())
}

/// A JSON object. By default, serde also accepts an array as a struct without field names.
struct Object<T>(T);

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Object<T> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_map(ObjectVisitor(PhantomData))
    }
}

struct ObjectVisitor<T>(PhantomData<T>);

impl<'de, T: Deserialize<'de>> Visitor<'de> for ObjectVisitor<T> {
    type Value = Object<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
        T::deserialize(MapAccessDeserializer::new(map)).map(Object)
    }
}

/// The query string.
pub(crate) struct Query<T>(pub(crate) T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequestParts<S> for Query<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        match axum::extract::Query::<T>::try_from_uri(&parts.uri) {
            Ok(axum::extract::Query(value)) => Ok(Self(value)),
            Err(rejection) => Err(Problem::bad_request("bad_parameter", rejection.body_text())),
        }
    }
}

/// The one `{…}` segment of the path, parsed.
pub(crate) struct Segment<T>(pub(crate) T);

impl<T: Named, S: Send + Sync> FromRequestParts<S> for Segment<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let text = match axum::extract::Path::<String>::from_request_parts(parts, state).await {
            Ok(axum::extract::Path(text)) => text,
            Err(rejection) => {
                return Err(Problem::bad_request("bad_path", rejection.body_text()));
            }
        };
        match text.parse() {
            Ok(value) => Ok(Self(value)),
            Err(_) => Err(Problem::not_found(
                T::UNKNOWN,
                format!("{text:?} is not a valid {}", T::WHAT),
            )),
        }
    }
}

/// Several `{…}` segments of the path, as a tuple.
pub(crate) struct Segments<T>(pub(crate) T);

impl<T: DeserializeOwned + Send, S: Send + Sync> FromRequestParts<S> for Segments<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        match axum::extract::Path::<T>::from_request_parts(parts, state).await {
            Ok(axum::extract::Path(values)) => Ok(Self(values)),
            Err(rejection) => Err(Problem::bad_request("bad_path", rejection.body_text())),
        }
    }
}

/// A type that a path segment identifies.
pub(crate) trait Named: FromStr {
    /// The error code for a value that cannot exist.
    const UNKNOWN: &'static str;
    /// Description of the expected segment.
    const WHAT: &'static str;
}

impl Named for FileHash {
    const UNKNOWN: &'static str = "photo_unknown";
    const WHAT: &'static str = "photo id: use one that a search returns (64 lower-case hex digits)";
}

impl Named for kinfolio_library::node::DeviceId {
    const UNKNOWN: &'static str = "device_unknown";
    const WHAT: &'static str = "device id (32 lower-case hex digits)";
}

impl Named for kinfolio_library::node::InvitationId {
    const UNKNOWN: &'static str = "invitation_unknown";
    const WHAT: &'static str = "invitation id (32 lower-case hex digits)";
}

impl Named for u64 {
    const UNKNOWN: &'static str = "block_unknown";
    const WHAT: &'static str = "block height";
}

impl Named for kinfolio_library::catalog::YearMonth {
    const UNKNOWN: &'static str = "month_unknown";
    const WHAT: &'static str = "month (yyyy-mm)";
}

impl Named for kinfolio_library::catalog::ImportId {
    const UNKNOWN: &'static str = "import_unknown";
    const WHAT: &'static str = "import id (16 lower-case hex digits)";
}

impl Named for kinfolio_library::export::ExportId {
    const UNKNOWN: &'static str = "export_unknown";
    const WHAT: &'static str = "export id (16 lower-case hex digits)";
}

impl Named for kinfolio_library::upload::resumable::UploadId {
    const UNKNOWN: &'static str = "upload_unknown";
    const WHAT: &'static str = "upload id (32 lower-case hex digits)";
}

impl Named for kinfolio_library::links::LinkId {
    const UNKNOWN: &'static str = "link_unknown";
    const WHAT: &'static str = "link id (16 lower-case hex digits)";
}

impl Named for kinfolio_library::tv::ShowId {
    const UNKNOWN: &'static str = "tv_ended";
    const WHAT: &'static str = "id of a show (16 lower-case hex digits)";
}

impl Named for String {
    const UNKNOWN: &'static str = "not_found";
    const WHAT: &'static str = "name";
}

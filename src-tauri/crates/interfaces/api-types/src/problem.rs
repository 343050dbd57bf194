//! API errors: RFC 9457 `application/problem+json` with a stable `code`.

use std::error::Error;

use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use kinfolio_library::access::AccessError;
use kinfolio_library::links::LinkError;
use kinfolio_library::phones::PhoneError;
use kinfolio_library::streets::StreetsError;
use kinfolio_library::upload::resumable::ResumeError;
use kinfolio_library::watched::WatchError;
use kinfolio_library::{Code, LibraryError};
use serde::{Deserialize, Serialize};

use crate::said::SaidBody;

/// An API error.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, utoipa::ToResponse))]
#[cfg_attr(
    feature = "openapi",
    response(
        description = "What went wrong",
        content_type = "application/problem+json"
    )
)]
pub struct Problem {
    /// A URI that names the kind of problem: `urn:kinfolio:problem:CODE`.
    #[serde(rename = "type")]
    pub kind: String,
    /// The name of the HTTP status.
    pub title: String,
    /// The HTTP status.
    pub status: u16,
    /// What happened, to what, and what to do next.
    pub detail: String,
    /// Stable name of the kind of problem, for programs.
    pub code: String,
    /// For `bad_query`: the position in the query, in characters from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<u32>,
    /// The message for translation, if it has a known text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub said: Option<Box<SaidBody>>,
    /// For `too_many_attempts`: how long to wait, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retry_after: Option<u16>,
}

impl Problem {
    /// A problem with a stable `code` and a message for users.
    #[must_use]
    pub fn new(status: StatusCode, code: &str, detail: impl Into<String>) -> Self {
        Self {
            kind: format!("urn:kinfolio:problem:{code}"),
            title: status.canonical_reason().unwrap_or("Error").to_owned(),
            status: status.as_u16(),
            detail: detail.into(),
            code: code.to_owned(),
            at: None,
            said: None,
            retry_after: None,
        }
    }

    /// A problem with the status 400.
    pub fn bad_request(code: &str, detail: impl Into<String>) -> Self {
        Self::new(StatusCode::BAD_REQUEST, code, detail)
    }

    /// The caller is not known, with the status 401.
    pub fn unauthorized(detail: &str) -> Self {
        Self::new(StatusCode::UNAUTHORIZED, "unauthorized", detail)
    }

    /// A problem with the status 404.
    pub fn not_found(code: &str, detail: impl Into<String>) -> Self {
        Self::new(StatusCode::NOT_FOUND, code, detail)
    }

    /// A problem with the status 422.
    pub fn unprocessable(code: &str, detail: impl Into<String>) -> Self {
        Self::new(StatusCode::UNPROCESSABLE_ENTITY, code, detail)
    }

    /// A fault of Kinfolio, with the status 500.
    pub fn internal(detail: impl Into<String>) -> Self {
        Self::new(StatusCode::INTERNAL_SERVER_ERROR, "internal", detail)
    }

    fn of(code: Code, error: &dyn Error) -> Self {
        let status = match code {
            Code::NotFound(_) => StatusCode::NOT_FOUND,
            Code::Conflict(_) => StatusCode::CONFLICT,
            Code::Forbidden(_) => StatusCode::FORBIDDEN,
            Code::TooLarge(_) => StatusCode::PAYLOAD_TOO_LARGE,
            Code::BadInput("bad_change" | "empty_change" | "too_many_photos") => {
                StatusCode::UNPROCESSABLE_ENTITY
            }
            Code::BadInput(_) => StatusCode::BAD_REQUEST,
            Code::DiskFull => StatusCode::INSUFFICIENT_STORAGE,
            Code::Unreachable(_) | Code::Unavailable => StatusCode::SERVICE_UNAVAILABLE,
            Code::Internal => StatusCode::INTERNAL_SERVER_ERROR,
        };
        if status.is_server_error() && !matches!(code, Code::Unreachable(_)) {
            // People choose the lines about requests with `KINFOLIO_LOG=kinfolio_http`.
            tracing::error!(target: "kinfolio_http::problem", code = code.name(), %error, "a request failed");
        }
        Self::new(status, code.name(), error.to_string())
    }
}

impl From<AccessError> for Problem {
    fn from(error: AccessError) -> Self {
        match error.code() {
            Some(code) => Self::of(code, &error),
            None => Self::unauthorized(&error.to_string()),
        }
    }
}

macro_rules! problem_from {
    ($($error:ty),*) => {$(
        impl From<$error> for Problem {
            fn from(error: $error) -> Self {
                Self::of(error.code(), &error)
            }
        }
    )*};
}
problem_from!(LinkError, PhoneError, WatchError, StreetsError, ResumeError);

impl From<LibraryError> for Problem {
    fn from(error: LibraryError) -> Self {
        let mut problem = Self::of(error.code(), &error);
        if let LibraryError::BadQuery(query) = &error {
            problem.at = u32::try_from(query.at).ok();
            problem.said = Some(Box::new((&query.said).into()));
        }
        if let LibraryError::Feature(error) = &error {
            problem.said = error.said().map(|said| Box::new((&said).into()));
        }
        problem
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let status = StatusCode::from_u16(self.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let body = serde_json::to_vec(&self).unwrap_or_default();
        let kind = HeaderValue::from_static("application/problem+json");
        let mut response = (status, [(header::CONTENT_TYPE, kind)], body).into_response();
        if status == StatusCode::UNAUTHORIZED {
            let challenge = HeaderValue::from_static("Bearer realm=\"kinfolio\"");
            response
                .headers_mut()
                .insert(header::WWW_AUTHENTICATE, challenge);
        }
        if let Some(seconds) = self.retry_after {
            response
                .headers_mut()
                .insert(header::RETRY_AFTER, seconds.into());
        }
        response
    }
}

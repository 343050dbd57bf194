//! Who sends a request, and how it is refused.

use std::sync::Arc;

use axum::Json;
use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use futures_util::future::BoxFuture;
use kinfolio_http_server::cookies;
use kinfolio_library::access::Scope;
use kinfolio_library::phones::{self, PhoneError, Sender};
use kinfolio_library::{Code, Library, LibraryError};
use serde_json::json;

/// Checks a token for one request. The server that runs the router knows the client's address and encryption.
pub type Gate = Arc<dyn Fn(String) -> BoxFuture<'static, Result<Sender, Refusal>> + Send + Sync>;

/// Whether the client uses HTTPS.
#[derive(Clone, Copy, Debug)]
pub struct IsHttps(pub bool);

/// The cookie with the token. The app sends nothing else.
pub(crate) const COOKIE: &str = "immich_access_token";

/// An error with its text.
#[derive(Debug)]
pub struct Refusal(pub StatusCode, pub String);

impl Refusal {
    pub(crate) fn bad(text: impl Into<String>) -> Self {
        Self(StatusCode::BAD_REQUEST, text.into())
    }

    fn of(code: Code, text: String) -> Self {
        let status = match code {
            Code::NotFound(_) | Code::BadInput(_) | Code::Conflict(_) => StatusCode::BAD_REQUEST,
            Code::Forbidden(_) => StatusCode::FORBIDDEN,
            Code::TooLarge(_) => StatusCode::PAYLOAD_TOO_LARGE,
            Code::DiskFull => StatusCode::INSUFFICIENT_STORAGE,
            Code::Unavailable | Code::Unreachable(_) => StatusCode::SERVICE_UNAVAILABLE,
            Code::Internal => {
                tracing::error!(error = text, "a request of an Immich client failed");
                StatusCode::INTERNAL_SERVER_ERROR
            }
        };
        Self(status, text)
    }
}

impl From<LibraryError> for Refusal {
    fn from(error: LibraryError) -> Self {
        Self::of(error.code(), error.to_string())
    }
}

impl From<PhoneError> for Refusal {
    fn from(error: PhoneError) -> Self {
        Self::of(error.code(), error.to_string())
    }
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        let Self(status, message) = self;
        let body = json!({ "message": message, "error": status.canonical_reason(), "statusCode": status.as_u16() });
        (status, Json(body)).into_response()
    }
}

pub(crate) type Answer = Result<Json<serde_json::Value>, Refusal>;

/// Anybody, while the household allows phones.
pub(crate) struct Guest(Gate);

impl Guest {
    /// The sender with this token, if it may upload.
    pub(crate) async fn sign_in(&self, token: &str) -> Result<Sender, Refusal> {
        Ok((self.0)(token.trim().to_owned())
            .await?
            .expect(Scope::Phone)?)
    }
}

impl FromRequestParts<Library> for Guest {
    type Rejection = Refusal;

    async fn from_request_parts(parts: &mut Parts, library: &Library) -> Result<Self, Refusal> {
        let gate = parts
            .extensions
            .get::<Gate>()
            .filter(|_| phones::are_allowed(library.core()));
        Ok(Self(Arc::clone(gate.ok_or(PhoneError::Off)?)))
    }
}

/// Somebody with a token. What signing in returns is the token, a dot, and a random number for the session: an app that
/// is installed again has to get all changes again.
pub(crate) struct User {
    pub(crate) sender: Sender,
    pub(crate) session: u64,
}

impl FromRequestParts<Library> for User {
    type Rejection = Refusal;

    async fn from_request_parts(parts: &mut Parts, library: &Library) -> Result<Self, Refusal> {
        let guest = Guest::from_request_parts(parts, library).await?;
        let text = "this needs a token: sign in with the phone's token as the password, or send it in x-api-key";
        let given = token(&parts.headers)
            .ok_or_else(|| Refusal(StatusCode::UNAUTHORIZED, text.to_owned()))?;
        let with_session = given
            .rsplit_once('.')
            .and_then(|(token, session)| Some((token, session.parse().ok()?)));
        let (token, session) = with_session.unwrap_or((given, 0));
        Ok(Self {
            sender: guest.sign_in(token).await?,
            session,
        })
    }
}

fn token(headers: &HeaderMap) -> Option<&str> {
    let text = |name: &str| headers.get(name)?.to_str().ok();
    let named = ["x-api-key", "x-immich-user-token", "x-immich-session-token"]
        .into_iter()
        .find_map(text);
    named
        .or_else(|| text(header::AUTHORIZATION.as_str())?.strip_prefix("Bearer "))
        .or_else(|| cookies::named(headers, COOKIE).next())
}

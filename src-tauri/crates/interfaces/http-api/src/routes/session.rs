//! Signing in and out.

use std::net::IpAddr;

use axum::Extension;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use kinfolio_api_types::Problem;
use kinfolio_api_types::access::{NewSignInCode, SessionBody, SessionState, SignInCode};
use kinfolio_api_types::moment;
use kinfolio_http_access::client::Client;
use kinfolio_http_access::{Caller, cookie};
use kinfolio_library::Library;
use kinfolio_library::access::{self, AccessError, Grant, password, sessions};
use tokio::time::Instant;
use url::{Host, Url};

use super::household::qr;
use crate::App;
use crate::extract::Json;

/// Longest address in a sign-in code, in bytes.
const ADDRESS_BYTES_MAX: usize = 300;

/// Signs in
///
/// Sets a cookie for the web UI that is valid for 30 days, or until its token or password is no longer valid.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/session",
    tag = "session",
    responses(
        (status = 204, description = "Signed in"),
        (status = 401, response = Problem),
        (status = 429, response = Problem),
    )
))]
pub(crate) async fn begin(
    State(app): State<App>,
    Extension(caller): Extension<Caller>,
    Extension(client): Extension<Client>,
    Json(body): Json<SessionBody>,
) -> Result<Response, Problem> {
    if caller.is_local() {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    let library = &app.library;
    let token = body.token.as_deref().map(str::trim);
    let is_wrong = |token| {
        matches!(
            access::check_token(library.access(), token),
            Err(AccessError::WrongToken)
        )
    };
    let grant = match (token, &body.password, &body.code) {
        (_, _, Some(code)) => {
            client.expect_secure()?;
            let taken = sessions::take_code(library.access(), code);
            if taken.is_err() {
                tokio::time::sleep(
                    app.guard
                        .throttle()
                        .token_refused(client.address, "sign-in code"),
                )
                .await;
            }
            taken?
        }
        (Some(token), Some(given), None)
            if is_wrong(token) && password::version(library.access()).is_some() =>
        {
            check_password(&app, &client, given).await?
        }
        (Some(token), ..) => app.guard.check_token(&client, token).await?,
        (None, Some(given), None) => check_password(&app, &client, given).await?,
        (None, None, None) => {
            let detail = "nothing was given to sign in with: send `token`, `password` or `code`";
            return Err(Problem::unprocessable("bad_body", detail));
        }
    };
    kinfolio_http_access::expect_scope(grant, access::Scope::Metrics)?;
    let cookie = cookie::write(
        library,
        &client,
        Some(&sessions::begin(library.access(), grant)?),
    );
    Ok((StatusCode::NO_CONTENT, [(header::SET_COOKIE, cookie)]).into_response())
}

pub(super) async fn check_password(
    app: &App,
    client: &Client,
    given: &str,
) -> Result<Grant, Problem> {
    client.expect_secure()?;
    let attempt = count_attempt(app, client, "passwords")?;
    let checked = password::check(app.library.access(), given).await;
    app.guard
        .throttle()
        .password_checked(client.address, attempt, checked.is_ok());
    Ok(checked?)
}

/// Counts an attempt at a password or a code and returns its number, unless the client has to wait.
pub(super) fn count_attempt(app: &App, client: &Client, what: &str) -> Result<u32, Problem> {
    let attempt = app
        .guard
        .throttle()
        .try_password(client.address, Instant::now());
    attempt.map_err(|wait| {
        let seconds = wait.as_secs() as u16 + 1;
        let detail = format!("too many wrong {what} were tried: try again in {seconds} s");
        let problem = Problem::new(StatusCode::TOO_MANY_REQUESTS, "too_many_attempts", detail);
        Problem {
            retry_after: Some(seconds),
            ..problem
        }
    })
}

/// Returns what the caller may do
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/session",
    tag = "session",
    responses((status = 200, body = SessionState))
))]
pub(crate) async fn session(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<axum::Json<SessionState>, Problem> {
    Ok(axum::Json(SessionState {
        scope: grant(&caller)?.scope.into(),
        signed_in: matches!(caller, Caller::Session(..)),
        has_password: password::version(library.access()).is_some(),
        may: super::ROUTES
            .iter()
            .filter(|route| route.audience.admit(&caller).is_ok())
            .map(|route| format!("{} {}", route.method, route.path))
            .collect(),
    }))
}

/// Signs out
///
/// Ends the session in the request's cookie, if there is one. A copy of the cookie no longer works either.
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/session",
    tag = "session",
    responses((status = 204, description = "Signed out"))
))]
pub(crate) async fn sign_out(
    State(library): State<Library>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    if let Some(session) = cookie::read(&library, &client, &headers) {
        sessions::end(library.access(), session).await?;
    }
    let cookie = cookie::write(&library, &client, None);
    Ok((StatusCode::NO_CONTENT, [(header::SET_COOKIE, cookie)]).into_response())
}

/// Signs out all browsers that use this device
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/sessions",
    tag = "session",
    responses((status = 204, description = "All are signed out"))
))]
pub(crate) async fn sign_out_all(State(library): State<Library>) -> Result<StatusCode, Problem> {
    sessions::end_all(library.access()).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Creates a code that signs in another browser
///
/// It works once, for five minutes, on this device. The other browser gets the caller's scope, but at most `edit`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/session/codes",
    tag = "session",
    responses((status = 201, body = SignInCode))
))]
pub(crate) async fn new_code(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Extension(client): Extension<Client>,
    Json(body): Json<NewSignInCode>,
) -> Result<(StatusCode, axum::Json<SignInCode>), Problem> {
    client.expect_secure()?;
    let address = body.address.or_else(|| client.origin());
    let address = address.and_then(|address| Url::parse(address.trim()).ok());
    let address = address.filter(|address| matches!(address.scheme(), "http" | "https"));
    let only_this_machine = address.as_ref().is_some_and(is_only_this_machine);
    let origin = address.map(|address| address.origin().ascii_serialization());
    let Some(origin) = origin.filter(|origin| origin.len() <= ADDRESS_BYTES_MAX) else {
        let detail = "a sign-in code needs the address at which browsers reach this device: give one such as \
            https://192.168.1.5:8787";
        return Err(Problem::bad_request("bad_address", detail));
    };
    let code = sessions::new_code(library.access(), grant(&caller)?);
    // Browsers do not send the part after `#`, so it is in no proxy's log.
    let url = format!("{origin}/#sign-in={code}");
    let lifetime_ms = sessions::CODE_LIFETIME.as_secs() * 1000;
    let made = SignInCode {
        qr: qr(&url)?,
        url,
        code,
        only_this_machine,
        expires_at: moment(kinfolio_environment::now_ms().saturating_add_unsigned(lifetime_ms)),
    };
    Ok((StatusCode::CREATED, axum::Json(made)))
}

/// Whether an address leads each device to itself.
fn is_only_this_machine(address: &Url) -> bool {
    let ip = match address.host() {
        Some(Host::Ipv4(ip)) => ip.into(),
        Some(Host::Ipv6(ip)) => ip.to_canonical(),
        Some(Host::Domain(name)) => return name.rsplit('.').next() == Some("localhost"),
        None => return false,
    };
    IpAddr::is_loopback(&ip) || ip.is_unspecified()
}

pub(super) fn grant(caller: &Caller) -> Result<Grant, Problem> {
    caller
        .grant()
        .ok_or_else(|| Problem::unauthorized("this needs a token: send one, or sign in"))
}

//! Named tokens, the admin token, the household's password and its certificate.

use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::access::{
    AdminToken, CertificateCheck, NewPassword, NewToken, TokenCreated, Tokens,
};
use kinfolio_api_types::bodies;
use kinfolio_api_types::labels::Defined;
use kinfolio_http_access::Caller;
use kinfolio_http_access::client::Client;
use kinfolio_http_server::tls::{self, TrustCheck};
use kinfolio_library::Library;
use kinfolio_library::access::{self, password, tokens};
use kinfolio_library::catalog::Span;

use crate::extract::{self, Segment};

/// Lists the household's named tokens
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/tokens",
    tag = "access",
    responses((status = 200, body = Tokens))
))]
pub(crate) async fn list_tokens(State(library): State<Library>) -> Result<Json<Tokens>, Problem> {
    let tokens = bodies(tokens::list(library.access())?);
    Ok(Json(Tokens { tokens }))
}

/// Creates a named token
///
/// This device accepts it at once. The others do when a majority has recorded it.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/tokens",
    tag = "access",
    responses((status = 201, body = TokenCreated))
))]
pub(crate) async fn create_token(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Extension(client): Extension<Client>,
    extract::Json(body): extract::Json<NewToken>,
) -> Result<(StatusCode, Json<TokenCreated>), Problem> {
    client.expect_secure()?;
    caller.expect_token()?;
    let lifetime = body.expires.as_deref().map(str::parse::<Span>).transpose();
    let lifetime =
        lifetime.map_err(|error| Problem::bad_request("bad_setting", error.to_string()))?;
    let (token, listed) =
        tokens::create(library.access(), &body.name, body.scope.into(), lifetime).await?;
    tracing::info!(name = listed.token.name, scope = %body.scope, "a token was created");
    let details = listed.into();
    Ok((StatusCode::CREATED, Json(TokenCreated { token, details })))
}

/// Revokes a named token
///
/// This device refuses it at once. The others do when a majority has recorded that.
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/tokens/{name}",
    tag = "access",
    params(("name" = String, Path, description = "The token's name, percent-encoded")),
    responses((status = 200, body = Defined))
))]
pub(crate) async fn revoke_token(
    State(library): State<Library>,
    Segment(name): Segment<String>,
) -> Result<Json<Defined>, Problem> {
    let state = tokens::revoke(library.access(), &name).await?.into();
    tracing::info!(name, "a token was revoked");
    Ok(Json(Defined { state }))
}

/// Replaces this device's admin token
///
/// The old one stops working at once, and all browsers that use this device are signed out.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/admin-token",
    tag = "access",
    responses((status = 200, body = AdminToken))
))]
pub(crate) async fn renew_admin_token(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Extension(client): Extension<Client>,
) -> Result<Json<AdminToken>, Problem> {
    client.expect_secure()?;
    caller.expect_token()?;
    let token = access::renew_admin_token(library.access())
        .await?
        .secret()
        .to_owned();
    tracing::info!("the admin token was renewed");
    Ok(Json(AdminToken { token }))
}

/// Sets the household's password
///
/// People who sign in with it have the scope `edit`. Browsers that signed in with the earlier one are signed out. A
/// password that a stolen device may know is refused with `stolen_password`.
#[cfg_attr(feature = "openapi", utoipa::path(
    put,
    path = "/api/v1/household/password",
    tag = "access",
    responses((status = 204, description = "It is set"))
))]
pub(crate) async fn set_password(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Extension(client): Extension<Client>,
    extract::Json(body): extract::Json<NewPassword>,
) -> Result<StatusCode, Problem> {
    client.expect_secure()?;
    caller.expect_token()?;
    password::set(library.access(), Some(&body.password)).await?;
    tracing::info!("the household's password was set");
    Ok(StatusCode::NO_CONTENT)
}

/// Removes the household's password
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/household/password",
    tag = "access",
    responses((status = 204, description = "There is none now"))
))]
pub(crate) async fn remove_password(State(library): State<Library>) -> Result<StatusCode, Problem> {
    password::set(library.access(), None).await?;
    tracing::info!("the household's password was removed");
    Ok(StatusCode::NO_CONTENT)
}

/// Returns the household's root certificate
///
/// A browser or program that trusts it can use HTTPS with every device of the household. Each device has its key. A
/// program that ignores its name constraints, as some Android apps do, accepts that key for any site.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/kinfolio-ca.crt",
    tag = "access",
    responses((status = 200, body = String, content_type = "application/x-x509-ca-cert"))
))]
pub(crate) async fn root_certificate(State(library): State<Library>) -> Result<Response, Problem> {
    let pem = tls::root_certificate(&library)
        .await
        .map_err(|error| Problem::internal(error.to_string()))?;
    Ok(([(header::CONTENT_TYPE, "application/x-x509-ca-cert")], pem).into_response())
}

/// Checks whether the client trusts the household's root certificate
///
/// Send it again while the answer says `repeat`. The client's next connection gets a new certificate, which a browser
/// refuses if it only has an exception for the usual one. The request then fails.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/certificate-check",
    tag = "access",
    responses((status = 200, body = CertificateCheck))
))]
pub(crate) async fn check_certificate(check: Option<Extension<TrustCheck>>) -> Response {
    let Some(Extension(check)) = check.filter(|check| !check.has_new_certificate()) else {
        return Json(CertificateCheck { repeat: false }).into_response();
    };
    check.ask_for_new_certificate();
    // A browser opens a new connection only when it has no idle one left.
    let close = [(header::CONNECTION, "close")];
    (close, Json(CertificateCheck { repeat: true })).into_response()
}

/// Replaces the household's root certificate
///
/// For when a device that knows its key is in other hands. Browsers have to install the new one and remove the old one.
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/household/certificate",
    tag = "access",
    responses((status = 204, description = "`/kinfolio-ca.crt` has a new one"))
))]
pub(crate) async fn replace_root_certificate(
    State(library): State<Library>,
) -> Result<StatusCode, Problem> {
    tls::forget_root(&library).await?;
    tracing::info!("the household's root certificate was replaced");
    Ok(StatusCode::NO_CONTENT)
}

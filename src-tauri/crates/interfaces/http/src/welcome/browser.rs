//! Lets only the browser of a server's admin use the first start. There are no tokens or sessions yet, so it signs in
//! with a code that ends with the first start.

use std::sync::Arc;

use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::{StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use axum::{Json, Router};
use cookie::{Cookie, SameSite};
use kinfolio_api_types::Problem;
use kinfolio_api_types::access::SessionBody;
use kinfolio_common::limits::SIGN_IN_BYTES_MAX;
use kinfolio_http_access::client::Client;
use kinfolio_http_access::{Caller, expect_own_origin};
use kinfolio_http_api::extract;
use kinfolio_http_server::cookies;
use kinfolio_library::Token;
use serde::Serialize;

use crate::TrustedProxy;

const COOKIE: &str = "kinfolio-welcome";

struct Guard {
    code: Token,
    /// The value of the cookie. It is not the code, because other servers on the same machine get the cookie too.
    session: Token,
    proxies: Vec<TrustedProxy>,
}

/// The refusal of a browser without the cookie. It tells the page not to ask for a password or for a library's file.
#[derive(Serialize)]
struct NotSignedIn {
    #[serde(flatten)]
    problem: Problem,
    first_start: bool,
}

/// The same routes for a browser that has signed in, and the route that signs it in.
pub(super) fn guarded(routes: Router, code: Token, proxies: Vec<TrustedProxy>) -> Router {
    let session = Token::temporary();
    let guard = Arc::new(Guard {
        code,
        session,
        proxies,
    });
    let sign_in = post(sign_in).layer(DefaultBodyLimit::max(SIGN_IN_BYTES_MAX));
    routes
        .layer(middleware::from_fn_with_state(guard.clone(), check))
        .route("/api/v1/session", sign_in.with_state(guard))
}

async fn sign_in(
    State(guard): State<Arc<Guard>>,
    extract::Json(body): extract::Json<SessionBody>,
) -> Result<Response, Problem> {
    if !body
        .token
        .is_some_and(|given| guard.code.accepts(given.trim()))
    {
        return Err(Problem::unauthorized(
            "this is not the access code: enter the one that `kinfolio serve` has printed",
        ));
    }
    let cookie = Cookie::build((COOKIE, guard.session.secret()))
        .path("/api")
        .http_only(true)
        .same_site(SameSite::Strict)
        .to_string();
    Ok((StatusCode::NO_CONTENT, [(header::SET_COOKIE, cookie)]).into_response())
}

async fn check(
    State(guard): State<Arc<Guard>>,
    mut request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let client = Client::of(
        request.extensions().get(),
        request.headers(),
        &guard.proxies,
    );
    expect_own_origin(&client, request.method(), request.headers())?;
    if !cookies::named(request.headers(), COOKIE).any(|value| guard.session.accepts(value)) {
        let problem = Problem::unauthorized(
            "this folder has no library yet: sign in with the access code that `kinfolio serve` has printed",
        );
        let body = Json(NotSignedIn {
            problem: problem.clone(),
            first_start: true,
        });
        let (head, _) = problem.into_response().into_parts();
        return Ok(Response::from_parts(head, body.into_response().into_body()));
    }
    // These requests carry the recovery key or the credentials of a cloud.
    let path = request.uri().path();
    if path.ends_with("/restore") || path.starts_with("/api/v1/backup/") {
        client.expect_secure()?;
    }
    request.extensions_mut().insert(Caller::Local);
    Ok(next.run(request).await)
}

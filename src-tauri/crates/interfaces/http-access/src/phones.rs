//! What the port for phones answers: the routes for uploads and TVs, and the whole app to a family member's phone.
//!
//! That phone's cookie is its token. Devices know only the hash, so each of them can check the cookie and none can make
//! one. A signed session would need a key that all devices have, including one that is removed later.

use axum::extract::{Request, State};
use axum::http::{HeaderValue, Method, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Redirect, Response};
use kinfolio_api_types::Problem;
use kinfolio_library::Library;
use kinfolio_library::access::{self, AccessError, Scope};

use crate::client::Client;
use crate::policy::Route;
use crate::{bearer, cookie, policy};

/// Marks the request of a family member's phone at this port, with its token.
#[derive(Clone)]
pub struct FamilyToken(pub String);

/// Whether a path is a file of the page for uploads or of that for TVs.
fn is_page_of_every_phone(path: &str) -> bool {
    let pages = ["/phone", "/tv"];
    // Browsers fetch these for the home screen without cookies.
    let icons = ["/manifest.json", "/kinfolio.svg", "/icon.png"];
    let assets = ["/assets/phone-", "/assets/tv-"];
    pages.contains(&path)
        || icons.contains(&path)
        || assets.iter().any(|start| path.starts_with(start))
}

fn is_of_family(library: &Library, token: &str) -> Result<bool, Problem> {
    match access::check_token(library.access(), token) {
        Err(AccessError::Library(error)) => Err(error.into()),
        checked => Ok(checked.is_ok_and(|grant| grant.scope == Scope::Family)),
    }
}

/// Passes a request on to the guard, which checks origin, TLS and scope as on any port.
pub async fn only_for_phones(
    State((library, routes)): State<(Library, &'static [Route])>,
    mut request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let path = request.uri().path().to_owned();
    if policy::is_of_other_protocol(&path) {
        return Ok(next.run(request).await);
    }
    let in_cookie = cookie::read_phone(&library, request.headers());
    let has_cookie = in_cookie.is_some();
    let token = bearer(request.headers()).or(in_cookie).map(str::to_owned);
    // A phone must not exchange its token for other credentials.
    let signs_in = path.starts_with("/api/v1/session") && request.method() != Method::GET;
    if !signs_in
        && let Some(token) = token
        && is_of_family(&library, &token)?
        && let Ok(value) = HeaderValue::try_from(format!("Bearer {token}"))
    {
        request.headers_mut().insert(header::AUTHORIZATION, value);
        request.extensions_mut().insert(FamilyToken(token));
        return Ok(next.run(request).await);
    }
    let (request, body) = request.into_parts();
    if is_page_of_every_phone(&path) || policy::audience(routes, &request).has_every_phone() {
        return Ok(next.run(Request::from_parts(request, body)).await);
    }
    let is_secure = Client::of(request.extensions.get(), &request.headers, &[])
        .expect_secure()
        .is_ok();
    match path.as_str() {
        // A phone needs TLS, so this is a TV, whose remote control should not have to type more.
        "/" if !is_secure => Ok(Redirect::temporary("/tv").into_response()),
        "/" => Ok(Redirect::temporary("/phone").into_response()),
        _ if has_cookie && !signs_in => Err(Problem::unauthorized(
            "this phone is no longer connected: choose \"Add a device\" under \"Household\" on a computer",
        )),
        _ => Err(Problem::not_found(
            "not_found",
            "this port is only for connected phones: choose \"Add a device\" under \"Household\" on a computer",
        )),
    }
}

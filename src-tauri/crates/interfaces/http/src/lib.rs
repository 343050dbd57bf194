//! Puts the API, WebDAV, Immich's protocol and the web UI together into one router, behind one guard.
//!
//! The same router serves the desktop window (in this process), the command line (over the library's own socket, or
//! in its process) and the network (over HTTP). [`phones`] offers a part of it on another port, and [`welcome`] takes
//! its place while there is no library.

mod immich;
mod observe;
pub mod phones;
mod testing;
pub mod welcome;

use std::any::Any;

use axum::Router;
use axum::extract::{DefaultBodyLimit, Request};
use axum::http::{HeaderName, HeaderValue, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use kinfolio_api_types::Problem;
use kinfolio_common::limits::JSON_BYTES_MAX;
use kinfolio_http_access::{Caller, Guard};
use kinfolio_http_api::{App, routes};
use kinfolio_library::Library;
use tower_http::catch_panic::CatchPanicLayer;

pub use kinfolio_http_access::Access;
pub use kinfolio_http_access::client::TrustedProxy;
pub use kinfolio_http_api::StaleEvents;

/// The API and the web UI of `library`, with access control by `access`. Local requests see hidden photos if
/// `library` does.
pub fn router(library: &Library, access: Access) -> Router {
    router_and_app(library, access).0
}

/// The router of the desktop window. The window cannot read a stream, so its `stale` events come separately.
pub fn for_window(library: &Library) -> (Router, StaleEvents) {
    let (router, app) = router_and_app(&library.without_hidden(), Access::Local);
    (router, app.stale_events(&Caller::Local))
}

fn router_and_app(library: &Library, access: Access) -> (Router, App) {
    let guard = Guard::new(library, access, routes::ROUTES);
    let app = App::new(library, guard.clone(), kinfolio_web_ui::cloud_page);
    let mut routes = app.router();
    if kinfolio_environment::IS_TEST_BUILD && app.is_for_commands() {
        routes = routes.merge(testing::router());
    }
    let router = routes
        .merge(kinfolio_web_ui::api_docs::router())
        .merge(immich::router(library, guard.clone()))
        .merge(kinfolio_webdav::router(library, guard.clone()))
        .fallback(kinfolio_web_ui::serve)
        .method_not_allowed_fallback(wrong_method)
        // From the outside in. Each call of `layer` copies all routes, so there is only one.
        .layer((
            middleware::from_fn(add_headers),
            middleware::from_fn(observe::request),
            CatchPanicLayer::custom(|cause: Box<dyn Any + Send>| panicked(cause.as_ref())),
            middleware::from_fn_with_state(guard, kinfolio_http_access::check),
            DefaultBodyLimit::max(JSON_BYTES_MAX),
            middleware::from_fn_with_state(app.clone(), kinfolio_http_api::prepare),
        ))
        // Otherwise axum would build the layers of a handler again for each request.
        .with_state(());
    (router, app)
}

/// Only the files of the web UI.
pub fn ui() -> Router {
    Router::new()
        .fallback(kinfolio_web_ui::serve)
        .layer(middleware::from_fn(add_headers))
}

async fn wrong_method(request: Request) -> Problem {
    let detail = format!(
        "the method {} is not allowed for {}: see /docs",
        request.method(),
        request.uri().path()
    );
    Problem::new(StatusCode::METHOD_NOT_ALLOWED, "method_not_allowed", detail)
}

fn panicked(cause: &(dyn Any + Send)) -> Response {
    let cause = cause
        .downcast_ref::<String>()
        .map(String::as_str)
        .or_else(|| cause.downcast_ref::<&str>().copied())
        .unwrap_or("unknown");
    tracing::error!(cause, "a request panicked");
    let detail = "this request failed because of an error in Kinfolio: try again, and see the log in the library's folder for details";
    Problem::internal(detail).into_response()
}

/// Adds the headers that every response has.
async fn add_headers(request: Request, next: Next) -> Response {
    let path = request.uri().path().to_owned();
    let mut response = next.run(request).await;
    let headers = response.headers_mut();
    let mut default = |name: HeaderName, value: &'static str| {
        headers
            .entry(name)
            .or_insert(HeaderValue::from_static(value));
    };
    default(header::CONTENT_SECURITY_POLICY, kinfolio_web_ui::POLICY);
    default(header::X_CONTENT_TYPE_OPTIONS, "nosniff");
    // With `no-referrer`, the browsers of older TVs send `Origin: null`, and the guard refuses their requests.
    default(header::REFERRER_POLICY, "same-origin");
    default(header::X_FRAME_OPTIONS, "DENY");
    if path.starts_with("/api/") {
        default(header::CACHE_CONTROL, "no-store");
    }
    if path.starts_with(routes::uploads::PATH) {
        default(routes::uploads::RESUMABLE, routes::uploads::VERSION);
    }
    response
}

#[cfg(test)]
mod tests;

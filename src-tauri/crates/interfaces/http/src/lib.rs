//! The API of a library: routes, access, OpenAPI, and the files of the web UI.
//!
//! The same router serves the desktop window (in this process), the command line (over the library's own socket, or
//! in its process) and the network (over HTTP). It contains no logic about photos: every handler parses the request,
//! calls one use case of `kinfolio-library` and converts the result.

mod access;
mod consistent;
mod dav;
mod description;
mod extract;
mod hidden;
mod in_use;
pub mod log;
pub mod media;
mod metrics;
mod observe;
mod outgoing;
mod parameter;
pub mod phones;
mod range;
mod routes;
pub mod serve;
mod site;
pub mod telemetry;
mod testing;
pub mod tls;
pub mod webhooks;
pub mod welcome;

use std::any::Any;
use std::sync::Arc;

use axum::extract::{DefaultBodyLimit, FromRef, Request};
use axum::http::{HeaderName, HeaderValue, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::{Json, Router};
use kinfolio_api_types::{Problem, event};
use kinfolio_common::limits::JSON_BYTES_MAX;
use kinfolio_library::Library;
use tower_http::catch_panic::CatchPanicLayer;
use utoipa::OpenApi;
use utoipa_swagger_ui::{Config, SwaggerUi};

pub use access::Access;
pub use access::client::TrustedProxy;

/// State shared by all handlers. Most of them take only its [`Library`].
#[derive(Clone, derive_more::Deref)]
pub(crate) struct App(Arc<Shared>);

impl FromRef<App> for Library {
    fn from_ref(app: &App) -> Self {
        hidden::library(app)
    }
}

pub(crate) struct Shared {
    /// Without hidden photos.
    pub(crate) library: Library,
    /// Whether requests to the API see hidden photos without a key.
    pub(crate) is_for_commands: bool,
    pub(crate) hidden_keys: hidden::Keys,
    pub(crate) downloads: routes::downloads::Downloads,
    pub(crate) access: Access,
    pub(crate) throttle: access::throttle::Throttle,
    pub(crate) dav: dav::Shared,
}

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Kinfolio",
        description = "The API of a household's photo library. Errors are RFC 9457 problems.",
        license(name = "MIT OR Apache-2.0", identifier = "MIT OR Apache-2.0")
    ),
    components(
        schemas(Problem, event::BlockEvent, event::DevicesEvent, event::PhotosEvent),
        responses(Problem)
    )
)]
struct Description;

/// The OpenAPI description of every route.
pub fn openapi() -> serde_json::Value {
    description::complete(&routes::description())
}

/// The API and the web UI of `library`, with access control by `access`. Local requests see hidden photos if
/// `library` does.
pub fn router(library: &Library, access: Access) -> Router {
    let app = App(Arc::new(Shared {
        is_for_commands: matches!(access, Access::Local) && library.shows_hidden(),
        library: library.without_hidden(),
        hidden_keys: hidden::Keys::default(),
        downloads: routes::downloads::Downloads::default(),
        access,
        throttle: access::throttle::Throttle::default(),
        dav: dav::Shared::default(),
    }));

    let docs = SwaggerUi::new("/docs").config(Config::from("/openapi.json"));
    let mut routes = routes::router();
    if kinfolio_environment::IS_TEST_BUILD && app.is_for_commands {
        routes = routes.merge(testing::router());
    }
    routes
        .merge(docs)
        .merge(phones::immich(&app))
        .merge(dav::router())
        .route(
            "/openapi.json",
            axum::routing::get(async || Json(openapi())),
        )
        .fallback(site::serve)
        .method_not_allowed_fallback(wrong_method)
        // From the outside in. Each call of `layer` copies all routes, so there is only one.
        .layer((
            middleware::from_fn(add_headers),
            middleware::from_fn(observe::request),
            CatchPanicLayer::custom(|cause: Box<dyn Any + Send>| panicked(cause.as_ref())),
            middleware::from_fn_with_state(app.clone(), access::guard),
            DefaultBodyLimit::max(JSON_BYTES_MAX),
            middleware::from_fn_with_state(app.clone(), in_use::note),
            middleware::from_fn_with_state(app.clone(), consistent::wait),
            middleware::from_fn_with_state(app.clone(), hidden::select),
        ))
        .with_state(app)
}

/// Only the files of the web UI.
pub fn ui() -> Router {
    Router::new()
        .fallback(site::serve)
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
    default(header::CONTENT_SECURITY_POLICY, site::POLICY);
    default(header::X_CONTENT_TYPE_OPTIONS, "nosniff");
    default(header::REFERRER_POLICY, "no-referrer");
    default(header::X_FRAME_OPTIONS, "DENY");
    if path.starts_with("/api/") {
        default(header::CACHE_CONTROL, "no-store");
    }
    if path.starts_with(routes::uploads::PATH) {
        default(routes::uploads::RESUMABLE, routes::uploads::VERSION);
    }
    response
}

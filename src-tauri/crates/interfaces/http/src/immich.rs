//! Lets the routes of Immich's protocol check their tokens with the router's guard.

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::{Extension, Router};
use futures_util::FutureExt;
use kinfolio_api_types::Problem;
use kinfolio_http_access::Guard;
use kinfolio_http_access::client::Client;
use kinfolio_immich::{Gate, Refusal};
use kinfolio_library::Library;

/// The routes of Immich's protocol.
pub(crate) fn router(library: &Library, guard: Arc<Guard>) -> Router {
    kinfolio_immich::router(library.without_hidden())
        .route_layer(middleware::from_fn_with_state(guard, add_gate))
}

async fn add_gate(
    State(guard): State<Arc<Guard>>,
    Extension(client): Extension<Client>,
    mut request: Request,
    next: Next,
) -> Response {
    let is_https = kinfolio_immich::IsHttps(client.is_https);
    request.extensions_mut().insert(is_https);
    let gate: Gate = Arc::new(move |token| {
        let guard = guard.clone();
        let client = client.clone();
        let refusal = |problem: Problem| {
            Refusal(
                StatusCode::from_u16(problem.status).unwrap_or(StatusCode::FORBIDDEN),
                problem.detail,
            )
        };
        async move { guard.sender(&client, &token).await.map_err(refusal) }.boxed()
    });
    request.extensions_mut().insert(gate);
    next.run(request).await
}

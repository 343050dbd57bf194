//! Lets the routes of Immich's protocol check their tokens with the router's guard, and send files as the API does.

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::{HeaderMap, StatusCode};
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::{Extension, Router};
use futures_util::FutureExt;
use kinfolio_api_types::Problem;
use kinfolio_http_access::Guard;
use kinfolio_http_access::client::Client;
use kinfolio_http_api::routes::{converted_for_guests, whole_file};
use kinfolio_immich::{Form, Gate, Refusal, SendFile, Sending};
use kinfolio_library::Library;
use kinfolio_library::catalog::PhotoFile;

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
        async move { guard.sender(&client, &token).await.map_err(refusal) }.boxed()
    });
    request.extensions_mut().insert(gate);
    request.extensions_mut().insert(SendFile(send_file));
    next.run(request).await
}

fn send_file(library: Library, photo: PhotoFile, form: Form, headers: HeaderMap) -> Sending {
    Box::pin(async move {
        let sent = match form {
            Form::Original => whole_file(&library, &photo, &headers).await,
            Form::Converted => converted_for_guests(&library, photo.id, &headers).await,
        };
        sent.map_err(refusal)
    })
}

fn refusal(problem: Problem) -> Refusal {
    let status = StatusCode::from_u16(problem.status).unwrap_or(StatusCode::FORBIDDEN);
    Refusal(status, problem.detail)
}

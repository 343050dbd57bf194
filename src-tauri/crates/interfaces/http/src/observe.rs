//! Counts, traces and logs each request.

use std::sync::atomic::Ordering;

use axum::extract::{MatchedPath, Request};
use axum::middleware::Next;
use axum::response::Response;
use kinfolio_monitoring::metrics::COUNTERS;
use tokio::time::Instant;
use tracing::Instrument;
use tracing::field::Empty;

/// Spans name the route and not the path, which can name a photo, a tag or a person.
pub(crate) async fn request(request: Request, next: Next) -> Response {
    let method = request.method().clone();
    let began = Instant::now();
    let route = request
        .extensions()
        .get()
        .map_or("/", MatchedPath::as_str)
        .to_owned();
    let span = tracing::info_span!(
        "request",
        otel.name = %format_args!("{method} {route}"),
        http.request.method = %method,
        http.route = route,
        traceparent = request.headers().get("traceparent").and_then(|header| header.to_str().ok()),
        client.ip = Empty,
        http.response.status_code = Empty,
    );
    let path = request.uri().path().to_owned();
    COUNTERS.requests.fetch_add(1, Ordering::Relaxed);
    let response = next.run(request).instrument(span.clone()).await;
    let status = response.status();
    let time = began.elapsed();
    COUNTERS
        .request_micros
        .fetch_add(time.as_micros() as u64, Ordering::Relaxed);
    COUNTERS
        .server_errors
        .fetch_add(status.is_server_error().into(), Ordering::Relaxed);
    span.record("http.response.status_code", status.as_u16());
    tracing::debug!(
        parent: &span,
        {
            http.request.method = %method,
            url.path = path,
            event.duration = time.as_nanos() as u64,
            http.response.status_code = status.as_u16(),
        },
        "request"
    );
    response
}

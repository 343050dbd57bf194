//! Health check and metrics.

use axum::Json;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use kinfolio_api_types::Problem;
use kinfolio_library::node::engine::VotingStatus;
use kinfolio_library::{Library, household};
use serde::{Deserialize, Serialize};

/// The result of the health check.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub(crate) struct Health {
    /// Always `ok`.
    status: String,
    /// The program's version.
    version: String,
}

/// Checks whether the node is running
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/healthz",
    tag = "health",
    responses((status = 200, body = Health))
))]
pub(crate) async fn healthz() -> Json<Health> {
    let version = env!("CARGO_PKG_VERSION").to_owned();
    Json(Health {
        status: "ok".to_owned(),
        version,
    })
}

/// Checks whether the node should get requests
///
/// It needs no majority for that: without one it still shows photos and accepts changes.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/readyz",
    tag = "health",
    responses((status = 200, body = Health), (status = 503, response = Problem))
))]
pub(crate) async fn readyz(State(library): State<Library>) -> Result<Json<Health>, Problem> {
    let reason = match household::status(library.core()).standing {
        _ if library.core().tasks().closing().is_cancelled() => "it is stopping",
        VotingStatus::Good => return Ok(healthz().await),
        VotingStatus::Healing => "it is repairing its ledger, or its library was copied",
        VotingStatus::Removed => "it was removed from the household",
        VotingStatus::Superseded { .. } | VotingStatus::Forked { .. } => {
            "the household has gone on without it"
        }
    };
    let detail = format!("this device is not ready, because {reason}: see `kinfolio status`");
    Err(Problem::new(
        StatusCode::SERVICE_UNAVAILABLE,
        "not_ready",
        detail,
    ))
}

/// Returns metrics for Prometheus
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/metrics",
    tag = "health",
    responses(
        (status = 200, body = String, content_type = "text/plain"),
    )
))]
pub(crate) async fn metrics(State(library): State<Library>) -> Result<impl IntoResponse, Problem> {
    let text = kinfolio_monitoring::metrics::for_prometheus(&library).await?;
    Ok((
        [(
            header::CONTENT_TYPE,
            "text/plain; version=0.0.4; charset=utf-8",
        )],
        text,
    ))
}

//! The errors that the window's own routes have in common.

use axum::http::StatusCode;
use kinfolio_api_types::Problem;

pub(crate) fn failed(error: impl std::fmt::Display) -> Problem {
    Problem::new(
        StatusCode::INTERNAL_SERVER_ERROR,
        "desktop",
        format!("{error}"),
    )
}

pub(crate) fn closing() -> Problem {
    let detail = "Kinfolio is closing: start it again, then retry";
    Problem::new(StatusCode::SERVICE_UNAVAILABLE, "closing", detail)
}

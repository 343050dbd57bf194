//! Routes with which tests of the real program learn whether it has finished, and hold its workers. They are only on
//! the library's own socket, and packages do not have them.

use axum::extract::Path;
use axum::http::StatusCode;
use axum::routing::{get, put};
use axum::{Json, Router};
use kinfolio_environment::activity;
use kinfolio_http_server::handler::boxed;
use serde_json::{Value, json};

pub(crate) fn router() -> Router {
    Router::new()
        .route("/testing/activity", get(boxed(report)))
        .route(
            "/testing/held/{worker}",
            put(boxed(hold)).delete(boxed(release)),
        )
}

async fn report() -> Json<Value> {
    let report = activity::report();
    Json(json!({ "under_way": report.under_way, "changes": report.changes }))
}

async fn hold(Path(worker): Path<String>) -> StatusCode {
    status(activity::hold(&worker, true))
}

async fn release(Path(worker): Path<String>) -> StatusCode {
    status(activity::hold(&worker, false))
}

fn status(is_known: bool) -> StatusCode {
    if is_known {
        StatusCode::NO_CONTENT
    } else {
        StatusCode::NOT_FOUND
    }
}

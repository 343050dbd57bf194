//! *Check this PC*: runs the doctor and saves its report. It works before there is a library too.

use std::path::PathBuf;
use std::sync::Arc;

use axum::extract::State;
use axum::routing::post;
use axum::{Json, Router};
use kinfolio_api_types::Problem;
use kinfolio_doctor::{self as doctor, Finding};
use kinfolio_library::location;
use serde::Serialize;

use crate::home::LibraryHost;
use crate::problem::failed;

/// The route that runs the checks.
pub fn router(home: Arc<LibraryHost>) -> Router {
    Router::new()
        .route("/shell/check", post(check))
        .with_state(home)
}

#[derive(Serialize)]
struct Checked {
    findings: Vec<Finding>,
    /// Where the report is saved.
    path: PathBuf,
}

async fn check(State(home): State<Arc<LibraryHost>>) -> Result<Json<Checked>, Problem> {
    let report = doctor::examine(location::root(home.data()).ok().as_deref()).await;
    let folder = dirs::download_dir()
        .filter(|folder| folder.is_dir())
        .or_else(dirs::home_dir);
    let path = folder
        .unwrap_or_else(std::env::temp_dir)
        .join(doctor::FILE_NAME);
    report
        .save(&path)
        .map_err(|error| failed(format!("{}: {error}", path.display())))?;
    Ok(Json(Checked {
        findings: report.findings,
        path,
    }))
}

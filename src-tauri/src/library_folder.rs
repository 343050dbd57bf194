//! The routes about the folder that the library is in: where it is, moving it, and setting it aside.

use std::path::PathBuf;
use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::{get, post};
use axum::{Json, Router};
use kinfolio_api_types::Problem;
use kinfolio_library::location;
use serde::{Deserialize, Serialize};

use crate::home::LibraryHost;

/// The routes. They answer in every state of the library. Only the window has them, so no browser, phone or token can
/// move a library or set it aside.
pub fn router(home: Arc<LibraryHost>) -> Router {
    Router::new()
        .route("/shell/library-folder", get(describe).put(choose))
        .route("/shell/start-over", post(start_over))
        .with_state(home)
}

#[derive(Serialize)]
struct Folder {
    path: String,
    /// Whether nobody has chosen another one.
    usual: bool,
    /// Whether its disk is not connected.
    missing: bool,
    /// The share of the library that is copied, while it moves.
    copied: Option<f64>,
}

async fn describe(State(home): State<Arc<LibraryHost>>) -> Result<Json<Folder>, Problem> {
    let path = location::intended(home.data())?;
    Ok(Json(Folder {
        usual: path == home.data(),
        missing: location::root(home.data()).is_err(),
        path: path.to_string_lossy().into_owned(),
        copied: home
            .copied()
            .map(|copied| copied.done as f64 / copied.of as f64),
    }))
}

#[derive(Deserialize)]
struct Choice {
    /// `None` for the usual folder.
    path: Option<PathBuf>,
}

async fn choose(
    State(home): State<Arc<LibraryHost>>,
    Json(Choice { path }): Json<Choice>,
) -> Result<Json<Folder>, Problem> {
    home.move_to(path.unwrap_or_else(|| home.data().to_owned()))
        .await?;
    describe(State(home)).await
}

/// Sets the library aside. The answer has the new path of its folder.
async fn start_over(
    State(home): State<Arc<LibraryHost>>,
) -> Result<Json<serde_json::Value>, Problem> {
    match home.start_over().await? {
        Some(folder) => Ok(Json(
            serde_json::json!({ "folder": folder.to_string_lossy() }),
        )),
        None => {
            let detail = "no library is open, so there is none to set aside";
            Err(Problem::new(StatusCode::CONFLICT, "desktop", detail))
        }
    }
}

//! Opens the draft of an e-mail in the person's mail program. The page writes the draft, with the photos attached.

use std::sync::Arc;

use axum::extract::{DefaultBodyLimit, State};
use axum::http::StatusCode;
use axum::routing::post;
use axum::{Json, Router};
use kinfolio_api_types::Problem;

use crate::home::LibraryHost;
use crate::problem::{closing, failed};

/// Mail servers take about 25 MB.
const DRAFT_BYTES_MAX: usize = 50 << 20;

/// The route that opens a draft.
pub fn router(home: Arc<LibraryHost>) -> Router {
    Router::new()
        .route("/shell/mail", post(open))
        .layer(DefaultBodyLimit::max(DRAFT_BYTES_MAX))
        .with_state(home)
}

/// Mail programs take only files. The next draft replaces this one.
async fn open(
    State(home): State<Arc<LibraryHost>>,
    Json(draft): Json<String>,
) -> Result<StatusCode, Problem> {
    let library = home.library().await.ok_or_else(closing)?;
    let folder = std::path::absolute(library.core().layout().scratch()).map_err(failed)?;
    let open = move || {
        std::fs::create_dir_all(&folder).map_err(failed)?;
        let path = folder.join("Photos.eml");
        std::fs::write(&path, draft).map_err(failed)?;
        tauri_plugin_opener::open_path(path, None::<&str>).map_err(failed)
    };
    tokio::task::spawn_blocking(open).await.map_err(failed)??;
    Ok(StatusCode::NO_CONTENT)
}

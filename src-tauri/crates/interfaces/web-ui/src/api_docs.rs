//! The API's description at `/openapi.json`, and Swagger UI at `/docs`, which shows it.

use std::io::{Cursor, Read};

use axum::Router;
use axum::extract::Path;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use tokio::task::spawn_blocking;
use utoipa_swagger_ui_vendored::SWAGGER_UI_VENDORED;
use zip::ZipArchive;
use zip::result::{ZipError, ZipResult};

/// The OpenAPI description of every route. A test of `kinfolio-http-api` keeps it current.
pub const DESCRIPTION: &str = include_str!("../../../../../ui/src/generated/openapi.json");

/// The routes of both.
pub fn router() -> Router {
    let description = async || ([(header::CONTENT_TYPE, "application/json")], DESCRIPTION);
    Router::new()
        .route("/openapi.json", get(description))
        .route("/docs", get(async || Redirect::to("/docs/")))
        .route("/docs/", get(swagger_file))
        .route("/docs/{*rest}", get(swagger_file))
}

async fn swagger_file(name: Option<Path<String>>) -> Response {
    let name = match name {
        Some(Path(name)) if name != "/" => name,
        _ => "index.html".to_owned(),
    };
    let kind = mime_guess::from_path(&name)
        .first_raw()
        .unwrap_or("text/plain");
    match spawn_blocking(move || read(&name)).await {
        Ok(Ok(bytes)) => ([(header::CONTENT_TYPE, kind)], bytes).into_response(),
        Ok(Err(ZipError::FileNotFound)) => StatusCode::NOT_FOUND.into_response(),
        _ => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
    }
}

/// Unpacks a built file of Swagger UI. The archive has its whole repository, in a folder that names the version.
fn read(name: &str) -> ZipResult<Vec<u8>> {
    // The one in the archive shows an example from another server.
    if name == "swagger-initializer.js" {
        return Ok(include_bytes!("swagger-initializer.js").to_vec());
    }
    let mut archive = ZipArchive::new(Cursor::new(SWAGGER_UI_VENDORED))?;
    let first = archive.name_for_index(0).unwrap_or_default();
    let (folder, _) = first.split_once('/').unwrap_or_default();
    let path = format!("{folder}/dist/{name}");
    let mut bytes = Vec::new();
    archive.by_name(&path)?.read_to_end(&mut bytes)?;
    Ok(bytes)
}

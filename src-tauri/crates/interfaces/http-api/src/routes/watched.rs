//! Watched folders and cards. Paths are those of the device, so only its own user can name them.

use axum::extract::State;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::watched::{Cards, NewWatched, WatchedFolders};
use kinfolio_http_access::Caller;
use kinfolio_library::Library;
use kinfolio_library::import::path_text;
use kinfolio_library::watched::{self, Folder};
use serde::Deserialize;

use super::imports::absolute;
use crate::extract::{self, Query};

const ONLY_HERE: &str = "only the machine that holds the library can name its folders: use its window, or the command there";

/// Lists the folders that this device watches
#[cfg_attr(test, utoipa::path(
    get,
    path = "/api/v1/watched",
    tag = "import",
    responses((status = 200, body = WatchedFolders))
))]
pub(crate) async fn watched_folders(
    State(library): State<Library>,
) -> Result<Json<WatchedFolders>, Problem> {
    Ok(Json(WatchedFolders {
        folders: watched::list(library.ingest())?
            .into_iter()
            .map(Into::into)
            .collect(),
    }))
}

/// Watches a folder of this machine
///
/// The photos and videos that are in it or appear there are imported. Only for the app's window and `api.sock`.
#[cfg_attr(test, utoipa::path(
    post,
    path = "/api/v1/watched",
    tag = "import",
    responses((status = 200, body = WatchedFolders))
))]
pub(crate) async fn watch(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(NewWatched { path, tags, albums }): extract::Json<NewWatched>,
) -> Result<Json<WatchedFolders>, Problem> {
    caller.expect_local(ONLY_HERE)?;
    watched::add(
        library.ingest(),
        Folder {
            path: absolute(&path)?,
            tags,
            albums,
        },
    )
    .await?;
    watched_folders(State(library)).await
}

/// Names a folder of this device.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(test, into_params(parameter_in = Query))]
pub(crate) struct FolderParams {
    /// Its absolute path.
    pub(super) path: String,
}

/// Stops watching a folder; its photos stay
#[cfg_attr(test, utoipa::path(
    delete,
    path = "/api/v1/watched",
    tag = "import",
    params(FolderParams),
    responses(
        (status = 200, body = WatchedFolders),
        (status = 404, response = Problem),
        (status = 422, response = Problem),
    )
))]
pub(crate) async fn unwatch(
    State(library): State<Library>,
    Query(params): Query<FolderParams>,
) -> Result<Json<WatchedFolders>, Problem> {
    watched::remove(library.ingest(), absolute(&params.path)?).await?;
    watched_folders(State(library)).await
}

/// Lists the cards and cameras that are plugged into this machine and not watched
#[cfg_attr(test, utoipa::path(
    get,
    path = "/api/v1/cards",
    tag = "import",
    responses((status = 200, body = Cards))
))]
pub(crate) async fn cards(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<Cards>, Problem> {
    caller.expect_local(ONLY_HERE)?;
    let folders = watched::list(library.ingest())?;
    let mut cards = tokio::task::spawn_blocking(watched::cards)
        .await
        .unwrap_or_default();
    cards.retain(|card| {
        !folders
            .iter()
            .any(|(folder, _)| card.starts_with(&folder.path) || folder.path.starts_with(card))
    });
    Ok(Json(Cards {
        cards: cards.iter().map(|card| path_text::write(card)).collect(),
    }))
}

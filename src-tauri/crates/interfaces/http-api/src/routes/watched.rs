//! Watched folders and cards. Paths are those of the device, so only its own user can name them.

use std::collections::HashSet;

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::watched::{
    Cards, DeletedFiles, DeletedFilesAnswer, NewWatched, WatchedFolders,
};
use kinfolio_library::catalog::FileHash;
use kinfolio_library::import::path_text;
use kinfolio_library::watched::{self, Folder};
use kinfolio_library::{Library, deleted_files};
use serde::Deserialize;

use super::imports::absolute;
use crate::extract::{self, Query};

/// Lists the folders that this device watches
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/watched",
    tag = "import",
    responses((status = 200, body = WatchedFolders))
))]
pub(crate) async fn watched_folders(
    State(library): State<Library>,
) -> Result<Json<WatchedFolders>, Problem> {
    Ok(Json(WatchedFolders {
        folders: watched::list(library.ingest())
            .into_iter()
            .map(Into::into)
            .collect(),
    }))
}

/// Watches a folder of this machine
///
/// The photos and videos that are in it or appear there are imported. Only for the app's window and `api.sock`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/watched",
    tag = "import",
    responses((status = 200, body = WatchedFolders))
))]
pub(crate) async fn watch(
    State(library): State<Library>,
    extract::Json(NewWatched {
        path,
        tags,
        albums,
        in_place,
    }): extract::Json<NewWatched>,
) -> Result<Json<WatchedFolders>, Problem> {
    watched::add(
        library.ingest(),
        Folder {
            path: absolute(&path)?,
            tags,
            albums,
            in_place,
        },
    )
    .await?;
    watched_folders(State(library)).await
}

/// Names a folder of this device.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct FolderParams {
    /// Its absolute path.
    pub(super) path: String,
}

/// Stops watching a folder; its photos stay
#[cfg_attr(feature = "openapi", utoipa::path(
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
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/cards",
    tag = "import",
    responses((status = 200, body = Cards))
))]
pub(crate) async fn cards(State(library): State<Library>) -> Result<Json<Cards>, Problem> {
    let folders = watched::list(library.ingest());
    let look = || {
        let cards = watched::cards().into_iter();
        Vec::from_iter(cards.map(|card| (watched::video_folders(&card), card)))
    };
    let mut cards = tokio::task::spawn_blocking(look).await.unwrap_or_default();
    cards.retain(|(_, card)| {
        !folders
            .iter()
            .any(|(folder, _)| card.starts_with(&folder.path) || folder.path.starts_with(card))
    });
    let texts = cards.iter().map(|(videos, card)| {
        let videos = videos.iter().map(|folder| path_text::write(folder));
        (path_text::write(card), videos.collect())
    });
    Ok(Json(Cards {
        cards: cards
            .iter()
            .map(|(_, card)| path_text::write(card))
            .collect(),
        video_folders: texts.collect(),
    }))
}

/// Lists the photos whose files in place were deleted
///
/// Each is listed until `POST /api/v1/deleted-files` answers for it.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/deleted-files",
    tag = "import",
    responses((status = 200, body = DeletedFiles))
))]
pub(crate) async fn list_deleted_files(
    State(library): State<Library>,
) -> Result<Json<DeletedFiles>, Problem> {
    let ids = unanswered(&library).await?;
    Ok(Json(DeletedFiles {
        ids: ids.iter().map(FileHash::to_string).collect(),
    }))
}

/// Moves photos whose files in place were deleted to the trash, or keeps them
///
/// Returns those that still have no answer.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/deleted-files",
    tag = "import",
    responses((status = 200, body = DeletedFiles))
))]
pub(crate) async fn answer_deleted_files(
    State(library): State<Library>,
    extract::Json(answer): extract::Json<DeletedFilesAnswer>,
) -> Result<Json<DeletedFiles>, Problem> {
    let named: HashSet<_> = answer.ids.into_iter().collect();
    let mut ids = unanswered(&library).await?;
    ids.retain(|id| named.contains(&id.to_string()));
    deleted_files::answer(library.ingest(), ids, answer.trash).await?;
    list_deleted_files(State(library)).await
}

async fn unanswered(library: &Library) -> Result<Vec<FileHash>, Problem> {
    let ingest = library.ingest().clone();
    let read = library
        .core()
        .read(move |view| deleted_files::unanswered(&ingest, view));
    Ok(read.await?)
}

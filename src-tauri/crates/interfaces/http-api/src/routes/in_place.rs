//! The folders whose photos are left in place, and the answers about those that are missing.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::in_place::{
    FolderChoice, FolderChosen, FolderComing, FolderDestination, FolderGivenUp, FoldersInPlace,
};
use kinfolio_library::catalog::FolderId;
use kinfolio_library::{Library, in_place};

use super::imports::absolute;
use crate::extract::{self, Named, Segment};

/// Lists the folders whose photos are left in place
///
/// These are the folders of all devices, and those of lost or removed devices for which nobody has answered.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/in-place",
    tag = "import",
    responses((status = 200, body = FoldersInPlace))
))]
pub(crate) async fn folders_in_place(
    State(library): State<Library>,
) -> Result<Json<FoldersInPlace>, Problem> {
    let folders = in_place::list(&library).await?.into_iter();
    Ok(Json(FoldersInPlace {
        folders: folders.map(Into::into).collect(),
    }))
}

/// Says where a folder is now
///
/// Its files are read there from now on, and new photos are added if it was followed. A folder with less than half of
/// the files is refused with `too_few_files`. Only for the app's window and `api.sock`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/in-place/{id}/choose",
    tag = "import",
    params(("id" = String, Path, description = "The id of the folder")),
    responses(
        (status = 200, body = FolderChosen),
        (status = 404, response = Problem),
        (status = 409, response = Problem),
    )
))]
pub(crate) async fn choose_folder(
    State(library): State<Library>,
    Segment(id): Segment<FolderId>,
    extract::Json(choice): extract::Json<FolderChoice>,
) -> Result<Json<FolderChosen>, Problem> {
    let chosen = in_place::choose(&library, id, absolute(&choice.path)?, choice.anyway);
    Ok(Json(chosen.await?.into()))
}

/// Writes the missing files of a folder to a new place, from the backup
///
/// They get the folders and names that they had. The answer comes once the free space is checked, and `to_get_back`
/// counts the files down. Only for the app's window and `api.sock`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/in-place/{id}/get-back",
    tag = "import",
    params(("id" = String, Path, description = "The id of the folder")),
    responses(
        (status = 200, body = FolderComing),
        (status = 404, response = Problem),
        (status = 409, response = Problem),
    )
))]
pub(crate) async fn get_folder_back(
    State(library): State<Library>,
    Segment(id): Segment<FolderId>,
    extract::Json(place): extract::Json<FolderDestination>,
) -> Result<Json<FolderComing>, Problem> {
    let coming = in_place::get_back(&library, id, absolute(&place.path)?);
    Ok(Json(coming.await?.into()))
}

/// Gives up a folder, or the files that it lacks
///
/// Their photos stay. A device that keeps originals copies them from the backup into its library.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/in-place/{id}/give-up",
    tag = "import",
    params(("id" = String, Path, description = "The id of the folder")),
    responses(
        (status = 200, body = FoldersInPlace),
        (status = 404, response = Problem),
        (status = 409, response = Problem),
    )
))]
pub(crate) async fn give_folder_up(
    State(library): State<Library>,
    Segment(id): Segment<FolderId>,
    extract::Json(answer): extract::Json<FolderGivenUp>,
) -> Result<Json<FoldersInPlace>, Problem> {
    in_place::give_up(&library, id, answer.deleted).await?;
    folders_in_place(State(library)).await
}

/// Deletes the library's copies of the files in a folder
///
/// A copy goes only if its file and its copy in the backup are intact right now. The photo is then in the folder and in
/// the backup, so it is `is:only-copy`. `freeing` is true until all are checked.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/in-place/{id}/free-room",
    tag = "import",
    params(("id" = String, Path, description = "The id of the folder")),
    responses(
        (status = 200, body = FoldersInPlace),
        (status = 404, response = Problem),
        (status = 409, response = Problem),
    )
))]
pub(crate) async fn free_room(
    State(library): State<Library>,
    Segment(id): Segment<FolderId>,
) -> Result<Json<FoldersInPlace>, Problem> {
    in_place::free_room(&library, id).await?;
    folders_in_place(State(library)).await
}

impl Named for FolderId {
    const UNKNOWN: &'static str = "folder_unknown";
    const WHAT: &'static str = "id of a folder";
}

//! Undo: takes back this device's last action in the whole household.

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::change::UndoDone;
use kinfolio_api_types::foreseen::UndoForeseen;
use kinfolio_http_access::Caller;
use kinfolio_library::{Library, undo};

use crate::hidden::unless_locked;

/// Undoes this device's last action
///
/// The action is a change of any number of photos, or an import, whose photos move to the trash. Fields of photos
/// that have changed since stay as they are. A repeated request undoes the action before; `nothing_to_undo` (409) if
/// there is none.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/undo",
    tag = "photos",
    responses(
        (status = 200, body = UndoDone),
    )
))]
pub(crate) async fn undo(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<UndoDone>, Problem> {
    let library = unless_locked(library, &caller);
    Ok(described(undo::undo(&library).await?, &caller))
}

/// Only an admin is told what was recorded about a purged photo.
fn described(undone: undo::Undone, caller: &Caller) -> Json<UndoDone> {
    let is_withheld = undone.has_purged && !caller.is_admin();
    let mut done = UndoDone::from(undone);
    done.change.take_if(|_| is_withheld);
    Json(done)
}

/// Repeats the action that this device has undone last
///
/// `undone` counts the photos on which it was repeated. Photos that other devices have changed since stay as they are.
/// `nothing_to_redo` (409) after any other action of this device, and after a restart.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/redo",
    tag = "photos",
    responses((status = 200, body = UndoDone))
))]
pub(crate) async fn redo(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<UndoDone>, Problem> {
    let library = unless_locked(library, &caller);
    let detail =
        "there is nothing to redo: only undos since this device's last change can be redone";
    let redone = undo::redo(&library).await?;
    let redone = redone.map(|done| described(done, &caller));
    redone.ok_or_else(|| Problem::new(StatusCode::CONFLICT, "nothing_to_redo", detail))
}

/// Previews the next undo
///
/// Also returns how many photos could not be opened afterwards because their originals are gone. Changes nothing;
/// `nothing_to_undo` (409) if there is nothing to undo.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/undo",
    tag = "photos",
    responses(
        (status = 200, body = UndoForeseen),
    )
))]
pub(crate) async fn foresee(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<UndoForeseen>, Problem> {
    let library = unless_locked(library, &caller);
    let consequences = undo::consequences(&library).await?;
    let is_withheld = consequences.has_purged && !caller.is_admin();
    let mut foreseen = UndoForeseen::from(consequences);
    if is_withheld {
        (foreseen.change, foreseen.gone_names) = (None, Vec::new());
    }
    Ok(Json(foreseen))
}

//! Undo: takes back an action of this device in the whole household.

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::change::UndoDone;
use kinfolio_api_types::foreseen::UndoForeseen;
use kinfolio_http_access::Caller;
use kinfolio_library::catalog::ActionId;
use kinfolio_library::{Library, undo};
use serde::Deserialize;

use crate::extract::Query;
use crate::hidden::unless_locked;

/// Names an action.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct ActionParams {
    /// The `action` from an earlier answer of this device. The request is then about exactly that action, whatever
    /// other callers have done since.
    #[cfg_attr(feature = "openapi", param(value_type = Option<String>))]
    action: Option<ActionId>,
}

/// Undoes an action of this device
///
/// The action is a change of any number of photos, or an import, whose photos move to the trash. Fields of photos
/// that have changed since stay as they are. Without `action`, it is the device's last action, and a repeated request
/// undoes the one before. `nothing_to_undo` (409) if there is none, or if the named action is already undone.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/undo",
    tag = "photos",
    params(ActionParams),
    responses(
        (status = 200, body = UndoDone),
    )
))]
pub(crate) async fn undo(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Query(params): Query<ActionParams>,
) -> Result<Json<UndoDone>, Problem> {
    let library = unless_locked(library, &caller);
    Ok(described(
        undo::undo(&library, params.action).await?,
        &caller,
    ))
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
/// `nothing_to_redo` (409) after any other action of this device, after a restart, and if `action` is not the one that
/// was undone last.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/redo",
    tag = "photos",
    params(ActionParams),
    responses((status = 200, body = UndoDone))
))]
pub(crate) async fn redo(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Query(params): Query<ActionParams>,
) -> Result<Json<UndoDone>, Problem> {
    let library = unless_locked(library, &caller);
    let detail =
        "there is nothing to redo: only undos since this device's last change can be redone";
    let redone = undo::redo(&library, params.action).await?;
    let redone = redone.map(|done| described(done, &caller));
    redone.ok_or_else(|| Problem::new(StatusCode::CONFLICT, "nothing_to_redo", detail))
}

/// Previews an undo
///
/// Also returns how many photos could not be opened afterwards because their originals are gone. Changes nothing;
/// `nothing_to_undo` (409) if there is nothing to undo.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/undo",
    tag = "photos",
    params(ActionParams),
    responses(
        (status = 200, body = UndoForeseen),
    )
))]
pub(crate) async fn foresee(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Query(params): Query<ActionParams>,
) -> Result<Json<UndoForeseen>, Problem> {
    let library = unless_locked(library, &caller);
    let consequences = undo::consequences(&library, params.action).await?;
    let is_withheld = consequences.has_purged && !caller.is_admin();
    let mut foreseen = UndoForeseen::from(consequences);
    if is_withheld {
        (foreseen.change, foreseen.gone_names) = (None, Vec::new());
    }
    Ok(Json(foreseen))
}

//! Changes of many photos at once.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::bodies;
use kinfolio_api_types::change::{EditsBody, EditsDone, PurgeBody, ShiftBody};
use kinfolio_api_types::foreseen::PurgeForeseen;
use kinfolio_api_types::names::{NamesBody, NamesFound};
use kinfolio_library::catalog::{FileHash, PhotoChange, View};
use kinfolio_library::edit::{self, Done, Selection, near_misses};
use kinfolio_library::{Library, alike, file_names, purge, undo};

use super::sharing::ShareParams;
use crate::extract::{self, Query};

/// Changes many photos with one edit
///
/// Up to 100,000 photos change in one block, all or none. A query can select more. They are changed in parts, which
/// can stop halfway (`partly_changed`). One undo reverts all parts.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/edits",
    params(ShareParams),
    tag = "photos",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn apply(
    State(library): State<Library>,
    Query(share): Query<ShareParams>,
    extract::Json(body): extract::Json<EditsBody>,
) -> Result<Json<EditsDone>, Problem> {
    let selection = selected(body.ids, body.query.clone(), body.except, body.group)?;
    let change = PhotoChange::try_from(body.change)?;
    // Afterwards the caller cannot see the hidden photos any more, so their copies are found first.
    let mut copies = Vec::new();
    if change.hidden == Some(true) {
        copies = alike::duplicates::of(&library, selection.clone()).await?;
    }
    let already = edit::already_so(&library, selection.clone(), change.clone()).await?;
    let done = edit::apply(&library, selection, change, share.into()).await?;
    let shown = move |view: &View| Ok(view.clone().without_hidden().shown_among(copies)?);
    let shown_copies = library.core().read(shown).await?;
    let unchanged = match done.action {
        Some(action) => undo::changed_nothing(library.core(), action).await?,
        None => false,
    };
    Ok(Json(EditsDone {
        unchanged,
        already: (already > 0).then_some(already),
        shown_copies,
        ..answer(&library, done, body.query).await?
    }))
}

/// Moves the capture times of many photos by the same amount
///
/// Corrects a camera clock that was wrong, for up to 30,000 files. One undo reverts it. Photos of which only the month
/// or year is known stay as they are, and so do those with only a day, unless the amount is whole days.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/shift",
    params(ShareParams),
    tag = "photos",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn shift(
    State(library): State<Library>,
    Query(share): Query<ShareParams>,
    extract::Json(body): extract::Json<ShiftBody>,
) -> Result<Json<EditsDone>, Problem> {
    let selection = selected(body.ids, body.query.clone(), body.except, body.group)?;
    let ms = i64::from(body.seconds) * 1000;
    let done = kinfolio_library::shift::apply(&library, selection, ms, share.into()).await?;
    Ok(Json(answer(&library, done, body.query).await?))
}

/// Purges photos
///
/// Permanently deletes their originals on all devices of the household; the records and their histories stay. Only
/// photos in the trash are purged. If only a photo's last copy is known to be good, its id must also be in
/// `last_copies`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/purge",
    tag = "photos",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn purge(
    State(library): State<Library>,
    extract::Json(body): extract::Json<PurgeBody>,
) -> Result<Json<EditsDone>, Problem> {
    let selection = selected(body.ids, body.query.clone(), body.except, body.group)?;
    let done = purge::purge(&library, selection, body.last_copies).await?;
    Ok(Json(answer(&library, done, body.query).await?))
}

/// Previews the effect of a purge
///
/// Takes the same body as `POST /purge` and changes nothing.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/purge/preview",
    tag = "photos",
    responses((status = 200, body = PurgeForeseen))
))]
pub(crate) async fn foresee_purge(
    State(library): State<Library>,
    extract::Json(body): extract::Json<PurgeBody>,
) -> Result<Json<PurgeForeseen>, Problem> {
    let selection = selected(body.ids, body.query, body.except, body.group)?;
    let foreseen = purge::consequences(&library, selection).await?;
    Ok(Json(foreseen.into()))
}

/// Finds photos by file name
///
/// Works like `kinfolio edit Canon.jpg`: a name finds the photos that were imported under exactly that name, never
/// others that match its words. Changes nothing.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/names",
    tag = "photos",
    responses((status = 200, body = NamesFound))
))]
pub(crate) async fn names(
    State(library): State<Library>,
    extract::Json(body): extract::Json<NamesBody>,
) -> Result<Json<NamesFound>, Problem> {
    let called =
        file_names::find_by_name(library.searcher(), body.names, body.query.as_deref()).await?;
    let names = bodies(called);
    Ok(Json(NamesFound { names }))
}

/// The answer to a change. If its query has matched no photo, the answer names the near misses.
pub(super) async fn answer(
    library: &Library,
    done: Done,
    query: Option<String>,
) -> Result<EditsDone, Problem> {
    let did_you_mean = match query.filter(|_| done.photos == 0) {
        Some(query) => bodies(near_misses::of(library.searcher(), &query).await?),
        None => Vec::new(),
    };
    Ok(EditsDone {
        did_you_mean,
        ..done.into()
    })
}

/// The photos that a body selects, by ids or by a query. With `group`, all their files.
pub(super) fn selected(
    ids: Option<Vec<FileHash>>,
    query: Option<String>,
    except: Option<Vec<FileHash>>,
    group: bool,
) -> Result<Selection, Problem> {
    match (ids, query, except) {
        (Some(ids), None, None) if group => Ok(Selection::WholePhotos(ids)),
        (Some(ids), None, None) => Ok(Selection::Ids(ids)),
        (None, Some(query), except) => Ok(Selection::Query {
            query,
            except: except.into_iter().flatten().collect(),
            of_whole_photos: group,
        }),
        _ => {
            let detail = "select the photos either by `ids`, or by `query` and optionally `except`";
            Err(Problem::unprocessable("bad_body", detail))
        }
    }
}

//! Exports to a folder of this machine, only for its own window and command line.

use axum::body::Body;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::export::{ExportBody, ExportJob, Exports, ListBody};
use kinfolio_http_access::Caller;
use kinfolio_library::export::{
    self, ExportError, ExportId, ListRequest, Request, Separators, TEMPLATE, Template,
};
use kinfolio_library::withheld::has_purged;
use kinfolio_library::{Library, LibraryError};

use super::audiences::EXPORTS_ELSEWHERE;
use super::edits::selected;
use super::imports::absolute;
use crate::extract::{self, Segment};

/// Lists all exports since the node started
///
/// Export routes are available only in the app's window and on the library's socket `api.sock`, because they write to
/// folders of that machine.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/exports",
    tag = "export",
    responses((status = 200, body = Exports))
))]
pub(crate) async fn exports(State(library): State<Library>) -> Result<Json<Exports>, Problem> {
    let exports = export::list(library.exporter());
    let exports = exports.iter().map(ExportJob::from).collect();
    Ok(Json(Exports { exports }))
}

/// Exports originals to a folder of this machine
///
/// The files are identical to the originals, unless a photo was edited or `files` asks for JPEG. Each gets a unique
/// name, and only unchanged copies of an earlier export are replaced.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/exports",
    tag = "export",
    responses(
        (status = 202, description = "Begun", body = ExportJob),
    )
))]
pub(crate) async fn start_export(
    State(library): State<Library>,
    extract::Json(body): extract::Json<ExportBody>,
) -> Result<(StatusCode, Json<ExportJob>), Problem> {
    let template: Result<Template, _> = body.template.as_deref().unwrap_or(TEMPLATE).parse();
    let request = Request {
        photos: selected(body.ids, body.query, body.except, body.group)?,
        to: absolute(&body.to)?,
        template: template.map_err(|error| LibraryError::from(ExportError::from(error)))?,
        purpose: body.files.try_into()?,
        sidecars: body.sidecars,
        adobe_names: body.adobe_names,
        embed: body.embed,
        file_times: body.file_times.unwrap_or(true),
        album: body.album,
        every_album: body.every_album,
    };
    let job = export::start(library.exporter(), request).await?;
    Ok((StatusCode::ACCEPTED, Json(ExportJob::from(&job))))
}

/// Returns one export
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/exports/{id}",
    tag = "export",
    params(("id" = String, Path, description = "The export's id")),
    responses((status = 200, body = ExportJob))
))]
pub(crate) async fn export_job(
    State(library): State<Library>,
    Segment(id): Segment<ExportId>,
) -> Result<Json<ExportJob>, Problem> {
    Ok(Json(ExportJob::from(&export::get(library.exporter(), id)?)))
}

/// Cancels an export; files already written stay
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/exports/{id}",
    tag = "export",
    params(("id" = String, Path, description = "The export's id")),
    responses((status = 200, body = ExportJob))
))]
pub(crate) async fn cancel_export(
    State(library): State<Library>,
    Segment(id): Segment<ExportId>,
) -> Result<Json<ExportJob>, Problem> {
    let job = export::cancel(library.exporter(), id).await?;
    Ok(Json(ExportJob::from(&job)))
}

/// Lists photos as CSV
///
/// One record for each photo, with its names, date, place, tags and other details. UTF-8 with a byte order mark, for
/// spreadsheets.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/photo-list",
    tag = "export",
    responses(
        (status = 200, body = String, content_type = "text/csv"),
        (status = 204, description = "Written to the file"),
    )
))]
pub(crate) async fn photo_list(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<ListBody>,
) -> Result<Response, Problem> {
    let is_admin = caller.is_admin();
    let ids = library.core().read(move |view| {
        let mut ids = body.ids;
        // Only an admin is told what was recorded about a purged photo.
        if let Some(ids) = ids.as_mut().filter(|_| !is_admin) {
            ids.retain(|id| has_purged(view, [*id].into_iter()).is_ok_and(|is_purged| !is_purged));
        }
        Ok(ids)
    });
    let request = ListRequest {
        photos: selected(ids.await?, body.query, body.except, body.group)?,
        limit: body.limit.unwrap_or(u64::MAX),
        separators: if body.decimal_comma {
            Separators::Semicolon
        } else {
            Separators::Comma
        },
    };
    if let Some(to) = body.to {
        caller.expect_local(EXPORTS_ELSEWHERE)?;
        export::write_photo_list(library.exporter(), request, &absolute(&to)?).await?;
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    let list = export::photo_list(library.exporter(), request)?;
    let headers = [
        (header::CONTENT_TYPE, "text/csv; charset=utf-8"),
        (
            header::CONTENT_DISPOSITION,
            "attachment; filename=\"photos.csv\"",
        ),
    ];
    Ok((headers, Body::from_stream(list)).into_response())
}

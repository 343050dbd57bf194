//! Imports by path, only for local users of this machine.

use std::path::PathBuf;

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::check::CheckBody;
use kinfolio_api_types::import::{FoundBackup, ImportBody, ImportJob, ImportRoom, Imports};
use kinfolio_http_access::Caller;
use kinfolio_library::catalog::ImportId;
use kinfolio_library::import::{self, Request, path_text};
use kinfolio_library::{Library, LibraryEntry};

use super::sharing::ShareParams;
use crate::App;
use crate::extract::{self, Query, Segment};
use kinfolio_library::edit::Share;

/// Lists all imports since the node started, and those that wait for a node
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/imports",
    tag = "import",
    responses((status = 200, body = Imports))
))]
pub(crate) async fn list(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<Imports>, Problem> {
    let mut jobs = import::unfinished(library.ingest()).await?;
    jobs.extend(import::list(library.ingest()));
    let imports = jobs
        .iter()
        .map(|job| ImportJob::shown_to(job, &library.core().view(), caller.is_admin()))
        .collect();
    Ok(Json(Imports { imports }))
}

/// Imports files and folders of this machine
///
/// Available only in this process and over the library's own socket.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/imports",
    params(ShareParams),
    tag = "import",
    responses(
        (status = 202, description = "Begun", body = ImportJob),
    )
))]
pub(crate) async fn start(
    State(app): State<App>,
    Query(share): Query<ShareParams>,
    extract::Json(body): extract::Json<ImportBody>,
) -> Result<(StatusCode, Json<ImportJob>), Problem> {
    if let Some(source) = body.immich.filter(|_| body.paths.is_empty()) {
        let tags = body
            .tags
            .iter()
            .map(|tag| tag.split('/').map(str::to_owned).collect())
            .collect();
        let labels = LibraryEntry {
            tags,
            albums: body.albums,
            ..LibraryEntry::default()
        };
        let job =
            kinfolio_immich::moving_in::start(&app.library, &source.address, &source.key, labels);
        return Ok((StatusCode::ACCEPTED, Json(ImportJob::new(&job))));
    }
    let paths = body
        .paths
        .iter()
        .map(|text| absolute(text))
        .collect::<Result<_, _>>()?;
    let job = import::start(
        app.library.ingest(),
        Request {
            paths,
            download: body.download,
            unpack: body.unpack.unwrap_or(true),
            in_place: body.in_place,
            shares: Share::from(share) == Share::Yes,
            tags: body.tags,
            albums: body.albums,
        },
    )
    .await?;
    Ok((StatusCode::ACCEPTED, Json(ImportJob::new(&job))))
}

/// Estimates how much room an import needs; imports nothing
///
/// Available only in this process and over the library's own socket.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/import-room",
    tag = "import",
    responses((status = 200, body = ImportRoom))
))]
pub(crate) async fn import_room(
    State(app): State<App>,
    extract::Json(body): extract::Json<CheckBody>,
) -> Result<Json<ImportRoom>, Problem> {
    let paths = body.paths.iter().map(|text| absolute(text));
    let (needed, free) =
        import::room(app.library.ingest(), paths.collect::<Result<_, _>>()?).await?;
    let backups = needed.backups.iter().map(|backup| FoundBackup {
        path: import::path_text::write(&backup.path),
        encrypted: backup.is_encrypted,
    });
    Ok(Json(ImportRoom {
        files: needed.files,
        needed: needed.bytes,
        needed_in_place: needed.bytes_in_place,
        complete: needed.is_complete,
        free,
        backups: backups.collect(),
    }))
}

/// Returns one import
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/imports/{id}",
    tag = "import",
    params(("id" = String, Path, description = "The import's id")),
    responses((status = 200, body = ImportJob))
))]
pub(crate) async fn get(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Segment(id): Segment<ImportId>,
) -> Result<Json<ImportJob>, Problem> {
    let job = import::get(library.ingest(), id)?;
    Ok(Json(ImportJob::shown_to(
        &job,
        &library.core().view(),
        caller.is_admin(),
    )))
}

/// Cancels an import; photos already added stay
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/imports/{id}",
    tag = "import",
    params(("id" = String, Path, description = "The import's id")),
    responses((status = 200, body = ImportJob))
))]
pub(crate) async fn cancel(
    State(app): State<App>,
    Segment(id): Segment<ImportId>,
) -> Result<Json<ImportJob>, Problem> {
    Ok(Json(ImportJob::new(
        &import::cancel(app.library.ingest(), id).await?,
    )))
}

/// Cancels every import that waits for a card, disk or folder; photos already added stay
///
/// This includes imports that an earlier process left.
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/imports",
    tag = "import",
    responses((status = 200, body = Imports))
))]
pub(crate) async fn give_up(State(app): State<App>) -> Result<Json<Imports>, Problem> {
    let given_up = import::give_up(app.library.ingest()).await?;
    Ok(Json(Imports {
        imports: given_up.iter().map(ImportJob::new).collect(),
    }))
}

/// Parses an absolute path, which does not depend on the node's working directory.
pub(super) fn absolute(text: &str) -> Result<PathBuf, Problem> {
    match path_text::read(text) {
        Some(path) if path.is_absolute() => Ok(path),
        _ => {
            let detail = format!(
                "{text:?} is neither an absolute path nor a file:// URL: give the whole path, such as /home/anna/photos"
            );
            Err(Problem::unprocessable("bad_path", detail))
        }
    }
}

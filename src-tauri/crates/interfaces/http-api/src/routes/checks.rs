//! Checks of folders, and the complete lists of imports and checks. Only for local users of this machine.

use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::Path;

use axum::Json;
use axum::body::Body;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use kinfolio_api_types::Problem;
use kinfolio_api_types::check::{CheckBody, CheckJob, FileListBody, ListName, VERDICTS};
use kinfolio_api_types::import::Rejected;
use kinfolio_environment::threads;
use kinfolio_library::catalog::ImportId;
use kinfolio_library::file_list::{Entry, FileList};
use kinfolio_library::{Library, LibraryError, check, import};
use tokio_stream::wrappers::ReceiverStream;

use super::imports::absolute;
use crate::extract::{self, Named, Segment};

/// Starts to check whether files of this machine are safe in the library; imports nothing
#[cfg_attr(feature = "openapi", utoipa::path(
    post, path = "/api/v1/checks", tag = "import",
    responses((status = 200, body = CheckJob))
))]
pub(crate) async fn start_check(
    State(library): State<Library>,
    extract::Json(body): extract::Json<CheckBody>,
) -> Result<Json<CheckJob>, Problem> {
    let paths = body
        .paths
        .iter()
        .map(|text| absolute(text))
        .collect::<Result<_, _>>()?;
    // A new device could call a file safe whose purge it has not replayed yet, and the card would be formatted.
    library.core().projection().catching_up.expect_done()?;
    let backup = library.backup().clone();
    Ok(Json(check::start(library.ingest(), backup, paths).into()))
}

/// Returns one check
#[cfg_attr(feature = "openapi", utoipa::path(
    get, path = "/api/v1/checks/{id}", tag = "import",
    params(("id" = String, Path, description = "The check's id")),
    responses((status = 200, body = CheckJob))
))]
pub(crate) async fn check_job(
    State(library): State<Library>,
    Segment(id): Segment<ImportId>,
) -> Result<Json<CheckJob>, Problem> {
    Ok(Json(check::get(library.ingest(), id)?.into()))
}

/// Cancels a check
#[cfg_attr(feature = "openapi", utoipa::path(
    delete, path = "/api/v1/checks/{id}", tag = "import",
    params(("id" = String, Path, description = "The check's id")),
    responses((status = 200, body = CheckJob))
))]
pub(crate) async fn cancel_check(
    State(library): State<Library>,
    Segment(id): Segment<ImportId>,
) -> Result<Json<CheckJob>, Problem> {
    Ok(Json(check::cancel(library.ingest(), id).await?.into()))
}

/// Lists all files of checks, or all that imports have rejected or left out
///
/// Each line is a JSON object with `path`, `reason` and `said`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post, path = "/api/v1/file-list", tag = "import",
    responses(
        (status = 200, body = String, content_type = "application/x-ndjson"),
        (status = 204, description = "Written to the file"),
    )
))]
pub(crate) async fn file_list(
    State(library): State<Library>,
    extract::Json(body): extract::Json<FileListBody>,
) -> Result<Response, Problem> {
    let mut wanted = Vec::new();
    for job in &body.jobs {
        for (name, list) in lists(&library, job)? {
            if body.list.is_none_or(|only| only == name) {
                wanted.push(list.all().map_err(|error| {
                    LibraryError::io("keep the list in", library.core().layout().root(), error)
                })?);
            }
        }
    }
    let mut files = wanted.into_iter().flatten();
    if let Some(to) = body.to {
        let to = absolute(&to)?;
        library
            .core()
            .tasks()
            .blocking(move || {
                save(files, &to).map_err(|error| LibraryError::io("write", &to, error))
            })
            .await?;
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    let (sender, lines) = tokio::sync::mpsc::channel(1024);
    let line =
        |(path, reason): Entry| Ok(serde_json::to_string(&Rejected::new(&path, &[reason]))? + "\n");
    threads::spawn_streaming(move || {
        files.all(|file| threads::wait(sender.send(file.and_then(line))).is_ok())
    });
    Ok((
        [(header::CONTENT_TYPE, "application/x-ndjson")],
        Body::from_stream(ReceiverStream::new(lines)),
    )
        .into_response())
}

fn lists(library: &Library, job: &str) -> Result<Vec<(ListName, FileList)>, Problem> {
    let id = job.parse().map_err(|_| {
        Problem::not_found(
            ImportId::UNKNOWN,
            format!("{job:?} is not a valid {}", ImportId::WHAT),
        )
    })?;
    if let Ok(check) = check::get(library.ingest(), id) {
        return Ok(VERDICTS
            .map(|(name, verdict)| (name, check.files(verdict).clone()))
            .into());
    }
    let job = import::get(library.ingest(), id)?;
    Ok(vec![
        (ListName::Rejected, job.rejected),
        (ListName::LeftOut, job.left_out),
    ])
}

fn save(files: impl Iterator<Item = io::Result<Entry>>, to: &Path) -> io::Result<()> {
    let mut out = BufWriter::new(File::create(to)?);
    for file in files {
        let (path, reason) = file?;
        writeln!(
            out,
            "{}",
            format!("{path}: {reason}").replace(char::is_control, " ")
        )?;
    }
    kinfolio_common::files::sync(&out.into_inner()?)
}

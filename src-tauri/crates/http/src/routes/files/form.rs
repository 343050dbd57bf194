//! Uploads as `multipart/form-data`, as browsers' forms and `curl -F` send them.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, header};
use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_common::limits::FORM_FILES_MAX;
use kinfolio_library::Library;
use kinfolio_library::catalog::ImportId;
use kinfolio_library::upload::{self, Upload, Uploaded};
use multer::Multipart;
use utoipa::ToSchema;

use crate::problem::Problem;

/// The parser keeps what it has read in memory until it finds a part's content, or passes that on. It may be this far
/// ahead.
const UNPARSED_BYTES_MAX: usize = 4 << 20;

/// A form with files. The names of its fields do not matter, and fields without a file name are ignored.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it only describes the body")]
pub(crate) struct UploadForm {
    /// A file; may be repeated.
    #[schema(value_type = String, format = Binary)]
    file: Vec<u8>,
}

/// The boundary between the parts, if the body is a form.
pub(super) fn boundary(headers: &HeaderMap) -> Option<String> {
    multer::parse_boundary(headers.get(header::CONTENT_TYPE)?.to_str().ok()?).ok()
}

/// Stores each file of a form. `about.name` replaces the name of the first, unless it is empty.
pub(super) async fn store(
    library: &Library,
    mut about: Upload,
    body: Body,
    boundary: String,
) -> Result<Vec<Uploaded>, Problem> {
    let unparsed = Arc::new(AtomicUsize::new(0));
    let counted = Arc::clone(&unparsed);
    let pieces = body
        .into_data_stream()
        .map_err(io::Error::other)
        // The parser takes a form for incomplete if its first part and its end arrive together.
        .chain(stream::iter([Ok(Bytes::new())]))
        .then(move |piece| {
            let ahead = piece
                .as_ref()
                .map_or(0, |piece| counted.fetch_add(piece.len(), Ordering::Relaxed));
            async move {
                // Otherwise the parser reads on as long as the client is faster than the disk.
                tokio::task::yield_now().await;
                match ahead > UNPARSED_BYTES_MAX {
                    true => Err(io::Error::other("no part begins")),
                    false => piece,
                }
            }
        });
    let (mut form, mut stored) = (Multipart::new(pieces, boundary), Vec::new());
    about
        .import
        .get_or_insert_with(|| ImportId(kinfolio_common::random()));
    while let Some(field) = form
        .next_field()
        .await
        .map_err(|error| broken(&error.to_string(), stored.len()))?
    {
        let Some(name) = field
            .file_name()
            .filter(|name| !name.is_empty())
            .map(str::to_owned)
        else {
            continue;
        };
        if stored.len() >= FORM_FILES_MAX {
            return Err(broken(
                &format!("it has more than {FORM_FILES_MAX} files"),
                stored.len(),
            ));
        }
        let given = Some(std::mem::take(&mut about.name)).filter(|name| !name.is_empty());
        let about = Upload {
            name: given.unwrap_or_else(|| name.clone()),
            ..about.clone()
        };
        let bytes = field
            .map_err(io::Error::other)
            .inspect_ok(|_| unparsed.store(0, Ordering::Relaxed));
        let done = upload::store(library.ingest(), about, bytes).await.map_err(|error| {
            let mut problem = Problem::from(error);
            let (before, detail) = (stored.len(), &problem.detail);
            problem.detail = format!(
                "{name:?} and the files after it were not stored, {before} before it were: {detail}"
            );
            problem
        });
        stored.push(done?);
    }
    Ok(stored)
}

fn broken(reason: &str, stored: usize) -> Problem {
    let detail = format!(
        "the form cannot be read ({reason}), and {stored} of its files were stored: send it again"
    );
    Problem::bad_request("bad_body", detail)
}

//! Uploads as `multipart/form-data`, as browsers' forms and `curl -F` send them.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use axum::body::{Body, Bytes, HttpBody};
use axum::http::{HeaderMap, header};
use futures_util::{Stream, StreamExt, TryStreamExt, stream};
use kinfolio_api_types::Problem;
use kinfolio_common::limits::FORM_FILES_MAX;
use kinfolio_library::Library;
use kinfolio_library::catalog::ImportId;
use kinfolio_library::upload::{self, Upload, Uploaded};
use multer::Multipart;

/// The parser keeps what it has read in memory until it finds a part's content, or passes that on. It may be this far
/// ahead.
const UNPARSED_BYTES_MAX: usize = 4 << 20;

/// A form with files. The names of its fields do not matter, and fields without a file name are ignored.
#[cfg(feature = "openapi")]
#[derive(utoipa::ToSchema)]
#[expect(dead_code, reason = "it only describes the body")]
pub(crate) struct UploadForm {
    /// A file; may be repeated.
    #[cfg_attr(feature = "openapi", schema(value_type = String, format = Binary))]
    file: Vec<u8>,
}

/// The boundary between the parts, if the body is a form.
pub(crate) fn boundary(headers: &HeaderMap) -> Option<String> {
    multer::parse_boundary(headers.get(header::CONTENT_TYPE)?.to_str().ok()?).ok()
}

/// The files of a form, one after the other.
pub(crate) struct FormFiles {
    form: Multipart<'static>,
    unparsed: Arc<AtomicUsize>,
    count: usize,
    count_max: usize,
}

impl FormFiles {
    /// Reads nothing yet. A form that announces more than the limit for uploads is refused.
    pub(crate) fn new(library: &Library, body: Body, boundary: String) -> Result<Self, Problem> {
        upload::check_form_length(library.ingest(), body.size_hint().lower())?;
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
                    if ahead > UNPARSED_BYTES_MAX {
                        Err(io::Error::other("no part begins"))
                    } else {
                        piece
                    }
                }
            });
        Ok(Self {
            form: Multipart::new(pieces, boundary),
            unparsed,
            count: 0,
            count_max: FORM_FILES_MAX,
        })
    }

    /// The same form with any number of files, for a caller that limits them in another way.
    pub(crate) fn without_count_limit(self) -> Self {
        Self {
            count_max: usize::MAX,
            ..self
        }
    }

    /// The name and the bytes of the next file. An error says that `stored` files were stored.
    pub(crate) async fn next(
        &mut self,
        stored: usize,
    ) -> Result<Option<(String, impl Stream<Item = io::Result<Bytes>> + use<>)>, Problem> {
        let failed = |error: multer::Error| broken(&error.to_string(), stored);
        while let Some(field) = self.form.next_field().await.map_err(failed)? {
            let Some(name) = field.file_name().filter(|name| !name.is_empty()) else {
                continue;
            };
            self.count += 1;
            if self.count > self.count_max {
                return Err(broken(
                    &format!("it has more than {FORM_FILES_MAX} files"),
                    stored,
                ));
            }
            let name = name.to_owned();
            let unparsed = Arc::clone(&self.unparsed);
            let bytes = field
                .map_err(io::Error::other)
                .inspect_ok(move |_| unparsed.store(0, Ordering::Relaxed));
            return Ok(Some((name, bytes)));
        }
        Ok(None)
    }
}

/// Stores each file of a form. `about.name` replaces the name of the first, unless it is empty.
pub(super) async fn store(
    library: &Library,
    mut about: Upload,
    body: Body,
    boundary: String,
) -> Result<Vec<Uploaded>, Problem> {
    let mut form = FormFiles::new(library, body, boundary)?;
    let mut stored = Vec::new();
    about
        .import
        .get_or_insert_with(|| ImportId(kinfolio_environment::random()));
    while let Some((name, bytes)) = form.next(stored.len()).await? {
        let given = Some(std::mem::take(&mut about.name)).filter(|name| !name.is_empty());
        let about = Upload {
            name: given.unwrap_or_else(|| name.clone()),
            ..about.clone()
        };
        let done = upload::store(library.ingest(), about, bytes).await.map_err(|error| {
            let mut problem = Problem::from(error);
            let before = stored.len();
            let detail = &problem.detail;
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

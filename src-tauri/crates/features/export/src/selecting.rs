//! The files that an export or a download is about, photo by photo.

use std::collections::HashSet;
use std::time::Duration;

use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::Result;
use kinfolio_core::reading::query::{self, Wanted, search};
use kinfolio_core::reading::selection::{Selection, selected};

use crate::Exporter;
use crate::purpose::Purpose;

/// Photos in one page of search results.
const PAGE: usize = 1_000;

/// How long the start of an export waits for the search index.
const INDEX_PATIENCE: Duration = Duration::from_secs(5);

/// Checks the selection of a ZIP while an error can still be reported.
///
/// # Errors
/// The query is invalid, or a listed photo is unknown.
pub async fn check(exporter: &Exporter, selection: &Selection) -> Result<()> {
    match selection {
        Selection::Query { query, .. } => query::parse(exporter, query).map(drop),
        Selection::Ids(ids) | Selection::WholePhotos(ids) => {
            selected(&exporter.searcher, Selection::Ids(ids.clone()))
                .await
                .map(drop)
        }
    }
}

/// The selected files in their order, each once. Those that belong together are in one list.
pub(crate) async fn photos(
    exporter: &Exporter,
    selection: Selection,
    purpose: Purpose,
) -> Result<Vec<Vec<FileHash>>> {
    // Other people get only the file that is shown.
    let with_parts = selection.is_of_whole_photos() && purpose.keeps().details;
    let ids = match selection {
        Selection::Ids(ids) | Selection::WholePhotos(ids) => ids,
        Selection::Query {
            query,
            except,
            of_whole_photos,
        } => {
            let mut found = found_by(exporter, query, of_whole_photos).await?;
            found.retain(|id| !except.contains(id));
            found
        }
    };
    let group = move |view: &View| {
        let mut left = ids.iter().copied().collect::<HashSet<_>>();
        let mut photos = Vec::new();
        for id in ids {
            if left.contains(&id) {
                let mut files = view.files_of_photo(&id)?;
                files.retain(|file| left.remove(file) || with_parts);
                files.extend(left.take(&id));
                photos.push(files);
            }
        }
        Ok(photos)
    };
    exporter.read(group).await
}

async fn found_by(
    exporter: &Exporter,
    query: String,
    of_whole_photos: bool,
) -> Result<Vec<FileHash>> {
    let indexed =
        tokio::time::timeout(INDEX_PATIENCE, exporter.projection().wait_until_indexed()).await;
    if !matches!(indexed, Ok(Ok(()))) {
        // If a full disk blocks the index, an export of the photos that it knows is even more useful.
        tracing::warn!(
            "the search index is behind; photos that it does not know yet are not exported"
        );
    }
    let mut found = Vec::new();
    let mut cursor = None;
    loop {
        let wanted = Wanted {
            without_archive: false,
            query: query.clone(),
            limit: PAGE,
            cursor,
            sort: None,
            forms: false,
            of_whole_photos,
        };
        let page = search(&exporter.searcher, wanted).await?;
        found.extend(page.photos.iter().map(|photo| photo.id));
        cursor = page.next;
        if cursor.is_none() {
            return Ok(found);
        }
    }
}

//! Turns a selection, which is a list of ids or a query, into the files that an export or a ZIP contains. The files are
//! grouped by photo, so that a raw file and its JPEG can get matching names.

use std::collections::HashSet;
use std::time::Duration;

use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::Result;
use kinfolio_core::reading::query::{self, Wanted, search};
use kinfolio_core::reading::selection::{Selection, selected};

use crate::hidden::{self, HiddenFiles};
use crate::purpose::Purpose;
use crate::{Exporter, for_others};

/// Photos in one page of search results.
const PAGE_SIZE: usize = 1_000;

/// How long an export waits for the search index to catch up before it runs its query.
const INDEX_TIMEOUT: Duration = Duration::from_secs(5);

/// Checks the selection of a ZIP in advance, because a response cannot report an error once it has begun.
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

/// How many hidden files a ZIP of this selection has, and how many it leaves out.
///
/// # Errors
/// The query is invalid.
pub async fn count_hidden(
    exporter: &Exporter,
    selection: Selection,
    purpose: Purpose,
) -> Result<HiddenFiles> {
    if !exporter.view().shows_hidden() {
        return Ok(HiddenFiles::default());
    }
    Ok(exported_photos(exporter, selection, purpose).await?.1)
}

/// As [`photos`], without the hidden files that the selection does not ask for.
pub(crate) async fn exported_photos(
    caller: &Exporter,
    selection: Selection,
    purpose: Purpose,
) -> Result<(Vec<Vec<FileHash>>, HiddenFiles)> {
    let exporter = hidden::exporter_for(caller, &selection, purpose.keeps().details)?;
    let has_hidden = exporter.view().shows_hidden();
    let mut photos = photos(caller, selection, purpose).await?;
    let leave_out = move |view: &View| {
        let counts = hidden::leave_out(view, has_hidden, &mut photos)?;
        Ok((photos, counts))
    };
    caller.read(leave_out).await
}

/// The selected files in their order, with one list for the files of each photo.
pub(crate) async fn photos(
    exporter: &Exporter,
    selection: Selection,
    purpose: Purpose,
) -> Result<Vec<Vec<FileHash>>> {
    // The family gets all files of a selected photo. Other people get only the file that is shown, because its parts
    // could show more, such as what was cropped away.
    let with_parts = selection.is_of_whole_photos() && purpose.keeps().details;
    let ids = match selection {
        Selection::Ids(ids) | Selection::WholePhotos(ids) => ids,
        Selection::Query {
            query,
            except,
            of_whole_photos,
        } => {
            let mut found = search_all(exporter, query, of_whole_photos).await?;
            found.retain(|id| !except.contains(id));
            found
        }
    };
    let group = move |view: &View| {
        let mut ungrouped = ids.iter().copied().collect::<HashSet<_>>();
        let mut photos = Vec::new();
        let mut sent = HashSet::new();
        for id in ids {
            if ungrouped.contains(&id) {
                let mut files = view.files_of_photo(&id)?;
                files.retain(|file| ungrouped.remove(file) || with_parts);
                // The selected file may be none of the photo's current files, for example if it is an earlier version.
                files.extend(ungrouped.take(&id));
                if matches!(purpose, Purpose::Send(_)) {
                    files = for_others::sent_files(view, &files)?;
                    // Two versions of one file lead to the same copy.
                    files.retain(|file| sent.insert(*file));
                }
                if !files.is_empty() {
                    photos.push(files);
                }
            }
        }
        Ok(photos)
    };
    exporter.read(group).await
}

/// All results of a query, including archived photos.
async fn search_all(
    exporter: &Exporter,
    query: String,
    of_whole_photos: bool,
) -> Result<Vec<FileHash>> {
    let indexed =
        tokio::time::timeout(INDEX_TIMEOUT, exporter.projection().wait_until_indexed()).await;
    if !matches!(indexed, Ok(Ok(()))) {
        // Continue anyway. If a full disk blocks the index, people need to export the photos that it knows all the
        // more.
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
            limit: PAGE_SIZE,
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

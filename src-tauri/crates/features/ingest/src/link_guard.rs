//! Keeps a file from making a link show more. Nobody can be asked when another program changes a file, so its photo
//! stays as it is if the search of an album with a link would find it afterwards.

use kinfolio_catalog::{FileChange, Metadata, Naming, OwnPlace, PhotoChange, PhotoFile};
use kinfolio_core::error::Result;
use kinfolio_core::reading::labels::shared_albums;
use kinfolio_core::reading::query::{self, Searcher};

use crate::Ingest;

/// Whether a link could show a photo after a change of its file, and does not now. `metadata` is that of a new file.
pub(crate) async fn would_show_changed(
    ingest: &Ingest,
    photo: &PhotoFile,
    change: &FileChange,
    metadata: Option<&Metadata>,
) -> Result<bool> {
    let all = change.difference();
    // Any value may stay because a person has set it.
    let only_new_labels = PhotoChange {
        add_tags: all.add_tags.clone(),
        add_people: all.add_people.clone(),
        ..PhotoChange::default()
    };
    let without_removals = PhotoChange {
        remove_tags: Vec::new(),
        remove_people: Vec::new(),
        ..all.clone()
    };
    let outcomes = [all, only_new_labels, without_removals].map(|change| {
        let mut after = photo.clone();
        after.metadata = metadata.unwrap_or(&photo.metadata).clone();
        after.apply(&change);
        after
    });
    // A version that was withheld before is not what links show.
    let shown = ingest.projection().view().photo(&photo.current())?;
    would_show(ingest, shown.as_ref().unwrap_or(photo), outcomes.into()).await
}

/// Whether a link may show a photo now.
pub(crate) async fn is_shown(ingest: &Ingest, photo: &PhotoFile) -> Result<bool> {
    let albums = shared_albums(&ingest.projection().view())?;
    if albums.is_empty() || photo.hidden || photo.trashed {
        return Ok(false);
    }
    if photo.albums.iter().any(|name| albums.contains_key(name)) {
        return Ok(true);
    }
    for search in albums.into_values().filter_map(|album| album.search) {
        let Some(searcher) = searcher(ingest) else {
            return Ok(true);
        };
        if finds(&searcher, &search, photo.clone()).await {
            return Ok(true);
        }
    }
    Ok(false)
}

/// `None` while the library opens or closes.
fn searcher(ingest: &Ingest) -> Option<Searcher> {
    let findings = ingest.state.findings.get()?.upgrade()?;
    Some(Searcher::new(ingest.core.clone(), findings))
}

/// Whether a link would show one of the records `after`, and not `before`.
pub(crate) async fn would_show(
    ingest: &Ingest,
    before: &PhotoFile,
    after: Vec<PhotoFile>,
) -> Result<bool> {
    let view = ingest.projection().view();
    let mut albums = shared_albums(&view)?;
    albums.retain(|name, _| !before.albums.contains(name));
    let searches = Vec::from_iter(albums.into_values().filter_map(|album| album.search));
    if searches.is_empty() || before.hidden || before.trashed {
        return Ok(false);
    }
    let places = view.own_places()?;
    drop(view);
    let Some(searcher) = searcher(ingest) else {
        return Ok(true);
    };
    for search in &searches {
        if finds(&searcher, search, before.clone()).await {
            continue;
        }
        for mut photo in after.clone() {
            photo.own_places = OwnPlace::around(&places, photo.position);
            if finds(&searcher, search, photo).await {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// A search that fails shows visitors nothing.
async fn finds(searcher: &Searcher, search: &str, mut photo: PhotoFile) -> bool {
    photo.id = photo.current();
    photo.current_version = None;
    let found = query::matching(searcher, search, vec![photo], Naming::Current).await;
    found.is_ok_and(|found| !found.is_empty())
}

//! Tells a phone which parts of its copy of the library have changed.
//!
//! The phone keeps each month and each album as the usual routes return them. The index has a tag for each of these
//! parts, which changes with the part's photos. Tags depend only on what is shown and on the program's version, so all
//! devices give the same ones, and a phone that reaches another PC fetches nothing again. Hidden photos are never in
//! them.

use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_catalog::{FileHash, Revision, View, YearMonth};
use kinfolio_core::error::Result;
use parking_lot::Mutex;
use sha2::{Digest, Sha256};
use tokio::time::Instant;

use crate::{Library, albums};

/// A smart album such as "last weekend" has other photos later, without any change of the library.
const CACHED_FOR: Duration = Duration::from_mins(10);

/// The parts of the library, each with its tag.
#[derive(Debug)]
pub struct Index {
    /// Changes with any part.
    pub tag: String,
    /// The months of the timeline, the newest first.
    pub months: Vec<(YearMonth, String)>,
    /// The photos without a date.
    pub undated: String,
    /// The albums by name.
    pub albums: Vec<(String, String)>,
}

/// The index of one revision of the catalogue, because making it reads the whole timeline.
#[derive(Default)]
pub(crate) struct Cache(Mutex<Option<(Revision, Instant, Arc<Index>)>>);

/// The current index.
///
/// # Errors
/// The catalogue or the search index cannot be read.
pub async fn index(library: &Library) -> Result<Arc<Index>> {
    let library = library.without_hidden();
    let revision = library.core().projection().view().revision();
    if let Some((of, made, index)) = &*library.inner.offline.0.lock()
        && *of == revision
        && made.elapsed() < CACHED_FOR
    {
        return Ok(index.clone());
    }
    let (months, undated) = library.core().read(timeline_tags).await?;
    let mut albums = Vec::new();
    for listed in albums::list(&library, true).await? {
        // One album that cannot be listed, such as one that searches for a removed field, must not keep phones from
        // dropping hidden photos.
        let Ok(members) = albums::members(&library, &listed.name).await else {
            albums.push((listed.name, "unlisted".to_owned()));
            continue;
        };
        let cover = listed.cover.map(|photo| (photo.id, photo.adjustments));
        let settings = (listed.album.order, listed.album.folder, cover);
        let read = move |view: &View| Ok(tag_of(&(settings, photos_tag(view, &members)?)));
        albums.push((listed.name, library.core().read(read).await?));
    }
    let index = Arc::new(Index {
        tag: tag_of(&(&months, &undated, &albums)),
        months,
        undated,
        albums,
    });
    *library.inner.offline.0.lock() = Some((revision, Instant::now(), index.clone()));
    Ok(index)
}

fn timeline_tags(view: &View) -> Result<(Vec<(YearMonth, String)>, String)> {
    let dated = view.only_dated();
    let mut months = Vec::new();
    for listed in dated.whole_photo_months()? {
        let rows = dated.whole_photo_month(listed.month, 0, usize::MAX)?;
        months.push((listed.month, tag_of(&rows)));
    }
    Ok((months, tag_of(&view.undated(0, usize::MAX, true)?)))
}

/// Covers what a list of an album shows of its photos.
fn photos_tag(view: &View, ids: &[FileHash]) -> Result<String> {
    let mut tag = String::new();
    for id in ids {
        if let Some(photo) = view.photo(id)? {
            tag = tag_of(&(
                tag,
                id,
                photo.adjustments,
                photo.taken_at,
                photo.favorite,
                photo.caption,
            ));
        }
    }
    Ok(tag)
}

/// The tag covers the program's version, because an update can list the same photos differently, for example in other
/// stacks. A phone then fetches each list once more, and keeps its previews.
fn tag_of(value: &impl Debug) -> String {
    let version = env!("CARGO_PKG_VERSION");
    hex::encode(&Sha256::digest(format!("{version} {value:?}"))[..8])
}

//! The best photos of a search, an album or a proposal. `kinfolio_tidy::highlights` has the rules.

use std::collections::HashSet;

use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::settings;
use kinfolio_core::reading::query::{self, Found};

use crate::choosing::{best, sample};
use crate::{Library, albums};

/// Most highlights of one request.
pub const COUNT_MAX: u32 = 500;

/// A saved search whose name begins with this finds photos that no memory shows. So a day or a person that was left out
/// is the same on all devices, and people can see it and take it back.
pub const LEFT_OUT: &str = "Not in memories: ";

/// The photos to choose from.
#[derive(Clone, Debug)]
pub enum Among {
    /// Those that a query finds.
    Search(String),
    /// Those of an album.
    Album(String),
    /// These, in their order.
    Photos(Vec<FileHash>),
}

/// What the highlights are for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Purpose {
    /// Somebody has asked for them.
    #[default]
    Selection,
    /// They come unasked, so the days and people that were left out are not among them.
    Memory,
    /// Something has to be shown, even if no photo is good.
    Cover,
}

/// At most `count` highlights, the oldest first or in the order of their album. `total` is the number of all photos.
///
/// # Errors
/// The query is not valid, the album is unknown, or the index fails.
pub async fn of(library: &Library, among: Among, count: usize, purpose: Purpose) -> Result<Found> {
    let library = library.without_hidden();
    let mut all = match among {
        Among::Search(text) => {
            let newest_first = query::all_similar(library.searcher(), &text).await?;
            newest_first.into_iter().rev().collect()
        }
        Among::Album(name) => albums::members(&library, &albums::known(&library, &name).await?)
            .await?
            .to_vec(),
        Among::Photos(ids) => ids,
    };
    if purpose == Purpose::Memory {
        let left_out = left_out(&library).await?;
        all.retain(|id| !left_out.contains(id));
    }
    let sample = sample(&library, &all, count).await?;
    let here = library.clone();
    let read = move |view: &View| {
        let records = view.photos(&sample)?;
        let mut chosen = best(&here, &records, count)?;
        if chosen.is_empty() && purpose == Purpose::Cover {
            chosen.extend(
                records
                    .iter()
                    .filter(|one| !one.archived && !one.trashed)
                    .take(count)
                    .map(|one| one.id),
            );
        }
        let photos = Vec::from_iter(
            records
                .into_iter()
                .filter(|photo| chosen.contains(&photo.id)),
        );
        Ok(Found {
            height: view.height().unwrap_or(0),
            total: all.len() as u64,
            parts: photos
                .iter()
                .map(|photo| view.parts(&photo.id))
                .collect::<Result<_, _>>()?,
            photos,
            ..Found::default()
        })
    };
    library.core().read(read).await
}

async fn left_out(library: &Library) -> Result<HashSet<FileHash>> {
    let mut photos = HashSet::new();
    for (name, text) in settings(library.core()).searches {
        if name.starts_with(LEFT_OUT) {
            match query::all_similar(library.searcher(), &text).await {
                // Its field may have been removed since.
                Err(LibraryError::BadQuery(_)) => {}
                found => photos.extend(found?),
            }
        }
    }
    Ok(photos)
}

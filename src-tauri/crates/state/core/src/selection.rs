//! The photos that a request is about: listed by id, or found by a search.

use std::collections::HashSet;

use kinfolio_catalog::{PhotoId, View};

use crate::error::{LibraryError, Result};
use crate::items::{self, Items};
use crate::query::{self, Searcher};

/// Most photos that a request may list, and that always change in one block.
pub const PHOTOS_MAX: usize = 100_000;

/// The photos to change.
#[derive(Clone, Debug)]
pub enum Selection {
    /// The photos with these ids.
    Ids(Vec<PhotoId>),
    /// The photos with these ids, and all files that belong to them.
    Items(Vec<PhotoId>),
    /// All photos that a search finds, with exceptions.
    Query {
        /// The query as the user wrote it.
        query: String,
        /// Photos to leave unchanged, whether the search finds them or not.
        except: HashSet<PhotoId>,
        /// Whether the search is for items, and all their files are meant.
        of_items: bool,
    },
}

impl Selection {
    /// Whether files that belong together count as one.
    pub fn is_of_items(&self) -> bool {
        matches!(self, Self::Items(_) | Self::Query { of_items: true, .. })
    }
}

/// As [`selected`], for work that takes at most [`PHOTOS_MAX`] files.
pub async fn resolve(searcher: &Searcher, selection: Selection) -> Result<Items> {
    let items = selected(searcher, selection).await?;
    too_many(items.files.len() as u64)?;
    Ok(items)
}

/// The files of a selection, and the number of photos that people see in it.
pub async fn selected(searcher: &Searcher, selection: Selection) -> Result<Items> {
    let is_of_items = selection.is_of_items();
    let mut photos = match selection {
        Selection::Query {
            query,
            except,
            of_items,
        } => {
            let found = query::all(searcher, &query, of_items).await;
            let mut found = found.map_err(|error| error.of_change(false))?;
            found.retain(|id| !except.contains(id));
            found
        }
        Selection::Ids(ids) | Selection::Items(ids) => {
            too_many(ids.len() as u64)?;
            searcher.read(move |catalog| known(catalog, ids)).await?
        }
    };
    photos.sort_unstable();
    photos.dedup();
    if is_of_items {
        return items::of(searcher, photos).await;
    }
    let count = photos.len() as u64;
    Ok(Items {
        files: photos,
        count,
    })
}

/// Returns `ids` if the catalogue contains all of them.
pub fn known(catalog: &View, ids: Vec<PhotoId>) -> Result<Vec<PhotoId>> {
    for &id in &ids {
        if !catalog.contains(&id)? {
            return Err(LibraryError::PhotoUnknown { id });
        }
        if !catalog.contains_unpurged(&id)? {
            return Err(LibraryError::Purged { id });
        }
    }
    Ok(ids)
}

pub(crate) fn too_many(given: u64) -> Result<()> {
    let max = PHOTOS_MAX as u64;
    if given > max {
        Err(LibraryError::TooManyPhotos { given, max })
    } else {
        Ok(())
    }
}

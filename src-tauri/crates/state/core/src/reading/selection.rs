//! Turns a [`Selection`], which names the photos of a request by their ids or by a search, into a list of files. Edits,
//! exports and other actions on many photos begin with this.

use std::collections::HashSet;

use kinfolio_catalog::{FileHash, View};

use crate::error::{LibraryError, Result};
use crate::reading::query::{self, Searcher};
use crate::reading::whole_photos::{self, SelectedFiles};

/// Most photos that a request may list, and that always change in one block.
pub const PHOTOS_MAX: usize = 100_000;

/// The photos to change.
#[derive(Clone, Debug)]
pub enum Selection {
    /// The photos with these ids.
    Ids(Vec<FileHash>),
    /// The photos with these ids, and all files that belong to them.
    WholePhotos(Vec<FileHash>),
    /// All photos that a search finds, with exceptions.
    Query {
        /// The query as the user wrote it.
        query: String,
        /// Photos to leave unchanged, whether the search finds them or not.
        except: HashSet<FileHash>,
        /// Whether the search is for whole photos, and all their files are meant.
        of_whole_photos: bool,
    },
}

impl Selection {
    /// Whether files that belong together count as one.
    pub fn is_of_whole_photos(&self) -> bool {
        matches!(
            self,
            Self::WholePhotos(_)
                | Self::Query {
                    of_whole_photos: true,
                    ..
                }
        )
    }
}

/// As [`selected`], for work that takes at most [`PHOTOS_MAX`] files.
pub async fn resolve(searcher: &Searcher, selection: Selection) -> Result<SelectedFiles> {
    let whole_photos = selected(searcher, selection).await?;
    too_many(whole_photos.files.len() as u64)?;
    Ok(whole_photos)
}

/// The files of a selection, and the number of photos that people see in it.
pub async fn selected(searcher: &Searcher, selection: Selection) -> Result<SelectedFiles> {
    let is_of_whole_photos = selection.is_of_whole_photos();
    let mut photos = match selection {
        Selection::Query {
            query,
            except,
            of_whole_photos,
        } => {
            let found = query::all(searcher, &query, of_whole_photos).await;
            let mut found = found.map_err(|error| error.of_change(false))?;
            found.retain(|id| !except.contains(id));
            found
        }
        Selection::Ids(ids) | Selection::WholePhotos(ids) => {
            too_many(ids.len() as u64)?;
            // The id of an overwritten version keeps working, and means the photo's current version.
            let shown = |view: &View, id| {
                Ok(if view.is_needless(&id)? {
                    view.current(&id)?
                } else {
                    id
                })
            };
            let select = move |view: &View| {
                let ids = known(view, ids)?.into_iter();
                ids.map(|id| shown(view, id)).collect()
            };
            searcher.read(select).await?
        }
    };
    photos.sort_unstable();
    photos.dedup();
    if is_of_whole_photos {
        return whole_photos::of(searcher, photos).await;
    }
    let count = photos.len() as u64;
    Ok(SelectedFiles {
        files: photos,
        count,
    })
}

/// Returns `ids` if the catalogue contains all of them.
pub fn known(catalog: &View, ids: Vec<FileHash>) -> Result<Vec<FileHash>> {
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

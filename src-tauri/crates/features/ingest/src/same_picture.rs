//! Hiding belongs to a picture, not to one of its files.

use std::collections::{BTreeSet, HashSet};

use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::Result;

use crate::versions;

/// The files of the other photos that have the picture of one of these, also in the trash. For example, Tidy up has
/// trashed the copy from an old laptop, and a phone could still open that one.
///
/// # Errors
/// The catalogue cannot be read.
pub fn copies_of(view: &View, files: &[FileHash]) -> Result<Vec<FileHash>> {
    let given = HashSet::<_>::from_iter(files);
    let mut copies = BTreeSet::new();
    for id in files {
        let Some(photo) = view.photo(id)? else {
            continue;
        };
        for other in view.photos(&versions::with_picture_of(view, *id, &photo.metadata)?)? {
            if !other.purged && versions::is_copy(&photo, &other.metadata) {
                copies.extend(view.files_of_photo(&other.id)?);
            }
        }
    }
    Ok(copies
        .into_iter()
        .filter(|id| !given.contains(id))
        .collect())
}

//! The order in which very many photos are changed or read. Most tables keep the rows of one import together, so work
//! in that order touches each of their pages once, instead of once for each photo.

use super::CatalogError;
use super::replay::WORKING_MAX;
use super::row::PhotoRow;
use crate::photo_id::PhotoId;

/// Sorts photos by the block that first added them. Leaves them as they are if they are few, because it reads the row
/// of each.
pub(super) fn in_import_order(
    photos: impl IntoIterator<Item = PhotoId>,
    row: impl Fn(&PhotoId) -> Result<Option<PhotoRow>, CatalogError>,
) -> Result<Vec<PhotoId>, CatalogError> {
    let mut photos: Vec<_> = photos.into_iter().collect();
    if photos.len() <= WORKING_MAX {
        return Ok(photos);
    }
    photos.sort_unstable();
    let with_height = |id| Ok((row(&id)?.map(|row| row.first_height), id));
    let sorted: Result<Vec<_>, CatalogError> = photos.into_iter().map(with_height).collect();
    let mut sorted = sorted?;
    sorted.sort_unstable();
    Ok(sorted.into_iter().map(|(_, id)| id).collect())
}

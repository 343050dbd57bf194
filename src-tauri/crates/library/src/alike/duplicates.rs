//! Finds the copies of photos that are about to be hidden, so that they can be hidden too.
//!
//! A file with the same picture data is hidden together with its photo. A smaller copy for an e-mail has other data, so
//! it is a photo of its own, and would go on showing the birthday present. Only a person hides such a copy, because
//! the comparison can be wrong.

use std::collections::{BTreeSet, HashSet};

use kinfolio_catalog::{FileHash, PhotoFile, TakenSource};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::reading::selection::{self, Selection};
use kinfolio_tidy::compare_previews;

use crate::Library;

/// A photo is compared with at most this many look-alikes, the most similar first. All pages of a scanned book look
/// alike, and each comparison decodes two previews.
const COMPARED_MAX: usize = 8;

/// The photos outside the trash that are copies of the selected ones, and are neither selected nor hidden.
///
/// # Errors
/// The selection is not valid, or the catalogue or the index cannot be read.
pub async fn of(library: &Library, selection: Selection) -> Result<Vec<FileHash>> {
    let selected = selection::selected(library.searcher(), selection).await?;
    let selected = HashSet::<_>::from_iter(selected.files);
    let core = library.core().clone();
    let find = move || {
        let view = core.view();
        let mut copies = BTreeSet::new();
        for group in &core.projection().index.alike(&view, true)?.groups {
            if !group.iter().any(|id| selected.contains(id)) {
                continue;
            }
            let photos = view.photos(group)?.into_iter();
            let (chosen, mut others): (Vec<_>, Vec<_>) =
                photos.partition(|photo| selected.contains(&photo.id));
            // The index may not include the latest changes yet.
            others.retain(|photo| !photo.trashed && !photo.hidden && photo.is_current());
            for photo in &chosen {
                copies.extend(copies_among(&core, photo, &others));
            }
        }
        Ok(Vec::from_iter(copies))
    };
    library.core().tasks().blocking(find).await
}

fn copies_among(core: &Core, photo: &PhotoFile, look_alikes: &[PhotoFile]) -> Vec<FileHash> {
    let times = |other: &PhotoFile| recorded_second(photo).zip(recorded_second(other));
    // The next shot of a series looks alike too, but has its own time.
    let mut candidates = Vec::from_iter(
        look_alikes
            .iter()
            .filter(|other| times(other).is_none_or(|(one, other)| one == other)),
    );
    candidates.sort_by_key(|other| {
        let hashes = photo.metadata.likeness.zip(other.metadata.likeness);
        hashes.map_or(u32::MAX, |(one, other)| (one ^ other).count_ones())
    });
    let pixels =
        |file: &PhotoFile| u64::from(file.metadata.width) * u64::from(file.metadata.height);
    let is_copy = |other: &&PhotoFile| {
        // The same moment at another size is a copy, even if a filter has changed its colours.
        let is_resized = times(other).is_some() && pixels(other) != pixels(photo);
        let (smaller, larger) = if pixels(other) < pixels(photo) {
            (*other, photo)
        } else {
            (photo, *other)
        };
        is_resized || compare_previews(core, &smaller.id, &larger.id) == Some(true)
    };
    let nearest = candidates.into_iter().take(COMPARED_MAX);
    nearest.filter(is_copy).map(|copy| copy.id).collect()
}

/// The capture time in the file's EXIF, in whole seconds, because some programs drop the fraction when they copy.
fn recorded_second(photo: &PhotoFile) -> Option<i64> {
    let taken = &photo.metadata.taken;
    (taken.source == TakenSource::ExifOriginal).then_some(taken.at.wall_ms.div_euclid(1000))
}

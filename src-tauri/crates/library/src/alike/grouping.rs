//! Makes the groups of look-alikes from those of the index and from the stacks.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};

use kinfolio_catalog::{FileHash, PhotoFile};
use kinfolio_core::error::Result;
use kinfolio_tidy::compare_previews;

use crate::Library;

/// A document is compared with at most this many others, so that a pile of receipts takes seconds and not hours.
const COMPARED_MAX: usize = 4;

/// Joins the groups that share a photo. The largest comes first.
pub(super) fn united<'g>(groups: impl Iterator<Item = &'g Vec<FileHash>>) -> Vec<Vec<FileHash>> {
    let mut united = Vec::<Vec<FileHash>>::new();
    let mut group_of = HashMap::<FileHash, usize>::new();
    for group in groups {
        let touched = BTreeSet::from_iter(group.iter().filter_map(|id| group_of.get(id).copied()));
        let largest = touched.iter().copied().max_by_key(|at| united[*at].len());
        let home = largest.unwrap_or(united.len());
        united.resize_with(united.len().max(home + 1), Vec::new);
        let mut moved = group.clone();
        for &other in touched.iter().filter(|other| **other != home) {
            moved.append(&mut united[other]);
        }
        united[home].extend(
            moved
                .into_iter()
                .filter(|id| group_of.insert(*id, home) != Some(home)),
        );
    }
    united.retain(|group| !group.is_empty());
    united.iter_mut().for_each(|group| group.sort_unstable());
    united.sort_by_key(|group| (Reverse(group.len()), group[0]));
    united
}

/// What is left of a group once different documents are apart: none or more groups of at least two photos.
pub(super) fn without_different_documents(
    library: &Library,
    photos: Vec<PhotoFile>,
) -> Result<Vec<Vec<PhotoFile>>> {
    let tidy = library.tidy();
    let subjects = library
        .recognizer()
        .subjects(&Vec::from_iter(photos.iter().map(|photo| photo.id)))?;
    let has_documents = subjects.iter().any(|(_, look)| look.is_some())
        || photos
            .iter()
            .take(COMPARED_MAX)
            .any(|photo| tidy.previews().may_be_paper(&photo.id));
    let mut groups = if has_documents {
        copies(library, photos)
    } else {
        vec![photos]
    };
    groups.retain(|group| group.len() > 1);
    Ok(groups)
}

/// Groups the photos that show the same in every small area.
fn copies(library: &Library, mut photos: Vec<PhotoFile>) -> Vec<Vec<PhotoFile>> {
    photos.sort_by_key(|photo| {
        Reverse(u64::from(photo.metadata.width) * u64::from(photo.metadata.height))
    });
    let mut groups = Vec::<Vec<PhotoFile>>::new();
    for photo in photos {
        let distance = |group: &Vec<PhotoFile>| {
            let pair = group[0].metadata.likeness.zip(photo.metadata.likeness);
            pair.map_or(u32::MAX, |(one, other)| (one ^ other).count_ones())
        };
        let mut nearest = Vec::from_iter(groups.iter_mut());
        nearest.sort_by_key(|group| distance(group));
        let is_same = |group: &&mut Vec<PhotoFile>| {
            compare_previews(library.core(), &photo.id, &group[0].id) == Some(true)
        };
        match nearest.into_iter().take(COMPARED_MAX).find(is_same) {
            Some(group) => group.push(photo),
            None => groups.push(vec![photo]),
        }
    }
    groups
}

/// The black and blurred photos of a group that has a far better shot. A small copy is no better shot: it can look
/// sharper than its original, which must still be the one that is kept.
pub(super) fn failed_shots(library: &Library, photos: &[PhotoFile]) -> BTreeSet<FileHash> {
    const FAR_BETTER: f32 = 0.25;
    // A group of thousands would take seconds to decode.
    if photos.len() > 200 {
        return BTreeSet::new();
    }
    let pixels =
        |photo: &PhotoFile| u64::from(photo.metadata.width) * u64::from(photo.metadata.height);
    let largest = photos.iter().map(pixels).max().unwrap_or(0);
    let previews = library.tidy().previews();
    let judged = Vec::from_iter(
        photos
            .iter()
            .filter_map(|photo| Some((photo, previews.clarity(&photo.id)?))),
    );
    let rivals = judged
        .iter()
        .filter(|(photo, clarity)| clarity.is_clear && 2 * pixels(photo) >= largest);
    let best = rivals
        .map(|(_, clarity)| clarity.quality)
        .fold(0.0, f32::max);
    let failed = judged
        .iter()
        .filter(|(_, clarity)| !clarity.is_clear && best - clarity.quality > FAR_BETTER);
    failed.map(|(photo, _)| photo.id).collect()
}

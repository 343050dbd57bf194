//! Gives the chooser of highlights its candidates: the records of a sample, with what previews and models show.

use std::collections::{HashMap, HashSet};

use kinfolio_catalog::{FileHash, PhotoFile};
use kinfolio_core::error::Result;
use kinfolio_core::reading::query;
use kinfolio_pixels::preview::Clarity;
use kinfolio_tidy::highlights::{Candidate, choose};
use kinfolio_tidy::is_clutter;

use crate::Library;

/// The records of this many photos are read for each highlight, within these limits. Marked photos come in addition.
const SAMPLE_PER_HIGHLIGHT: usize = 60;
const SAMPLE: (usize, usize) = (120, 3_000);

/// The highlights among some records, the best one first. It blocks.
pub(crate) fn best(library: &Library, photos: &[PhotoFile], count: usize) -> Result<Vec<FileHash>> {
    let tidy = library.tidy();
    let subjects = library
        .recognizer()
        .subjects(&Vec::from_iter(photos.iter().map(|photo| photo.id)))?;
    let candidates = photos
        .iter()
        .zip(subjects)
        .filter(|(_, (_, look))| look.is_none());
    let candidates =
        candidates.filter_map(|(photo, (has_faces, _))| Candidate::of(photo, has_faces));
    let records: HashMap<_, _> = photos.iter().map(|photo| (photo.id, photo)).collect();
    let mut pictures = |id: &FileHash| {
        let photo = records[id];
        // A preview may still be on its way to this device. A picture of one colour has no likeness.
        let unseen = Clarity {
            is_clear: photo.metadata.likeness.is_some(),
            quality: 0.0,
            is_paper: false,
            may_be_paper: false,
        };
        (!is_clutter(photo.clone())).then(|| tidy.previews().clarity(id).unwrap_or(unseen))
    };
    Ok(choose(candidates.collect(), count, &mut pictures))
}

/// The photos whose records are read, in their order: an even sample, and those that people have marked.
pub(crate) async fn sample(
    library: &Library,
    all: &[FileHash],
    count: usize,
) -> Result<Vec<FileHash>> {
    let size = (count * SAMPLE_PER_HIGHLIGHT).clamp(SAMPLE.0, SAMPLE.1);
    if all.len() <= size {
        return Ok(all.to_vec());
    }
    let marked = query::all(library.searcher(), "is:favorite OR rating:>=4", true).await?;
    let marked: HashSet<_> = marked.into_iter().collect();
    let marked = Vec::from_iter((0..all.len()).filter(|at| marked.contains(&all[*at])));
    let marked = marked
        .iter()
        .copied()
        .step_by(marked.len().div_ceil(size).max(1));
    let mut places = Vec::from_iter((0..size).map(|n| n * all.len() / size).chain(marked));
    places.sort_unstable();
    places.dedup();
    Ok(places.into_iter().map(|at| all[at]).collect())
}

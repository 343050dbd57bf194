//! Applies the rules of Tidy up to a group of look-alikes, so that both pages protect the same photos.

use std::collections::BTreeSet;

use kinfolio_catalog::{FileHash, PhotoFile, View};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_pixels::preview::is_enlargement;

use crate::shot::{Shot, grouped};

/// A file is compared with at most this many possible originals, because a group can have thousands of files.
const COMPARED_MAX: usize = 4;

/// The photos that people have chosen as the covers of albums.
///
/// # Errors
/// The catalogue cannot be read.
pub fn covers(view: &View) -> Result<BTreeSet<FileHash>> {
    let albums = view.albums()?.into_values();
    Ok(albums.filter_map(|album| album.cover).collect())
}

/// The files that were made from a camera's file in the group, although they are no smaller. None of them is the best.
/// It blocks, because it reads two originals where their records do not tell.
pub fn derived(core: &Core, photos: &[PhotoFile]) -> BTreeSet<FileHash> {
    let shots = Vec::from_iter(photos.iter().map(|photo| Shot::new(photo.clone(), false)));
    let originals = Vec::from_iter(shots.iter().filter(|shot| shot.has_cameras_pixels()));
    let by_second = grouped(originals.iter().map(|shot| (shot.recorded_second(), *shot)));
    let is_derived = |shot: &&Shot| {
        let candidates = match shot.recorded_second() {
            None => Some(&originals),
            second => by_second.get(&second),
        };
        let mut candidates = candidates.into_iter().flatten().take(COMPARED_MAX);
        !shot.traces.has_cameras_format
            && candidates.any(|original| is_derived_from(core, shot, original))
    };
    shots.iter().filter(is_derived).map(|one| one.id).collect()
}

fn is_derived_from(core: &Core, shot: &Shot, original: &Shot) -> bool {
    if shot.id == original.id
        || shot.pixels() < original.pixels()
        || shot.is_other_shot_than(original)
        || original.is_made_from(shot)
    {
        return false;
    }
    let has_its_pixels = || {
        let jpeg = |shot: &Shot| {
            let is_jpeg = matches!(shot.split_name().1, "jpg" | "jpeg");
            is_jpeg.then(|| std::fs::read(core.stores().originals.path(&shot.id)).ok())?
        };
        let both = jpeg(shot).zip(jpeg(original));
        both.is_some_and(|(large, small)| is_enlargement(&large, &small))
    };
    // These signs are too weak to propose a file for the trash, but they decide which one comes first.
    shot.is_made_from(original)
        || if shot.pixels() == original.pixels() {
            shot.signs_of_rewriting() > original.signs_of_rewriting()
        } else {
            original.is_on_card() && !shot.is_on_card() || has_its_pixels()
        }
}

/// The photos that are proposed to stay: the best, which is the first, and all that do not give way to it.
pub fn staying(photos: &[PhotoFile], covers: &BTreeSet<FileHash>) -> Vec<FileHash> {
    let shot = |photo: &PhotoFile| Shot {
        is_cover: covers.contains(&photo.id),
        ..Shot::new(photo.clone(), false)
    };
    let Some(best) = photos.first().map(shot) else {
        return Vec::new();
    };
    let others = photos[1..].iter().map(shot);
    let others = others.filter(|other| !other.gives_way_to(&best));
    [best.id]
        .into_iter()
        .chain(others.map(|other| other.id))
        .collect()
}

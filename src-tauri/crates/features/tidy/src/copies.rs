//! Certain copies. Looking alike is not enough, because two shots from a tripod do. The name, or the camera's time to
//! the millisecond, must also say that one file was made from the other.

use std::cmp::Reverse;
use std::collections::HashMap;

use kinfolio_catalog::Kind;
use kinfolio_pixels::alike::distance;

use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, grouped};

/// Bits in which the perceptual hash of a smaller copy may differ.
const DISTANCE_MAX: u32 = 4;

/// Most photos with one name or time that a file is compared with.
const CANDIDATES_MAX: usize = 200;

/// What programs and people add to the name of a copy. `(1)` is not among them: some phones number bursts so.
const SUFFIXES: [&str; 7] = ["copy", "kopie", "small", "klein", "resized", "web", "mail"];

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Clue<'s> {
    Name(&'s str),
    Moment(i64),
}

pub(crate) fn propose(shots: &[&Shot]) -> Vec<Proposal> {
    let topic = Card::Copies.topic("");
    let mut pictures: Vec<_> = shots
        .iter()
        .copied()
        .filter(|shot| shot.kind == Kind::Photo && shot.likeness.is_some() && !shot.is_damaged)
        .collect();
    pictures.sort_by_cached_key(|shot| {
        (
            Reverse((
                pixels(shot),
                !shot.camera.is_empty(),
                shot.has_parts,
                shot.bytes,
            )),
            shot.id,
        )
    });
    let mut originals = HashMap::<Clue<'_>, Vec<&Shot>>::new();
    let mut found = Vec::new();
    for shot in pictures {
        let exact = shot.recorded_ms.filter(|ms| ms % 1000 != 0);
        let clues = [Clue::Name(plain_name(shot))]
            .into_iter()
            .chain(exact.map(Clue::Moment));
        let mut candidates = clues
            .clone()
            .filter_map(|clue| originals.get(&clue))
            .flat_map(|all| all.iter().take(CANDIDATES_MAX));
        match candidates.find(|original| is_copy(shot, original)) {
            Some(original) if shot.answer(topic).is_none() => {
                found.push(((original.ms(), original.id), shot));
            }
            // Scans and screenshots of different pages have the same names and look alike.
            None if !shot.camera.is_empty() && !shot.is_enlarged => {
                clues.for_each(|clue| originals.entry(clue).or_default().push(shot));
            }
            _ => {}
        }
    }
    let proposals = grouped(found).into_iter().map(|((_, kept), copies)| {
        Proposal::new(
            Card::Copies,
            Reason::Copy,
            copies[0].folder(),
            copies.iter().map(|copy| (*copy, Step::MergeInto(kept))),
        )
    });
    proposals.collect()
}

fn pixels(shot: &Shot) -> u64 {
    u64::from(shot.size.0) * u64::from(shot.size.1)
}

fn plain_name(shot: &Shot) -> &str {
    let stem = shot.split_name().0;
    let stem = stem
        .trim_start_matches("copy of ")
        .trim_start_matches("kopie von ");
    let shorter = SUFFIXES.iter().find_map(|suffix| stem.strip_suffix(suffix));
    shorter.map_or(stem, |stem| stem.trim_end_matches([' ', '-', '_']))
}

fn is_copy(copy: &Shot, original: &Shot) -> bool {
    let apart = copy
        .likeness
        .zip(original.likeness)
        .map_or(u32::MAX, |(one, other)| distance(one, other));
    if apart > DISTANCE_MAX {
        return false;
    }
    let is_same_time = copy.recorded_ms.is_none_or(|ms| {
        // Some programs drop the fraction of the second.
        original
            .recorded_ms
            .is_some_and(|exact| ms == exact || ms == exact - exact.rem_euclid(1000))
    });
    let is_same_shot = is_same_time && (copy.camera.is_empty() || copy.camera == original.camera);
    // Other formats can have several frames or pages.
    let is_plain = !copy.has_parts && matches!(copy.split_name().1, "jpg" | "jpeg");
    if !is_same_shot || !is_plain {
        return false;
    }
    if copy.size == original.size {
        // A picture of the same size that was compressed again has usually been retouched.
        return apart == 0
            && copy.thumbhash == original.thumbhash
            && plain_name(copy) == plain_name(original)
            && copy.bytes.abs_diff(original.bytes) <= original.bytes / 100;
    }
    let ratio = |shot: &Shot| f64::from(shot.size.0) / f64::from(shot.size.1);
    // One that is only a little smaller was cropped or straightened.
    pixels(copy) <= pixels(original) / 3 * 2
        && copy.bytes < original.bytes
        && (ratio(copy) / ratio(original) - 1.0).abs() < 0.02
        && have_same_colours(&copy.thumbhash, &original.thumbhash)
}

/// The perceptual hash ignores colour and brightness. A thumbhash begins with their means and contrasts.
fn have_same_colours(one: &[u8], other: &[u8]) -> bool {
    let values = |hash: &[u8]| {
        let bits = u64::from_le_bytes(*hash.first_chunk()?);
        Some(
            [(0, 63), (6, 63), (12, 63), (18, 31), (27, 63), (33, 63)]
                .map(|(shift, mask)| (bits >> shift) & mask),
        )
    };
    values(one)
        .zip(values(other))
        .is_some_and(|(one, other)| one.iter().zip(other).all(|(a, b)| a.abs_diff(b) <= 1))
}

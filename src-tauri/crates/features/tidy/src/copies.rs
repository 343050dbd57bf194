//! Certain copies. Looking alike is not enough, because two shots from a tripod do, and so does a retouched photo.
//!
//! At the same size, only equal picture data is a copy. A smaller file must match its original scaled down, and its
//! name, or the camera's time to the millisecond, must say that it was made from that.
//!
//! A copy from a messenger has lost its name and time, so it is found as clutter and as a look-alike, and not here.

use std::cmp::Reverse;

use kinfolio_catalog::{FileHash, Kind, PictureHash};
use kinfolio_pixels::alike::distance;

use crate::hashing::{HashMap, HashSet};
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, grouped};

/// Bits in which the perceptual hash of a smaller copy may differ.
const DISTANCE_MAX: u32 = 4;

/// Most photos with one name or time that a file is compared with.
const CANDIDATES_MAX: usize = 200;

/// Most of those that only look alike whose previews are compared with it. A burst has several.
const COMPARED_MAX: usize = 3;

/// What programs and people add to the name of a copy. `(1)` is not among them: some phones number bursts so.
const SUFFIXES: [&str; 7] = ["copy", "kopie", "small", "klein", "resized", "web", "mail"];

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Clue<'s> {
    Name(&'s str),
    Moment(i64),
    Picture(PictureHash),
}

/// Says whether the first photo shows the same as the second one scaled down, also in small areas.
pub(crate) type Compare<'a> = &'a mut dyn FnMut(FileHash, FileHash) -> bool;

pub(crate) fn propose(shots: &[&Shot], compare: Compare<'_>) -> Vec<Proposal> {
    let topic = Card::Copies.topic("");
    let mut pictures: Vec<_> = shots
        .iter()
        .copied()
        // Pictures of one colour have no likeness, and different ones can have equal data.
        .filter(|shot| shot.likeness.is_some() && !shot.is_damaged)
        .collect();
    pictures.sort_by_cached_key(|shot| {
        (
            Reverse((
                pixels(shot),
                !shot.camera.is_empty(),
                shot.has_parts,
                shot.recorded_ms.is_some(),
                shot.picture.as_ref().map(|picture| picture.extras.len()),
                shot.bytes,
            )),
            shot.id,
        )
    });
    let mut originals = HashMap::<Clue<'_>, Vec<&Shot>>::default();
    let mut found = Vec::new();
    for shot in pictures {
        let exact = shot.recorded_ms.filter(|ms| ms % 1000 != 0);
        let picture = shot.picture.as_ref().map(|one| Clue::Picture(one.hash));
        let origin = [Clue::Name(plain_name(shot))]
            .into_iter()
            .chain(exact.map(Clue::Moment));
        let mut candidates = picture
            .into_iter()
            .chain(origin.clone())
            .filter_map(|clue| originals.get(&clue))
            .flat_map(|all| all.iter().take(CANDIDATES_MAX));
        let is_copy = |original: &&&Shot| {
            is_equal(shot, original) || is_smaller(shot, original) && compare(shot.id, original.id)
        };
        match candidates.find(is_copy) {
            Some(original) if shot.answer(topic).is_none() => {
                found.push(((original.ms(), original.id), shot));
            }
            None => {
                // Scans and screenshots of different pages have the same names and look alike.
                let is_from_camera =
                    shot.kind == Kind::Photo && !shot.camera.is_empty() && !shot.is_enlarged;
                for clue in picture.into_iter().chain(origin.filter(|_| is_from_camera)) {
                    originals.entry(clue).or_default().push(shot);
                }
            }
            Some(_) => {}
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

/// The photos from cameras by the parts of their perceptual hashes. Hashes within [`DISTANCE_MAX`] share a part.
pub(crate) struct Originals<'s>(Vec<((u32, u64), &'s Shot)>);

impl<'s> Originals<'s> {
    /// Keeps only the parts that `copies` have.
    pub(crate) fn among<'c>(shots: &[&'s Shot], copies: impl Iterator<Item = &'c Shot>) -> Self {
        let wanted = HashSet::from_iter(copies.flat_map(parts));
        let originals = shots
            .iter()
            .filter(|shot| shot.kind != Kind::Video && !shot.camera.is_empty() && !shot.is_damaged);
        let parts = originals.flat_map(|shot| parts(shot).map(|part| (part, *shot)));
        let mut parts = Vec::from_iter(parts.filter(|(part, _)| wanted.contains(part)));
        parts.sort_by_key(|(part, _)| *part);
        Self(parts)
    }

    /// Whether one of them is the picture from which a file without its name and time was made.
    pub(crate) fn has_that_of(&self, copy: &Shot, compare: Compare<'_>) -> bool {
        let candidates = parts(copy).flat_map(|part| {
            let from = &self.0[self.0.partition_point(|(other, _)| *other < part)..];
            from.iter()
                .take(CANDIDATES_MAX)
                .take_while(move |(other, _)| *other == part)
        });
        let candidates = candidates.map(|(_, original)| *original);
        let mut alike = Vec::from_iter(
            candidates
                .filter(|original| looks_like(copy, original) && pixels(copy) <= pixels(original)),
        );
        alike.sort_by_key(|original| (apart(copy, original), original.id));
        alike.dedup_by_key(|original| original.id);
        alike
            .iter()
            .take(COMPARED_MAX)
            .any(|original| compare(copy.id, original.id))
    }
}

fn parts(shot: &Shot) -> impl Iterator<Item = (u32, u64)> {
    let part = |hash: u64| (0..=DISTANCE_MAX).map(move |at| (at, (hash >> (13 * at)) & 0x1fff));
    shot.likeness.into_iter().flat_map(part)
}

fn apart(one: &Shot, other: &Shot) -> u32 {
    let hashes = one.likeness.zip(other.likeness);
    hashes.map_or(u32::MAX, |(one, other)| distance(one, other))
}

/// Whether the hashes, the shapes and the colours say that a still picture may be another one in any size.
fn looks_like(copy: &Shot, original: &Shot) -> bool {
    let ratio = |shot: &Shot| f64::from(shot.size.0) / f64::from(shot.size.1);
    apart(copy, original) <= DISTANCE_MAX
        && copy.kind == Kind::Photo
        && (ratio(copy) / ratio(original) - 1.0).abs() < 0.02
        && have_same_colours(&copy.thumbhash, &original.thumbhash)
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

/// Whether nothing in the file of a copy says that it is another shot.
fn is_same_shot(copy: &Shot, original: &Shot) -> bool {
    let is_same_time = copy.recorded_ms.is_none_or(|ms| {
        // Some programs drop the fraction of the second.
        original
            .recorded_ms
            .is_some_and(|exact| ms == exact || ms == exact - exact.rem_euclid(1000))
    });
    is_same_time && (copy.camera.is_empty() || copy.camera == original.camera)
}

/// Whether the original has all the picture data of the copy, however that is rotated.
fn is_equal(copy: &Shot, original: &Shot) -> bool {
    let Some((own, other)) = copy.picture.as_ref().zip(original.picture.as_ref()) else {
        return false;
    };
    other.has_all_of(own)
        && (own.profile == 0 || own.profile == other.profile)
        && (original.has_parts || !copy.has_parts)
        && is_same_shot(copy, original)
}

/// Whether the records say that a file may be the original scaled down.
fn is_smaller(copy: &Shot, original: &Shot) -> bool {
    // Other formats can have several frames or pages.
    let is_plain = !copy.has_parts && matches!(copy.split_name().1, "jpg" | "jpeg");
    // One that is only a little smaller was cropped or straightened.
    is_plain
        && looks_like(copy, original)
        && is_same_shot(copy, original)
        && pixels(copy) <= pixels(original) / 3 * 2
        && copy.bytes < original.bytes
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

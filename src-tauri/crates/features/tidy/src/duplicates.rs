//! The card *copies*: proposes to trash files that are certainly copies of a better file.
//!
//! Looking alike is not enough, because two shots from a tripod look alike, and so does a retouched photo. Trashing one
//! of those would lose a picture. A file is a copy in only two cases:
//!
//! - It has the same picture data as the original, such as `Grandma.jpg` and `IMG_0001.jpg` with different tags.
//! - It is a clearly smaller JPEG whose preview matches the original's, such as `Mail/IMG_0001 small.jpg`. Its name, or
//!   its capture time to the millisecond, must also point to that original.
//!
//! In both cases a file stays if it may be the camera's own, as `provenance.rs` decides, or if a person has chosen it.
//!
//! A copy from a messenger has lost its name and time, so it is not found here. The card *clutter* finds it with
//! [`Originals`].

use std::cmp::Reverse;

use kinfolio_catalog::{FileHash, Kind, PictureHash};
use kinfolio_pixels::alike::distance;

use crate::hashing::{HashMap, HashSet};
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, grouped};

/// The perceptual hashes of a smaller copy and its original differ in at most this many bits.
const DISTANCE_MAX: u32 = 4;

/// A file is compared with at most this many originals for each clue, or for each part of its perceptual hash.
const CANDIDATES_MAX: usize = 200;

/// A file from a messenger has its preview compared with at most this many similar originals. One would be too few,
/// because all shots of a burst are similar.
const COMPARED_MAX: usize = 3;

/// A key by which a copy finds its possible originals.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Clue<'s> {
    /// The file's name, as [`Shot::plain_name`] gives it.
    Name(&'s str),
    /// The recorded capture time. It is used only if it has a fraction of a second, since a burst has several shots in
    /// one second.
    CaptureTime(i64),
    /// The hash of the picture data.
    Picture(PictureHash),
}

/// Takes a possible copy and an original. Returns whether their previews show the same, also in small areas.
pub(crate) type Compare<'a> = &'a mut dyn FnMut(FileHash, FileHash) -> bool;

/// Makes one proposal for each original that has copies.
pub(crate) fn propose(shots: &[&Shot], compare: Compare<'_>) -> Vec<Proposal> {
    let mut pictures: Vec<_> = shots
        .iter()
        .copied()
        // Pictures of one colour have no perceptual hash, and different ones can have equal data.
        .filter(|shot| shot.likeness.is_some() && !shot.is_damaged)
        .collect();
    // The best files come first, so each file is compared only with better files, and the best file is kept.
    pictures.sort_by_cached_key(|shot| {
        (
            Reverse((
                shot.pixels(),
                !shot.camera.is_empty(),
                shot.has_parts,
                shot.recorded_ms.is_some(),
                shot.picture.as_ref().map(|picture| picture.extras.len()),
                Reverse(shot.distance_from_camera()),
                shot.is_chosen(),
                shot.bytes,
            )),
            shot.id,
        )
    });
    let mut originals = HashMap::<Clue<'_>, Vec<&Shot>>::default();
    let mut found = Vec::new();
    for shot in pictures {
        let exact_ms = shot.recorded_ms.filter(|ms| ms % 1000 != 0);
        let picture = shot
            .picture
            .as_ref()
            .map(|picture| Clue::Picture(picture.hash));
        let origin_clues = [Clue::Name(shot.plain_name())]
            .into_iter()
            .chain(exact_ms.map(Clue::CaptureTime));
        let mut candidates = picture
            .into_iter()
            .chain(origin_clues.clone())
            .filter_map(|clue| originals.get(&clue))
            .flat_map(|all| all.iter().take(CANDIDATES_MAX));
        let is_copy = |original: &&&Shot| {
            shot.is_made_from(original)
                && (has_same_picture(shot, original)
                    || may_be_scaled_down(shot, original) && compare(shot.id, original.id))
        };
        match candidates.find(is_copy) {
            Some(original) if !shot.is_chosen() => {
                found.push(((original.wall_ms(), original.id), shot));
            }
            None => {
                // The file is no copy, so it may be the original of a later file. Only a camera's photo can be found by
                // name or time: scans and screenshots of different pages share names and look alike, and an enlargement
                // must not replace the photo from which it was made.
                let is_from_camera =
                    shot.kind == Kind::Photo && !shot.camera.is_empty() && !shot.is_enlarged();
                for clue in picture
                    .into_iter()
                    .chain(origin_clues.filter(|_| is_from_camera))
                {
                    originals.entry(clue).or_default().push(shot);
                }
            }
            // The file is a copy, but somebody wants it.
            Some(_) => {}
        }
    }
    let proposals = grouped(found)
        .into_iter()
        .map(|((_, original_id), copies)| {
            Proposal::new(
                Card::Copies,
                Reason::Copy,
                copies[0].folder(),
                copies
                    .iter()
                    .map(|copy| (*copy, Step::MergeInto(original_id))),
            )
        });
    proposals.collect()
}

/// An index of the photos from cameras, for finding the original of a file that has lost its name and time. It is
/// sorted by the [`hash_parts`] of the photos.
pub(crate) struct Originals<'s>(Vec<((u32, u64), &'s Shot)>);

impl<'s> Originals<'s> {
    /// Indexes the photos from cameras among `shots`. To stay small, the index has only the hash parts of `copies`.
    pub(crate) fn among<'c>(shots: &[&'s Shot], copies: impl Iterator<Item = &'c Shot>) -> Self {
        let wanted = HashSet::from_iter(copies.flat_map(hash_parts));
        let originals = shots
            .iter()
            .filter(|shot| shot.kind != Kind::Video && !shot.camera.is_empty() && !shot.is_damaged);
        let parts = originals.flat_map(|shot| hash_parts(shot).map(|part| (part, *shot)));
        let mut parts = Vec::from_iter(parts.filter(|(part, _)| wanted.contains(part)));
        parts.sort_by_key(|(part, _)| *part);
        Self(parts)
    }

    /// Whether the index has the photo from which `copy` was made. `copy` must be one of those given to
    /// [`Originals::among`].
    pub(crate) fn has_original_of(&self, copy: &Shot, compare: Compare<'_>) -> bool {
        let candidates = hash_parts(copy).flat_map(|part| {
            let from = &self.0[self.0.partition_point(|(other, _)| *other < part)..];
            from.iter()
                .take(CANDIDATES_MAX)
                .take_while(move |(other, _)| *other == part)
        });
        let candidates = candidates.map(|(_, original)| *original);
        let mut alike =
            Vec::from_iter(candidates.filter(|original| {
                looks_like(copy, original) && copy.pixels() <= original.pixels()
            }));
        alike.sort_by_key(|original| (hash_distance(copy, original), original.id));
        alike.dedup_by_key(|original| original.id);
        alike
            .iter()
            .take(COMPARED_MAX)
            .any(|original| compare(copy.id, original.id))
    }
}

/// Splits the perceptual hash into [`DISTANCE_MAX`] + 1 numbered parts of up to 13 bits. Two hashes that differ in at
/// most `DISTANCE_MAX` bits have at least one equal part, so an exact lookup finds all similar photos.
fn hash_parts(shot: &Shot) -> impl Iterator<Item = (u32, u64)> {
    let part = |hash: u64| (0..=DISTANCE_MAX).map(move |at| (at, (hash >> (13 * at)) & 0x1fff));
    shot.likeness.into_iter().flat_map(part)
}

/// The number of bits in which two perceptual hashes differ, or `u32::MAX` if one is missing.
fn hash_distance(one: &Shot, other: &Shot) -> u32 {
    let hashes = one.likeness.zip(other.likeness);
    hashes.map_or(u32::MAX, |(one, other)| distance(one, other))
}

/// Whether `copy` may be `original` at any size, judging by the perceptual hashes, the aspect ratios and the colours.
fn looks_like(copy: &Shot, original: &Shot) -> bool {
    let ratio = |shot: &Shot| f64::from(shot.size.0) / f64::from(shot.size.1);
    hash_distance(copy, original) <= DISTANCE_MAX
        && copy.kind == Kind::Photo
        && (ratio(copy) / ratio(original) - 1.0).abs() < 0.02
        && have_same_colours(&copy.thumbhash, &original.thumbhash)
}

/// Whether the capture time and the camera of `copy` match those of `original`, as far as `copy` records them.
fn is_same_shot(copy: &Shot, original: &Shot) -> bool {
    let is_same_time = copy.recorded_ms.is_none_or(|ms| {
        // Some programs drop the fraction of the second.
        original
            .recorded_ms
            .is_some_and(|exact| ms == exact || ms == exact - exact.rem_euclid(1000))
    });
    is_same_time && (copy.camera.is_empty() || copy.camera == original.camera)
}

/// Whether `original` has all the picture data of `copy`, whatever their orientations. Nothing may be lost with `copy`,
/// so its colour profile and the video of a Live Photo count too.
fn has_same_picture(copy: &Shot, original: &Shot) -> bool {
    let Some((copy_picture, original_picture)) =
        copy.picture.as_ref().zip(original.picture.as_ref())
    else {
        return false;
    };
    original_picture.has_all_of(copy_picture)
        && (copy_picture.profile == 0 || copy_picture.profile == original_picture.profile)
        && (original.has_parts || !copy.has_parts)
        && is_same_shot(copy, original)
}

/// Whether the records allow that `copy` is `original` scaled down. The caller still has to compare the previews.
fn may_be_scaled_down(copy: &Shot, original: &Shot) -> bool {
    // Other formats can have several frames or pages.
    let is_plain = !copy.has_parts && matches!(copy.split_name().1, "jpg" | "jpeg");
    // A file with more than two thirds of the pixels was probably cropped or straightened, and is worth keeping.
    is_plain
        && looks_like(copy, original)
        && is_same_shot(copy, original)
        && copy.pixels() <= original.pixels() / 3 * 2
        && copy.bytes < original.bytes
}

/// Whether two thumbhashes have about the same colours. The perceptual hash ignores colour and brightness, so it cannot
/// tell a black-and-white version from its original.
fn have_same_colours(one: &[u8], other: &[u8]) -> bool {
    // A thumbhash begins with bit fields for the means and the contrasts of brightness and colour.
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

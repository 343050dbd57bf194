//! Finds the time zones of files that record an instant but no zone, such as the videos of many phones.
//!
//! An import gives such a file the household's time zone. So a video that a family from Berlin takes in New York at
//! 13:00 is shown at 19:00, hours away from the photos of the same scene. This module gives the file the UTC offset of
//! the photos around its instant. The card *clocks* then proposes that local time.

use kinfolio_catalog::{FileHash, Precision, TakenSource, WallTime};

use super::fix::Fix;
use crate::camera_kinds::CameraKind;
use crate::hashing::HashMap;
use crate::shot::{HOUR_MS, MINUTE_MS, Shot};

/// If the file's folder has no photo within [`CLOSE_WITHIN_MS`], its photos within this longer time give the offset.
/// They are probably from the same phone, and so from the same time zone.
const SAME_FOLDER_WITHIN_MS: u64 = 12 * HOUR_MS.unsigned_abs();
/// Photos within this time of the file are close to it. A photo from another folder gives its offset only if it is
/// close, because it may be from somebody in another time zone.
const CLOSE_WITHIN_MS: u64 = 30 * MINUTE_MS.unsigned_abs();

/// How many photos are looked at before the file's instant, and how many after it.
const COMPARED_MAX: usize = 50;

/// A photo whose time zone is known: its instant in Unix milliseconds, its UTC offset in minutes, and the photo.
type ZoneReference<'s> = (i64, i16, &'s Shot);

/// Whether the UTC offset of `shot` was probably assumed by the import. Its time is from a source that often has no
/// zone, and it has neither a position nor the name of a phone.
pub(super) fn has_assumed_zone(shot: &Shot) -> bool {
    matches!(
        shot.source,
        Some(TakenSource::Video | TakenSource::Takeout | TakenSource::FileName)
    ) && shot.taken.precision == Precision::Time
        && shot.taken.offset_minutes.is_some()
        && shot.position.is_none()
        && shot.camera_kind != CameraKind::Phone
}

/// The true local times of the files with an assumed zone. A file is listed only if the photos around it agree on
/// another UTC offset.
pub(super) fn correct_assumed_zones(
    shots: &[&Shot],
    fixes: &[Fix<'_>],
) -> HashMap<FileHash, WallTime> {
    let assumed: Vec<_> = shots.iter().filter(|shot| has_assumed_zone(shot)).collect();
    if assumed.is_empty() {
        return HashMap::default();
    }
    let phones = shots
        .iter()
        .filter(|shot| shot.camera_kind == CameraKind::Phone && shot.position.is_none());
    let phones =
        phones.filter_map(|shot| Some((shot.taken.unix_ms(), shot.taken.offset_minutes?, *shot)));
    let located = fixes.iter().filter(|fix| fix.is_exact());
    let mut references: Vec<_> = located
        .map(|fix| (fix.unix_ms, fix.offset_minutes, fix.shot))
        .chain(phones)
        .collect();
    references.sort_by_key(|(unix_ms, ..)| *unix_ms);
    let corrected = assumed.into_iter().filter_map(|shot| {
        let offset = offset_around(shot, &references)?;
        let local = WallTime {
            wall_ms: shot.taken.unix_ms() + i64::from(offset) * MINUTE_MS,
            offset_minutes: Some(offset),
            precision: Precision::Time,
        };
        (local != shot.taken).then_some((shot.id, local))
    });
    corrected.collect()
}

/// The UTC offset of the photos around the instant of `shot`. The most closely related photos decide, and the result is
/// `None` if they disagree or there are none. `references` must be sorted by instant.
fn offset_around(shot: &Shot, references: &[ZoneReference<'_>]) -> Option<i16> {
    let unix_ms = shot.taken.unix_ms();
    let at = references.partition_point(|(other_ms, ..)| *other_ms < unix_ms);
    let near =
        &references[at.saturating_sub(COMPARED_MAX)..references.len().min(at + COMPARED_MAX)];
    let offsets = |is_relevant: &dyn Fn(&Shot) -> bool, within_ms: u64| {
        let near = near.iter().filter(|(other_ms, _, other)| {
            other_ms.abs_diff(unix_ms) <= within_ms && is_relevant(other)
        });
        Vec::from_iter(near.map(|(_, offset, _)| *offset))
    };
    let is_in_same_folder = |other: &Shot| other.folder() == shot.folder();
    // Names that begin alike, such as `PXL_…`, suggest the same phone.
    let is_from_same_phone =
        |other: &Shot| is_in_same_folder(other) && other.name.get(..3) == shot.name.get(..3);
    // From the strongest evidence to the weakest. The first list that is not empty decides.
    let by_strength = [
        offsets(&is_from_same_phone, CLOSE_WITHIN_MS),
        offsets(&is_in_same_folder, CLOSE_WITHIN_MS),
        offsets(&is_in_same_folder, SAME_FOLDER_WITHIN_MS),
        offsets(&|_| true, CLOSE_WITHIN_MS),
    ];
    let found = by_strength
        .into_iter()
        .find(|offsets| !offsets.is_empty())?;
    found
        .iter()
        .all(|offset| *offset == found[0])
        .then_some(found[0])
}

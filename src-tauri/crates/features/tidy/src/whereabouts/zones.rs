//! Time zones for files that record an instant but no zone, such as the videos of many phones. An import gives them
//! the zone of the household.

use kinfolio_catalog::{FileHash, Precision, TakenSource, WallTime};

use super::fix::Fix;
use crate::devices::Device;
use crate::hashing::HashMap;
use crate::shot::{HOUR_MS, MINUTE_MS, Shot};

/// A photo that seems to be from the same phone counts within this time, and any other one within the second.
const OWN_WITHIN_MS: u64 = 12 * HOUR_MS.unsigned_abs();
const OTHERS_WITHIN_MS: u64 = 30 * MINUTE_MS.unsigned_abs();

/// Photos that are looked at on each side.
const COMPARED_MAX: usize = 50;

/// A photo that tells the local time: its instant, and its offset in minutes.
type Witness<'s> = (i64, i16, &'s Shot);

pub(super) fn has_assumed_zone(shot: &Shot) -> bool {
    matches!(
        shot.source,
        Some(TakenSource::Video | TakenSource::Takeout | TakenSource::FileName)
    ) && shot.taken.precision == Precision::Time
        && shot.taken.offset_minutes.is_some()
        && shot.position.is_none()
        && shot.device != Device::Phone
}

/// The local times of those whose neighbours were in another zone.
pub(super) fn of_files_without_one(
    shots: &[&Shot],
    fixes: &[Fix<'_>],
) -> HashMap<FileHash, WallTime> {
    let open: Vec<_> = shots.iter().filter(|shot| has_assumed_zone(shot)).collect();
    if open.is_empty() {
        return HashMap::default();
    }
    let phones = shots
        .iter()
        .filter(|shot| shot.device == Device::Phone && shot.position.is_none());
    let phones =
        phones.filter_map(|shot| Some((shot.taken.unix_ms(), shot.taken.offset_minutes?, *shot)));
    let located = fixes.iter().filter(|fix| fix.is_exact());
    let mut witnesses: Vec<_> = located
        .map(|fix| (fix.unix_ms, fix.offset_minutes, fix.shot))
        .chain(phones)
        .collect();
    witnesses.sort_by_key(|(unix_ms, ..)| *unix_ms);
    let corrected = open.into_iter().filter_map(|shot| {
        let offset = offset_around(shot, &witnesses)?;
        let local = WallTime {
            wall_ms: shot.taken.unix_ms() + i64::from(offset) * MINUTE_MS,
            offset_minutes: Some(offset),
            precision: Precision::Time,
        };
        (local != shot.taken).then_some((shot.id, local))
    });
    corrected.collect()
}

/// The offset on which the photos before and after a file agree.
fn offset_around(shot: &Shot, witnesses: &[Witness<'_>]) -> Option<i16> {
    let unix_ms = shot.taken.unix_ms();
    let at = witnesses.partition_point(|(other_ms, ..)| *other_ms < unix_ms);
    let near = &witnesses[at.saturating_sub(COMPARED_MAX)..witnesses.len().min(at + COMPARED_MAX)];
    let offsets = |counts: &dyn Fn(&Shot) -> bool, within_ms: u64| {
        let near = near.iter().filter(|(other_ms, _, other)| {
            other_ms.abs_diff(unix_ms) <= within_ms && counts(other)
        });
        Vec::from_iter(near.map(|(_, offset, _)| *offset))
    };
    let is_beside = |other: &Shot| other.folder() == shot.folder();
    let is_own = |other: &Shot| is_beside(other) && other.name.get(..3) == shot.name.get(..3);
    let ways = [
        offsets(&is_own, OTHERS_WITHIN_MS),
        offsets(&is_beside, OTHERS_WITHIN_MS),
        offsets(&is_beside, OWN_WITHIN_MS),
        offsets(&|_| true, OTHERS_WITHIN_MS),
    ];
    let found = ways.into_iter().find(|offsets| !offsets.is_empty())?;
    found
        .iter()
        .all(|offset| *offset == found[0])
        .then_some(found[0])
}

//! Bursts: photos that one camera took in quick succession, detected from the rows of a month.
//!
//! Bursts follow from times, cameras and perceptual hashes, so a corrected time or a photo moved to the trash changes
//! them at once. Only those of other programs are stored. This module does not depend on how bursts are shown.

use std::collections::HashMap;

use sha2::{Digest, Sha256};

use crate::ids::FileHash;
use crate::photo::TimelineRow;
use kinfolio_metadata::{Kind, Metadata, Precision};

/// Longest pause within a burst in milliseconds. For cameras that store whole seconds, this allows consecutive
/// seconds.
pub const PAUSE_MAX_MS: i64 = 1_000;

/// Minimum number of photos in a burst. Two photos in a second are usually just a second attempt.
pub const PHOTOS_MIN: usize = 3;

/// Maximum number of different bits between the perceptual hashes of two neighbours. Unrelated images differ in about
/// 32.
pub const DISTANCE_MAX: u32 = 20;

/// The burst of each row, identified by its first photo; `None` for photos outside a burst.
///
/// Rows must be in the order of the timeline, newest first. A burst across the end of a month is split into one burst
/// on either side.
pub fn of(rows: &[TimelineRow]) -> Vec<Option<FileHash>> {
    let mut bursts = vec![None; rows.len()];
    let mut running: HashMap<u32, Vec<usize>> = HashMap::new();
    let mut close = |burst: &[usize]| {
        let least = |first: usize| {
            if rows[first].is_in_burst {
                2
            } else {
                PHOTOS_MIN
            }
        };
        let first = burst.last().filter(|&&first| burst.len() >= least(first));
        if let Some(&first) = first {
            burst
                .iter()
                .for_each(|&at| bursts[at] = Some(rows[first].id));
        }
    };
    for (at, row) in rows.iter().enumerate() {
        let is_exact = row.taken_at.precision == Precision::Time;
        if row.camera == 0 || !is_exact || !matches!(row.kind, Kind::Photo | Kind::Raw) {
            continue;
        }
        let burst = running.entry(row.camera).or_default();
        if burst
            .last()
            .is_some_and(|&after| !follows(&rows[after], row))
        {
            close(burst);
            burst.clear();
        }
        burst.push(at);
    }
    running.values().for_each(|burst| close(burst));
    bursts
}

/// Whether one photo was taken right after another and looks similar.
fn follows(after: &TimelineRow, before: &TimelineRow) -> bool {
    if after.is_in_burst && before.is_in_burst {
        return true;
    }
    let pause = after.taken_at.wall_ms - before.taken_at.wall_ms;
    let (Some(one), Some(other)) = (after.likeness, before.likeness) else {
        return false;
    };
    pause <= PAUSE_MAX_MS && (one ^ other).count_ones() <= DISTANCE_MAX
}

/// A number that identifies a photo's camera as far as possible; 0 if it is unknown.
pub fn camera(metadata: &Metadata) -> u32 {
    let texts: &[&String] = match &metadata.grouping.burst {
        burst if !burst.is_empty() => &[burst],
        _ if metadata.camera_model.is_empty() => return 0,
        _ => &[
            &metadata.camera_make,
            &metadata.camera_model,
            &metadata.lens,
        ],
    };
    let mut hash = Sha256::new();
    for text in texts {
        hash.update((text.len() as u64).to_be_bytes());
        hash.update(text);
    }
    let hash: [u8; 32] = hash.finalize().into();
    u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]]).max(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kinfolio_metadata::WallTime;

    fn row(n: u8, wall_ms: i64, camera: u32, likeness: Option<u64>) -> TimelineRow {
        TimelineRow {
            adjustments: kinfolio_metadata::Adjustments::default(),
            id: FileHash([n; 32]),
            taken_at: WallTime {
                wall_ms,
                ..WallTime::default()
            },
            kind: Kind::Photo,
            ratio: 1.5,
            thumbhash: Vec::new(),
            camera,
            likeness,
            is_in_burst: false,
            has_motion: false,
            duration_ms: None,
            parts: Vec::new(),
            favorite: false,
            rating: 0,
            pending: false,
        }
    }

    /// Checks bursts, given as the row numbers of their photos.
    fn check(mut rows: Vec<TimelineRow>, expect: &[Option<u8>]) {
        rows.reverse();
        let mut bursts: Vec<_> = of(&rows)
            .into_iter()
            .map(|burst| burst.map(|id| id.0[0]))
            .collect();
        bursts.reverse();
        assert_eq!(bursts, expect);
    }

    #[test]
    fn a_burst_is_three_photos_in_quick_succession() {
        let at = |n: u8, wall_ms| row(n, wall_ms, 7, Some(0));
        check(vec![], &[]);
        check(vec![at(1, 0), at(2, 1_000)], &[None, None]);
        check(vec![at(1, 0), at(2, 1_000), at(3, 2_000)], &[Some(1); 3]);
        check(vec![at(1, 0), at(2, 1_000), at(3, 2_001)], &[None; 3]);
        check(
            vec![
                at(1, 0),
                at(2, 100),
                at(3, 200),
                at(4, 1_201),
                at(5, 1_201),
                at(6, 1_202),
            ],
            &[Some(1), Some(1), Some(1), Some(4), Some(4), Some(4)],
        );
    }

    #[test]
    fn two_cameras_at_once_have_a_burst_each() {
        let rows = (0..6).map(|n| row(n, i64::from(n) * 100, 1 + u32::from(n % 2), Some(0)));
        check(
            rows.collect(),
            &[Some(0), Some(1), Some(0), Some(1), Some(0), Some(1)],
        );
    }

    #[test]
    fn a_photo_that_looks_different_or_cannot_be_compared_ends_a_burst() {
        let like = |n: u8, likeness| row(n, i64::from(n) * 100, 7, likeness);
        let shot = Some(u64::MAX >> 44);
        check(
            vec![like(1, Some(0)), like(2, shot), like(3, Some(0))],
            &[Some(1); 3],
        );
        let other = Some(u64::MAX >> 43);
        check(
            vec![like(1, Some(0)), like(2, other), like(3, Some(0))],
            &[None; 3],
        );
        check(
            vec![
                like(1, Some(0)),
                like(2, None),
                like(3, Some(0)),
                like(4, Some(0)),
            ],
            &[None; 4],
        );
        let unknown = (0..3).map(|n| row(n, 0, 0, Some(0)));
        check(unknown.collect(), &[None; 3]);
        let movie = |n: u8| TimelineRow {
            kind: Kind::Video,
            ..like(n, Some(0))
        };
        check(
            vec![
                like(1, Some(0)),
                movie(2),
                like(3, Some(0)),
                like(4, Some(0)),
            ],
            &[Some(1), None, Some(1), Some(1)],
        );
    }
}

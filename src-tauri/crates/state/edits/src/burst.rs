//! Bursts and stacks: photos that one camera took in quick succession. The app shows stacks. Commands and routes have
//! the stricter bursts, unless they are asked for stacks.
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

/// Longest pause within a stack in milliseconds.
pub const STACK_PAUSE_MAX_MS: i64 = 30_000;

/// A shot is compared with this many before it, because one of them can be black or have moved too far.
const COMPARED_MAX: usize = 4;

/// What tells whether two photos are from one moment.
#[derive(Clone, Copy, Debug)]
pub struct Exposure {
    /// See [`camera`]. It is 0 also for what is no still picture, or has no time of day.
    pub camera: u32,
    /// The local time in milliseconds.
    pub wall_ms: i64,
    /// Its perceptual hash.
    pub likeness: Option<u64>,
    /// Whether another program had it in a burst.
    pub is_in_burst: bool,
}

impl From<&TimelineRow> for Exposure {
    fn from(row: &TimelineRow) -> Self {
        let counts = row.taken_at.precision == Precision::Time
            && matches!(row.kind, Kind::Photo | Kind::Raw);
        Self {
            camera: if counts { row.camera } else { 0 },
            wall_ms: row.taken_at.wall_ms,
            likeness: row.likeness,
            is_in_burst: row.is_in_burst,
        }
    }
}

impl Exposure {
    /// Whether both show about the same scene. That is so for nine in ten pairs that were taken by hand, and for one in
    /// 300 pairs of unrelated photos.
    pub fn is_similar_to(&self, other: &Self) -> bool {
        let pair = self.likeness.zip(other.likeness);
        pair.is_some_and(|(one, other)| (one ^ other).count_ones() <= DISTANCE_MAX)
    }
}

/// The stacks among photos in the order of time, as lists of at least two indexes. A stack has the similar shots that
/// one camera took within half a minute of each other. Every burst is in one.
pub fn stacks(photos: &[Exposure]) -> Vec<Vec<usize>> {
    let mut stacks = Vec::<Vec<usize>>::new();
    // For each camera: its last photos, each with the number of its stack.
    let mut recent = HashMap::<u32, Vec<(Exposure, usize)>>::new();
    for (at, photo) in photos
        .iter()
        .enumerate()
        .filter(|(_, photo)| photo.camera != 0)
    {
        let before = recent.entry(photo.camera).or_default();
        let belongs = |(other, _): &&(Exposure, usize)| {
            let is_soon = (photo.wall_ms - other.wall_ms).abs() <= STACK_PAUSE_MAX_MS;
            photo.is_in_burst && other.is_in_burst || is_soon && photo.is_similar_to(other)
        };
        let stack = before
            .iter()
            .rfind(belongs)
            .map_or(stacks.len(), |(_, stack)| *stack);
        stacks.resize_with(stacks.len().max(stack + 1), Vec::new);
        stacks[stack].push(at);
        before.push((*photo, stack));
        before.drain(..before.len().saturating_sub(COMPARED_MAX));
    }
    stacks.retain(|stack| stack.len() > 1);
    stacks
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
    fn a_stack_goes_on_after_a_black_shot_and_ends_after_half_a_minute() {
        let shots = [
            (0, Some(0)),
            (20, None),
            (25, Some(7)),
            (26, Some(u64::MAX)),
            (50, Some(1)),
            (81, Some(1)),
        ];
        let shots =
            shots.map(|(second, likeness)| Exposure::from(&row(0, second * 1_000, 7, likeness)));
        assert_eq!(stacks(&shots), [[0, 2, 4]]);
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

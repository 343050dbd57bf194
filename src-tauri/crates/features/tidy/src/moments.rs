//! Finds out how wrong a camera's clock was, by comparing when it took photos with when other cameras did.
//!
//! A family takes out its camera and its phones at the same moments. Suppose the phones have photos from 10:00, 10:47
//! and 12:11, and the camera has photos from 4:00, 4:47 and 6:11. After a shift of six hours all three moments match,
//! and after any other shift at most one does. [`best_shift`] looks for such a shift.
//!
//! Moments are compared instead of photos, so that a burst of fifty shots counts only once. The callers are `doubts`,
//! for wrong dates, and `whereabouts`, for wrong time zones and for who was with whom.

use std::ops::Range;

use crate::shot::{MINUTE_MS, Shot};

/// A longer pause between two photos starts a new moment. Two moments match if they start within this time.
pub(crate) const MOMENT_MS: i64 = 10 * MINUTE_MS;

/// A shift needs at least this many matches. With so many shifts to choose from, fewer can occur by chance.
const MATCHES_MIN: usize = 5;
/// Replaces [`MATCHES_MIN`] if at most [`FEW_PAIRS`] pairs are compared, because hardly any then match by chance.
const FEW_MATCHES_MIN: usize = 3;
/// The number of pairs of moments up to which [`FEW_MATCHES_MIN`] applies.
const FEW_PAIRS: usize = 60;

/// Only this many of the camera's first moments are compared.
const OWN_MOMENTS_MAX: usize = 60;

/// At most this many pairs of moments are compared, which limits the time and the memory.
const PAIRS_MAX: usize = 150_000;

/// Groups ascending times into moments, and returns the start of each moment.
pub(crate) fn from_times(times: impl IntoIterator<Item = i64>) -> Vec<i64> {
    let mut moments = Vec::new();
    let mut last = None;
    for ms in times {
        if last.is_none_or(|last| ms - last > MOMENT_MS) {
            moments.push(ms);
        }
        last = Some(ms);
    }
    moments
}

/// The starts of the moments of `shots`, in wall time. `shots` must be sorted by wall time.
pub(crate) fn from_shots(shots: &[&Shot]) -> Vec<i64> {
    from_times(shots.iter().map(|shot| shot.wall_ms()))
}

/// How many of `moments` are within [`MOMENT_MS`] of a time in `others`, which must be ascending.
pub(crate) fn count_matches(moments: impl IntoIterator<Item = i64>, others: &[i64]) -> usize {
    let has_match = |ms: &i64| {
        let next = others.partition_point(|other| *other < ms - MOMENT_MS);
        others
            .get(next)
            .is_some_and(|other| *other <= ms + MOMENT_MS)
    };
    moments.into_iter().filter(has_match).count()
}

/// The milliseconds to add to the moments `own` so that they match the moments `others`, rounded to whole minutes. Only
/// shifts within `allowed` are considered.
///
/// Returns `None` unless one shift clearly wins. It must have enough matches, at least a quarter as many as there are
/// compared moments of `own`, and be well ahead of the runner-up.
pub(crate) fn best_shift(own: &[i64], others: &[i64], allowed: Range<i64>) -> Option<i64> {
    let count = OWN_MOMENTS_MAX
        .min(PAIRS_MAX / others.len().max(1))
        .min(own.len());
    let (matches_min, lead_min) = if count * others.len() <= FEW_PAIRS {
        (FEW_MATCHES_MIN, 2)
    } else {
        (MATCHES_MIN, 3)
    };
    if count < matches_min {
        return None;
    }
    let own = &own[..count];
    // Each pair of moments votes for the shift that would make it match.
    let mut shifts: Vec<_> = own
        .iter()
        .flat_map(|ms| others.iter().map(move |other| other - ms))
        .filter(|shift| allowed.contains(shift))
        .collect();
    shifts.sort_unstable();
    // Votes within `MOMENT_MS` of each other count together, for the median of their shifts.
    let votes = (0..shifts.len()).map(|at| {
        let count = shifts[at..]
            .iter()
            .take_while(|shift| **shift < shifts[at] + MOMENT_MS)
            .count();
        (count, shifts[at + count / 2])
    });
    let (count, best) = votes.clone().max()?;
    // Shifts close to the winner share its votes, so they cannot be the runner-up.
    let runner_up = votes
        .filter(|(_, shift)| (shift - best).abs() > 2 * MOMENT_MS)
        .max()
        .map_or(0, |(count, _)| count);
    let stands_out = count >= runner_up + lead_min && 2 * count >= 3 * runner_up;
    (count >= matches_min && 4 * count >= own.len() && stands_out).then(|| rounded(best, MINUTE_MS))
}

/// Rounds to the nearest multiple of `unit`.
pub(crate) fn rounded(ms: i64, unit: i64) -> i64 {
    (ms + unit / 2).div_euclid(unit) * unit
}

//! Compares the clocks of cameras. A family takes out its camera and its phones at the same moments, so the right
//! difference is the one after which far more of the camera's moments meet one of a phone than after any other.

use std::ops::Range;

use crate::shot::{MINUTE_MS, Shot};

/// Photos within this time are one moment.
pub(crate) const MOMENT_MS: i64 = 10 * MINUTE_MS;

/// Fewer moments can meet by chance, if any difference is possible.
const MATCHES_MIN: usize = 5;
/// The same if so few pairs are compared that hardly any meet by chance.
const FEW_MATCHES_MIN: usize = 3;
const FEW_PAIRS: usize = 60;

/// Most moments of the camera that are compared.
const OWN_MAX: usize = 60;

/// Most pairs of moments that are compared.
const PAIRS_MAX: usize = 150_000;

/// When each moment began. The times are in order.
pub(crate) fn of(times: impl IntoIterator<Item = i64>) -> Vec<i64> {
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

/// The same by the local times of photos.
pub(crate) fn of_shots(shots: &[&Shot]) -> Vec<i64> {
    of(shots.iter().map(|shot| shot.ms()))
}

/// How many of the moments meet one of the other times, which are in order.
pub(crate) fn meetings(moments: impl IntoIterator<Item = i64>, others: &[i64]) -> usize {
    let meets = |ms: &i64| {
        let next = others.partition_point(|other| *other < ms - MOMENT_MS);
        others
            .get(next)
            .is_some_and(|other| *other <= ms + MOMENT_MS)
    };
    moments.into_iter().filter(meets).count()
}

/// What to add to the moments `own` so that they meet the `others`, in whole minutes, if one answer stands out.
pub(crate) fn best_shift(own: &[i64], others: &[i64], allowed: Range<i64>) -> Option<i64> {
    let count = OWN_MAX.min(PAIRS_MAX / others.len().max(1)).min(own.len());
    let (matches_min, lead_min) = if count * others.len() <= FEW_PAIRS {
        (FEW_MATCHES_MIN, 2)
    } else {
        (MATCHES_MIN, 3)
    };
    if count < matches_min {
        return None;
    }
    let own = &own[..count];
    let mut shifts: Vec<_> = own
        .iter()
        .flat_map(|ms| others.iter().map(move |other| other - ms))
        .filter(|shift| allowed.contains(shift))
        .collect();
    shifts.sort_unstable();
    let votes = (0..shifts.len()).map(|at| {
        let count = shifts[at..]
            .iter()
            .take_while(|shift| **shift < shifts[at] + MOMENT_MS)
            .count();
        (count, shifts[at + count / 2])
    });
    let (count, best) = votes.clone().max()?;
    let second = votes
        .filter(|(_, shift)| (shift - best).abs() > 2 * MOMENT_MS)
        .max()
        .map_or(0, |(count, _)| count);
    let stands_out = count >= second + lead_min && 2 * count >= 3 * second;
    (count >= matches_min && 4 * count >= own.len() && stands_out).then(|| rounded(best, MINUTE_MS))
}

pub(crate) fn rounded(ms: i64, unit: i64) -> i64 {
    (ms + unit / 2).div_euclid(unit) * unit
}

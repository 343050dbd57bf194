//! Uses the numbers in file names as evidence for dates. A camera's counter only rises, whatever its clock shows.
//!
//! If `IMG_0016` and `IMG_0025` are from June 2019, and the files between them are dated June 2018, the clock had the
//! wrong year for a while. [`out_of_order`] finds such runs. [`Sequence`] finds the files before and after a photo, for
//! the other rules.
//!
//! Numbers are weak evidence where they repeat: some cameras start at 1 on each memory card, and two cameras of one
//! model look like one camera.
//!
//! A *run* is a group of consecutive photos from one camera.

use super::Evidence;
use crate::shot::{DAY_MS, Shot, grouped};

/// The time must go back by more than this from one file to the next. A smaller step can come from a change of the time
/// zone, or from files that a person has numbered.
const BACKWARDS_MS: i64 = 14 * DAY_MS;

/// A step back counts only if the two file numbers differ by at most this. After a larger gap, the files may be from
/// different memory cards.
const ADJACENT_MAX: u64 = 20;

/// How many files with the same number [`Sequence::before`] and [`Sequence::after`] return at most.
const NEIGHBOURS_MAX: usize = 32;

/// The photos of one camera, sorted by the prefix and the number of their file names.
pub(crate) struct Sequence<'s>(pub(crate) Vec<&'s Shot>);

impl<'s> Sequence<'s> {
    pub(crate) fn of(shots: &[&'s Shot]) -> Self {
        let mut shots = shots.to_vec();
        shots.sort_by_cached_key(|shot| shot.prefix_and_number());
        Self(shots)
    }

    /// The photos with the next lower number than `shot`. There are several if numbers repeat, and none if the gap is
    /// too large for one counter.
    pub(crate) fn before(&self, shot: &Shot) -> Vec<&'s Shot> {
        let lower = &self.0[..self
            .0
            .partition_point(|other| other.prefix_and_number() < shot.prefix_and_number())];
        nearest(lower.iter().rev(), |other| other.number_gap_to(shot))
    }

    /// Like [`Sequence::before`], for the next higher number.
    pub(crate) fn after(&self, shot: &Shot) -> Vec<&'s Shot> {
        let higher = &self.0[self
            .0
            .partition_point(|other| other.prefix_and_number() <= shot.prefix_and_number())..];
        nearest(higher.iter(), |other| shot.number_gap_to(other))
    }

    /// Whether the time of `shot` lies between those of the files before and after it. It is false if either neighbour
    /// is missing or its number repeats.
    pub(super) fn fits_between_neighbours(&self, shot: &Shot) -> bool {
        matches!(
            (&self.before(shot)[..], &self.after(shot)[..]),
            ([before], [after]) if (before.wall_ms()..=after.wall_ms()).contains(&shot.wall_ms())
        )
    }
}

/// The first of `shots` and those right after it with the same `gap`. Empty if the first has no gap.
fn nearest<'a, 's: 'a>(
    shots: impl Iterator<Item = &'a &'s Shot>,
    gap: impl Fn(&Shot) -> Option<u64>,
) -> Vec<&'s Shot> {
    let mut shots = shots.copied().take(NEIGHBOURS_MAX).peekable();
    let least = shots.peek().and_then(|shot| gap(shot));
    shots
        .take_while(|shot| least.is_some() && gap(shot) == least)
        .collect()
}

/// Finds the runs of photos whose dates do not fit between those of the files before and after them. `shots` are the
/// photos of one camera.
pub(super) fn out_of_order<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let mut all = Sequence::of(shots).0;
    all.retain(|shot| shot.has_counter());
    let repeats = all
        .windows(2)
        .filter(|pair| pair[0].prefix_and_number() == pair[1].prefix_and_number());
    // If more than 5 % of the numbers repeat, the counter probably restarts on each memory card. Numbers can then be
    // compared only within one folder.
    let sequences = if 20 * repeats.count() > all.len() {
        Vec::from_iter(grouped(all.into_iter().map(|shot| (shot.folder(), shot))).into_values())
    } else {
        vec![all]
    };
    sequences
        .iter()
        .flat_map(|shots| runs_in_sequence(shots, evidence))
        .collect()
}

/// Finds the wrongly dated runs in one sequence. `shots` are sorted by file number.
fn runs_in_sequence<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let goes_back = |at: &usize| {
        let (previous, next) = (shots[at - 1], shots[*at]);
        previous.wall_ms() - next.wall_ms() > BACKWARDS_MS
            && previous
                .number_gap_to(next)
                .is_some_and(|gap| gap <= ADJACENT_MAX)
    };
    let steps_back: Vec<_> = (1..shots.len()).filter(goes_back).collect();
    // Two cameras of one model, or two rounds of one counter, go back and forth all the time.
    if steps_back.len() > 3 + shots.len() / 300 {
        return Vec::new();
    }
    let mut runs = Vec::new();
    // The index of the first shot after the last run that was found. Runs must not overlap.
    let mut next_free = 0;
    for at in steps_back {
        if at <= next_free {
            continue;
        }
        let (before, after) = (&shots[next_free..at], &shots[at..]);
        // Either the photos before the step are dated too late, or the photos after it are dated too early.
        let late = before
            .iter()
            .rev()
            .take_while(|shot| shot.wall_ms() > after[0].wall_ms());
        let early = after
            .iter()
            .take_while(|shot| shot.wall_ms() < shots[at - 1].wall_ms());
        let mut suspects = [at - late.count()..at, at..at + early.count()].map(|range| {
            let mut run = shots[range.clone()].to_vec();
            run.sort_by_key(|shot| shot.wall_ms());
            (run, range.end)
        });
        // Blame the run that covers less time, unless other evidence supports its dates. Never blame more than half of
        // the sequence.
        suspects.sort_by_key(|(run, _)| run[run.len() - 1].wall_ms() - run[0].wall_ms());
        if let Some((run, end)) = suspects
            .into_iter()
            .find(|(run, _)| !evidence.supports(run))
            && 2 * run.len() <= shots.len()
        {
            next_free = end;
            runs.push(run);
        }
    }
    runs
}

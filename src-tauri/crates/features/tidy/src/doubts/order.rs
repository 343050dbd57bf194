//! The numbers of a camera's files. They only rise, whatever its clock shows.

use super::Evidence;
use crate::shot::{DAY_MS, Shot, grouped};

/// A clock that goes back by less was set to another zone, or its files were numbered by a person.
const BACKWARDS_MS: i64 = 14 * DAY_MS;

/// After a larger gap in the numbers, the files may be from another card.
const ADJACENT_MAX: u64 = 20;

/// Files on each side in which the neighbour of one is looked for. Numbers repeat if each card begins with 1.
const NEIGHBOURS_MAX: usize = 32;

/// Photos of one camera in the order of their names.
pub(crate) struct Sequence<'s>(pub(crate) Vec<&'s Shot>);

impl<'s> Sequence<'s> {
    pub(crate) fn of(shots: &[&'s Shot]) -> Self {
        let mut shots = shots.to_vec();
        shots.sort_by_cached_key(|shot| shot.series());
        Self(shots)
    }

    /// The photos with the next lower number. There are several if numbers repeat.
    pub(crate) fn before(&self, shot: &Shot) -> Vec<&'s Shot> {
        let lower = &self.0[..self
            .0
            .partition_point(|other| other.series() < shot.series())];
        nearest(lower.iter().rev(), |other| other.files_until(shot))
    }

    /// The same with the next higher number.
    pub(crate) fn after(&self, shot: &Shot) -> Vec<&'s Shot> {
        let higher = &self.0[self
            .0
            .partition_point(|other| other.series() <= shot.series())..];
        nearest(higher.iter(), |other| shot.files_until(other))
    }

    /// Whether the photo before one is earlier, and the one after it is later. Repeated numbers tell nothing.
    pub(super) fn has_in_order_around(&self, shot: &Shot) -> bool {
        matches!(
            (&self.before(shot)[..], &self.after(shot)[..]),
            ([before], [after]) if (before.ms()..=after.ms()).contains(&shot.ms())
        )
    }
}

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

/// Runs of photos whose dates do not fit between those of the files before and after them.
pub(super) fn out_of_order<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let mut all = Sequence::of(shots).0;
    all.retain(|shot| shot.has_counter());
    let repeats = all
        .windows(2)
        .filter(|pair| pair[0].series() == pair[1].series());
    // Numbers that begin again with each card say something only within one folder.
    let sequences = if 20 * repeats.count() > all.len() {
        Vec::from_iter(grouped(all.into_iter().map(|shot| (shot.folder(), shot))).into_values())
    } else {
        vec![all]
    };
    sequences
        .iter()
        .flat_map(|shots| within(shots, evidence))
        .collect()
}

fn within<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let goes_back = |at: &usize| {
        let (one, next) = (shots[at - 1], shots[*at]);
        one.ms() - next.ms() > BACKWARDS_MS
            && one.files_until(next).is_some_and(|gap| gap <= ADJACENT_MAX)
    };
    let steps: Vec<_> = (1..shots.len()).filter(goes_back).collect();
    // Two cameras of one model, or two rounds of one counter, go back and forth all the time.
    if steps.len() > 3 + shots.len() / 300 {
        return Vec::new();
    }
    let mut runs = Vec::new();
    let mut free = 0;
    for at in steps {
        if at <= free {
            continue;
        }
        let (before, after) = (&shots[free..at], &shots[at..]);
        // Either those before the step are too late, or those after it are too early.
        let late = before
            .iter()
            .rev()
            .take_while(|shot| shot.ms() > after[0].ms());
        let early = after
            .iter()
            .take_while(|shot| shot.ms() < shots[at - 1].ms());
        let mut ways = [at - late.count()..at, at..at + early.count()].map(|range| {
            let mut run = shots[range.clone()].to_vec();
            run.sort_by_key(|shot| shot.ms());
            (run, range.end)
        });
        ways.sort_by_key(|(run, _)| run[run.len() - 1].ms() - run[0].ms());
        if let Some((run, end)) = ways.into_iter().find(|(run, _)| !evidence.supports(run))
            && 2 * run.len() <= shots.len()
        {
            free = end;
            runs.push(run);
        }
    }
    runs
}

//! Stacks with their best shots, for the timeline, for look-alikes and for the card `stacks`.

use kinfolio_catalog::burst::{self, Exposure};
use kinfolio_catalog::{FileHash, TimelineRow, View, YearMonth};
use kinfolio_core::error::Result;
use kinfolio_core::services::Stacks;

use crate::liking::liking;
use crate::pictures::Previews;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{MINUTE_MS, Shot};

/// A longer series is a time-lapse, or somebody's work. It is stacked, but nobody is asked to trash it.
const PROPOSED_MS_MAX: i64 = 5 * MINUTE_MS;

/// Recognition asks for the stacks of a whole month. A month with more photos has its older ones treated as unstacked.
const MONTH_ROWS_MAX: usize = 20_000;

/// The shots of one moment, as indexes into the list in which they were found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stack {
    /// In the order of that list.
    pub shots: Vec<usize>,
    /// The one that people have marked, or else the sharpest.
    pub best: usize,
}

/// What decides between the shots of a stack.
struct Merits {
    id: FileHash,
    liking: f32,
    pixels: u64,
}

/// The stacks among rows of the timeline. It blocks.
pub fn of_rows(view: &View, rows: &[TimelineRow], previews: &Previews) -> Vec<Stack> {
    // A photo whose record cannot be read counts as tiny, and so is in no stack with the others.
    let pixels = |id: &FileHash| {
        let photo = view.photo(id).ok().flatten();
        photo.map_or(0, |photo| {
            u64::from(photo.metadata.width) * u64::from(photo.metadata.height)
        })
    };
    let exposures = Vec::from_iter(rows.iter().map(Exposure::from));
    let merits = |at: usize| {
        let row = &rows[at];
        let liking = liking(row.favorite, row.rating, !row.adjustments.is_none());
        Merits {
            id: row.id,
            liking,
            pixels: pixels(&row.id),
        }
    };
    let stacks = burst::stacks(&exposures).into_iter();
    stacks
        .filter_map(|shots| with_best(shots, merits, previews))
        .collect()
}

impl Stacks for Previews {
    fn covered_shots(&self, view: &View, month: YearMonth) -> Result<Vec<FileHash>> {
        let rows = view.whole_photo_month(month, 0, MONTH_ROWS_MAX)?;
        let mut covered = Vec::new();
        for Stack { shots, best } in of_rows(view, &rows, self) {
            covered.extend(
                shots
                    .into_iter()
                    .filter(|&at| at != best)
                    .map(|at| rows[at].id),
            );
        }
        Ok(covered)
    }
}

/// `None` for documents: a parent who photographs five receipts on one table has five different papers.
fn with_best(
    shots: Vec<usize>,
    merits: impl Fn(usize) -> Merits,
    previews: &Previews,
) -> Option<Stack> {
    let mut shots = Vec::from_iter(shots.into_iter().map(|at| (at, merits(at))));
    // A smaller export has the time and camera of its original, and its preview can look sharper. It is no further
    // shot, and must never be kept in place of the original.
    let largest = shots.iter().map(|(_, shot)| shot.pixels).max()?;
    shots.retain(|(_, shot)| 5 * shot.pixels >= 4 * largest);
    let ranked = shots
        .iter()
        .map(|(at, shot)| (shot.liking, previews.detail(&shot.id), shot.id, *at));
    let (.., id, best) = ranked.max_by(|one, other| {
        one.0
            .total_cmp(&other.0)
            .then((one.1, one.2).cmp(&(other.1, other.2)))
    })?;
    let shots = Vec::from_iter(shots.into_iter().map(|(at, _)| at));
    (shots.len() > 1 && !previews.may_be_paper(&id)).then_some(Stack { shots, best })
}

/// The shots of each stack that may be thinned out, before their previews have told whether they are documents.
pub(crate) fn unchecked(shots: &[Shot]) -> Vec<Vec<usize>> {
    let mut stacks = burst::stacks(&Vec::from_iter(shots.iter().map(|shot| shot.exposure)));
    stacks.retain(|stack| !is_time_lapse(&Vec::from_iter(stack.iter().map(|&at| shots[at].ms()))));
    stacks
}

/// No hand presses the button a dozen times at even pauses of five seconds or more.
fn is_time_lapse(times_ms: &[i64]) -> bool {
    let pauses = Vec::from_iter(times_ms.windows(2).map(|pair| pair[1] - pair[0]));
    let is_even = |pause: &i64| *pause >= 5_000 && pause.abs_diff(pauses[0]) <= 1_000;
    pauses.iter().sum::<i64>() > PROPOSED_MS_MAX || pauses.len() >= 11 && pauses.iter().all(is_even)
}

/// For each stack, the latest first: its other shots go to the trash. Favourites and rated or edited shots stay.
pub(crate) fn propose(shots: &[Shot], previews: &Previews) -> Vec<Proposal> {
    let topic = Card::Stacks.topic("");
    let propose = |mut members: Vec<usize>| {
        members.retain(|&at| {
            !shots[at].is_archived && !shots[at].is_from_guest && shots[at].look.is_none()
        });
        let is_open = |shot: &&Shot| !shot.is_marked && shot.answer(topic).is_none();
        if !members.iter().any(|&at| is_open(&&shots[at])) {
            return None;
        }
        let merits = |at: usize| Merits {
            id: shots[at].id,
            liking: shots[at].liking,
            pixels: u64::from(shots[at].size.0) * u64::from(shots[at].size.1),
        };
        let stack = with_best(members, merits, previews)?;
        let best = &shots[stack.best];
        // Without the previews, neither the best shot nor a document can be told.
        let others = stack
            .shots
            .iter()
            .map(|&at| &shots[at])
            .filter(|shot| shot.id != best.id);
        let others = Vec::from_iter(others.filter(is_open));
        let has_previews = previews.clarity(&best.id).is_some()
            && others.iter().all(|shot| previews.detail(&shot.id) > 0);
        let steps = others.iter().map(|shot| (*shot, Step::MergeInto(best.id)));
        (has_previews && !others.is_empty())
            .then(|| Proposal::new(Card::Stacks, Reason::SameMoment, "", steps))
    };
    unchecked(shots)
        .into_iter()
        .rev()
        .filter_map(propose)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_lapse_is_long_or_has_even_pauses() {
        let times = |count: i64, second: fn(i64) -> i64| {
            Vec::from_iter((0..count).map(|n| 1_000 * second(n)))
        };
        assert!(is_time_lapse(&times(25, |n| 10 * n)));
        assert!(is_time_lapse(&times(400, |n| n)));
        assert!(
            !is_time_lapse(&times(25, |n| 10 * n + n % 2 * 3)),
            "by hand"
        );
        assert!(!is_time_lapse(&times(25, |n| n)), "a burst");
    }
}

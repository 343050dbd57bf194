//! Chooses the best shot of each stack, and proposes to trash the other shots on the card *stacks*.
//!
//! A stack is a series of similar shots from one camera, such as six attempts at a group photo. [`burst::stacks`] finds
//! the series. This module removes what must not be stacked, namely documents and smaller exports, and picks the shot
//! on top. The timeline, the look-alikes and the queue of recognition use the result too.

use kinfolio_catalog::burst::{self, Exposure};
use kinfolio_catalog::{FileHash, TimelineRow, View, YearMonth};
use kinfolio_core::error::Result;
use kinfolio_recognition::Stacks;

use crate::liking::liking;
use crate::pictures::Previews;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{MINUTE_MS, Shot};

/// A series that lasts longer is a time-lapse or deliberate work. The timeline stacks it, but no proposal trashes it.
const PROPOSED_DURATION_MS_MAX: i64 = 5 * MINUTE_MS;

/// How many photos of a month `covered_shots` reads. In a month with more, the older photos count as unstacked.
const MONTH_ROWS_MAX: usize = 20_000;

/// The shots of one moment, as indexes into the list in which they were found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stack {
    /// All shots, including the best, in the order of that list.
    pub shots: Vec<usize>,
    /// The shot that people like most, or among equals the shot with the most detail.
    pub best: usize,
}

/// The facts about a shot by which the best shot of a stack is chosen.
struct Merits {
    id: FileHash,
    liking: f32,
    pixels: u64,
}

/// The stacks among rows of the timeline. It blocks, because it reads records and previews.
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
        .filter_map(|shots| rank_series(shots, merits, previews))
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

/// Turns a series of similar shots into a [`Stack`]. Returns `None` if fewer than two shots remain, or if the best shot
/// may be a document: five receipts on one table look alike, but are five different papers.
fn rank_series(
    shots: Vec<usize>,
    merits: impl Fn(usize) -> Merits,
    previews: &Previews,
) -> Option<Stack> {
    let mut shots = Vec::from_iter(shots.into_iter().map(|at| (at, merits(at))));
    // Drop shots with less than 80 % of the pixels of the largest. A smaller export has the time and camera of its
    // original, and its preview can look sharper, but it must never be kept in place of the original.
    let largest = shots.iter().map(|(_, shot)| shot.pixels).max()?;
    shots.retain(|(_, shot)| 5 * shot.pixels >= 4 * largest);
    // Rank by liking, then by detail. The id breaks ties, so that all devices choose the same shot.
    let ranked = shots
        .iter()
        .map(|(at, shot)| (shot.liking, previews.detail(&shot.id), shot.id, *at));
    let (.., id, best) =
        ranked.max_by(|a, b| a.0.total_cmp(&b.0).then((a.1, a.2).cmp(&(b.1, b.2))))?;
    let shots = Vec::from_iter(shots.into_iter().map(|(at, _)| at));
    (shots.len() > 1 && !previews.may_be_paper(&id)).then_some(Stack { shots, best })
}

/// The series of similar shots that are not time-lapses, as indexes into `shots`. No preview is read, so a series may
/// still turn out to show documents.
pub(crate) fn candidate_series(shots: &[Shot]) -> Vec<Vec<usize>> {
    let mut stacks = burst::stacks(&Vec::from_iter(shots.iter().map(|shot| shot.exposure)));
    stacks.retain(|stack| {
        !is_time_lapse(&Vec::from_iter(stack.iter().map(|&at| shots[at].wall_ms())))
    });
    stacks
}

/// Whether a series lasts longer than [`PROPOSED_DURATION_MS_MAX`], or was taken by a timer. Nobody presses the button
/// twelve times at even pauses of five seconds or more.
fn is_time_lapse(times_ms: &[i64]) -> bool {
    let pauses = Vec::from_iter(times_ms.windows(2).map(|pair| pair[1] - pair[0]));
    let is_even = |pause: &i64| *pause >= 5_000 && pause.abs_diff(pauses[0]) <= 1_000;
    pauses.iter().sum::<i64>() > PROPOSED_DURATION_MS_MAX
        || pauses.len() >= 11 && pauses.iter().all(is_even)
}

/// Makes one proposal for each stack, the latest first: all shots but the best go to the trash. Shots that a person has
/// chosen stay, and so does a camera's file if the best shot may have been made from it.
pub(crate) fn propose(shots: &[Shot], previews: &Previews) -> Vec<Proposal> {
    let propose = |mut members: Vec<usize>| {
        members.retain(|&at| {
            !shots[at].is_archived && !shots[at].is_from_guest && shots[at].look.is_none()
        });
        if members.iter().all(|&at| shots[at].is_chosen()) {
            return None;
        }
        let merits = |at: usize| Merits {
            id: shots[at].id,
            liking: shots[at].liking,
            pixels: shots[at].pixels(),
        };
        let stack = rank_series(members, merits, previews)?;
        let best = &shots[stack.best];
        let others = stack
            .shots
            .iter()
            .map(|&at| &shots[at])
            .filter(|shot| shot.id != best.id);
        let others = Vec::from_iter(others.filter(|shot| shot.gives_way_to(best)));
        // Without the previews, the choice of the best shot is arbitrary and documents are not recognised, so propose
        // nothing until the previews are on this device.
        let has_previews = previews.clarity(&best.id).is_some()
            && others.iter().all(|shot| previews.detail(&shot.id) > 0);
        let steps = others.iter().map(|shot| (*shot, Step::MergeInto(best.id)));
        (has_previews && !others.is_empty())
            .then(|| Proposal::new(Card::Stacks, Reason::SameMoment, "", steps))
    };
    candidate_series(shots)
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

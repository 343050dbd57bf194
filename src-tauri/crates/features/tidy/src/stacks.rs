//! Stacks with their best shots, for the timeline, for look-alikes and for the card `stacks`.

use kinfolio_catalog::burst::{self, Exposure};
use kinfolio_catalog::{FileHash, TimelineRow};

use crate::highlights::liking;
use crate::pictures::Previews;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{MINUTE_MS, Shot};

/// A longer series is a time-lapse, or somebody's work. It is stacked, but nobody is asked to trash it.
const PROPOSED_MS_MAX: i64 = 5 * MINUTE_MS;

/// The shots of one moment, as indexes into the list in which they were found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stack {
    /// In the order of that list.
    pub shots: Vec<usize>,
    /// The one that people have marked, or else the sharpest.
    pub best: usize,
}

/// The stacks among rows of the timeline. It blocks.
pub fn of_rows(rows: &[TimelineRow], previews: &Previews) -> Vec<Stack> {
    let exposures = Vec::from_iter(rows.iter().map(Exposure::from));
    let facts = |at: usize| {
        let row = &rows[at];
        (
            row.id,
            liking(row.favorite, row.rating, !row.adjustments.is_none()),
        )
    };
    let stacks = burst::stacks(&exposures).into_iter();
    stacks
        .filter_map(|shots| with_best(shots, facts, previews))
        .collect()
}

/// `None` for documents: a parent who photographs five receipts on one table has five different papers.
fn with_best(
    shots: Vec<usize>,
    facts: impl Fn(usize) -> (FileHash, f32),
    previews: &Previews,
) -> Option<Stack> {
    let ranked = shots.iter().map(|&at| {
        let (id, liking) = facts(at);
        (liking, previews.detail(&id), id, at)
    });
    let (.., id, best) = ranked.max_by(|one, other| {
        one.0
            .total_cmp(&other.0)
            .then((one.1, one.2).cmp(&(other.1, other.2)))
    })?;
    (!previews.is_paper(&id)).then_some(Stack { shots, best })
}

/// The shots of each stack, before their previews have told whether they are documents.
pub(crate) fn unchecked(shots: &[Shot]) -> Vec<Vec<usize>> {
    burst::stacks(&Vec::from_iter(shots.iter().map(|shot| shot.exposure)))
}

/// For each stack, the latest first: its other shots go to the trash. Those that people have worked on stay.
pub(crate) fn propose(shots: &[Shot], previews: &Previews) -> Vec<Proposal> {
    let topic = Card::Stacks.topic("");
    let propose = |mut members: Vec<usize>| {
        let lasts_ms = shots[*members.last()?].ms() - shots[members[0]].ms();
        members.retain(|&at| {
            !shots[at].is_archived && !shots[at].is_from_guest && shots[at].look.is_none()
        });
        let is_open = |shot: &&Shot| shot.liking <= 0.0 && shot.answer(topic).is_none();
        if lasts_ms > PROPOSED_MS_MAX || !members.iter().any(|&at| is_open(&&shots[at])) {
            return None;
        }
        let stack = with_best(members, |at| (shots[at].id, shots[at].liking), previews)?;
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

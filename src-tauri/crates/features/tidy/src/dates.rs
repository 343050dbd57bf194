//! Dates for photos that have only the time of their file. A guess is only as exact as its evidence agrees.

use kinfolio_catalog::{Guess, GuessSource, Precision, WallTime};

use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Dating, Shot, grouped};

/// A folder speaks for its undated photos if it has this many dated ones, and more than undated ones.
const WITNESSES_MIN: usize = 3;

pub(crate) fn propose(shots: &[&Shot]) -> Vec<Proposal> {
    let topic = Card::Dates.topic("");
    let mut proposals = Vec::new();
    for (folder, mut dated) in grouped(shots.iter().map(|shot| (shot.folder(), *shot))) {
        let mut undated: Vec<_> = dated
            .extract_if(.., |shot| {
                shot.dating == Dating::Unknown && shot.answer(topic).is_none()
            })
            .collect();
        if undated.is_empty() {
            continue;
        }
        dated.retain(|shot| shot.is_known_to(Precision::Year));
        // Files that came without a folder have nothing to do with each other.
        let speaks = !folder.is_empty() && dated.len() >= WITNESSES_MIN.max(undated.len());
        let of_folder = speaks
            .then(|| common_period(dated[0], dated[dated.len() - 1]))
            .flatten();
        dated.sort_by_cached_key(|shot| shot.series());
        undated.sort_by_cached_key(|shot| shot.series());
        let steps = undated.into_iter().map(|shot| {
            let guess =
                |reason, source, value| (reason, (shot, Step::Date(Guess { value, source })));
            let named = shot
                .folder_dates()
                .min_by_key(|date| (date.precision, date.wall_ms));
            match (named, between_neighbours(shot, &dated).or(of_folder)) {
                (Some(date), _) => guess(Reason::FolderName, GuessSource::Folder, date),
                (None, Some(date)) => guess(Reason::Neighbours, GuessSource::Neighbours, date),
                (None, None) => (Reason::Undated, (shot, Step::Ask)),
            }
        });
        proposals.extend(
            grouped(steps)
                .into_iter()
                .map(|(reason, steps)| Proposal::new(Card::Dates, reason, folder, steps)),
        );
    }
    proposals
}

/// `dated` is in the order of the files' numbers.
fn between_neighbours(shot: &Shot, dated: &[&Shot]) -> Option<WallTime> {
    let (before, after) =
        dated.split_at(dated.partition_point(|other| other.series() < shot.series()));
    let before = before.last()?;
    let after = after.first()?;
    common_period(before, after).filter(|_| before.series().0 == after.series().0)
}

/// The day, month or year of both.
pub(crate) fn common_period(one: &Shot, other: &Shot) -> Option<WallTime> {
    let known = [Precision::Day, Precision::Month, Precision::Year]
        .into_iter()
        .filter(|&precision| one.is_known_to(precision) && other.is_known_to(precision));
    known
        .map(|precision| WallTime::period(one.ms(), precision))
        .find(|period| period.possible_ms().contains(&other.ms()))
}

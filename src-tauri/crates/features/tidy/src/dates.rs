//! The card *dates*: proposes dates for photos that have only the modification time of their file.
//!
//! The date in a folder's name comes first. Next come the files with the numbers before and after the photo, and then
//! all dated photos of its folder. Without any of these, the proposal asks a person.
//!
//! A guess is only as exact as its evidence. If `IMG_9` is from 5 August 2019 and `IMG_11` from 20 August, then
//! `IMG_10` gets "August 2019", and no invented day.

use kinfolio_catalog::{Guess, GuessSource, Precision, WallTime};

use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Dating, Shot, grouped};

/// The dated photos of a folder give their period to its undated photos only if there are at least this many, and at
/// least as many as undated photos.
const DATED_PHOTOS_MIN: usize = 3;

/// Makes one proposal for each folder and each kind of evidence. `shots` must be sorted by wall time.
pub(crate) fn propose(shots: &[&Shot]) -> Vec<Proposal> {
    assert!(
        shots.is_sorted_by_key(|shot| shot.wall_ms()),
        "a folder's period is read from its first and last shot"
    );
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
        dated.retain(|shot| shot.is_dated_to(Precision::Year));
        // Files that came without a folder have nothing to do with each other.
        let has_enough_dated =
            !folder.is_empty() && dated.len() >= DATED_PHOTOS_MIN.max(undated.len());
        let folder_period = has_enough_dated
            .then(|| common_period(dated[0], dated[dated.len() - 1]))
            .flatten();
        dated.sort_by_cached_key(|shot| shot.prefix_and_number());
        undated.sort_by_cached_key(|shot| shot.prefix_and_number());
        let steps = undated.into_iter().map(|shot| {
            let guess =
                |reason, source, value| (reason, (shot, Step::Date(Guess { value, source })));
            let folder_date = shot
                .folder_dates()
                .min_by_key(|date| (date.precision, date.wall_ms));
            match (
                folder_date,
                between_neighbours(shot, &dated).or(folder_period),
            ) {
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

/// The period that the dated files right before and after `shot` share. `dated` must be sorted by file number.
fn between_neighbours(shot: &Shot, dated: &[&Shot]) -> Option<WallTime> {
    let (before, after) = dated.split_at(
        dated.partition_point(|other| other.prefix_and_number() < shot.prefix_and_number()),
    );
    let before = before.last()?;
    let after = after.first()?;
    common_period(before, after)
        .filter(|_| before.prefix_and_number().0 == after.prefix_and_number().0)
}

/// The shortest day, month or year that contains both photos, and to which both are dated. Returns `None` if there is
/// none, as for photos from different years.
pub(crate) fn common_period(one: &Shot, other: &Shot) -> Option<WallTime> {
    let known = [Precision::Day, Precision::Month, Precision::Year]
        .into_iter()
        .filter(|&precision| one.is_dated_to(precision) && other.is_dated_to(precision));
    known
        .map(|precision| WallTime::period(one.wall_ms(), precision))
        .find(|period| period.possible_ms().contains(&other.wall_ms()))
}

//! A person corrects a proposed trip before accepting it: its first and last day, or that it goes on in another one.

use std::ops::RangeInclusive;

use kinfolio_catalog::{Precision, WallTime};

use crate::hashing::{HashMap, HashSet};
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{DAY_MS, Shot};

/// The days that a person has given to a trip. A missing one stays as it was proposed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Days {
    /// Its first day.
    pub first: Option<WallTime>,
    /// Its last day.
    pub last: Option<WallTime>,
}

/// One proposal for all `parts`, with the title of the earliest. `None` if it has no photo on these days.
///
/// It loses the photos from other days. On the days that no part had, it gets the photos of the travellers' cameras,
/// wherever Kinfolio believes that those were: the person knows better. The photos of a parent who stayed at home are
/// from another camera, and stay out.
pub(crate) fn corrected(shots: &[Shot], parts: &[Proposal], days: Days) -> Option<Proposal> {
    let day_of = |time: WallTime| time.wall_ms.div_euclid(DAY_MS);
    let days_of = |part: &Proposal| {
        part.period
            .map(|(first, last)| day_of(first)..=day_of(last))
    };
    let proposed: Vec<RangeInclusive<i64>> = parts.iter().filter_map(days_of).collect();
    let first = days
        .first
        .map(day_of)
        .or(proposed.iter().map(|days| *days.start()).min())?;
    let last = days
        .last
        .map(day_of)
        .or(proposed.iter().map(|days| *days.end()).max())?;
    let steps: HashMap<_, _> = parts
        .iter()
        .flat_map(|part| part.steps.iter().copied())
        .collect();
    let members = shots.iter().filter(|shot| steps.contains_key(&shot.id));
    let cameras: HashSet<_> = members.map(|shot| &shot.camera).collect();
    let step_for = |shot: &Shot| {
        let is_on_its_days = (first..=last).contains(&shot.day());
        if let Some(step) = steps.get(&shot.id) {
            return (is_on_its_days || !shot.is_known_to(Precision::Day)).then_some(*step);
        }
        let is_new_day = is_on_its_days && !proposed.iter().any(|days| days.contains(&shot.day()));
        let is_of_travellers = || shot.is_from_camera() && cameras.contains(&shot.camera);
        let is_shown = shot.is_media() && !shot.is_archived && !shot.is_from_guest;
        (is_new_day && is_shown && shot.is_known_to(Precision::Day) && is_of_travellers())
            .then_some(Step::Album(None))
    };
    // An album that exists keeps its name.
    let main = parts
        .iter()
        .min_by_key(|part| (part.reason != Reason::ExistingAlbum, part.period))?;
    let steps = shots
        .iter()
        .filter_map(|shot| Some((shot, step_for(shot)?)));
    Some(Proposal::new(Card::Trips, main.reason, &main.title, steps))
        .filter(|one| !one.steps.is_empty())
}

//! Applies a person's corrections to a proposed trip before it is accepted: another first or last day, or several
//! proposals joined into one trip.
//!
//! For example, the trip to Crete is proposed from Monday on, because nobody took a photo with a position on Sunday.
//! The person moves the first day to Sunday, and the proposal gains the photos that the trip's cameras took on that
//! day.
//!
//! The rules also miss single photos. So a person is shown all photos of the trip's days, and can add
//! any of them.

use std::ops::RangeInclusive;

use kinfolio_catalog::{FileHash, Precision, WallTime};

use crate::hashing::{HashMap, HashSet};
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{DAY_MS, Dating, Shot};

/// The first and the last day that a person has chosen for a trip. `None` keeps the proposed day.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Days {
    /// Its first day.
    pub first: Option<WallTime>,
    /// Its last day.
    pub last: Option<WallTime>,
}

/// A proposed trip after a person's corrections.
#[derive(Clone, Debug, PartialEq)]
pub struct CorrectedTrip {
    /// What accepting does.
    pub proposal: Proposal,
    /// Its photos, and all others of its days that its album lacks, in the order of time.
    pub photos: Vec<TripPhoto>,
}

/// A photo that a person can choose for a trip's album.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TripPhoto {
    /// The photo.
    pub id: FileHash,
    /// Its capture time. `None` if it has no date.
    pub taken: Option<WallTime>,
    /// Whether the proposal has it.
    pub is_proposed: bool,
}

/// Builds one proposal from the proposals `parts`, limited or extended to `days`. Returns `None` if no photo is left.
///
/// Photos from outside `days` are dropped. On days that no part covered, the proposal gains all photos from the camera
/// models of the trip, wherever [`whereabouts`](crate::whereabouts) believes that they were, because the person knows
/// better. The photos of a parent who stayed at home stay out if they are from another model.
pub(crate) fn corrected(shots: &[Shot], parts: &[Proposal], days: Days) -> Option<CorrectedTrip> {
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
        let is_within_days = (first..=last).contains(&shot.day());
        if let Some(step) = steps.get(&shot.id) {
            // A photo whose day is unknown cannot be shown to lie outside the days, so it stays.
            return (is_within_days || !shot.is_dated_to(Precision::Day)).then_some(*step);
        }
        let is_new_day = is_within_days && !proposed.iter().any(|days| days.contains(&shot.day()));
        let is_from_trip_camera = || shot.is_from_camera() && cameras.contains(&shot.camera);
        (is_new_day && is_shown(shot) && shot.is_dated_to(Precision::Day) && is_from_trip_camera())
            .then_some(Step::Album(None))
    };
    // The title comes from a part whose album exists already, or else from the earliest part.
    let main = parts
        .iter()
        .min_by_key(|part| (part.reason != Reason::ExistingAlbum, part.period))?;
    let steps = shots
        .iter()
        .filter_map(|shot| Some((shot, step_for(shot)?)));
    let proposal = Proposal::new(Card::Trips, main.reason, &main.title, steps);
    let photos = photos_of_days(shots, &proposal, &(first..=last));
    (!proposal.steps.is_empty()).then_some(CorrectedTrip { proposal, photos })
}

/// The photos of `trip`, and the other photos of `days`, whoever took them and wherever.
fn photos_of_days(shots: &[Shot], trip: &Proposal, days: &RangeInclusive<i64>) -> Vec<TripPhoto> {
    let proposed: HashSet<_> = trip.ids().collect();
    let photos = shots.iter().filter_map(|shot| {
        let taken = (shot.dating != Dating::Unknown).then_some(shot.taken);
        let is_proposed = proposed.contains(&shot.id);
        let is_of_days = taken.is_some_and(|time| time.precision <= Precision::Day)
            && days.contains(&shot.day());
        let is_offered = is_of_days && is_shown(shot) && !shot.albums.contains(&trip.title);
        (is_proposed || is_offered).then_some(TripPhoto {
            id: shot.id,
            taken,
            is_proposed,
        })
    });
    photos.collect()
}

fn is_shown(shot: &Shot) -> bool {
    shot.is_media() && !shot.is_archived && !shot.is_from_guest
}

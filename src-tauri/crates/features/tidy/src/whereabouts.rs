//! Works out when the family was where. The cards about clocks, places and trips all ask this one model, so that they
//! agree with each other.
//!
//! For example, one parent flies to New York with a phone and a camera without GPS, while the other stays in Berlin.
//! The model has to find that the camera was in New York, and that its clock still showed the time of Berlin.
//! [`Whereabouts::learn`] does that in these steps:
//!
//! - [`fix`] turns each photo with a position into a [`Fix`], and [`Homes`] learns from the fixes where the family
//!   lives.
//! - [`home_time`] corrects the fixes of phones that stayed on the time of home.
//! - [`trips`] groups the fixes far from home into trips.
//! - [`zones`] finds the time zones of files that record only an instant.
//! - [`presence`] decides for each photo without a position whether it was taken on a trip, and what its clock showed
//!   there.
//!
//! A photo's *party* is the people with whom it was taken: the travellers of one trip, or else those at home.

mod fix;
mod home_time;
mod presence;
mod trips;
mod zones;

use kinfolio_catalog::{FileHash, Position, Precision, WallTime};
use kinfolio_search::homes::{Homes, km};

use crate::hashing::HashMap;
use crate::shot::{DAY_MS, MINUTE_MS, Shot};
pub(crate) use fix::{Fix, during as fixes_during, nearest};
use presence::Presence;
pub(crate) use trips::Trip;

/// A position within this distance of a trip's fix that is nearest in time can belong to that trip.
const TOGETHER_KM: f64 = 500.0;

/// The family's homes and trips, and the trip and the true local time of each photo.
pub(crate) struct Whereabouts<'s> {
    pub(crate) homes: Homes,
    /// All fixes, sorted by instant.
    pub(crate) fixes: Vec<Fix<'s>>,
    /// A trip's number is its index in this list.
    pub(crate) trips: Vec<Trip<'s>>,
    /// The photos without a position that were taken on a trip.
    presences: HashMap<FileHash, Presence>,
    /// The true local times of the photos whose clocks showed another time or zone.
    corrected: HashMap<FileHash, WallTime>,
}

impl<'s> Whereabouts<'s> {
    /// Builds the model. `shots` must be sorted by wall time, and must not include photos with doubted dates.
    pub(crate) fn learn(shots: &[&'s Shot]) -> Self {
        assert!(
            shots.is_sorted_by_key(|shot| shot.wall_ms()),
            "spans of time are found by binary search"
        );
        let mut fixes: Vec<_> = shots.iter().filter_map(|shot| Fix::of(shot)).collect();
        let homes = Homes::learn(
            &fixes
                .iter()
                .map(|fix| (fix.wall_ms(), fix.position))
                .collect(),
        );
        home_time::correct(&mut fixes, &homes);
        fixes.sort_by_key(|fix| fix.unix_ms);
        let trips = trips::find(shots, &mut fixes, &homes);
        let mut corrected = zones::correct_assumed_zones(shots, &fixes);
        let presences = presence::on_trips(shots, &fixes, &trips, &homes, &corrected);
        let corrected_cameras = presences
            .iter()
            .filter_map(|(id, presence)| Some((*id, presence.corrected?)));
        corrected.extend(corrected_cameras.chain(fixes.iter().filter_map(Fix::corrected)));
        Self {
            homes,
            fixes,
            trips,
            presences,
            corrected,
        }
    }

    /// The true local time of a photo, if that differs from its capture time.
    pub(crate) fn corrected_time(&self, shot: &Shot) -> Option<WallTime> {
        self.corrected.get(&shot.id).copied()
    }

    /// The number of the trip on which a photo without a position was taken. `None` if it was taken on no trip.
    pub(crate) fn trip_of(&self, shot: &Shot) -> Option<usize> {
        Some(self.presences.get(&shot.id)?.trip)
    }

    /// Whether there is evidence for the trip that [`Whereabouts::trip_of`] gives, so that it is more than the best
    /// guess.
    pub(crate) fn is_surely_on_trip(&self, shot: &Shot) -> bool {
        self.presences.get(&shot.id).is_some_and(Presence::is_sure)
    }

    /// Whether it is safe to give a photo a place from the fixes of its party. That is always so for a photo on no
    /// trip.
    pub(crate) fn can_place(&self, shot: &Shot) -> bool {
        self.presences
            .get(&shot.id)
            .is_none_or(|presence| presence.can_be_placed)
    }

    /// The photos of each trip, with and without positions, in the order of `shots`. The outer index is the trip's
    /// number.
    pub(crate) fn members(&self, shots: &[&'s Shot]) -> Vec<Vec<&'s Shot>> {
        let on_trips = self
            .fixes
            .iter()
            .filter_map(|fix| Some((fix.shot.id, fix.trip?)));
        let located: HashMap<_, _> = on_trips.collect();
        let mut members = vec![Vec::new(); self.trips.len()];
        for &shot in shots {
            if let Some(trip) = located
                .get(&shot.id)
                .copied()
                .or_else(|| self.trip_of(shot))
            {
                members[trip].push(shot);
            }
        }
        members
    }

    /// When a photo without a position was taken, in Unix milliseconds. A photo without a UTC offset borrows that of
    /// its party's nearest fix. Returns `None` if there is no such fix.
    pub(crate) fn instant(&self, shot: &Shot) -> Option<i64> {
        let time = self.corrected_time(shot).unwrap_or(shot.taken);
        let party_offset = || {
            let trip = self.trip_of(shot);
            let around = fixes_during(&self.fixes, time.wall_ms - DAY_MS..time.wall_ms + DAY_MS);
            let near = trip.map_or(around, |trip| &self.trips[trip].fixes);
            let at = near.partition_point(|fix| fix.wall_ms() < time.wall_ms);
            let is_of_party = |fix: &&Fix<'_>| fix.trip == trip;
            let sides = [
                near[..at].iter().rfind(is_of_party),
                near[at..].iter().find(is_of_party),
            ];
            let nearest = sides
                .into_iter()
                .flatten()
                .min_by_key(|fix| fix.wall_ms().abs_diff(time.wall_ms));
            Some(nearest?.offset_minutes)
        };
        let offset = time.offset_minutes.or_else(party_offset)?;
        let wall_ms = if time.precision == Precision::Time {
            time.wall_ms
        } else {
            // For a date without a time of day, `unix_ms` gives noon and applies no offset.
            time.unix_ms()
        };
        Some(wall_ms - i64::from(offset) * MINUTE_MS)
    }

    /// Whether a photo without a position can have been taken at `position` at the instant `unix_ms`. This keeps a GPX
    /// track from placing the photos of people who were elsewhere.
    pub(crate) fn allows(&self, shot: &Shot, unix_ms: i64, position: Position) -> bool {
        let is_near_trip = |trip: &Trip<'_>| {
            nearest(&trip.fixes, unix_ms)
                .is_some_and(|fix| km(fix.position, position) <= TOGETHER_KM)
        };
        if let Some(trip) = self.trip_of(shot) {
            return !self.is_surely_on_trip(shot) || is_near_trip(&self.trips[trip]);
        }
        // The photo is on no trip, so it must not get a position from the travellers of that day.
        let is_home = !self.homes.is_away(shot.wall_ms(), position);
        is_home
            || !self
                .trips
                .iter()
                .any(|trip| trip.days().contains(&shot.day()) && is_near_trip(trip))
    }
}

//! When and where the family was. All cards that compare times or places ask this one model.
//!
//! A photo with a position is a [`Fix`]: its instant and its place are known. The fixes far from home make the trips.
//! For every other photo the model works out whether its camera was on one of these trips, and what its clock showed
//! there. That gives each photo a party, which is a trip or home, and an instant.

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

/// People on one trip are not further apart.
const TOGETHER_KM: f64 = 500.0;

pub(crate) struct Whereabouts<'s> {
    pub(crate) homes: Homes,
    /// In the order of their instants, as all lists of fixes.
    pub(crate) fixes: Vec<Fix<'s>>,
    pub(crate) trips: Vec<Trip<'s>>,
    /// The photos without a position that were taken on a trip.
    along: HashMap<FileHash, Presence>,
    /// The local times of the photos whose files have another one.
    corrected: HashMap<FileHash, WallTime>,
}

impl<'s> Whereabouts<'s> {
    /// `shots` are in the order of their local times, and none of their dates is doubted.
    pub(crate) fn learn(shots: &[&'s Shot]) -> Self {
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
        let mut corrected = zones::of_files_without_one(shots, &fixes);
        let along = presence::on_trips(shots, &fixes, &trips, &homes, &corrected);
        let of_cameras = along
            .iter()
            .filter_map(|(id, one)| Some((*id, one.corrected?)));
        corrected.extend(of_cameras.chain(fixes.iter().filter_map(Fix::corrected)));
        Self {
            homes,
            fixes,
            trips,
            along,
            corrected,
        }
    }

    /// The local time of a photo, if its file has another one.
    pub(crate) fn corrected_time(&self, shot: &Shot) -> Option<WallTime> {
        self.corrected.get(&shot.id).copied()
    }

    /// The number of the trip on which a photo without a position was taken.
    pub(crate) fn trip_of(&self, shot: &Shot) -> Option<usize> {
        Some(self.along.get(&shot.id)?.trip)
    }

    /// Whether there is evidence for that, and it is not only the most likely.
    pub(crate) fn is_surely_along(&self, shot: &Shot) -> bool {
        self.along.get(&shot.id).is_some_and(Presence::is_sure)
    }

    /// Whether it is safe to tell the place of a photo from that of its party.
    pub(crate) fn can_place(&self, shot: &Shot) -> bool {
        self.along.get(&shot.id).is_none_or(|one| one.can_be_placed)
    }

    /// The photos of each trip, with and without positions, in the order of their local times.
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

    /// When a photo without a position was taken, in Unix milliseconds. `None` if nothing tells its time zone.
    pub(crate) fn instant(&self, shot: &Shot) -> Option<i64> {
        let time = self.corrected_time(shot).unwrap_or(shot.taken);
        let of_party = || {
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
        let offset = time.offset_minutes.or_else(of_party)?;
        let wall_ms = if time.precision == Precision::Time {
            time.wall_ms
        } else {
            time.unix_ms()
        };
        Some(wall_ms - i64::from(offset) * MINUTE_MS)
    }

    /// Whether the party of a photo without a position can have been at a place at that instant.
    pub(crate) fn allows(&self, shot: &Shot, unix_ms: i64, position: Position) -> bool {
        let is_there = |trip: &Trip<'_>| {
            nearest(&trip.fixes, unix_ms)
                .is_some_and(|fix| km(fix.position, position) <= TOGETHER_KM)
        };
        if let Some(trip) = self.trip_of(shot) {
            return !self.is_surely_along(shot) || is_there(&self.trips[trip]);
        }
        let is_home = !self.homes.is_away(shot.ms(), position);
        is_home
            || !self
                .trips
                .iter()
                .any(|trip| trip.days().contains(&shot.day()) && is_there(trip))
    }
}

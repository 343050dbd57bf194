//! Finds trips: days in a row with photos from far away.

use std::collections::HashSet;
use std::ops::Range;

use kinfolio_catalog::Precision;
use kinfolio_places::{Area, Kind, Place};

use crate::homes::Homes;
use crate::shot::{DAY_MS, Shot, by_frequency, during};

/// A trip goes on after this many days without a photo from it.
const PAUSE_DAYS: i64 = 3;

/// Positions that are looked up for the name.
const SAMPLES: usize = 24;

/// The photos with a position from one trip, at least one, in the order of time.
pub(crate) struct Trip<'s>(pub(crate) Vec<&'s Shot>);

pub(crate) fn find<'s>(shots: &[&'s Shot], homes: &Homes) -> Vec<Trip<'s>> {
    let mut trips = Vec::<Trip<'s>>::new();
    let mut is_back = false;
    for day in shots.chunk_by(|one, other| one.day() == other.day()) {
        let away: Vec<_> = day
            .iter()
            .copied()
            .filter(|shot| homes.is_away(shot) == Some(true))
            .collect();
        let current = trips
            .last_mut()
            .filter(|trip| !is_back && day[0].day() - trip.days().end <= PAUSE_DAYS);
        match current {
            // Photos of those who stayed at home do not end a trip.
            Some(trip) if away.is_empty() => {
                let cameras = by_frequency(trip.0.iter().map(|shot| &shot.camera));
                is_back = day.iter().any(|shot| {
                    homes.is_away(shot) == Some(false)
                        && cameras.iter().any(|(camera, _)| **camera == shot.camera)
                });
            }
            Some(trip) => trip.0.extend(away),
            None if away.is_empty() => {}
            None => {
                trips.push(Trip(away));
                is_back = false;
            }
        }
    }
    // Where no home is known, a single day may well be one at home.
    trips.retain(|trip| homes.are_known(trip.0[0]) || trip.days().count() > 1);
    trips
}

impl<'s> Trip<'s> {
    pub(crate) fn days(&self) -> Range<i64> {
        self.0[0].day()..self.0[self.0.len() - 1].day() + 1
    }

    /// Its days in local milliseconds.
    pub(crate) fn span(&self) -> Range<i64> {
        self.days().start * DAY_MS..self.days().end * DAY_MS
    }

    /// Its photos from all cameras. One without a position belongs to it, unless its camera was only seen at home.
    pub(crate) fn members(&self, shots: &[&'s Shot], homes: &Homes) -> Vec<&'s Shot> {
        let all = during(shots, self.span());
        let seen: HashSet<_> = all
            .iter()
            .filter_map(|shot| Some((&shot.camera, homes.is_away(shot)?)))
            .collect();
        let came_along = |shot: &Shot| {
            seen.contains(&(&shot.camera, true)) || !seen.contains(&(&shot.camera, false))
        };
        // On the first or the last day, perhaps nobody took a photo with a position.
        let cameras: HashSet<_> = all
            .iter()
            .filter(|shot| shot.is_from_camera() && came_along(shot))
            .map(|shot| &shot.camera)
            .collect();
        let extension = |start: i64| {
            let day = during(shots, start..start + DAY_MS);
            let is_on_trip = day.iter().all(|shot| shot.position.is_none())
                && day.iter().any(|shot| cameras.contains(&shot.camera));
            if is_on_trip { DAY_MS } else { 0 }
        };
        let Range { start, end } = self.span();
        let all = during(
            shots,
            start - extension(start - DAY_MS)..end + extension(end),
        );
        let belongs = |shot: &&Shot| {
            homes.is_away(shot).unwrap_or_else(|| {
                shot.is_known_to(Precision::Day) && shot.is_from_camera() && came_along(shot)
            })
        };
        all.iter().copied().filter(belongs).collect()
    }

    /// The smallest area that has most of it, or else its two main countries.
    pub(crate) fn destination(&self) -> String {
        let samples = self
            .0
            .iter()
            .step_by(self.0.len().div_ceil(SAMPLES))
            .filter_map(|shot| shot.position);
        let places: Vec<_> = samples
            .map(|at| kinfolio_places::place(at.lat, at.lon))
            .collect();
        let levels: [fn(&Place) -> Option<&'static Area>; 4] = [
            |place| place.locality,
            |place| {
                place
                    .areas
                    .iter()
                    .copied()
                    .find(|area| area.kind == Kind::Landmark)
            },
            |place| place.region,
            |place| place.country,
        ];
        let names =
            levels.map(|level| by_frequency(places.iter().filter_map(level).map(Area::name)));
        let main = names
            .iter()
            .flatten()
            .find(|(_, count)| 4 * count >= 3 * places.len());
        match (main, &names[3][..]) {
            (Some((name, _)), _) | (None, [(name, _)]) => (*name).to_owned(),
            (None, [(first, _), (second, _), ..]) => format!("{first} and {second}"),
            (None, []) => "At sea".to_owned(),
        }
    }
}

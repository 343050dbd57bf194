//! The stops of a journey, and its name.
//!
//! Days count here, not photos. A family that takes fifty photos while it changes planes in Doha, and five on each day
//! in Thailand, has been to Thailand.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::Position;
use kinfolio_places::{Area, Place};

use crate::homes::km;

const HOUR_MS: i64 = 3_600_000;
const DAY_MS: i64 = 24 * HOUR_MS;

/// Positions that are further apart belong to different stops.
pub const STOP_KM: f64 = 30.0;

/// A day trip leads at most this far from where the family sleeps, and at most so many follow each other.
const OUTING_KM: f64 = 150.0;
const OUTINGS_MAX: usize = 3;

/// People change planes at a place where they spend less than this time, and from where they travel this far.
const TRANSIT_MS: i64 = 4 * HOUR_MS;
const FLIGHT_KM: f64 = 400.0;

/// The positions of one day that are compared with each other, and those that are looked up for a name.
const SAMPLES: usize = 24;

/// A place where the family has stayed, with its day trips.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// The start of its first day, in local milliseconds. It lasts until the next stop begins.
    pub start_ms: i64,
    /// The town, landmark or region, in English.
    pub name: String,
}

/// The days of a journey that have photos with positions, without those on which people only changed planes.
pub struct Journey(Vec<Day>);

struct Day {
    /// Days since 1970.
    number: i64,
    /// Where photos were taken in the most hours.
    centre: Position,
    /// The local times of the first and the last photo there.
    arrived_ms: i64,
    left_ms: i64,
    /// Some of its positions, without those from the other end of a long way.
    positions: Vec<Position>,
}

impl Day {
    fn of(photos: &[(i64, Position)]) -> Self {
        let photos = spread(photos, SAMPLES);
        let times_at = |centre: Position| {
            let near = photos
                .iter()
                .filter(move |(_, at)| km(*at, centre) <= STOP_KM);
            near.map(|(ms, _)| *ms)
        };
        // Of two places with as many hours, the later one is where the family has spent the night.
        let hours_at = |at: &Position| {
            BTreeSet::from_iter(times_at(*at).map(|ms| ms.div_euclid(HOUR_MS))).len()
        };
        let positions = photos.iter().map(|(_, at)| *at);
        let centre = positions
            .clone()
            .max_by_key(hours_at)
            .unwrap_or(photos[0].1);
        Self {
            number: photos[0].0.div_euclid(DAY_MS),
            centre,
            arrived_ms: times_at(centre).min().unwrap_or(0),
            left_ms: times_at(centre).max().unwrap_or(0),
            positions: positions
                .filter(|at| km(*at, centre) <= OUTING_KM)
                .collect(),
        }
    }

    fn km_to(&self, other: &Self) -> f64 {
        km(self.centre, other.centre)
    }
}

impl Journey {
    /// Takes the local time and the position of each photo, in any order.
    pub fn new(mut photos: Vec<(i64, Position)>) -> Self {
        photos.sort_by_key(|(ms, _)| *ms);
        let days =
            photos.chunk_by(|one, next| one.0.div_euclid(DAY_MS) == next.0.div_euclid(DAY_MS));
        let mut days = Vec::from_iter(days.map(Day::of));
        // A wait at an airport can last over midnight.
        let areas = Vec::from_iter(days.chunk_by(|one, next| one.km_to(next) <= OUTING_KM));
        let transits =
            (0..areas.len()).flat_map(|at| vec![is_transit(&areas, at); areas[at].len()]);
        let transits = Vec::from_iter(transits);
        // A family that spends each day elsewhere has no other stops.
        if transits.contains(&false) {
            let mut transits = transits.into_iter();
            days.retain(|_| transits.next() == Some(false));
        }
        Self(days)
    }

    /// The smallest area that has most of its days, or else its two main countries.
    pub fn name(&self) -> String {
        name_of(&Vec::from_iter(&self.0))
    }

    /// Its stops in the order of time. A place to which the family returns later is a stop again.
    pub fn stops(&self) -> Vec<Stop> {
        let mut stays = Vec::<Vec<&Day>>::new();
        for day in &self.0 {
            let is_here = |stay: &Vec<&Day>| stay[0].km_to(day) <= STOP_KM;
            let is_outing = |stay: &Vec<&Day>| stay.len() == 1 && stay[0].km_to(day) <= OUTING_KM;
            let base = stays.iter().rposition(is_here).filter(|base| {
                let since = &stays[base + 1..];
                since.len() <= OUTINGS_MAX && since.iter().all(is_outing)
            });
            match base {
                Some(base) => {
                    stays.truncate(base + 1);
                    stays[base].push(day);
                }
                None => stays.push(vec![day]),
            }
        }
        let mut stops = Vec::from_iter(stays.iter().map(|days| Stop {
            start_ms: days[0].number * DAY_MS,
            name: name_of(days),
        }));
        stops.dedup_by(|next, last| next.name == last.name);
        stops
    }
}

/// Whether the family only passed through an area. Each of the `areas` has the days that it spent there in a row.
fn is_transit(areas: &[&[Day]], at: usize) -> bool {
    let (first, last) = (&areas[at][0], &areas[at][areas[at].len() - 1]);
    let before = areas[..at].last().and_then(|days| days.last());
    let after = areas.get(at + 1).and_then(|days| days.first());
    let is_flight =
        |other: &Day| other.number.abs_diff(first.number) <= 2 && other.km_to(first) > FLIGHT_KM;
    last.left_ms - first.arrived_ms < TRANSIT_MS && before.into_iter().chain(after).any(is_flight)
}

fn name_of(days: &[&Day]) -> String {
    let days = spread(days, SAMPLES);
    let for_each_day = SAMPLES / days.len().max(1);
    let positions = days.iter().flat_map(|day| {
        // A day with few positions repeats them, so that all days have the same weight.
        (0..for_each_day)
            .map(|n| day.positions[(2 * n + 1) * day.positions.len() / (2 * for_each_day)])
    });
    let places = Vec::from_iter(positions.map(|at| kinfolio_places::place(at.lat, at.lon)));
    let levels: [fn(&Place) -> Option<&'static Area>; 5] = [
        |place| place.locality,
        |place| place.island,
        |place| place.areas.iter().copied().find(|area| area.is_landmark()),
        |place| place.region,
        |place| place.country,
    ];
    let names = levels.map(|level| {
        let mut counts = BTreeMap::<&str, usize>::new();
        for area in places.iter().filter_map(level) {
            *counts.entry(area.name_alone()).or_default() += 1;
        }
        let mut counts = Vec::from_iter(counts);
        counts.sort_by_key(|(_, count)| Reverse(*count));
        counts
    });
    let main = names
        .iter()
        .flatten()
        .find(|(_, count)| 4 * count >= 3 * places.len());
    match (main, &names[4][..]) {
        (Some((name, _)), _) | (None, [(name, _)]) => (*name).to_owned(),
        (None, [(first, _), (second, _), ..]) => format!("{first} and {second}"),
        (None, []) => "At sea".to_owned(),
    }
}

/// At most `count` of the items, at even distances.
fn spread<T: Copy>(items: &[T], count: usize) -> Vec<T> {
    items
        .iter()
        .copied()
        .step_by(items.len().div_ceil(count).max(1))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const DOHA: [f64; 2] = [25.27, 51.6];
    const BANGKOK: [f64; 2] = [13.75, 100.5];
    const AYUTTHAYA: [f64; 2] = [14.35, 100.57];
    const CHIANG_MAI: [f64; 2] = [18.79, 98.98];

    /// Each day has its place, the number of its photos, and the hours over which these are spread.
    fn journey(days: &[([f64; 2], i64, i64)]) -> Journey {
        let photos = (0..)
            .zip(days)
            .flat_map(|(day, &([lat, lon], count, hours))| {
                let time = move |n| day * DAY_MS + 9 * HOUR_MS + n * hours * HOUR_MS / count;
                (0..count).map(move |n| (time(n), Position { lat, lon }))
            });
        Journey::new(photos.collect())
    }

    fn stops(journey: &Journey) -> Vec<(i64, String)> {
        let stops = journey.stops().into_iter();
        stops
            .map(|stop| (stop.start_ms / DAY_MS, stop.name))
            .collect()
    }

    #[test]
    fn the_airport_at_which_people_change_planes_is_no_stop() {
        let stay = (BANGKOK, 3, 8);
        let journey = journey(&[(DOHA, 50, 2), stay, stay, stay, (DOHA, 50, 2)]);
        assert_eq!(journey.name(), "Bangkok");
        assert_eq!(stops(&journey), [(1, "Bangkok".into())]);
    }

    #[test]
    fn a_day_trip_belongs_to_the_stop_from_which_it_was_made() {
        let days = [BANGKOK, AYUTTHAYA, BANGKOK, CHIANG_MAI, CHIANG_MAI, BANGKOK];
        let journey = journey(&days.map(|place| (place, 5, 8)));
        assert_eq!(journey.name(), "Thailand");
        let expected = [
            (0, "Bangkok".into()),
            (3, "Chiang Mai".into()),
            (5, "Bangkok".into()),
        ];
        assert_eq!(stops(&journey), expected);
    }

    #[test]
    fn short_visits_are_stops_if_there_are_no_longer_ones() {
        assert_eq!(
            journey(&[(BANGKOK, 3, 1), (CHIANG_MAI, 3, 1)])
                .stops()
                .len(),
            2
        );
        assert_eq!(journey(&[]).stops(), []);
    }
}

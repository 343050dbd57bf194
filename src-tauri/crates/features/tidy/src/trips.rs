//! Albums for trips. A trip also gives its region or country to those of its photos that have no position.

use kinfolio_catalog::{Guess, GuessSource, Position};
use kinfolio_search::calendar::date_of;
use kinfolio_search::journey::Journey;

use crate::albums::Group;
use crate::hashing::{HashMap, HashSet};
use crate::holidays::holiday;
use crate::shot::{HOUR_MS, Shot, by_frequency};
use crate::whereabouts::{Fix, Trip, Whereabouts, nearest};

/// Fewer photos are not worth an album.
pub(crate) const PHOTOS_MIN: usize = 6;

/// A longer trip is named after its place, also if it includes Christmas or Easter.
const VISIT_DAYS_MAX: usize = 5;

/// A photo on only one side tells the region within this time, and the country after a border within the second.
const REGION_WITHIN_MS: u64 = 12 * HOUR_MS.unsigned_abs();
const COUNTRY_WITHIN_MS: u64 = 2 * HOUR_MS.unsigned_abs();

/// `gives_areas` is false until all devices know those.
pub(crate) fn groups<'s>(
    shots: &[&'s Shot],
    whereabouts: &Whereabouts<'s>,
    gives_areas: bool,
) -> Vec<Group<'s>> {
    let mut groups = Vec::new();
    let mut names = HashSet::default();
    for (trip, members) in whereabouts.trips.iter().zip(whereabouts.members(shots)) {
        // Where no home is known, a single day may well be one at home.
        let is_trip =
            !whereabouts.homes.at(trip.span().start).is_empty() || trip.days().count() > 1;
        if !is_trip || members.len() < PHOTOS_MIN {
            continue;
        }
        let positions = trip.fixes.iter().map(|fix| (fix.wall_ms(), fix.position));
        let place = Journey::new(positions.collect()).name();
        let first = date_of(trip.span().start);
        let mut name = match occasion(trip, &members) {
            Some(occasion) => format!("{occasion} in {place}"),
            None => format!("{place}, {}", first.strftime("%B %Y")),
        };
        if !names.insert(name.clone()) {
            name = format!("{place}, {}", first.strftime("%-d %B %Y"));
        }
        let mut areas = Areas::default();
        let lacking = members
            .iter()
            .filter(|shot| gives_areas && shot.lacks_place && whereabouts.can_place(shot));
        let areas =
            lacking.filter_map(|shot| Some((shot.id, areas.at(trip, whereabouts.instant(shot)?)?)));
        groups.push(Group {
            areas: areas.collect(),
            ..Group::new(name, members)
        });
    }
    groups
}

/// The holiday on which most photos of a short trip were taken, such as Christmas at the grandparents'.
fn occasion(trip: &Trip<'_>, members: &[&Shot]) -> Option<String> {
    if trip.days().count() > VISIT_DAYS_MAX {
        return None;
    }
    let holidays = by_frequency(
        members
            .iter()
            .filter_map(|shot| holiday(date_of(shot.ms()))),
    );
    let (name, count) = holidays.into_iter().next()?;
    (2 * count > members.len()).then_some(name)
}

/// The ids of a country and a region.
type AreaIds = (u32, Option<u32>);

/// The areas of one trip.
#[derive(Default)]
struct Areas {
    by_instant: HashMap<i64, Option<AreaIds>>,
    /// One position stands for each area, so that its photos share an edit.
    positions: HashMap<AreaIds, Position>,
}

impl Areas {
    /// What the fixes before and after an instant share.
    fn at(&mut self, trip: &Trip<'_>, unix_ms: i64) -> Option<Guess<Position>> {
        let next = trip.fixes.partition_point(|fix| fix.unix_ms < unix_ms);
        let around = &trip.fixes[next.saturating_sub(1)..trip.fixes.len().min(next + 1)];
        let nearest = nearest(around, unix_ms)?;
        let apart_ms = nearest.unix_ms.abs_diff(unix_ms);
        let (country, region) = self.of(nearest)?;
        let sides = Vec::from_iter(around.iter().filter_map(|fix| self.of(fix)));
        if sides.iter().any(|side| side.0 != country) && apart_ms > COUNTRY_WITHIN_MS {
            return None;
        }
        let is_within = sides.iter().all(|side| side.1 == region)
            && (sides.len() == 2 || apart_ms <= REGION_WITHIN_MS);
        let region = region.filter(|_| is_within);
        Some(Guess {
            value: *self
                .positions
                .entry((country, region))
                .or_insert(nearest.position),
            source: region.map_or(GuessSource::TripCountry, |_| GuessSource::TripRegion),
        })
    }

    fn of(&mut self, fix: &Fix<'_>) -> Option<AreaIds> {
        *self.by_instant.entry(fix.unix_ms).or_insert_with(|| {
            let place = kinfolio_places::place(fix.position.lat, fix.position.lon);
            Some((place.country?.id, place.region.map(|region| region.id)))
        })
    }
}

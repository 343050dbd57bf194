//! Turns the trips that [`Whereabouts`] has found into groups of photos with album names, such as "Crete, August 2019"
//! or "Christmas 2019 in Munich". [`events`](crate::events) makes the proposals from these groups.
//!
//! A trip also gives an *area*, which is a region or a country, to its photos without a position. A camera's photo
//! between two phone photos from Florence gets Tuscany. Between Florence and Rome it gets only Italy.
//!
//! A *fix* is a photo with a position and a date, as in "GPS fix".

use kinfolio_catalog::{Guess, GuessSource, Position};
use kinfolio_search::calendar::date_of;
use kinfolio_search::journey::Journey;

use crate::albums::Group;
use crate::hashing::{HashMap, HashSet};
use crate::holidays::holiday;
use crate::shot::{HOUR_MS, Shot, by_frequency};
use crate::whereabouts::{Fix, Trip, Whereabouts, nearest};

/// A trip, holiday or birthday with fewer photos is not worth an album.
pub(crate) const PHOTOS_MIN: usize = 6;

/// A longer trip is named after its place, also if it includes Christmas or Easter.
const VISIT_DAYS_MAX: usize = 5;

/// A photo before the first or after the last fix of a trip gets that fix's region only within this time of the fix.
/// Otherwise it gets only the country.
const REGION_WITHIN_MS: u64 = 12 * HOUR_MS.unsigned_abs();
/// A photo between fixes in two countries gets the country of the nearer fix only within this time of that fix.
/// Otherwise it gets no area.
const COUNTRY_WITHIN_MS: u64 = 2 * HOUR_MS.unsigned_abs();

/// Returns a group for each trip that is worth an album.
pub(crate) fn groups<'s>(shots: &[&'s Shot], whereabouts: &Whereabouts<'s>) -> Vec<Group<'s>> {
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
        // A second trip to the same place in one month needs a name of its own.
        if !names.insert(name.clone()) {
            name = format!("{place}, {}", first.strftime("%-d %B %Y"));
        }
        let mut areas = Areas::default();
        let lacking = members
            .iter()
            .filter(|shot| shot.lacks_place && whereabouts.can_place(shot));
        let areas = lacking
            .filter_map(|shot| Some((shot.id, areas.guess_at(trip, whereabouts.instant(shot)?)?)));
        groups.push(Group {
            areas: areas.collect(),
            ..Group::new(name, members)
        });
    }
    groups
}

/// The holiday on which more than half of a short trip's photos were taken, such as Christmas at the grandparents'.
fn occasion(trip: &Trip<'_>, members: &[&Shot]) -> Option<String> {
    if trip.days().count() > VISIT_DAYS_MAX {
        return None;
    }
    let holidays = by_frequency(
        members
            .iter()
            .filter_map(|shot| holiday(date_of(shot.wall_ms()))),
    );
    let (name, count) = holidays.into_iter().next()?;
    (2 * count > members.len()).then_some(name)
}

/// The ids of a country and a region.
type AreaIds = (u32, Option<u32>);

/// Guesses the areas of the photos of one trip.
#[derive(Default)]
struct Areas {
    /// Caches the area of each fix, by the fix's instant.
    by_instant: HashMap<i64, Option<AreaIds>>,
    /// The position that stands for each area. All photos of an area get the same position, so that they share an edit.
    positions: HashMap<AreaIds, Position>,
}

impl Areas {
    /// The area of a photo that was taken on `trip` at `unix_ms`: the region that the fixes before and after it share,
    /// or else the country.
    fn guess_at(&mut self, trip: &Trip<'_>, unix_ms: i64) -> Option<Guess<Position>> {
        let next = trip.fixes.partition_point(|fix| fix.unix_ms < unix_ms);
        let around = &trip.fixes[next.saturating_sub(1)..trip.fixes.len().min(next + 1)];
        let nearest = nearest(around, unix_ms)?;
        let apart_ms = nearest.unix_ms.abs_diff(unix_ms);
        let (country, region) = self.area_of(nearest)?;
        let sides = Vec::from_iter(around.iter().filter_map(|fix| self.area_of(fix)));
        if sides.iter().any(|side| side.0 != country) && apart_ms > COUNTRY_WITHIN_MS {
            return None;
        }
        let is_region_certain = sides.iter().all(|side| side.1 == region)
            && (sides.len() == 2 || apart_ms <= REGION_WITHIN_MS);
        let region = region.filter(|_| is_region_certain);
        Some(Guess {
            value: *self
                .positions
                .entry((country, region))
                .or_insert(nearest.position),
            source: region.map_or(GuessSource::TripCountry, |_| GuessSource::TripRegion),
        })
    }

    /// The country and region of a fix. `None` if its position is in no country.
    fn area_of(&mut self, fix: &Fix<'_>) -> Option<AreaIds> {
        *self.by_instant.entry(fix.unix_ms).or_insert_with(|| {
            let place = kinfolio_places::place(fix.position.lat, fix.position.lon);
            Some((place.country?.id, place.region.map(|region| region.id)))
        })
    }
}

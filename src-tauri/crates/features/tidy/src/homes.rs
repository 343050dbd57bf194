//! Learns where the family lives: where it takes photos in the most weeks, however few. The time before a day and the
//! time after it are asked separately, so around a move both places are home.

use std::collections::BTreeMap;
use std::ops::Range;

use kinfolio_catalog::{Position, Precision};

use crate::shot::{Shot, grouped, km};

/// Positions within this distance are one place.
const PLACE_KM: f64 = 25.0;

/// A trip leads further from home than this.
const AWAY_KM: f64 = 60.0;

/// The weeks that are looked at on each side. The longer spans are for years with few photos.
const SPANS: [i64; 3] = [26, 104, 520];

/// A home has photos from this many weeks, and from a longer time than a summer holiday.
const WEEKS_MIN: usize = 5;
const HOLIDAY_WEEKS: i64 = 8;

/// Most places that are counted in one week.
const PLACES_PER_WEEK: usize = 10;

/// The homes in each week with positions.
pub(crate) struct Homes(BTreeMap<i64, Vec<Position>>);

impl Homes {
    pub(crate) fn learn(shots: &[&Shot]) -> Self {
        let dated = shots.iter().filter(|shot| shot.is_known_to(Precision::Day));
        let mut places = Vec::<Position>::new();
        let mut weeks = BTreeMap::<i64, Vec<usize>>::new();
        for (shot, position) in dated.filter_map(|shot| Some((shot, shot.position?))) {
            let visited = weeks.entry(week(shot)).or_default();
            let is_here = |place: &Position| {
                (place.lat - position.lat).abs() < 0.3 && km(*place, position) <= PLACE_KM
            };
            if visited.len() < PLACES_PER_WEEK
                && !visited.iter().any(|&known| is_here(&places[known]))
            {
                visited.push(places.iter().position(is_here).unwrap_or_else(|| {
                    places.push(position);
                    places.len() - 1
                }));
            }
        }
        let homes_in = |week: i64| {
            let mut found = SPANS.iter().map(|span| {
                let sides = [week - span..week + 1, week..week + span + 1];
                sides
                    .into_iter()
                    .filter_map(|side| Some(places[most_visited(&weeks, side)?]))
                    .collect::<Vec<_>>()
            });
            found.find(|homes| !homes.is_empty()).unwrap_or_default()
        };
        Self(weeks.keys().map(|&week| (week, homes_in(week))).collect())
    }

    /// Whether any home is known at the time of a photo with a position.
    pub(crate) fn are_known(&self, shot: &Shot) -> bool {
        self.0
            .get(&week(shot))
            .is_some_and(|homes| !homes.is_empty())
    }

    /// Whether a photo was taken far from home. `None` without a position or a day.
    pub(crate) fn is_away(&self, shot: &Shot) -> Option<bool> {
        let position = shot.position.filter(|_| shot.is_known_to(Precision::Day))?;
        Some(
            self.0
                .get(&week(shot))?
                .iter()
                .all(|home| km(*home, position) > AWAY_KM),
        )
    }
}

fn week(shot: &Shot) -> i64 {
    shot.day().div_euclid(7)
}

fn most_visited(weeks: &BTreeMap<i64, Vec<usize>>, span: Range<i64>) -> Option<usize> {
    let visits = grouped(
        weeks
            .range(span)
            .flat_map(|(week, places)| places.iter().map(|place| (*place, *week))),
    );
    let lasting = visits.into_iter().filter(|(_, weeks)| {
        weeks.len() >= WEEKS_MIN && weeks[weeks.len() - 1] - weeks[0] > HOLIDAY_WEEKS
    });
    lasting
        .max_by_key(|(_, weeks)| weeks.len())
        .map(|(place, _)| place)
}

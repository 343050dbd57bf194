//! Finds the spots at which a family takes photos again and again, such as its home or the grandparents' garden.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::own_place::distance_m;
use kinfolio_catalog::{OwnPlace, Position};

const DAY_MS: i64 = 86_400_000;

/// A spot is a cell of about 100 m with the eight cells around it.
const CELLS_PER_DEGREE: f64 = 1_000.0;

/// Two spots that are closer are one place to a person.
const APART_M: f64 = 500.0;

const PHOTOS_MIN: usize = 15;
const DAYS_MIN: usize = 3;

/// A spot with many photos on several days.
#[derive(Clone, Debug, PartialEq)]
pub struct Spot {
    /// The middle of its photos.
    pub centre: Position,
    /// The number of its photos.
    pub photos: usize,
    /// The number of days on which they were taken.
    pub days: usize,
}

impl Spot {
    /// Its town, region and country. `None` on the open sea.
    pub fn place(&self) -> Option<String> {
        kinfolio_places::place(self.centre.lat, self.centre.lon).name(None)
    }
}

/// At most `limit` spots outside the own places, those with the most days first. Each photo has its local time.
pub(crate) fn unnamed(photos: &[(i64, Position)], named: &[OwnPlace], limit: usize) -> Vec<Spot> {
    let mut cells = BTreeMap::<[i32; 2], Vec<(i64, Position)>>::new();
    for &(wall_ms, at) in photos {
        let cell = [at.lat, at.lon].map(|degrees| (degrees * CELLS_PER_DEGREE).round() as i32);
        cells
            .entry(cell)
            .or_default()
            .push((wall_ms.div_euclid(DAY_MS), at));
    }
    let spot_around = |&[lat, lon]: &[i32; 2]| {
        let rows = (lat - 1..=lat + 1).flat_map(|lat| cells.range([lat, lon - 1]..=[lat, lon + 1]));
        let inside = Vec::from_iter(rows.flat_map(|(_, photos)| photos));
        let mean = |degrees: fn(&Position) -> f64| {
            inside.iter().map(|(_, at)| degrees(at)).sum::<f64>() / inside.len() as f64
        };
        Spot {
            centre: Position {
                lat: mean(|at| at.lat),
                lon: mean(|at| at.lon),
            },
            photos: inside.len(),
            days: BTreeSet::from_iter(inside.iter().map(|(day, _)| day)).len(),
        }
    };
    let mut spots = Vec::from_iter(cells.keys().map(spot_around));
    spots.retain(|spot| spot.photos >= PHOTOS_MIN && spot.days >= DAYS_MIN);
    spots.sort_by_key(|spot| Reverse((spot.days, spot.photos)));
    let mut taken = Vec::from_iter(
        named
            .iter()
            .map(|place| (place.centre, f64::from(place.radius_m).max(APART_M))),
    );
    let is_free = |spot: &Spot| {
        let Position { lat, lon } = spot.centre;
        let is_outside =
            |(at, radius_m): &(Position, f64)| distance_m((at.lat, at.lon), (lat, lon)) > *radius_m;
        let is_free = taken.iter().all(is_outside);
        taken.extend(is_free.then_some((spot.centre, APART_M)));
        is_free
    };
    spots.into_iter().filter(is_free).take(limit).collect()
}

//! Finds the towns and districts around a position.

use crate::area::Area;
use crate::data::cell;

pub(crate) const KM_PER_DEGREE: f32 = 111.195;

/// A town with the distance to its centre.
#[derive(Clone, Copy)]
pub(crate) struct Near {
    pub(crate) town: &'static Area,
    pub(crate) km: f32,
}

impl Near {
    /// 0 at the centre, and 1 at the edge.
    pub(crate) fn ratio(&self) -> f32 {
        self.km / self.town.radius_km
    }

    pub(crate) fn km_outside(&self) -> f32 {
        self.km - self.town.radius_km
    }
}

/// The length of a degree of longitude. There are no towns near the poles.
pub(crate) fn km_per_degree_east(lat: f32) -> f32 {
    KM_PER_DEGREE * lat.to_radians().cos().max(0.1)
}

/// Those whose centres are within this distance.
pub(crate) fn around(lat: f32, lon: f32, within_km: f32) -> Vec<Near> {
    let width = km_per_degree_east(lat);
    let north = within_km / KM_PER_DEGREE;
    let east = within_km / width;
    let edges =
        |middle: f32, reach: f32| (middle - reach).floor() as i32..=(middle + reach).floor() as i32;
    let mut found = Vec::new();
    for south in edges(lat, north) {
        for west in edges(lon, east) {
            let towns = &cell(south, west).areas;
            let towns = &towns[towns.partition_point(|town| town.lat < lat - north)..];
            // The cell may be on the other side of the 180th meridian.
            let lon = lon - 360.0 * (west + 180).div_euclid(360) as f32;
            for town in towns.iter().take_while(|town| town.lat <= lat + north) {
                let x = (town.lon - lon) * width;
                let y = (town.lat - lat) * KM_PER_DEGREE;
                let km = (x * x + y * y).sqrt();
                if km <= within_km {
                    found.push(Near { town, km });
                }
            }
        }
    }
    found
}

pub(crate) fn least<'a>(
    towns: impl IntoIterator<Item = &'a Near>,
    by: impl Fn(&Near) -> f32,
) -> Option<Near> {
    towns
        .into_iter()
        .min_by(|a, b| by(a).total_cmp(&by(b)))
        .copied()
}

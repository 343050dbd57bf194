//! Finds the nearest town or village. Only the latitudes that are asked for are parsed, so a command starts at once.

use std::sync::OnceLock;

/// One town per line, from south to north. `scripts/place-names.py` writes the table.
static TABLE: &str = include_str!("../data/towns.tsv");

/// The towns of each tenth of a degree of latitude, from west to east.
static BANDS: [OnceLock<Vec<Town>>; 1801] = [const { OnceLock::new() }; 1801];

/// The Earth's mean radius in kilometres.
pub(crate) const EARTH_KM: f64 = 6371.0088;

#[derive(Debug)]
pub(crate) struct Town {
    pub lat: f64,
    pub lon: f64,
    pub name: &'static str,
    pub region: &'static str,
    pub district: &'static str,
    pub country_code: &'static str,
    point: [f64; 3],
}

/// The town or village with the nearest centre, if it is close enough.
pub(crate) fn nearest(lat: f64, lon: f64, within_km: f64) -> Option<&'static Town> {
    let (here, angle) = (point(lat, lon), within_km / EARTH_KM);
    let north = angle.to_degrees();
    let east = north / (lat.abs() + north).min(90.0).to_radians().cos();
    let (mut found, mut best_cosine) = (None, angle.cos());
    #[expect(clippy::needless_range_loop, reason = "a band is read by its number")]
    for number in band_of(lat - north)..=band_of(lat + north) {
        let band = BANDS[number].get_or_init(|| read_band(number));
        // The circle may cross the 180th meridian.
        for lon in [lon, lon - 360_f64.copysign(lon)] {
            let towns = &band[band.partition_point(|town| town.lon < lon - east)..];
            for town in towns.iter().take_while(|town| town.lon <= lon + east) {
                let cosine = here.iter().zip(town.point).map(|(a, b)| a * b).sum();
                if cosine > best_cosine {
                    (found, best_cosine) = (Some(town), cosine);
                }
            }
        }
    }
    found
}

/// The position on a globe of radius 1.
fn point(lat: f64, lon: f64) -> [f64; 3] {
    let (lat, lon) = (lat.to_radians(), lon.to_radians());
    [lat.cos() * lon.cos(), lat.cos() * lon.sin(), lat.sin()]
}

fn band_of(lat: f64) -> usize {
    ((lat + 90.0).clamp(0.0, 180.0) * 10.0) as usize
}

fn read_band(number: usize) -> Vec<Town> {
    // The first line is the header or incomplete.
    let after = |offset| {
        TABLE[TABLE.ceil_char_boundary(offset)..]
            .lines()
            .skip(1)
            .filter_map(parse)
    };
    let (mut low, mut high) = (0, TABLE.len());
    while low < high {
        let middle = low.midpoint(high);
        match after(middle).next() {
            Some(town) if band_of(town.lat) < number => low = middle + 1,
            _ => high = middle,
        }
    }
    let mut towns: Vec<_> = after(low)
        .take_while(|town| band_of(town.lat) == number)
        .collect();
    towns.sort_by(|a, b| a.lon.total_cmp(&b.lon));
    towns
}

fn parse(line: &'static str) -> Option<Town> {
    let mut fields = line.split('\t');
    let (lat, lon) = (fields.next()?.parse().ok()?, fields.next()?.parse().ok()?);
    Some(Town {
        lat,
        lon,
        name: fields.next()?,
        region: fields.next()?,
        district: fields.next()?,
        country_code: fields.next()?,
        point: point(lat, lon),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_town_is_found_at_its_centre() {
        for line in TABLE.lines().skip(1) {
            let town = parse(line).unwrap();
            let found = nearest(town.lat, town.lon, 1.0).unwrap();
            assert_eq!((found.lat, found.lon), (town.lat, town.lon), "{line}");
        }
    }

    #[test]
    fn a_town_is_found_across_the_180th_meridian() {
        assert_eq!(nearest(-16.43, -179.99, 100.0).unwrap().name, "Lambasa");
    }
}

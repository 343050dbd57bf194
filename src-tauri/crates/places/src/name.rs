//! The name of a position: the nearest town or village, if there is one nearby.

use std::collections::HashMap;
use std::fmt;
use std::sync::LazyLock;

use crate::islands;
use crate::towns::{EARTH_KM, Town, nearest};

/// How far a position may be from a town or village to get its name, in kilometres. Farther away,
/// at sea or in a desert, a name would be misleading.
const NAMED_WITHIN_KM: f64 = 30.0;

/// Neighbouring towns are searched from eight points at this distance around the position, and up
/// to this distance from each point. In kilometres.
const NEIGHBOURS_KM: f64 = 4.0;

/// The names of each country by its code, the everyday English one first. `scripts/place-names.py` writes the table.
static COUNTRIES: LazyLock<HashMap<&str, Vec<&str>>> = LazyLock::new(|| {
    let rows = include_str!("../data/countries.tsv")
        .lines()
        .filter_map(|line| line.split_once('\t'));
    rows.map(|(code, names)| (code, names.split('\t').collect()))
        .collect()
});

/// A named place.
#[derive(Clone, Copy, Debug)]
pub struct Place {
    town: &'static Town,
    lat: f64,
    lon: f64,
}

/// The town or village at this position, in degrees. `None` if there is none nearby, or if the
/// position is not valid.
pub fn name(lat: f64, lon: f64) -> Option<Place> {
    if !(-90.0..=90.0).contains(&lat) || !(-180.0..=180.0).contains(&lon) {
        return None;
    }
    let town = nearest(lat, lon, NAMED_WITHIN_KM)?;
    Some(Place { town, lat, lon })
}

impl Place {
    /// The country's English name. Empty if the territory is disputed.
    fn country(&self) -> &'static str {
        match self.town.country_code {
            // Not a country in ISO 3166.
            "XK" => "Kosovo",
            code => COUNTRIES.get(code).map_or("", |names| names[0]),
        }
    }

    /// Nearby towns. They include the city if the position is closer to the centre of one of its
    /// suburbs.
    fn neighbours(&self) -> Vec<&'static str> {
        let north = (NEIGHBOURS_KM / EARTH_KM).to_degrees();
        // There are no towns near the poles.
        let east = north / self.lat.to_radians().cos().max(0.01);
        let mut names = Vec::new();
        for eighth in 0..8 {
            let (sin, cos) = (f64::from(eighth) * std::f64::consts::FRAC_PI_4).sin_cos();
            let lat = (self.lat + north * cos).clamp(-90.0, 90.0);
            let lon = (self.lon + east * sin + 540.0).rem_euclid(360.0) - 180.0;
            let Some(town) = nearest(lat, lon, NEIGHBOURS_KM) else {
                continue;
            };
            let name = town.name;
            if name != self.town.name && !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// Other search terms for the place: its district, its island, the country in some other
    /// languages, and its neighbours' names.
    pub fn aliases(&self) -> Vec<String> {
        let country = COUNTRIES.get(self.town.country_code);
        let mut names = vec![self.town.district];
        names.extend(country.iter().flat_map(|names| &names[1..]));
        names.extend(islands::names(self.town.lat, self.town.lon));
        names.extend(self.neighbours());
        names.retain(|name| !name.is_empty());
        names.into_iter().map(str::to_owned).collect()
    }
}

impl fmt::Display for Place {
    /// Town, region and country, without repetitions.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Town { name, region, .. } = *self.town;
        f.write_str(name)?;
        if !region.is_empty() && region != name {
            write!(f, ", {region}")?;
        }
        let country = self.country();
        if !country.is_empty() && country != name && country != region {
            write!(f, ", {country}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_city_is_found_beyond_its_nearest_suburb() {
        let check = |lat, lon, expected: &str, city: &str| {
            let place = name(lat, lon).unwrap();
            assert!(place.to_string().starts_with(expected), "{place}");
            assert!(
                place.aliases().iter().any(|name| name == city),
                "{:?}",
                place.aliases()
            );
        };
        check(48.8583, 2.2945, "Neuilly-sur-Seine", "Paris");
        check(40.758, -73.9855, "Weehawken", "New York City");
        check(-16.43, 179.36, "Lambasa", "Fidschi");
        assert!(name(-90.0, 0.0).is_none());
    }

    #[test]
    fn positions_get_familiar_place_names_and_remote_ones_get_none() {
        let check = |lat, lon, expected: Option<&str>| {
            let found = name(lat, lon);
            let shown = found.map(|place| place.to_string());
            assert_eq!(shown.as_deref(), expected, "{lat}, {lon}");
        };
        check(48.85341, 2.3488, Some("Paris, Ile-de-France, France"));
        check(35.51, 24.02, Some("Chania, Crete, Greece"));
        check(42.66, 21.17, Some("Pristina, Kosovo"));
        check(
            51.5,
            -0.12,
            Some("City of Westminster, England, United Kingdom"),
        );
        check(37.5665, 126.978, Some("Seoul, South Korea"));
        check(1.29, 103.85, Some("Singapore"));
        check(
            64.7,
            177.5,
            Some("Anadyr, Chukotskiy Avtonomnyy Okrug, Russian Federation"),
        );
        // The middle of the Atlantic, both poles, and an invalid position.
        for (lat, lon) in [
            (30.0, -40.0),
            (90.0, 0.0),
            (-90.0, 10.0),
            (91.0, 0.0),
            (0.0, f64::NAN),
        ] {
            check(lat, lon, None);
        }
    }

    #[test]
    fn the_cut_off_is_in_kilometres_at_any_latitude() {
        // Longyearbyen, where a degree of longitude is 23 km.
        let (lat, lon) = (78.22334, 15.64689);
        // 27.4 km and 31.9 km to the east.
        for east in [0.0, 1.2] {
            let place = name(lat, lon + east).unwrap().to_string();
            assert!(place.starts_with("Longyearbyen, "), "{place}");
        }
        assert!(name(lat, lon + 1.4).is_none());
    }

    #[test]
    fn a_place_is_found_by_its_country_in_other_languages() {
        let texts = name(35.51, 24.02).unwrap().aliases();
        for text in ["Nomos Chanias", "Greece", "Griechenland"] {
            assert!(texts.iter().any(|one| one == text), "{text}: {texts:?}");
        }
    }
}

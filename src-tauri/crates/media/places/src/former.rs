//! The names that versions before bbfd3aa gave to a position. A link that was made then may show what they found.

use std::f32::consts::FRAC_PI_4;

use crate::area::Area;
use crate::data::area;
use crate::towns::{KM_PER_DEGREE, around, km_per_degree_east, least};

const NAMED_WITHIN_KM: f32 = 30.0;
/// They also took the nearest town within this distance of eight points at this distance.
const NEIGHBOURS_KM: f32 = 4.0;

const ISLANDS: &str = "Mallorca,Majorca,Menorca,Minorca,Ibiza,Eivissa,Formentera,Tenerife,Teneriffa,Gran Canaria,\
    Lanzarote,Fuerteventura,La Palma,La Gomera,El Hierro,Rhodes,Rhodos,Corfu,Korfu,Kos,Santorini,Santorin,Zakynthos,\
    Zante,Elba,Ischia,Sylt,Föhr,Fehmarn,Rügen,Usedom,Texel,Gozo,Oahu";

/// The texts whose words found a photo at this position: the nearest town with its region, county, country, island
/// and neighbours.
pub fn former_names(lat: f64, lon: f64) -> Vec<String> {
    let lat = lat as f32;
    let lon = lon as f32;
    let Some(town) = nearest(lat, lon, NAMED_WITHIN_KM) else {
        return Vec::new();
    };
    let country = || {
        town.country
            .and_then(area)
            .into_iter()
            .flat_map(Area::former_names)
    };
    let mut shown: Vec<_> = town
        .former_names()
        .take(2)
        .chain(country().take(1))
        .collect();
    shown.dedup();
    let mut names: Vec<_> = town.former_names().chain(country()).collect();
    names.extend(town.region.and_then(area).map(Area::german));
    let neighbours = (0..8_u8).filter_map(|eighth| {
        let (east, north) = (f32::from(eighth) * FRAC_PI_4).sin_cos();
        let lon = lon + east * NEIGHBOURS_KM / km_per_degree_east(lat);
        nearest(
            lat + north * NEIGHBOURS_KM / KM_PER_DEGREE,
            lon,
            NEIGHBOURS_KM,
        )
    });
    for one in neighbours.chain([town]) {
        names.extend(one.former_names().take(1).chain([one.name(), one.german()]));
    }
    let areas = crate::place(town.lat.into(), town.lon.into())
        .areas
        .into_iter();
    let landmarks = areas.filter(|one| one.is_landmark()).flat_map(Area::names);
    names.extend(landmarks.filter(|name| ISLANDS.split(',').any(|island| island == *name)));
    names
        .into_iter()
        .map(str::to_owned)
        .chain([shown.join(", ")])
        .collect()
}

fn nearest(lat: f32, lon: f32, within_km: f32) -> Option<&'static Area> {
    let towns = around(lat, lon, within_km);
    least(towns.iter().filter(|one| one.town.was_known), |one| one.km).map(|one| one.town)
}

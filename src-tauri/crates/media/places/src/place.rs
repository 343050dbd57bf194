//! The areas that a position lies in, and those of them that name it.

use crate::area::{Area, Kind};
use crate::data::{area, cell};
use crate::towns::{Near, around, least};

/// No town has a larger radius.
const REACH_KM: f32 = 30.0;
/// Further from the edge of a town, its name would be misleading.
const NAMED_WITHIN_KM: f32 = 15.0;
/// Further from the edge of a town, a landmark is the better name.
const OUTSKIRTS_KM: f32 = 2.0;
/// Up to this distance from its edge, a town also finds the photos that a landmark names.
const SURROUNDINGS_KM: f32 = 5.0;
/// How far the border of a [`Kind::Region`] can be off.
const BORDER_ERROR_KM: f32 = 3.0;
/// Within this part of its radius, a town keeps its name although it is in the outline of a city.
const CENTRE_RATIO: f32 = 0.5;
/// Within this part of its radius, a town also has the positions that are named after another one.
const INNER_RATIO: f32 = 0.8;
/// A town with a larger radius is better known than its island. Nobody says "New York, Long Island".
const ISLAND_TOWN_KM_MAX: f32 = 8.0;

/// Where a position is. All of it is empty for one that is not valid.
#[derive(Clone, Debug, Default)]
pub struct Place {
    /// `None` on the open sea.
    pub country: Option<&'static Area>,
    /// Its state or region.
    pub region: Option<&'static Area>,
    /// Its town, or else a landmark.
    pub locality: Option<&'static Area>,
    /// Its island, unless the locality is a city that people know without it.
    pub island: Option<&'static Area>,
    /// All areas that it lies in, including those four.
    pub areas: Vec<&'static Area>,
}

/// The place at this position, in degrees.
pub fn place(lat: f64, lon: f64) -> Place {
    if !(-90.0..=90.0).contains(&lat) || !(-180.0..=180.0).contains(&lon) {
        return Place::default();
    }
    let south = lat.floor().min(89.0);
    let west = lon.floor();
    let shapes = cell(south as i32, west as i32).shapes().iter();
    let shapes = shapes.filter(|shape| shape.holds(lat - south, lon - west));
    let mut areas: Vec<_> = shapes.filter_map(|shape| area(shape.area)).collect();
    let mut near = around(lat as f32, lon as f32, REACH_KM);
    near.retain(|one| one.km_outside() <= NAMED_WITHIN_KM);

    // The smallest area is first, so a territory comes before the country that it belongs to.
    let first = |areas: &[&'static Area], kind| areas.iter().copied().find(|one| one.kind == kind);
    let country = first(&areas, Kind::Country)
        .or_else(|| area(least(&near, Near::km_outside)?.town.country?));
    let country_id = country.map(|country| country.id);
    areas.retain(|one| one.country.is_none() || one.country == country_id);
    let region = areas.iter().copied().find(|one| one.is_region());
    near.retain(|one| one.town.country == country_id && reaches_into(one, region));
    let districts: Vec<_> = near
        .extract_if(.., |one| one.town.kind == Kind::District)
        .collect();
    let city = first(&areas, Kind::Town).map(|town| Near { town, km: 0.0 });
    let city = city.filter(|city| reaches_into(city, region));
    let town = town_among(&near, city);

    let region = town.and_then(|one| area(one.town.region?)).or(region);
    let landmark = areas.iter().copied().find(|one| one.is_landmark());
    let locality = match town {
        Some(one) if one.km_outside() <= OUTSKIRTS_KM => {
            one.town.part_of.and_then(area).or(Some(one.town))
        }
        _ => landmark.or(town.map(|one| one.town)),
    };
    let is_small = |town: &Area| town.radius_km <= ISLAND_TOWN_KM_MAX;
    let island = first(&areas, Kind::Island).filter(|_| locality.is_none_or(is_small));
    let is_shown = |town: &Area| locality.is_some_and(|shown| shown.id == town.id);
    let town = town.filter(|one| is_shown(one.town) || one.km_outside() <= SURROUNDINGS_KM);
    areas.retain(|one| !matches!(one.kind, Kind::Country | Kind::Town) && !one.is_region());
    let district = least(&districts, Near::ratio).filter(|one| one.km_outside() <= 0.5);
    near.retain(|_| city.is_none());
    let inner = near
        .into_iter()
        .chain(districts)
        .filter(|one| one.ratio() <= INNER_RATIO);
    areas.extend(
        inner
            .chain(district)
            .chain(town)
            .chain(city)
            .map(|one| one.town),
    );
    let continent = country.and_then(|country| area(country.region?));
    areas.extend([locality, region, country, continent].into_iter().flatten());
    areas.sort_unstable_by_key(|one| one.id);
    areas.dedup_by_key(|one| one.id);
    Place {
        country,
        region,
        locality: country.and(locality),
        island: country.and(island),
        areas,
    }
}

/// Whether a town can have a position that is in this region by its borders.
fn reaches_into(near: &Near, region: Option<&Area>) -> bool {
    region.zip(near.town.region).is_none_or(|(region, own)| {
        own == region.id
            || region.kind == Kind::Region
                && (near.km <= BORDER_ERROR_KM || near.ratio() <= CENTRE_RATIO)
    })
}

/// The town that a position is deepest in, or else the one with the nearest edge. `city` has it in its outline.
fn town_among(near: &[Near], city: Option<Near>) -> Option<Near> {
    let limit = if city.is_some() { CENTRE_RATIO } else { 1.0 };
    let deepest = least(near, Near::ratio).filter(|one| one.ratio() <= limit);
    deepest.or(city).or_else(|| least(near, Near::km_outside))
}

impl Place {
    /// Only its country with its continent, and perhaps its region.
    #[must_use]
    pub fn coarse(&self, with_region: bool) -> Place {
        let region = self.region.filter(|_| with_region);
        let continent = self.country.and_then(|country| area(country.region?));
        Place {
            country: self.country,
            region,
            locality: None,
            island: None,
            areas: [region, self.country, continent]
                .into_iter()
                .flatten()
                .collect(),
        }
    }

    /// The names of country, region and locality. A name that people gave to the spot replaces the locality.
    pub fn path<'a>(&self, own: Option<&'a str>) -> Vec<&'a str> {
        let [country, region, locality] =
            [self.country, self.region, self.locality].map(|one| one.map(Area::name));
        let mut path: Vec<_> = [country, region, own.or(locality)]
            .into_iter()
            .flatten()
            .collect();
        if country.is_some() && country == region {
            path.remove(0);
        }
        path
    }

    /// The same as people read it, such as "Chania, Crete, Greece" or "Oia, Santorini, South Aegean, Greece". `None` on
    /// the open sea.
    pub fn name(&self, own: Option<&str>) -> Option<String> {
        let mut path = self.path(own);
        if path.len() > 1 && path.first() == path.last() {
            path.truncate(1);
        }
        path.dedup();
        let is_new = |island: &&str| {
            !path
                .iter()
                .any(|one| one.contains(island) || island.contains(one))
        };
        let island = self.island.map(Area::name).filter(is_new);
        let has_locality = own.is_some() || self.locality.is_some();
        match (island, self.region, path.len()) {
            (Some(island), _, count @ 2..) if has_locality => path.insert(count - 1, island),
            (_, Some(region), 2) if !has_locality => path[1] = region.name_alone(),
            _ => {}
        }
        path.reverse();
        (!path.is_empty()).then(|| path.join(", "))
    }
}

#[cfg(test)]
mod tests;

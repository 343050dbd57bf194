//! How places are written in the index. A photo has a term for each area that it lies in, and one for each level of its
//! path, such as `/Greece/Crete/Chania`.

use std::collections::BTreeMap;

use kinfolio_catalog::{Guess, GuessSource, OwnPlace, Position};
use kinfolio_places::{Area, Place};

/// The terms of own places begin with this. Those of other areas are their ids.
pub(crate) const OWN: &str = "@";

pub(crate) fn of_own(
    OwnPlace {
        name,
        centre,
        radius_m,
    }: &OwnPlace,
) -> String {
    format!("{OWN}{},{},{radius_m} {name}", centre.lat, centre.lon)
}

/// The place that a [trip's area](kinfolio_catalog::PhotoFile::trip_area) stands for.
pub fn of_trip(area: Guess<Position>) -> Place {
    let place = kinfolio_places::place(area.value.lat, area.value.lon);
    place.coarse(area.source == GuessSource::TripRegion)
}

pub(crate) fn own_name(term: &str) -> Option<&str> {
    Some(term.strip_prefix(OWN)?.split_once(' ')?.1)
}

pub(crate) fn area(term: &str) -> Option<&'static Area> {
    kinfolio_places::area(term.parse().ok()?)
}

/// The path up to each of its names.
pub(crate) fn levels<'a>(path: &'a [&str]) -> impl Iterator<Item = String> + 'a {
    path.iter().scan(String::new(), |above, name| {
        // A slash would start another level, and a quotation mark would end the query's value.
        *above = format!(
            "{above}/{}",
            name.replace('/', "\u{2215}").replace(['“', '”', '„'], "\"")
        );
        Some(above.clone())
    })
}

/// What a photo's place is counted under: the ids of its country, region and locality, and its own place.
pub(crate) fn leaf(place: &Place, own: Option<&str>) -> String {
    let ids = [place.country, place.region, place.locality]
        .map(|one| one.map(|area| area.id.to_string()));
    format!(
        "{} {}",
        ids.map(Option::unwrap_or_default).join(" "),
        own.unwrap_or_default()
    )
}

/// A country, region, town or own place with photos.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlaceNode {
    /// As the value of `place:`, it finds exactly these photos.
    pub path: String,
    /// Its English name.
    pub name: String,
    /// Its German name, if that is known and differs.
    pub german: Option<&'static str>,
    /// Number of photos, including those of the places in it.
    pub count: u64,
}

/// All levels of counted [`leaf`]s, by their paths.
pub(crate) fn tree(leaves: &[(String, u64)]) -> Vec<PlaceNode> {
    let mut nodes = BTreeMap::new();
    for (leaf, count) in leaves {
        let mut parts = leaf.splitn(4, ' ');
        let areas @ [country, region, locality] =
            std::array::from_fn(|_| parts.next().and_then(area));
        let place = Place {
            country,
            region,
            locality,
            ..Place::default()
        };
        let names = place.path(parts.next().filter(|own| !own.is_empty()));
        for (path, &name) in levels(&names).zip(&names) {
            let area = areas.into_iter().flatten().find(|area| area.name() == name);
            let german = area.map(Area::german).filter(|german| !german.is_empty());
            let new = |path: &String| PlaceNode {
                path: path.clone(),
                name: name.to_owned(),
                german,
                count: 0,
            };
            nodes.entry(path).or_insert_with_key(new).count += count;
        }
    }
    nodes.into_values().collect()
}

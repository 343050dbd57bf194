//! Holiday islands whose names are not those of a region or district in GeoNames. The table is model-labelled.

/// Names, and south, west, north and east of a rectangle around the island's towns.
const ISLANDS: [(&[&str], [f64; 4]); 27] = [
    (&["Mallorca", "Majorca"], [39.2, 2.3, 40.0, 3.5]),
    (&["Menorca", "Minorca"], [39.75, 3.75, 40.15, 4.35]),
    (&["Ibiza", "Eivissa"], [38.82, 1.2, 39.15, 1.65]),
    (&["Formentera"], [38.6, 1.35, 38.8, 1.6]),
    (&["Tenerife", "Teneriffa"], [27.95, -16.95, 28.6, -16.1]),
    (&["Gran Canaria"], [27.7, -15.85, 28.2, -15.35]),
    (&["Lanzarote"], [28.83, -13.9, 29.3, -13.4]),
    (&["Fuerteventura"], [28.0, -14.55, 28.77, -13.8]),
    (&["La Palma"], [28.4, -18.05, 28.9, -17.7]),
    (&["La Gomera"], [28.0, -17.4, 28.25, -17.05]),
    (&["El Hierro"], [27.6, -18.2, 27.87, -17.85]),
    (&["Rhodes", "Rhodos"], [35.85, 27.67, 36.47, 28.27]),
    (&["Corfu", "Korfu"], [39.35, 19.6, 39.83, 19.96]),
    (&["Corfu", "Korfu"], [39.35, 19.96, 39.5, 20.13]),
    (&["Kos"], [36.66, 26.9, 36.92, 27.36]),
    (&["Santorini", "Santorin"], [36.32, 25.32, 36.48, 25.5]),
    (&["Zakynthos", "Zante"], [37.63, 20.6, 37.95, 21.0]),
    (&["Elba"], [42.7, 10.08, 42.88, 10.46]),
    (&["Ischia"], [40.68, 13.84, 40.77, 13.98]),
    (&["Sylt"], [54.73, 8.26, 55.06, 8.47]),
    (&["Föhr"], [54.675, 8.39, 54.76, 8.6]),
    (&["Fehmarn"], [54.4, 11.0, 54.54, 11.32]),
    (&["Rügen"], [54.22, 13.125, 54.69, 13.77]),
    (&["Usedom"], [53.83, 13.8, 54.17, 14.24]),
    (&["Texel"], [52.99, 4.7, 53.19, 4.91]),
    (&["Gozo"], [36.01, 14.18, 36.09, 14.34]),
    (&["Oahu"], [21.24, -158.3, 21.72, -157.63]),
];

/// The names of the island with the town at this position.
pub(crate) fn names(lat: f64, lon: f64) -> &'static [&'static str] {
    let holds = |[south, west, north, east]: [f64; 4]| {
        (south..=north).contains(&lat) && (west..=east).contains(&lon)
    };
    let found = ISLANDS.iter().find(|(_, bounds)| holds(*bounds));
    found.map_or(&[], |(names, _)| names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_island_has_a_town() {
        for (names, [south, west, north, east]) in ISLANDS {
            let place = crate::name((south + north) / 2.0, (west + east) / 2.0).unwrap();
            assert!(
                place.aliases().iter().any(|name| name == names[0]),
                "{names:?}: {place}"
            );
        }
    }

    #[test]
    fn the_coast_opposite_is_not_on_the_island() {
        // Stralsund, Wolgast, Bodrum, Piombino, Sarandë, Den Helder.
        let towns = [
            (54.31, 13.08),
            (54.05, 13.77),
            (37.04, 27.43),
            (42.93, 10.53),
            (39.87, 20.0),
            (52.96, 4.76),
        ];
        for (lat, lon) in towns {
            assert_eq!(names(lat, lon), [""; 0], "{lat}, {lon}");
        }
    }
}

//! Names of real positions.

use super::*;

#[test]
fn positions_get_the_names_that_people_use() {
    let expected = [
        (48.8584, 2.2945, "Paris, Île-de-France, France"),
        (48.8049, 2.1204, "Versailles, Île-de-France, France"),
        (40.758, -73.9855, "New York, United States"),
        (40.744, -74.03, "Hoboken, New Jersey, United States"),
        (52.4, 13.04, "Potsdam, Brandenburg, Germany"),
        (41.8986, 12.4769, "Rome, Lazio, Italy"),
        (41.9022, 12.4539, "Vatican City"),
        (51.5, -0.12, "London, England, United Kingdom"),
        (35.51, 24.02, "Chania, Crete, Greece"),
        (43.079, -79.0815, "Niagara Falls, Ontario, Canada"),
        (
            44.6,
            -110.5,
            "Yellowstone National Park, Wyoming, United States",
        ),
        (34.0195, -118.491, "Santa Monica, California, United States"),
        (
            28.05,
            -16.72,
            "Playa de las Américas, Tenerife, Canary Islands, Spain",
        ),
        (36.4618, 25.3753, "Oía, Santorini, South Aegean, Greece"),
        (43.6, -74.85, "New York State, United States"),
        (53.272, -9.049, "Galway, Ireland"),
        (49.4135, 8.7715, "Heidelberg, Baden-Württemberg, Germany"),
        (47.5767, 18.8796, "Nagykovácsi, Pest, Hungary"),
        (1.29, 103.85, "Singapore"),
        (42.66, 21.17, "Pristina, Kosovo"),
        (44.5, 34.17, "Yalta, Crimea, Ukraine"),
        (-90.0, 10.0, "Antarctica"),
    ];
    let found = expected.map(|(lat, lon, _)| place(lat, lon).name(None).unwrap_or_default());
    assert_eq!(found, expected.map(|(.., name)| name));
}

#[test]
fn the_open_sea_and_invalid_positions_have_no_name() {
    for (lat, lon) in [
        (30.0, -40.0),
        (56.0, 3.0),
        (0.0, 0.0),
        (90.0, 0.0),
        (91.0, 0.0),
        (0.0, f64::NAN),
    ] {
        assert_eq!(place(lat, lon).name(None), None, "{lat}, {lon}");
    }
    assert_eq!(place(30.0, -40.0).name(Some("Halfway")).unwrap(), "Halfway");
}

#[test]
fn both_sides_of_the_180th_meridian_are_one_country() {
    for lon in [179.99, 180.0, -180.0, -179.99] {
        assert_eq!(place(-16.8, lon).country.unwrap().name(), "Fiji");
        assert!(
            around(-16.43, lon as f32, 100.0)
                .iter()
                .any(|one| one.town.name() == "Labasa")
        );
    }
}

#[test]
fn nearly_every_town_is_found_at_its_centre_and_all_have_a_country() {
    let cells = (-90..90).flat_map(|south| (-180..180).map(move |west| cell(south, west)));
    let towns: Vec<_> = cells.flat_map(|cell| &cell.areas).step_by(7).collect();
    let is_missed = |town: &&&Area| {
        let found = place(town.lat.into(), town.lon.into());
        assert!(found.country.is_some(), "{town:?}");
        !found.areas.iter().any(|one| one.id == town.id)
    };
    // The sources disagree about some borders.
    let missed: Vec<_> = towns
        .iter()
        .filter(is_missed)
        .map(|town| town.name())
        .collect();
    assert!(
        towns.len() > 25_000 && missed.len() * 500 < towns.len(),
        "{missed:?}"
    );
}

#[test]
fn former_names_are_those_of_the_released_versions() {
    let names = crate::former_names(48.8583, 2.2945);
    for name in [
        "Neuilly-sur-Seine, Ile-de-France, France",
        "Paris",
        "Frankreich",
    ] {
        assert!(names.iter().any(|one| one == name), "{name}: {names:?}");
    }
    assert!(crate::former_names(44.4605, -110.8281).is_empty());
}

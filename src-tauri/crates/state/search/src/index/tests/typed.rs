//! Tests of what people type: dates in words, parts of names, other spellings and other names.

use kinfolio_catalog::PhotoAdded;

use super::check;
use super::library::{Library, at, photo, tags};

fn with(name: &str, taken: &str, change: impl FnOnce(&mut PhotoAdded)) -> PhotoAdded {
    let mut added = photo(name, taken);
    change(&mut added);
    added
}

#[test]
fn dates_in_words_match_both_capture_dates_and_text() {
    let library = Library::of([
        photo("tree", "2020-12-24T18:00:00"),
        photo("goose", "2019-12-26T23:59:59"),
        photo("fireworks", "2020-01-01T00:10:00"),
        photo("eggs", "2019-04-21T10:00:00"),
        photo("month", "2018-12"),
        photo("year", "1965"),
        with("scan", "2021-01-02T10:00:00", |added| {
            added.albums = tags(&["Christmas 2020", "31 February"]);
        }),
    ]);
    check(&library, "christmas 2020", &["scan", "tree"]);
    check(&library, "\"christmas 2020\"", &["scan"]);
    check(&library, "letztes weihnachten", &["tree"]);
    check(&library, "weihnachten", &["tree", "goose"]);
    check(&library, "weihnachten -2020", &["goose"]);
    check(&library, "silvester", &["fireworks"]);
    check(&library, "ostern", &["eggs"]);
    check(&library, "last weekend", &["scan"]);
    check(&library, "goose 2019", &["goose"]);
    check(&library, "dezember", &["tree", "goose", "month"]);
    check(
        &library,
        "winter",
        &["scan", "tree", "fireworks", "goose", "month"],
    );
    check(&library, "day:12-01 OR day:01-01", &["fireworks"]);
    check(&library, "60s", &["year"]);
    check(&library, "31 february", &["scan"]);
    check(&library, "30 february", &[]);
}

#[test]
fn parts_of_names_are_found_after_whole_words() {
    let library = Library::of([
        with("DSC00057.JPG", "2020-01-01", |added| {
            added.metadata.camera_model = "Canon EOS 6D".to_owned();
            added.metadata.lens = "EF24-105mm f/4L IS USM".to_owned();
            added.caption = "Der Weihnachtsbaum".to_owned();
        }),
        with("P1010058.JPG", "2019-01-01", |added| {
            added.tags = tags(&["Baum"]);
            added.people = tags(&["Johanna"]);
        }),
    ]);
    for query in [
        "24-105",
        "24-105mm ",
        "lens:24-105",
        "eos6d",
        "camera:eos6d",
        "0057",
        "57 ",
        "dsc ",
    ] {
        check(&library, query, &["DSC00057"]);
    }
    check(&library, "0058", &["P1010058"]);
    check(&library, "baum ", &["P1010058", "DSC00057"]);
    check(&library, "nachtsb", &["DSC00057"]);
    check(&library, "\"baum\"", &["P1010058"]);
    for query in ["anna", "camera:\"eos 6\"", "24-70", "aum "] {
        check(&library, query, &[]);
    }
}

#[test]
fn umlauts_match_their_two_letter_spellings() {
    let labelled = |name, taken, text: &str| {
        with(name, taken, |added| {
            added.tags = tags(&[&format!("Family/{text}")]);
            added.albums = tags(&[&format!("At {text}")]);
            added.people = tags(&[text]);
            added.folder = text.to_owned();
        })
    };
    let library = Library::of([
        labelled("dots", "2020-01-01", "Mu\u{308}ller"),
        labelled("letters", "2019-01-01", "Mueller"),
        labelled("flowers", "2018-01-01", "Blumen"),
    ]);
    for field in ["tag:", "album:", "person:", "folder:", ""] {
        for name in ["müller", "MUELLER", "müll"] {
            let mut found = library.find(&format!("{field}{name}"));
            found.sort();
            assert_eq!(found, ["dots", "letters"], "{field}{name}");
        }
    }
    check(&library, "person:blue", &[]);
}

#[test]
fn a_part_of_a_tag_or_album_counts_if_none_has_exactly_that_name() {
    let library = Library::of([
        with("a", "2020-01-01", |added| {
            added.tags = tags(&["Holiday/Greece/Crete", "sea"]);
        }),
        with("b", "2019-01-01", |added| {
            added.tags = tags(&["seals", "Green"]);
        }),
        with("c", "2018-01-01", |added| {
            added.albums = tags(&["Summer in Greece"]);
        }),
    ]);
    check(&library, "tag:greece", &["a"]);
    check(&library, "tag:gree", &["a", "b"]);
    check(&library, "tag:greece/cr", &["a"]);
    check(&library, "-tag:gree", &["c"]);
    check(&library, "tag:sea", &["a"]);
    check(&library, "album:greece", &["c"]);
    check(&library, "album:\"greece\" OR tag:reece", &[]);
}

#[test]
fn places_are_found_by_alternative_names() {
    let places = [
        (
            "a",
            43.773,
            11.256,
            &["florenz", "firenze ", "toskana", "place:florenz"][..],
        ),
        (
            "b",
            48.137,
            11.575,
            &["münchen", "muenchen", "bayern", "place:Bayern"],
        ),
        ("c", 35.51, 24.02, &["kreta"]),
        ("d", 39.71, 3.46, &["mallorca", "majorca"]),
        ("e", 55.95, -3.19, &["schottland", "edinburgh"]),
        ("f", 51.5, -0.12, &["england", "place:england"]),
        ("g", 50.94, 6.96, &["köln", "cologne"]),
        ("h", 52.08, 4.31, &["place:\"den haag\""]),
    ];
    let located = places.map(|(name, lat, lon, _)| {
        with(name, "2020-01-01", |added| {
            added.metadata.position = at(lat, lon);
        })
    });
    let library = Library::of(located);
    for (name, _, _, queries) in places {
        for query in queries {
            check(&library, query, &[name]);
        }
    }
}

#[test]
fn cameras_are_found_by_their_marketing_names() {
    let cameras = [
        (
            "b",
            "samsung",
            "SM-G991B",
            &["galaxy s21", "camera:\"galaxy s21\""][..],
        ),
        ("c", "samsung", "SM-A525F", &["galaxy a52"]),
        (
            "d",
            "SONY",
            "ILCE-7M3",
            &["sony a7", "a7iii", "a7 iii", "camera:a7"],
        ),
        ("e", "SONY", "ILCE-6000", &["a6000", "alpha 6000"]),
        ("f", "Panasonic", "DMC-TZ10", &["lumix"]),
    ];
    let library = Library::of(cameras.map(|(name, make, model, _)| {
        with(name, "2020-01-01", |added| {
            added.metadata.camera_make = make.to_owned();
            added.metadata.camera_model = model.to_owned();
        })
    }));
    for (name, _, _, queries) in cameras {
        for query in queries {
            check(&library, query, &[name]);
        }
    }
    check(&library, "galaxy", &["c", "b"]);
}

#[test]
fn sizes_and_shapes_are_found() {
    let files = [
        ("wide", 4032, 3024, 3_400_000),
        ("tall", 1080, 1920, 200_000),
        ("long", 12_000, 3000, 25_000_000),
        ("even", 500, 500, 40_000),
        ("bare", 0, 0, 9),
    ];
    let library = Library::of(files.map(|(name, width, height, size)| {
        with(name, "2020-01-01", |added| {
            (added.metadata.width, added.metadata.height, added.size) = (width, height, size);
        })
    }));
    check(&library, "larger than 10 MB", &["long"]);
    check(&library, "size:3mb", &["wide"]);
    check(&library, "size:0.1..4MB", &["wide", "tall"]);
    check(&library, "size:9", &["bare"]);
    check(&library, "12 megapixels", &["wide"]);
    check(&library, "pixels:<1mp", &["even"]);
    check(&library, "width:1080 height:>1000", &["tall"]);
    check(&library, "hochformat", &["tall"]);
    check(&library, "is:landscape", &["wide", "long"]);
    check(&library, "is:square", &["even"]);
    check(&library, "panoramas", &["long"]);
}

//! Places are found as people type them.

use kinfolio_catalog::{LibraryEdit, OwnPlace, PhotoAdded, PlaceChange, Position};

use super::library::{Library, at, photo, tags};
use crate::index::Index;

fn taken(name: &str, lat: f64, lon: f64) -> PhotoAdded {
    let mut photo = photo(name, "2019-07-01");
    photo.metadata.position = at(lat, lon);
    photo
}

fn travels() -> Library {
    Library::of([
        taken("1", 51.5, -0.12),
        taken("2", 53.34, -6.26),
        taken("3", 64.14, -21.9),
        taken("4", 50.45, 30.52),
        taken("5", 51.48, -3.18),
        taken("6", -33.86, 151.21),
        taken("7", 45.52, -122.68),
        taken("8", 43.66, -70.26),
        taken("9", 40.758, -73.9855),
        taken("10", 53.96, -1.08),
        taken("11", 54.6, -5.93),
        taken("12", 50.9413, 6.9583),
        taken("13", 47.49, 11.1),
        taken("14", 43.7, 7.27),
        taken("15", 48.8584, 2.2945),
        PhotoAdded {
            tags: tags(&["nice", "reading"]),
            ..taken("16", 30.0, -40.0)
        },
    ])
}

#[test]
fn a_name_finds_its_place_and_not_those_that_share_a_word_with_it() {
    travels().finds(&[
        ("place:ireland", "2"),
        ("Iceland", "3"),
        ("UK", "1 10 11 5"),
        ("Wales", "5"),
        ("new south wales", "6"),
        ("york", "10"),
        ("New York 2019", "9"),
        ("place:new york", "9"),
        ("match:forms new yo", "9"),
        ("NYC", "9"),
        ("Portland", "7 8"),
        ("Portland, OR", "7"),
        ("Portland OR Dublin", "2 7 8"),
        ("portland maine", "8"),
        ("Köln", "12"),
        ("place:\"Koeln, North Rhine-Westphalia, Germany\"", "12"),
        ("Garmisch ", "13"),
        ("Reykjavk", "3"),
        ("Nice", "14 16"),
        ("reading", "16"),
        ("the Eiffel Tower", "15"),
        ("Neuilly OR Weehawken", ""),
        ("Atlantic Ocean -place:europe -usa", "16"),
        ("sea OR tower ", ""),
    ]);
}

#[test]
fn each_level_of_the_tree_finds_as_many_photos_as_it_counts() {
    let library = travels();
    let tree = library
        .index
        .place_tree(&library.catalog.view().unwrap())
        .unwrap();
    for level in &tree {
        assert_eq!(
            library.find(&format!("place:\"{}\"", level.path)).len() as u64,
            level.count,
            "{level:?}"
        );
    }
    let germany = tree.iter().find(|level| level.path == "/Germany").unwrap();
    assert_eq!((germany.german, germany.count), (Some("Deutschland"), 2));
}

#[test]
fn own_places_follow_each_change_also_one_while_the_index_was_closed() {
    let change = |from: Option<&str>, name: &str, radius_m| {
        let to = OwnPlace {
            name: name.to_owned(),
            centre: Position {
                lat: 51.5,
                lon: -0.12,
            },
            radius_m,
        };
        [LibraryEdit::Place(PlaceChange {
            from: from.map(str::to_owned),
            to: Some(to),
        })]
    };
    let mut library = travels();
    library.edit(change(None, "Grandma's", 100));
    library.edit(change(None, "Paris", 5_000));
    library.edit([LibraryEdit::PhotoAdded(Box::new(taken("17", 51.51, -0.12)))]);
    library.finds(&[
        ("grandmas", "1"),
        ("grandma ", "1"),
        ("Paris", "1 15 17"),
        ("Paris France", "15"),
        ("London", "1 17"),
        ("place:\"/United Kingdom/England/Paris\"", "17"),
    ]);

    library.append(change(Some("Grandma's"), "The cabin", 2_000));
    library.index = Index::open(&library.dir.path().join("other")).unwrap();
    library.index = Index::open(&library.dir.path().join("index")).unwrap();
    library
        .index
        .follow(&library.catalog.view().unwrap())
        .unwrap();
    library.finds(&[("grandmas", ""), ("the cabin", "1 17"), ("cabin", "1 17")]);
}

#[test]
fn the_script_and_the_search_compare_names_alike() {
    let areas = (0..256)
        .flat_map(|block| (0..).map_while(move |line| kinfolio_places::area(block << 16 | line)));
    let keys = areas
        .flat_map(|area| crate::fold::spellings(area.name()))
        .map(|words| crate::place_names::key(&words));
    let (known, unknown): (Vec<_>, Vec<_>) =
        keys.partition(|key| kinfolio_places::is_well_known(key));
    assert!(known.len() > 5_000 && unknown.is_empty(), "{unknown:?}");
}

/// `docs/internals/models.md` describes the table.
#[test]
fn typed_places_find_their_photo_and_hardly_any_other() {
    let rows = include_str!("typed-places.tsv").lines().skip(1);
    let rows: Vec<(String, Vec<_>)> = (2..)
        .zip(rows)
        .map(|(line, row)| (format!("{line}"), row.split('\t').collect()))
        .collect();
    let library = Library::of(
        rows.iter()
            .map(|(line, row)| taken(line, row[3].parse().unwrap(), row[4].parse().unwrap())),
    );
    let mut missed = Vec::new();
    let mut wrong = Vec::new();
    for (line, row) in &rows {
        let mut found = library.find(&format!("match:forms {}", row[2]));
        missed.extend((!found.contains(line)).then_some(row[2]));
        found.retain(|other| {
            other != line
                && !row
                    .get(6)
                    .is_some_and(|also| also.split(' ').any(|one| one == other))
        });
        wrong.extend((!found.is_empty()).then_some((row[2], found)));
    }
    assert!(
        missed.len() * 20 <= rows.len() && wrong.len() * 100 <= rows.len(),
        "missed {missed:?}\nwrong {wrong:?}"
    );
}

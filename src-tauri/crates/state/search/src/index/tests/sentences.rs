//! Tests of searches that are sentences.

use kinfolio_catalog::{FileHash, Guess, GuessSource, Kind, PhotoAdded, PhotoChange};

use super::library::{Library, at, photo, tags};
use crate::query::{Asked, Meaning, Query, Sort};

fn photos() -> Vec<PhotoAdded> {
    let hamburg = at(53.551, 9.994);
    let berlin = at(52.52, 13.405);
    let munich = at(48.137, 11.575);
    let new_york = at(40.714, -74.006);
    let essen = at(51.457, 7.012);
    let rows = [
        (
            "a",
            "2020-07-10",
            &["Anna"][..],
            hamburg,
            &["beach"][..],
            "",
        ),
        ("b", "2020-07-11", &["Anna", "Ben"], hamburg, &[], ""),
        (
            "c",
            "2018-05-05",
            &["Anna", "Grandpa"],
            berlin,
            &[],
            "Birthday cake",
        ),
        ("d", "2018-09-09", &["Ben"], None, &[], "birthday cake"),
        ("e", "2011-06-15", &["Oma"], munich, &[], ""),
        ("f", "2019-08-15", &["Oma", "Grandpa"], new_york, &[], ""),
        (
            "g",
            "2019-12-24",
            &[],
            essen,
            &["Urlaub", "Hund", "Outside"],
            "",
        ),
    ];
    let mut photos = rows.map(|(name, taken, people, position, labels, caption)| {
        let mut added = photo(name, taken);
        (added.people, added.tags, added.caption) =
            (tags(people), tags(labels), caption.to_owned());
        added.metadata.position = position;
        added
    });
    photos[5].metadata.kind = Kind::Video;
    photos[6].metadata.camera_make = "NIKON".to_owned();
    photos.into()
}

fn found(library: &Library, query: &Query) -> String {
    let view = library.catalog.view().unwrap();
    let page = library
        .index
        .search(&view, query, Sort::Newest, None, 100)
        .unwrap();
    let photos = view.photos(&page.ids).unwrap();
    let mut names: Vec<_> = photos.iter().map(|photo| &photo.name[..1]).collect();
    names.sort_unstable();
    names.dedup();
    names.join(" ")
}

/// The guesses of a model that takes these photos for anything.
fn guesses(query: &Query, text: &str, fitting: &[FileHash], exact: Vec<FileHash>) -> Option<Query> {
    let mut guesses = query.guesses(text)?;
    let mut answer = |asked: Asked<'_>| match asked {
        Asked::About(..) => Ok::<_, ()>(fitting.to_vec()),
        _ => Ok(Vec::new()),
    };
    guesses
        .recognise(&mut answer)
        .ok()
        .map(|()| guesses.except(exact))
}

/// The same photos, of a family that lives in Hamburg, with those of its trips. The names of the photos at home begin
/// with `h`.
fn with_trips() -> (Library, Vec<FileHash>) {
    let at_home = (0..60).map(|n| {
        let mut added = photo(
            &format!("h{n}"),
            &format!(
                "{}-{:02}-{:02}",
                2018 + n / 24,
                n / 2 % 12 + 1,
                2 + n % 2 * 18
            ),
        );
        added.metadata.position = at(53.56, 10.0);
        added
    });
    let trips = [
        ("i", "2019-04-10", at(43.77, 11.25), &["Anna"][..]),
        ("j", "2019-04-11", None, &[]),
        ("k", "2020-08-10", at(35.51, 24.02), &["Ben"]),
        ("l", "2020-08-11", None, &["Anna"]),
    ];
    let trips = trips.map(|(name, taken, position, people)| {
        let mut added = photo(name, taken);
        (added.metadata.position, added.people) = (position, tags(people));
        added
    });
    let all = Vec::from_iter(photos().into_iter().chain(at_home).chain(trips.clone()));
    let ids = all.iter().map(|one| one.id).collect();
    let mut library = Library::of(all);
    for (pair, source) in trips
        .chunks(2)
        .zip([GuessSource::TripCountry, GuessSource::TripRegion])
    {
        let change = PhotoChange {
            guessed_position: pair[0]
                .metadata
                .position
                .map(|value| Guess { value, source }),
            ..PhotoChange::default()
        };
        library.change(&[pair[1].id], change);
    }
    (library, ids)
}

#[test]
fn sentences_find_what_they_say_and_describe_the_rest() {
    let table = include_str!("typed-sentences.tsv");
    let (plain, of_trips) = table.split_once("# Trips and home").unwrap();
    let all = Vec::from_iter(photos().iter().map(|one| one.id));
    check_table(plain, 100, &Library::of(photos()), &all);
    let (library, all) = with_trips();
    check_table(of_trips.split_once('\n').unwrap().1, 40, &library, &all);
}

#[test]
fn stored_searches_know_neither_trips_nor_home_unless_they_say_so() {
    let (library, _) = with_trips();
    library.finds(&[
        ("Italy", "i"),
        ("place:crete", "k"),
        ("match:forms Italy", "i"),
        ("match:forms trip to Italy", ""),
        ("match:forms Ben at home", ""),
        ("match:forms Urlaub", "g"),
        ("match:trips trip to Italy", "i j"),
        ("match:trips place:crete", "k l"),
        ("match:trips place:crete has:gps", "k"),
        ("is:home person:Anna", "a b"),
        ("is:away taken:2020", "k l"),
    ]);
}

#[track_caller]
fn check_table(table: &str, rows_min: usize, library: &Library, all: &[FileHash]) {
    let table: Vec<_> = table
        .lines()
        .filter(|row| !row.is_empty() && !row.starts_with('#'))
        .collect();
    assert!(table.len() >= rows_min);
    let wrong = table.iter().filter_map(|row| {
        let text = row.split('\t').next().unwrap();
        let query = library.sentence(text);
        let among = guesses(&query, text, all, Vec::new()).map(|guesses| found(library, &guesses));
        let described = query.understood().descriptions.join("; ");
        let own = [
            text,
            &found(library, &query),
            &described,
            &among.unwrap_or_default(),
        ]
        .join("\t");
        (own.trim_end() != *row).then(|| format!("{own:?}, not {row:?}"))
    });
    assert_eq!(Vec::from_iter(wrong), [""; 0]);
}

#[test]
fn without_forms_every_word_must_be_there() {
    let library = Library::of(photos());
    library.finds(&[
        ("Anna in Hamburg", ""),
        ("Anna without Ben", ""),
        ("match:forms Anna in Hamburg", "a b"),
    ]);
    assert_eq!(
        found(&library, &library.sentence("match:words photos of Anna")),
        ""
    );
}

#[test]
fn names_and_dates_get_their_terms() {
    let query = Library::of(photos())
        .sentence("photos and videos of Annas dog in New York without Ben, not in 2018");
    let phrases = query.understood().names.iter().chain(query.phrases());
    let terms: Vec<_> = phrases.map(|phrase| phrase.meaning.clone()).collect();
    let expected = [
        "person:\"Anna\"",
        "place:\"New York\"",
        "-person:\"Ben\"",
        "-taken:2018",
    ];
    assert_eq!(terms, expected.map(|term| Meaning::Term(term.to_owned())));
}

#[test]
fn guesses_keep_the_order_of_the_model_and_leave_out_the_matches() {
    let library = Library::of(photos());
    let ids = Vec::from_iter(photos().iter().map(|one| one.id));
    let text = "Anna on the beach";
    let fitting = [ids[2], ids[6], ids[0], ids[1]];
    let query = guesses(&library.sentence(text), text, &fitting, vec![ids[0]]).unwrap();
    let view = library.catalog.view().unwrap();
    let page = library
        .index
        .search(&view, &query, Sort::Relevance, None, 10)
        .unwrap();
    assert_eq!(page.ids, [ids[2], ids[1]]);
}

#[test]
fn shorter_queries_leave_out_one_part_with_its_small_words() {
    let text = "Anna in New York without Ben last summer";
    let shorter = Library::of(photos()).sentence(text).shorter(text);
    let shorter: Vec<_> = shorter
        .iter()
        .map(|one| [&one.word[..], &one.query])
        .collect();
    let expected = [
        ["last summer", "Anna in New York without Ben"],
        ["Ben", "Anna in New York last summer"],
        ["New York", "Anna without Ben last summer"],
        ["Anna", "in New York without Ben last summer"],
    ];
    assert_eq!(shorter, expected);

    let text = "Anna spielt am Strand";
    let shorter = Library::of(photos()).sentence(text).shorter(text);
    assert!(
        shorter
            .iter()
            .any(|one| one.word == "spielt am Strand" && one.query == "Anna")
    );
}

#[test]
fn a_shorter_query_keeps_the_other_people_left_out() {
    let text = "Anna without Ben and Oma";
    let shorter = Library::of(photos()).sentence(text).shorter(text);
    let shorter: Vec<_> = shorter.iter().map(|one| &one.query[..]).collect();
    assert_eq!(
        shorter,
        [
            "Anna without Ben",
            "Anna without Oma",
            "without Ben and Oma"
        ]
    );
}

#[test]
fn the_place_and_the_people_of_a_hidden_photo_are_no_names() {
    let mut library = Library::of(photos());
    let hidden = PhotoChange {
        hidden: Some(true),
        ..PhotoChange::default()
    };
    library.change(&[photos()[4].id, photos()[5].id], hidden);
    let text = "Oma in Munich";
    let view = library.catalog.view().unwrap().without_hidden();
    let query = Query::parse(text).unwrap().with_forms();
    let query = library
        .index
        .know_words(&view, query, text, &|_| false)
        .unwrap();
    assert_eq!(query.understood().names, []);
    assert_eq!(query.understood().descriptions, [text]);
}

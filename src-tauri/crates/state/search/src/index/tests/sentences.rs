//! Tests of searches that are sentences.

use kinfolio_catalog::{FileHash, Kind, PhotoAdded, PhotoChange};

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

#[test]
fn sentences_find_what_they_say_and_describe_the_rest() {
    let library = Library::of(photos());
    let all = Vec::from_iter(photos().iter().map(|one| one.id));
    let table = include_str!("typed-sentences.tsv").lines();
    let table: Vec<_> = table
        .filter(|row| !row.is_empty() && !row.starts_with('#'))
        .collect();
    assert!(table.len() >= 100);
    let wrong = table.iter().filter_map(|row| {
        let text = row.split('\t').next().unwrap();
        let query = library.sentence(text);
        let among =
            guesses(&query, text, &all, Vec::new()).map(|guesses| found(&library, &guesses));
        let described = query.understood().descriptions.join("; ");
        let own = [
            text,
            &found(&library, &query),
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

//! Queries that act match what was typed, and leave out as much as a search does.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use kinfolio_catalog::PhotoAdded;
use proptest::strategy::Strategy;
use proptest::{prop_assert, prop_assert_eq, prop_oneof, proptest, sample};

use super::library::{Library, at, photo, tags};
use crate::query::{Query, Sort};

static LIBRARY: LazyLock<Library> = LazyLock::new(|| {
    let mut photos: Vec<PhotoAdded> = "abcdef"
        .chars()
        .map(|name| photo(&name.to_string(), "2019-07-01"))
        .collect();
    let details = [
        ("never delete", "Ba", "Anna", "Grandma Bà", "keep"),
        (
            "Old/Scans",
            "Bà",
            "Anna Maria",
            "Ba at the beach",
            "do not keep",
        ),
        ("old town", "Sea", "दादा", "Müller's babies", "2019-07-14"),
        ("Bà", "sea", "दादी", "Weihnachtsbaum", "12"),
        ("Ba", "Seaside", "Annabel", "दीदी", "Kéep"),
    ];
    for (photo, (tag, album, person, caption, status)) in photos.iter_mut().zip(details) {
        (photo.tags, photo.albums) = (tags(&[tag]), tags(&[album]));
        (photo.people, photo.caption) = (tags(&[person]), caption.to_owned());
        photo.fields = BTreeMap::from([("status".to_owned(), status.to_owned())]);
    }
    photos[0].folder = "2008 Tuscany".to_owned();
    photos[1].folder = "Tuscanyé".to_owned();
    photos[5].metadata.camera_model = "Nikon D70".to_owned();
    photos[5].metadata.position = at(47.4917, 11.0955);
    Library::of(photos)
});

fn found(query: &Query) -> BTreeSet<char> {
    let view = LIBRARY.catalog.view().unwrap();
    let page = LIBRARY.index.search(&view, query, Sort::Newest, None, 10);
    let ids = page.unwrap().ids;
    ids.iter().map(|id| char::from(id.0[0])).collect()
}

/// What a search finds, and what an action takes.
fn both(text: &str) -> [BTreeSet<char>; 2] {
    let query = LIBRARY.query(text);
    [found(&query), found(&query.exactly())]
}

/// A query, the photos that a search finds, and those that an action takes.
const TERMS: [(&str, &str, &str); 37] = [
    ("tag:delete", "a", ""),
    ("tag:\"NEVER delete\"", "a", "a"),
    ("tag:old", "b", "b"),
    ("tag:scans", "b", ""),
    ("tag:ba", "e", "e"),
    ("tag:BA\u{300}", "d", "d"),
    ("tag:bá", "de", ""),
    ("album:bà", "b", "b"),
    ("album:SEA", "cd", "cd"),
    ("album:\"Sea\"", "c", "c"),
    ("album:seas", "e", ""),
    ("person:anna", "abe", "a"),
    ("person:\"anna maria\"", "b", "b"),
    ("person:maria", "b", ""),
    ("person:दादी", "d", "d"),
    ("person:दीदी", "cd", ""),
    ("field.status:keep", "abe", "a"),
    ("field.status:kéep", "abe", "e"),
    ("field.status:2019-07", "c", "c"),
    ("field.status:12.0", "d", "d"),
    ("folder:tuscany", "ab", "a"),
    ("camera:nik", "f", ""),
    ("camera:nikon", "f", "f"),
    ("place:garmisch-part", "f", ""),
    ("place:germany", "f", "f"),
    ("device:laptop", "abcdef", ""),
    ("device:\"anna's laptop\"", "abcdef", "abcdef"),
    ("beach", "b", "b"),
    ("beech", "b", ""),
    ("beac", "b", ""),
    ("baum", "d", ""),
    ("müller", "c", "c"),
    ("mueller", "c", ""),
    ("दीदी", "cde", "e"),
    ("\"grandma bà\"", "a", "a"),
    ("\"grandma ba\"", "a", ""),
    ("(match:forms baby)", "c", "c"),
];

#[test]
fn an_action_takes_only_what_matches_as_it_was_typed() {
    let got = TERMS.map(|(text, ..)| (text, both(text).map(String::from_iter)));
    let expected = TERMS.map(|(text, search, action)| (text, [search, action].map(str::to_owned)));
    let wrong = got.iter().filter(|row| !expected.contains(row));
    assert_eq!(Vec::from_iter(wrong), Vec::<&(&str, [String; 2])>::new());
}

#[test]
fn an_exclusion_is_wide_and_a_double_negation_is_exact() {
    for (text, expected) in [
        ("-tag:delete", "bcdef"),
        ("-tag:ba", "abcf"),
        ("-person:दादी", "abef"),
        ("-person:anna", "cdf"),
        ("-(tag:delete OR beech)", "cdef"),
        ("--tag:delete", ""),
        ("-(-tag:delete -camera:nikon)", "f"),
        ("-(person:anna -tag:delete)", "cdf"),
    ] {
        let [_, action] = both(text);
        assert_eq!(String::from_iter(action), expected, "{text}");
    }
}

fn any_query() -> impl Strategy<Value = String> {
    let term = sample::select(Vec::from_iter(TERMS.map(|(text, ..)| text.to_owned())));
    term.prop_recursive(3, 8, 2, |inner| {
        prop_oneof![
            inner.clone().prop_map(|one| format!("-{one}")),
            (inner.clone(), inner.clone()).prop_map(|(one, other)| format!("({one} {other})")),
            (inner.clone(), inner).prop_map(|(one, other)| format!("({one} OR {other})")),
        ]
    })
}

proptest! {
    #[test]
    fn an_action_never_takes_a_photo_that_the_search_lacks(text in any_query()) {
        let [search, action] = both(&text);
        prop_assert!(action.is_subset(&search), "{}", text);
        if !text.contains('-') {
            let [search, action] = both(&format!("-{text}"));
            prop_assert_eq!(search, action, "-{}", text);
        }
    }
}

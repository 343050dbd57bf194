//! Searches in segments that are large enough for every way to count and to compare numbers.

use std::collections::BTreeMap;

use kinfolio_catalog::{LibraryEdit, PhotoAdded, PhotoChange};

use super::library::{Library, photo};
use crate::query::Sort;

/// More than one scan of a column takes, and no multiple of 64.
const PHOTOS: u32 = 8_300;

fn numbered(n: u32) -> PhotoAdded {
    let mut added = photo(
        &format!("p{n}"),
        &format!("{}-05-06T12:00:00", 1960 + n % 50),
    );
    // From none to more than a document usually has.
    added.tags = (0..n % 13).map(|tag| format!("t{tag}")).collect();
    added.rating = (n % 6) as u8;
    added.metadata.exposure.iso = (!n.is_multiple_of(7)).then_some(100 + n);
    added
}

fn added(numbers: impl Iterator<Item = u32>) -> impl Iterator<Item = LibraryEdit> {
    numbers.map(|n| LibraryEdit::PhotoAdded(Box::new(numbered(n))))
}

#[test]
fn totals_and_facets_are_exact_for_few_matches_and_for_many() {
    let mut library = Library::founded();
    for first in (0..PHOTOS).step_by(100) {
        library.append(added(first..first + 100));
    }
    let view = library.catalog.view().unwrap();
    assert_eq!(
        library.index.progress(&view).unwrap(),
        Some((0, PHOTOS.into()))
    );
    library.index.follow(&view).unwrap();
    assert_eq!(library.index.progress(&view).unwrap(), None);
    // These are deleted in the first segment, and come again in a second one.
    let changed: Vec<_> = (0..PHOTOS).step_by(97).map(|n| numbered(n).id).collect();
    library.change(
        &changed,
        PhotoChange {
            favorite: Some(true),
            ..PhotoChange::default()
        },
    );

    let check = |query: &str, holds: fn(u32) -> bool| {
        let expected: Vec<_> = (0..PHOTOS).filter(|&n| holds(n)).map(numbered).collect();
        let mut tags = BTreeMap::new();
        for tag in expected.iter().flat_map(|photo| photo.tags.clone()) {
            *tags.entry(tag).or_insert(0) += 1;
        }
        let page = library.page(query, Sort::Newest, None, 10);
        let facets = page.facets.unwrap();
        assert_eq!(page.total, expected.len() as u64, "{query}");
        assert_eq!(BTreeMap::from_iter(facets.tags), tags, "{query}");
        assert_eq!(
            facets.years.iter().map(|(_, count)| count).sum::<u64>(),
            page.total,
            "{query}"
        );
    };
    check("", |_| true);
    check("rating:>=1", |n| n % 6 >= 1);
    check("rating:>3", |n| n % 6 > 3);
    check("-rating:2..4", |n| !(2..=4).contains(&(n % 6)));
    check("iso:<50", |_| false);
    check("iso:>8000", |n| n % 7 != 0 && n > 7_900);
    check("tag:t11 iso:<=5000", |n| {
        n % 13 == 12 && n % 7 != 0 && n <= 4_900
    });
    check("taken:1965..1972", |n| (5..=12).contains(&(n % 50)));
    check("is:favorite OR tag:t11", |n| n % 97 == 0 || n % 13 == 12);
}

#[test]
fn index_progress_counts_each_photo_of_a_bulk_edit() {
    let mut library = Library::of((0..2_500).map(numbered));
    let photos = (0..2_400).map(|n| numbered(n).id).collect();
    let change = PhotoChange {
        add_tags: vec!["all".to_owned()],
        ..PhotoChange::default()
    };
    library.append([LibraryEdit::Change { photos, change }]);
    let view = library.catalog.view().unwrap();
    assert_eq!(library.index.progress(&view).unwrap(), Some((0, 2_400)));
    library.index.follow(&view).unwrap();
    assert_eq!(library.index.progress(&view).unwrap(), None);
    assert_eq!(library.page("tag:all", Sort::Newest, None, 1).total, 2_400);
    assert_eq!(library.page("", Sort::Newest, None, 1).total, 2_500);

    // So many photos are not compared with the query, but the trash is still left out.
    let photos = library.page("tag:all", Sort::Newest, None, 2_400).ids;
    let change = PhotoChange {
        trash: Some(true),
        ..PhotoChange::default()
    };
    library.append([LibraryEdit::Change { photos, change }]);
    assert_eq!(library.page("", Sort::Newest, None, 1).total, 100);
}

#[test]
fn a_search_behind_a_large_change_leaves_out_what_is_trashed_or_purged() {
    let mut library = Library::of((0..2_500).map(numbered));
    let ids = |numbers: std::ops::Range<u32>| Vec::from_iter(numbers.map(|n| numbered(n).id));
    let tag = PhotoChange {
        add_tags: vec!["all".to_owned()],
        ..PhotoChange::default()
    };
    let trash = PhotoChange {
        trash: Some(true),
        ..PhotoChange::default()
    };
    library.append([
        LibraryEdit::Change {
            photos: ids(0..2_400),
            change: tag,
        },
        LibraryEdit::Change {
            photos: ids(0..30),
            change: trash,
        },
    ]);
    library.append([LibraryEdit::Purged { photos: ids(0..10) }]);
    let total = |query| library.page(query, Sort::Newest, None, 1).total;
    assert_eq!(total(""), 2_470);
    assert_eq!(total("is:trashed OR -is:trashed"), 2_490);
}

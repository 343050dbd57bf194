//! Tests of renaming, merging and removing labels in small scenarios.

use kinfolio_edits::label::{LabelKind, LabelRename};
use kinfolio_edits::payload::{LibraryEdit, PhotoChange};
use kinfolio_edits::photo::{ActionKind, HistoryEvent};

use super::chain::{Chain, photo, tagged, undo};
use super::{add_tag, change, id, open};
use crate::Catalog;

fn renamed(from: &str, to: &str) -> LibraryEdit {
    moved(LabelKind::Tags, from, Some(to))
}

fn moved(list: LabelKind, from: &str, to: Option<&str>) -> LibraryEdit {
    LibraryEdit::LabelMoved(LabelRename {
        list,
        from: from.to_owned(),
        to: to.map(str::to_owned),
    })
}

fn made(label: &str) -> LibraryEdit {
    LibraryEdit::LabelMade {
        list: LabelKind::Tags,
        label: label.to_owned(),
    }
}

/// Checks the tags of photos 1 and 2 after a chain, and all tags with their counts.
fn check(chain: &Chain, first: &[&str], second: &[&str], all: &[(&str, u64)]) {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    let tags = |n| catalog.photo(&id(n)).unwrap().unwrap().tags;
    assert_eq!((tags(1), tags(2)), (own(first), own(second)));
    assert_eq!(counts(&catalog), own_counts(all));
}

fn counts(catalog: &Catalog) -> Vec<(String, u64)> {
    let labels = catalog.labels(LabelKind::Tags).unwrap().into_iter();
    labels.map(|one| (one.name, one.count)).collect()
}

fn own(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}

fn own_counts(counts: &[(&str, u64)]) -> Vec<(String, u64)> {
    let counts = counts.iter();
    counts
        .map(|(text, count)| ((*text).to_owned(), *count))
        .collect()
}

/// Photo 1 with `a` and `a/b`, photo 2 with `ab`.
fn with_photos() -> Chain {
    let mut chain = Chain::founded();
    let first = tagged(1, "2019-07-14", &["a", "a/b"]);
    let second = tagged(2, "2019-07-15", &["ab"]);
    chain.acts(1, 0, &[(1, first), (1, second)]);
    chain
}

#[test]
fn renaming_a_tag_moves_its_children_but_not_tags_with_the_same_prefix() {
    let mut chain = with_photos();
    chain.acts(1, 1, &[(2, renamed("a", "x/y"))]);
    check(
        &chain,
        &["x/y", "x/y/b"],
        &["ab"],
        &[("ab", 1), ("x/y", 1), ("x/y/b", 1)],
    );
    let mut chain = with_photos();
    chain.acts(1, 1, &[(2, renamed("a", "a/b"))]);
    check(
        &chain,
        &["a/b", "a/b/b"],
        &["ab"],
        &[("a/b", 1), ("a/b/b", 1), ("ab", 1)],
    );
}

#[test]
fn two_tags_can_be_merged() {
    let mut chain = with_photos();
    chain.acts(1, 1, &[(2, change(&[id(2)], add_tag("a")))]);
    chain.acts(1, 2, &[(3, renamed("ab", "a"))]);
    check(&chain, &["a", "a/b"], &["a"], &[("a", 2), ("a/b", 1)]);
    // Removing the label removes both.
    let off = PhotoChange {
        remove_tags: own(&["a"]),
        ..PhotoChange::default()
    };
    chain.acts(2, 3, &[(1, change(&[id(2)], off))]);
    check(&chain, &["a", "a/b"], &[], &[("a", 1), ("a/b", 1)]);
}

#[test]
fn an_edit_concurrent_with_a_rename_uses_the_new_name() {
    let mut chain = with_photos();
    chain.acts(1, 1, &[(2, renamed("a", "x"))]);
    chain.acts(1, 2, &[(3, renamed("x", "y"))]);
    // Written before both renames, before the second, and after both.
    chain.acts(2, 1, &[(1, change(&[id(2)], add_tag("a/c")))]);
    check(
        &chain,
        &["y", "y/b"],
        &["ab", "y/c"],
        &[("ab", 1), ("y", 1), ("y/b", 1), ("y/c", 1)],
    );
    chain.acts(2, 2, &[(2, change(&[id(2)], add_tag("x")))]);
    chain.acts(2, 5, &[(3, change(&[id(2)], add_tag("a")))]);
    let all = [("a", 1), ("ab", 1), ("y", 2), ("y/b", 1), ("y/c", 1)];
    check(&chain, &["y", "y/b"], &["a", "ab", "y", "y/c"], &all);
    // Also for a photo that is added late.
    let late = tagged(3, "2019-07-14", &["a"]);
    chain.acts(3, 1, &[(1, late)]);
    let all = [("a", 1), ("ab", 1), ("y", 3), ("y/b", 1), ("y/c", 1)];
    check(&chain, &["y", "y/b"], &["a", "ab", "y", "y/c"], &all);
}

#[test]
fn a_concurrently_added_tag_survives_the_removal_of_the_tag() {
    let mut chain = with_photos();
    chain.acts(2, 1, &[(1, change(&[id(2)], add_tag("a")))]);
    chain.acts(1, 1, &[(2, moved(LabelKind::Tags, "a", None))]);
    check(&chain, &[], &["a", "ab"], &[("a", 1), ("ab", 1)]);
}

#[test]
fn a_label_edit_can_be_undone() {
    let mut chain = with_photos();
    chain.acts(1, 1, &[(2, made("a/empty")), (3, renamed("a", "ab"))]);
    let all = [("ab", 2), ("ab/b", 1), ("ab/empty", 0)];
    check(&chain, &["ab", "ab/b"], &["ab"], &all);
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    let last = catalog
        .view()
        .unwrap()
        .last_action(chain.device(1))
        .unwrap()
        .unwrap();
    assert_eq!(last.photos, 1);
    assert!(matches!(last.kind, ActionKind::LabelMoved(_)));
    let history = catalog.history(&id(1)).unwrap();
    assert!(matches!(history[1].what, HistoryEvent::Relabelled(_)));
    // One of the labels on photo 1 has changed since; the other one is restored.
    chain.acts(2, 2, &[(1, change(&[id(1)], add_tag("ab")))]);
    chain.acts(1, 3, &[(4, undo(1, 3))]);
    check(
        &chain,
        &["a", "a/b", "ab"],
        &["ab"],
        &[("a", 1), ("a/b", 1), ("a/empty", 0), ("ab", 2)],
    );
    // After the undo, edits of a device that has seen nothing apply to the names that they contain.
    chain.acts(3, 1, &[(1, change(&[id(2)], add_tag("a")))]);
    let all = [("a", 2), ("a/b", 1), ("a/empty", 0), ("ab", 2)];
    check(&chain, &["a", "a/b", "ab"], &["a", "ab"], &all);
    chain.acts(1, 5, &[(5, undo(1, 2))]);
    check(
        &chain,
        &["a", "a/b", "ab"],
        &["a", "ab"],
        &[("a", 2), ("a/b", 1), ("ab", 2)],
    );
}

#[test]
fn albums_have_plain_names() {
    let mut chain = Chain::founded();
    let albums = |names: &[&str]| PhotoChange {
        add_albums: own(names),
        ..PhotoChange::default()
    };
    chain.acts(1, 0, &[(1, photo(1, "2019-07-14"))]);
    chain.acts(1, 1, &[(2, change(&[id(1)], albums(&["a", "a/b"])))]);
    chain.acts(1, 2, &[(3, moved(LabelKind::Albums, "a", Some("Summer")))]);
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    let photo = catalog.photo(&id(1)).unwrap().unwrap();
    assert_eq!(photo.albums, ["Summer", "a/b"]);
    assert!(photo.tags.is_empty());
}

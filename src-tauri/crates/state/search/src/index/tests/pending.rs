//! Tests of pending edits in searches: every process finds them at once, and only while they are pending.

use kinfolio_catalog::{LibraryEdit, PhotoChange, View};
use kinfolio_chain::{Batch, Incarnation, Owner, Payload};

use super::library::{Library, photo, tags};
use crate::index::Index;
use crate::query::{Query, Sort};

/// Pending edits of the library's device in its next incarnation.
pub(super) fn waiting(library: &Library, edits: &[LibraryEdit]) -> Vec<Batch> {
    let batch = |(first_seq, edit): (u64, &LibraryEdit)| Batch {
        author: Owner {
            device: library.device(),
            incarnation: Incarnation {
                counter: 2,
                nonce: 0,
            },
        },
        branch: 0,
        first_seq,
        base: 1,
        payloads: vec![Payload::Opaque(edit.encode())],
        signature: ed25519_dalek::Signature::from_bytes(&[0; 64]),
    };
    (0..).zip(edits).map(batch).collect()
}

/// The names of photos that match a query, newest first.
fn find(index: &Index, view: &View, query: &str) -> Vec<String> {
    let query = Query::parse(query).unwrap();
    let page = index.search(view, &query, Sort::Newest, None, 100).unwrap();
    let photos = view.photos(&page.ids).unwrap();
    assert_eq!((page.total, page.next), (photos.len() as u64, None));
    photos.into_iter().map(|photo| photo.name).collect()
}

#[test]
fn pending_edits_are_searchable_until_they_are_committed() {
    let mut library = Library::of([photo("a.jpg", "2019-01-01"), photo("b.jpg", "2018-01-01")]);
    let a = photo("a.jpg", "2019-01-01").id;
    let tagged = LibraryEdit::Change {
        photos: vec![a],
        change: PhotoChange {
            add_tags: tags(&["sea"]),
            ..PhotoChange::default()
        },
    };
    let added = LibraryEdit::PhotoAdded(Box::new(photo("c.jpg", "2020-01-01")));
    let edits = waiting(&library, &[tagged.clone(), added.clone()]);
    let mut view = library.catalog.view().unwrap();
    library.index.follow(&view).unwrap();
    for edit in &edits {
        let mut update = library.catalog.update().unwrap();
        update
            .pending(library.device(), std::slice::from_ref(edit))
            .unwrap();
        update.commit().unwrap();
        view = library.catalog.view().unwrap();
        library.index.follow(&view).unwrap();
    }
    let check = |index: &Index, view: &View, query: &str, expect: &[&str]| {
        assert_eq!(find(index, view, query), expect, "{query}");
    };
    check(&library.index, &view, "is:pending", &["c.jpg", "a.jpg"]);
    check(&library.index, &view, "tag:sea", &["a.jpg"]);
    check(&library.index, &view, "-is:pending", &["b.jpg"]);
    check(&library.index, &view, "", &["c.jpg", "a.jpg", "b.jpg"]);

    // The next process finds the changes of the last one, and their current state.
    let dir = library.dir.path().join("copy");
    super::copy_dir(&library.dir.path().join("index"), &dir);
    let next = Index::open(&dir).unwrap();
    check(&next, &view, "is:pending", &["c.jpg", "a.jpg"]);
    library.catalog.apply(&[]).unwrap();
    let without = library.catalog.view().unwrap();
    next.follow(&without).unwrap();
    check(&next, &without, "is:pending", &[]);
    check(&next, &without, "tag:sea", &[]);
    check(&next, &without, "", &["a.jpg", "b.jpg"]);

    library.append([tagged, added]);
    let view = view.next(&library.catalog).unwrap();
    library.index.follow(&view).unwrap();
    check(&library.index, &view, "is:pending", &[]);
    check(&library.index, &view, "tag:sea", &["a.jpg"]);
    check(&library.index, &view, "", &["c.jpg", "a.jpg", "b.jpg"]);
}

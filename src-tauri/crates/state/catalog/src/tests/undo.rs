//! Tests of undo in small scenarios.

use kinfolio_edits::ids::ActionId;
use kinfolio_edits::payload::PhotoChange;
use kinfolio_edits::photo::{ActionKind, HistoryEvent, Undone};

use super::chain::{Chain, photo, tagged, undo};
use super::{add_tag, change, id, open, trash};
use crate::Catalog;

fn caption(text: &str) -> PhotoChange {
    PhotoChange {
        caption: Some(text.to_owned()),
        ..PhotoChange::default()
    }
}

/// Checks the caption of photo 1 after a chain, and the result of the chain's last edit, an undo.
fn check(chain: &Chain, caption: &str, conflicts: usize, expect: (u64, u64)) {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    let photo = catalog.photo(&id(1)).unwrap().unwrap();
    assert_eq!(
        (photo.caption.as_str(), photo.conflicts.len()),
        (caption, conflicts)
    );
    assert_eq!(came(&catalog, chain), expect);
}

fn came(catalog: &Catalog, chain: &Chain) -> (u64, u64) {
    let last = chain.blocks().last().unwrap().edits().last().unwrap();
    let came = catalog.view().unwrap().undone_by(&last.id).unwrap();
    let Undone { undone, skipped } = came.unwrap();
    (undone, skipped)
}

fn with_photo() -> Chain {
    let mut chain = Chain::founded();
    chain.acts(1, 0, &[(1, photo(1, "2019-07-14"))]);
    chain
}

#[test]
fn undo_restores_the_previous_value() {
    let mut chain = with_photo();
    chain.acts(1, 1, &[(2, change(&[id(1)], caption("one")))]);
    chain.acts(2, 2, &[(2, change(&[id(1)], caption("two")))]);
    chain.acts(2, 3, &[(3, undo(2, 2))]);
    check(&chain, "one", 0, (1, 0));
    // Undo again: this affects the action before.
    chain.acts(1, 4, &[(3, undo(1, 2))]);
    check(&chain, "", 0, (1, 0));
    // An undone action cannot be undone again.
    chain.acts(1, 5, &[(4, undo(1, 2))]);
    check(&chain, "", 0, (0, 0));
}

#[test]
fn undo_skips_a_field_that_a_later_edit_changed() {
    let mut chain = with_photo();
    chain.acts(1, 1, &[(2, change(&[id(1)], caption("mine")))]);
    // If that writer had not seen the edit, its value is still there as a conflict, and the undo removes that.
    for (base, outcome) in [(1, (1, 0)), (2, (0, 1))] {
        let mut chain = with_photo();
        chain.acts(1, 1, &[(2, change(&[id(1)], caption("mine")))]);
        chain.acts(2, base, &[(3, change(&[id(1)], caption("yours")))]);
        chain.acts(1, 2, &[(4, undo(1, 2))]);
        check(&chain, "yours", 0, outcome);
    }
    // A change of another field of the same photo does not matter.
    let starred = PhotoChange {
        favorite: Some(true),
        ..PhotoChange::default()
    };
    chain.acts(2, 2, &[(2, change(&[id(1)], starred))]);
    chain.acts(1, 2, &[(3, undo(1, 2))]);
    check(&chain, "", 0, (1, 0));
}

#[test]
fn undo_reopens_a_resolved_conflict() {
    let mut chain = with_photo();
    chain.acts(1, 1, &[(2, change(&[id(1)], caption("mine")))]);
    chain.acts(2, 1, &[(2, change(&[id(1)], caption("yours")))]);
    chain.acts(1, 3, &[(3, change(&[id(1)], caption("mine")))]);
    chain.acts(1, 4, &[(4, undo(1, 3))]);
    check(&chain, "yours", 1, (1, 0));
}

#[test]
fn tags_are_undone_one_by_one() {
    let mut chain = Chain::founded();
    let both = [
        (1, tagged(1, "2019-07-14", &["old"])),
        (1, photo(2, "2019-07-14")),
    ];
    chain.acts(1, 0, &both);
    let swap = PhotoChange {
        add_tags: vec!["new".to_owned(), "shared".to_owned()],
        remove_tags: vec!["old".to_owned()],
        ..PhotoChange::default()
    };
    chain.acts(1, 1, &[(2, change(&[id(1), id(2)], swap))]);
    chain.acts(2, 2, &[(1, change(&[id(1)], add_tag("shared")))]);
    chain.acts(1, 2, &[(3, undo(1, 2))]);
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    let tags = |n| catalog.photo(&id(n)).unwrap().unwrap().tags;
    assert_eq!(
        (tags(1), tags(2)),
        (vec!["old".into(), "shared".into()], vec![])
    );
    assert_eq!(came(&catalog, &chain), (2, 0));
}

#[test]
fn undo_trashes_an_import_of_many_edits_in_one_step() {
    let mut chain = Chain::founded();
    chain.acts(
        1,
        0,
        &[(7, photo(1, "2019-07-14")), (7, photo(2, "2019-07-14"))],
    );
    // Edits of another device in between, one of which restores a photo from the trash.
    chain.acts(2, 1, &[(1, change(&[id(1)], caption("kept")))]);
    chain.acts(1, 2, &[(7, photo(3, "2019-07-14"))]);
    chain.acts(2, 3, &[(2, change(&[id(3)], trash(false)))]);
    chain.acts(1, 4, &[(8, change(&[id(2)], caption("x")))]);
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    let me = kinfolio_chain::DeviceId([1; 16]);
    let last = || catalog.view().unwrap().last_action(me).unwrap().unwrap();
    assert_eq!(last().kind, ActionKind::Changed(Box::new(caption("x"))));
    assert_eq!(last().written_ms, Some(8_000));
    chain.acts(1, 5, &[(9, undo(1, 8))]);
    catalog.apply(&chain.blocks()[6..]).unwrap();
    let import = last();
    assert_eq!(
        (import.name.action, import.kind, import.photos),
        (ActionId([7; 8]), ActionKind::Added, 3)
    );
    assert_eq!(import.written_ms, Some(7_000));
    chain.acts(1, 6, &[(10, undo(1, 7))]);
    catalog.apply(&chain.blocks()[7..]).unwrap();
    // The other device has worked on photos 1 and 3, so they stay.
    assert_eq!(came(&catalog, &chain), (1, 2));
    let trashed = |n| catalog.photo(&id(n)).unwrap().unwrap().trashed;
    assert_eq!((trashed(1), trashed(2), trashed(3)), (false, true, false));
    assert_eq!(catalog.view().unwrap().last_action(me).unwrap(), None);
    let history = catalog.history(&id(2)).unwrap();
    let edit = history[0].edit;
    assert_eq!(history[3].what, HistoryEvent::Undone { edit });
    let times: Vec<_> = history.iter().map(|one| one.written_ms).collect();
    assert_eq!(times, [7_000, 8_000, 9_000, 10_000].map(Some));
    assert_eq!(catalog.history(&id(3)).unwrap().len(), 2);
}

/// One small edit undoes a change of thousands of photos.
#[test]
fn a_bulk_edit_is_undone_by_one_edit() {
    let photos: Vec<_> = (0..5_000u32)
        .map(|n| {
            let mut id = [0; 32];
            id[..4].copy_from_slice(&n.to_be_bytes());
            kinfolio_edits::ids::FileHash(id)
        })
        .collect();
    let added: Vec<_> = photos
        .iter()
        .map(|id| {
            let mut photo = photo(1, "2019-07-14");
            if let kinfolio_edits::payload::LibraryEdit::PhotoAdded(photo) = &mut photo {
                photo.id = *id;
            }
            (1, photo)
        })
        .collect();
    let mut chain = Chain::founded();
    chain.acts(1, 0, &added);
    let halves = [&photos[..2_500], &photos[2_500..]];
    chain.acts(1, 1, &halves.map(|half| (2, change(half, add_tag("x")))));
    chain.acts(1, 2, &[(3, undo(1, 2))]);
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    assert_eq!(came(&catalog, &chain), (5_000, 0));
    assert_eq!(super::tags(&catalog), Vec::<String>::new());
}

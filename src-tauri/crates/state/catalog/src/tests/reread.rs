//! Tests of what a later version reads from the files of existing photos.

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::payload::{LibraryEdit, PhotoChange};
use kinfolio_edits::photo::{ActionKind, HistoryEvent, PhotoFile, Undone};
use kinfolio_metadata::{Drawing, Metadata, Position, READING_REVISION, Taken, TakenSource};
use proptest::prelude::{Just, Strategy, any};
use proptest::{prop_assert_eq, proptest};

use super::chain::{Chain, photo, undo};
use super::{change, id, months, open, trash};
use crate::Catalog;

/// What a file says now: another day, and no position.
fn read(taken: &str) -> Metadata {
    Metadata {
        taken: Taken {
            at: taken.parse().unwrap(),
            source: TakenSource::ExifOriginal,
        },
        revision: READING_REVISION,
        ..Metadata::default()
    }
}

fn reread(photos: &[FileHash], taken: &str) -> LibraryEdit {
    LibraryEdit::Reread {
        revision: READING_REVISION,
        photos: photos.to_vec(),
        metadata: Some(Box::new(read(taken))),
        details: None,
    }
}

fn nothing_new(photos: &[FileHash]) -> LibraryEdit {
    LibraryEdit::Reread {
        revision: READING_REVISION,
        photos: photos.to_vec(),
        metadata: None,
        details: None,
    }
}

/// A household of devices 1 and 2, with photos 1 and 2 in block 3.
fn household() -> Chain {
    let mut chain = Chain::founded_by(&[1, 2]);
    for device in [1, 2] {
        chain.block(device, 0, &[LibraryEdit::Nothing]);
    }
    let both = [photo(1, "2019-07-14"), photo(2, "2019-07-15")];
    chain.acts(1, 2, &both.map(|photo| (1, photo)));
    chain
}

fn applied(chain: &Chain) -> (tempfile::TempDir, Catalog) {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    (dir, catalog)
}

fn shown(catalog: &Catalog, n: u8) -> PhotoFile {
    catalog.photo(&id(n)).unwrap().unwrap()
}

fn outdated(catalog: &Catalog) -> Vec<FileHash> {
    let snapshot = catalog.snapshot().unwrap();
    let all = snapshot.outdated(None, 9).unwrap();
    let one_by_one = std::iter::successors(snapshot.outdated(None, 1).unwrap().pop(), |last| {
        snapshot.outdated(Some(*last), 1).unwrap().pop()
    });
    assert_eq!(one_by_one.collect::<Vec<_>>(), all);
    all
}

#[test]
fn better_values_replace_those_from_the_file_once() {
    let mut chain = household();
    assert_eq!(outdated(&applied(&chain).1), [id(1), id(2)]);
    chain.acts(1, 3, &[(2, reread(&[id(1)], "1998-05-01T10:00:00+02:00"))]);
    // Another device did the same at that time, with another result.
    chain.acts(2, 3, &[(2, reread(&[id(1)], "2001-01-01"))]);
    chain.block(1, 4, &[nothing_new(&[id(2)])]);
    let (_dir, catalog) = applied(&chain);
    let photo = shown(&catalog, 1);
    assert_eq!(photo.taken_at.known_part(), "1998-05-01T10:00:00+02:00");
    assert_eq!((photo.position, photo.taken_by_hand), (None, false));
    // EXIF fields are repeated only if they changed.
    assert_eq!(photo.metadata.exif.len(), 1);
    assert_eq!(shown(&catalog, 2).taken_at.known_part(), "2019-07-15");
    assert_eq!(months(&catalog), ["2019-07 1", "1998-05 1"]);
    assert_eq!(outdated(&catalog), []);
    assert_eq!(catalog.history(&id(2)).unwrap().len(), 1);
    let history = catalog.history(&id(1)).unwrap();
    let expected = Box::new(read("1998-05-01T10:00:00+02:00"));
    assert_eq!(history[1].what, HistoryEvent::Reread(expected, None));
    assert_eq!(history.len(), 2);
}

#[test]
fn a_reread_is_undone_in_one_step_and_stays_undone() {
    let mut chain = household();
    let edits = [id(1), id(2)].map(|id| (2, reread(&[id], "1998-05-01")));
    chain.acts(1, 3, &edits);
    let (dir, catalog) = applied(&chain);
    let view = catalog.view().unwrap();
    let last = view.last_action(chain.device(1)).unwrap().unwrap();
    assert_eq!((last.kind, last.photos), (ActionKind::Reread, 2));

    chain.acts(1, 4, &[(3, undo(1, 2))]);
    chain.acts(2, 5, &edits);
    catalog.apply(&chain.blocks()[5..]).unwrap();
    let undo = chain.blocks()[5].edits().next().unwrap().id;
    let expected = Undone {
        undone: 2,
        skipped: 0,
    };
    let view = catalog.view().unwrap();
    assert_eq!(view.undone_by(&undo).unwrap(), Some(expected));
    for (n, taken) in [(1, "2019-07-14"), (2, "2019-07-15")] {
        let photo = shown(&catalog, n);
        assert_eq!(photo.taken_at.known_part(), taken);
        assert_eq!(photo.position, Some(Position { lat: 1.0, lon: 2.0 }));
    }
    assert_eq!(months(&catalog), ["2019-07 2"]);
    assert_eq!(outdated(&catalog), []);
    drop((catalog, dir));
}

/// A new reading of photo 1, with a tag, stars and both texts.
fn with_details() -> LibraryEdit {
    LibraryEdit::Reread {
        revision: READING_REVISION,
        photos: vec![id(1)],
        metadata: Some(Box::new(read("2019-07-14"))),
        details: Some(Box::new(PhotoChange {
            add_tags: vec!["garden".to_owned()],
            caption: Some("With the tractor".to_owned()),
            title: Some("Harvest".to_owned()),
            rating: Some(4),
            ..PhotoChange::default()
        })),
    }
}

fn details(catalog: &Catalog) -> (bool, String, String, u8) {
    let photo = shown(catalog, 1);
    let has_tag = photo.tags.contains(&"garden".to_owned());
    (has_tag, photo.caption, photo.title, photo.rating)
}

#[test]
fn new_details_are_taken_and_undone() {
    let mut chain = household();
    let before = details(&applied(&chain).1);
    chain.acts(1, 3, &[(2, with_details())]);
    let expected = (true, "With the tractor".to_owned(), "Harvest".to_owned(), 4);
    assert_eq!(details(&applied(&chain).1), expected);
    chain.acts(1, 4, &[(3, undo(1, 2))]);
    assert_eq!(details(&applied(&chain).1), before);
}

#[test]
fn new_details_bring_back_nothing_that_a_person_has_removed_meanwhile() {
    let removal = PhotoChange {
        remove_tags: vec!["garden".to_owned()],
        caption: Some(String::new()),
        rating: Some(0),
        trash: Some(true),
        ..PhotoChange::default()
    };
    let mut chain = household();
    chain.acts(2, 3, &[(2, change(&[id(1)], removal))]);
    chain.acts(1, 3, &[(2, with_details())]);
    let (_dir, catalog) = applied(&chain);
    assert_eq!(details(&catalog), (false, String::new(), String::new(), 0));
    let photo = shown(&catalog, 1);
    assert!(photo.trashed && photo.conflicts.is_empty());
}

#[test]
fn a_reread_had_no_effect_at_level_one() {
    let mut chain = Chain::founded_in(1, &[1, 2]);
    chain.block(1, 0, &[LibraryEdit::Supports(5)]);
    chain.block(1, 1, &[photo(1, "2019-07-14")]);
    chain.block(1, 2, &[reread(&[id(1)], "1998")]);
    let (_dir, catalog) = applied(&chain);
    assert_eq!(shown(&catalog, 1).taken_at.known_part(), "2019-07-14");
    assert_eq!(outdated(&catalog), [id(1)]);
}

#[test]
fn purged_photos_are_not_read_and_those_that_return_are_read_again() {
    let mut chain = household();
    chain.block(1, 3, &[reread(&[id(1)], "1998")]);
    chain.block(1, 4, &[change(&[id(1), id(2)], trash(true))]);
    let photos = vec![id(1), id(2)];
    chain.block(1, 5, &[LibraryEdit::Purged { photos }]);
    assert_eq!(outdated(&applied(&chain).1), []);
    chain.block(1, 6, &[photo(1, "2019-07-14")]);
    let (_dir, catalog) = applied(&chain);
    assert_eq!(shown(&catalog, 1).taken_at.known_part(), "2019-07-14");
    assert_eq!(outdated(&catalog), [id(1)]);
}

/// What a person may enter about photo 1.
fn entered() -> impl Strategy<Value = PhotoChange> {
    let taken = proptest::option::of(Just("1965-08".parse().unwrap()));
    let place = proptest::option::of(Just(Some(Position { lat: 9.0, lon: 9.0 })));
    (taken, place, "[ab]{1,2}").prop_map(|(taken_at, position, caption)| PhotoChange {
        taken_at,
        position,
        caption: Some(caption),
        ..PhotoChange::default()
    })
}

proptest! {
    /// People edit the photo before and after it is read again, knowing of that or not.
    #[test]
    fn user_entered_values_survive_a_reread_in_any_order(
        edits in proptest::collection::vec((1..3u8, entered()), 1..4),
        at in any::<proptest::sample::Index>(),
        behind in 0..2u64,
    ) {
        let with_reread = |at: Option<usize>| {
            let mut chain = household();
            for n in 0..=edits.len() {
                let base = chain.blocks().len() as u64 - 1;
                if at == Some(n) {
                    chain.acts(1, base - behind.min(base - 3), &[(9, reread(&[id(1)], "1998"))]);
                }
                if let Some((device, edit)) = edits.get(n) {
                    chain.acts(*device, base, &[(2, change(&[id(1)], edit.clone()))]);
                }
            }
            let (_dir, catalog) = applied(&chain);
            shown(&catalog, 1)
        };
        let without = with_reread(None);
        let with = with_reread(Some(at.index(edits.len() + 1)));
        prop_assert_eq!(&with.caption, &without.caption);
        prop_assert_eq!(with.taken_by_hand, without.taken_by_hand);
        let expected = if without.taken_by_hand { "1965-08" } else { "1998" };
        prop_assert_eq!(with.taken_at.known_part(), expected);
        let entered = edits.iter().any(|(_, edit)| edit.position.is_some());
        prop_assert_eq!(with.position, if entered { without.position } else { None });
    }
}

#[test]
fn the_first_drawing_of_an_undrawn_photo_counts_and_is_no_work_on_it() {
    let mut chain = household();
    let mut undrawn = photo(3, "2019-07-16");
    if let LibraryEdit::PhotoAdded(photo) = &mut undrawn {
        photo.metadata.is_undrawn = true;
    }
    chain.block(1, 3, &[undrawn]);
    let (_dir, catalog) = applied(&chain);
    let waiting = || {
        catalog
            .snapshot()
            .unwrap()
            .undrawn(shown(&catalog, 3).added_by)
            .unwrap()
    };
    assert_eq!(waiting(), [id(3)]);

    let drawn = |n, hash| {
        LibraryEdit::Drawn(
            id(n),
            Drawing {
                thumbhash: vec![hash],
                ..Drawing::default()
            },
        )
    };
    let other = shown(&catalog, 1);
    chain.block(1, 4, &[change(&[id(3)], trash(true))]);
    chain.block(2, 4, &[drawn(3, 8), drawn(3, 9), drawn(1, 9), drawn(4, 9)]);
    catalog.apply(&chain.blocks()[5..]).unwrap();
    let now = shown(&catalog, 3);
    assert_eq!((now.metadata.thumbhash, now.trashed), (vec![8], true));
    assert_eq!((waiting(), shown(&catalog, 1)), (vec![], other));
    assert_eq!(
        catalog.state_hash().unwrap(),
        applied(&chain).1.state_hash().unwrap()
    );
}

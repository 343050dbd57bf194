//! Tests of two people who change the same things without knowing of each other: no change is lost without notice.
//!
//! Each test runs with devices that all support the current rules, and with one device of the first released version,
//! whose behaviour stays unchanged.

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::{LabelKind, LabelRename};
use kinfolio_edits::payload::{LibraryEdit, PhotoChange};
use kinfolio_edits::photo::{Field, FieldValue};
use kinfolio_edits::settings::{Setting, SettingsChange};
use proptest::prelude::{Strategy, any, prop, prop_oneof};
use proptest::{prop_assert, proptest};

use super::chain::{Chain, TODAY, first_edit, photo, tagged, undo};
use super::{add_tag, change, id, open, trash};
use crate::Catalog;

/// A household of devices 1 and 2 whose next block is 2.
fn household(level: u32) -> Chain {
    let mut chain = Chain::founded_in(level, &[1, 2]);
    chain.block(1, 0, &[first_edit(level)]);
    chain.block(2, 0, &[first_edit(level)]);
    chain
}

fn applied(chain: &Chain) -> (tempfile::TempDir, Catalog) {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    (dir, catalog)
}

/// Whether photo `n` is in the trash, and its number of unresolved conflicts.
fn stands(catalog: &Catalog, n: u8) -> (bool, usize) {
    let photo = catalog.photo(&id(n)).unwrap().unwrap();
    (photo.trashed, photo.conflicts.len())
}

/// Runs edits of photos 1 and 2, which both devices know, and checks the result: once with the rules of the first
/// released version, and once with the current rules.
fn check(
    story: impl Fn(&mut Chain, u64),
    first_release: [(bool, usize); 2],
    today: [(bool, usize); 2],
) {
    for (level, expected) in [(1, first_release), (TODAY, today)] {
        let mut chain = household(level);
        let both = [(1, photo(1, "2019-07-14")), (1, photo(2, "2019-07-14"))];
        chain.acts(1, 2, &both);
        story(&mut chain, 3);
        let (_dir, catalog) = applied(&chain);
        assert_eq!(
            [stands(&catalog, 1), stands(&catalog, 2)],
            expected,
            "{level:?}"
        );
    }
}

fn caption(text: &str) -> PhotoChange {
    PhotoChange {
        caption: Some(text.to_owned()),
        ..PhotoChange::default()
    }
}

/// The edits written when the best of several photos is kept.
fn keep(best: u8, other: u8) -> [(u8, LibraryEdit); 2] {
    [
        (9, change(&[id(best)], trash(false))),
        (9, change(&[id(other)], trash(true))),
    ]
}

const IN: (bool, usize) = (false, 0);
const OUT: (bool, usize) = (true, 0);
const IN_AND_TOLD: (bool, usize) = (false, 1);
const OUT_AND_TOLD: (bool, usize) = (true, 1);

#[test]
fn concurrent_keep_best_actions_keep_at_least_one_photo() {
    check(
        |chain, base| {
            chain.acts(1, base, &keep(1, 2));
            chain.acts(2, base, &keep(2, 1));
        },
        [OUT_AND_TOLD, IN_AND_TOLD],
        [IN_AND_TOLD, IN_AND_TOLD],
    );
    check(
        |chain, base| {
            chain.acts(1, base, &keep(1, 2));
            chain.acts(2, base, &keep(1, 2));
        },
        [IN, OUT],
        [IN, OUT],
    );
}

#[test]
fn a_concurrently_edited_photo_stays_out_of_the_trash() {
    let throw = |chain: &mut Chain, base| {
        chain.acts(1, base, &[(2, change(&[id(1), id(2)], trash(true)))]);
    };
    let work = |chain: &mut Chain, base| {
        chain.acts(2, base, &[(2, change(&[id(1)], caption("Oma")))]);
    };
    check(
        |chain, base| {
            throw(chain, base);
            work(chain, base);
        },
        [OUT, OUT],
        [IN_AND_TOLD, OUT],
    );
    check(
        |chain, base| {
            work(chain, base);
            throw(chain, base);
        },
        [OUT, OUT],
        [IN_AND_TOLD, OUT],
    );
    // Someone who knows of the other changes may move the photo to the trash.
    check(
        |chain, base| {
            work(chain, base);
            throw(chain, base + 1);
        },
        [OUT, OUT],
        [OUT, OUT],
    );
    // Once it is undone, the refused move to the trash is no longer reported.
    check(
        |chain, base| {
            work(chain, base);
            throw(chain, base);
            chain.acts(1, base + 2, &[(3, undo(1, 2))]);
        },
        [IN, IN],
        [IN, IN],
    );
}

#[test]
fn undoing_an_import_keeps_photos_that_others_have_edited() {
    let into_album = PhotoChange {
        add_albums: vec!["Summer".to_owned()],
        ..PhotoChange::default()
    };
    for behind in [0, 1] {
        check(
            |chain, base| {
                chain.acts(2, base, &[(2, change(&[id(1)], into_album.clone()))]);
                chain.acts(1, base + behind, &[(3, undo(1, 1))]);
            },
            [OUT, OUT],
            [IN, OUT],
        );
    }
}

#[test]
fn a_concurrently_imported_photo_stays_out_of_the_trash() {
    let throw = |chain: &mut Chain, base| {
        chain.acts(1, base, &[(2, change(&[id(1)], trash(true)))]);
    };
    let import = |chain: &mut Chain, base| {
        chain.acts(2, base, &[(2, tagged(1, "2019-07-14", &["mine"]))]);
    };
    check(
        |chain, base| {
            throw(chain, base);
            import(chain, base - 1);
        },
        [OUT, IN],
        [IN_AND_TOLD, IN],
    );
    check(
        |chain, base| {
            import(chain, base - 1);
            throw(chain, base);
        },
        [OUT, IN],
        [IN_AND_TOLD, IN],
    );
}

#[test]
fn a_purge_skips_concurrently_edited_photos() {
    let purged = |rescue_first: bool, level| {
        let mut chain = household(level);
        chain.acts(1, 2, &[(1, photo(1, "2019-07-14"))]);
        chain.acts(1, 3, &[(2, change(&[id(1)], trash(true)))]);
        let purge = LibraryEdit::Purged {
            photos: vec![id(1)],
        };
        let rescue = (2, change(&[id(1)], caption("Oma")));
        if rescue_first {
            chain.acts(2, 4, &[rescue]);
            chain.block(1, 4, &[purge]);
        } else {
            chain.block(1, 4, &[purge]);
            chain.acts(2, 4, &[rescue]);
            // The device that restored it still has the original, and adds it again.
            chain.block(2, 6, &[photo(1, "2019-07-14")]);
        }
        let (_dir, catalog) = applied(&chain);
        let photo = catalog.photo(&id(1)).unwrap().unwrap();
        assert_eq!(photo.caption, "Oma");
        let fields: Vec<_> = photo
            .conflicts
            .iter()
            .map(|one| one.field.clone())
            .collect();
        (photo.purged, photo.trashed, fields)
    };
    assert_eq!(purged(true, 1), (true, true, vec![]));
    assert_eq!(purged(true, TODAY), (false, true, vec![]));
    assert_eq!(purged(false, 1), (false, false, vec![]));
    let told = (false, false, vec![Field::Trash]);
    assert_eq!(purged(false, TODAY), told);
}

const NOBODY: [Vec<String>; 2] = [Vec::new(), Vec::new()];

fn moved(list: LabelKind, from: &str, to: Option<&str>) -> LibraryEdit {
    LibraryEdit::LabelMoved(LabelRename {
        list,
        from: from.to_owned(),
        to: to.map(str::to_owned),
    })
}

/// The people on photos 1 and 2, originally Ann and Ben, after some edits.
fn people(level: u32, story: impl Fn(&mut Chain, u64)) -> [Vec<String>; 2] {
    let mut chain = household(level);
    let is = |n: u8, name: &str| {
        let person = PhotoChange {
            add_people: vec![name.to_owned()],
            ..PhotoChange::default()
        };
        (2, change(&[id(n)], person))
    };
    let both = [(1, photo(1, "2019-07-14")), (1, photo(2, "2019-07-14"))];
    chain.acts(1, 2, &both);
    chain.acts(1, 3, &[is(1, "Ann"), is(2, "Ben")]);
    story(&mut chain, 4);
    let (_dir, catalog) = applied(&chain);
    [1, 2].map(|n| catalog.photo(&id(n)).unwrap().unwrap().people)
}

#[test]
fn two_renames_do_not_split_a_person() {
    let of = |text: &str| vec![text.to_owned()];
    let named = |name: &str| PhotoChange {
        add_people: vec![name.to_owned()],
        ..PhotoChange::default()
    };
    let story = |chain: &mut Chain, base| {
        chain.acts(
            1,
            base,
            &[(3, moved(LabelKind::People, "Ann", Some("Anna")))],
        );
        // Device 1 uses its new name before it receives the other one.
        chain.acts(1, base, &[(4, change(&[id(2)], named("Anna")))]);
        chain.acts(
            2,
            base,
            &[(3, moved(LabelKind::People, "Ann", Some("Anna Berg")))],
        );
    };
    let both = vec!["Anna Berg".to_owned(), "Ben".to_owned()];
    assert_eq!(people(TODAY, story), [of("Anna Berg"), both]);
    // Each is renamed to the other: they are merged, and do not swap names forever.
    let story = |chain: &mut Chain, base| {
        chain.acts(
            1,
            base,
            &[(3, moved(LabelKind::People, "Ann", Some("Ben")))],
        );
        chain.acts(
            2,
            base,
            &[(3, moved(LabelKind::People, "Ben", Some("Ann")))],
        );
    };
    assert_eq!(people(TODAY, story), [of("Ben"), of("Ben")]);
}

#[test]
fn a_rename_wins_over_a_concurrent_removal() {
    let of = |text: &str| vec![text.to_owned()];
    let off = |chain: &mut Chain, base| {
        chain.acts(1, base, &[(3, moved(LabelKind::People, "Ann", None))]);
    };
    let rename = |chain: &mut Chain, base| {
        let anna = moved(LabelKind::People, "Ann", Some("Anna"));
        chain.acts(2, base, &[(4, anna)]);
    };
    let apart = |chain: &mut Chain, base| {
        off(chain, base);
        rename(chain, base);
    };
    assert_eq!(people(1, apart), [vec![], of("Ben")]);
    assert_eq!(people(TODAY, apart), [of("Anna"), of("Ben")]);
    let after = |chain: &mut Chain, base| {
        off(chain, base);
        rename(chain, base + 1);
    };
    assert_eq!(people(TODAY, after), [vec![], of("Ben")]);
    // Neither undo brings back a label that nobody wants.
    let undone = |device: u8, action: u8| {
        people(TODAY, |chain, base| {
            apart(chain, base);
            chain.acts(device, base + 2, &[(5, undo(device, action))]);
        })
    };
    assert_eq!(undone(1, 3), [of("Anna"), of("Ben")]);
    assert_eq!(undone(2, 4), [of("Ann"), of("Ben")]);
}

#[test]
fn a_removal_affects_only_the_labels_that_its_author_saw() {
    let of = |text: &str| vec![text.to_owned()];
    let merge = |chain: &mut Chain, base| {
        chain.acts(
            1,
            base,
            &[(3, moved(LabelKind::People, "Ann", Some("Ben")))],
        );
    };
    // Removed from all photos, and from one: device 2 knows Ben only on photo 2.
    let off_all = |chain: &mut Chain, base| {
        chain.acts(2, base, &[(3, moved(LabelKind::People, "Ben", None))]);
    };
    let without = |name: &str| PhotoChange {
        remove_people: vec![name.to_owned()],
        ..PhotoChange::default()
    };
    let off_both = |chain: &mut Chain, base| {
        chain.acts(2, base, &[(3, change(&[id(1), id(2)], without("Ben")))]);
    };
    let told = |level, off: &dyn Fn(&mut Chain, u64)| {
        people(level, |chain, base| {
            merge(chain, base);
            off(chain, base);
        })
    };
    for off in [&off_all as &dyn Fn(&mut Chain, u64), &off_both] {
        assert_eq!(told(1, off), NOBODY);
        assert_eq!(told(TODAY, off), [of("Ben"), vec![]]);
    }
    // Removing Ann does not remove Ben, who was on that photo before.
    let off_ann = |chain: &mut Chain, base| {
        chain.acts(2, base, &[(3, change(&[id(1), id(2)], without("Ann")))]);
    };
    assert_eq!(told(1, &off_ann), NOBODY);
    assert_eq!(told(TODAY, &off_ann), [vec![], of("Ben")]);
}

#[test]
fn file_metadata_fills_empty_fields_without_causing_conflicts() {
    let mut chain = household(TODAY);
    let both = [(1, photo(1, "2019-07-14")), (1, photo(2, "2019-07-14"))];
    chain.acts(1, 2, &both);
    chain.acts(1, 3, &[(2, change(&[id(1)], caption("by hand")))]);
    let found = PhotoChange {
        rating: Some(4),
        ..caption("from the file")
    };
    let photos = vec![id(1), id(2)];
    chain.acts(
        2,
        4,
        &[(
            3,
            LibraryEdit::Found {
                photos,
                change: found,
            },
        )],
    );
    let (_dir, catalog) = applied(&chain);
    let photos = [1, 2].map(|n| catalog.photo(&id(n)).unwrap().unwrap());
    let captions = photos.each_ref().map(|photo| photo.caption.as_str());
    assert_eq!(captions, ["by hand", "from the file"]);
    assert_eq!(photos.each_ref().map(|photo| photo.rating), [4, 4]);
    let replaced = &photos[0].conflicts[0].replaced[0].value;
    assert_eq!(*replaced, FieldValue::Text("from the file".to_owned()));
    assert_eq!(photos[1].conflicts, []);
    // After the import is undone, none of its values remain.
    chain.acts(2, 5, &[(4, undo(2, 3))]);
    let (_dir, catalog) = applied(&chain);
    let photos = [1, 2].map(|n| catalog.photo(&id(n)).unwrap().unwrap());
    assert_eq!(
        (photos[0].caption.as_str(), photos[0].conflicts.len()),
        ("by hand", 0)
    );
    assert_eq!((photos[1].caption.as_str(), photos[1].rating), ("", 0));
}

#[test]
fn a_concurrently_replaced_saved_search_is_reported_as_a_conflict() {
    let saved = |query: &str| {
        let search = ("Best".to_owned(), Some(query.to_owned()));
        LibraryEdit::Settings(SettingsChange {
            searches: [search].into(),
            ..SettingsChange::default()
        })
    };
    let mut chain = household(TODAY);
    chain.block(1, 2, &[saved("rating:5")]);
    chain.block(2, 2, &[saved("favorite:yes")]);
    let (_dir, catalog) = applied(&chain);
    let told = catalog.snapshot().unwrap().setting_conflicts().unwrap();
    assert_eq!(told.len(), 1);
    assert_eq!(told[0].setting, Setting::Search("Best".to_owned()));
    assert_eq!(told[0].kept.0.as_deref(), Some("favorite:yes"));
    assert_eq!(told[0].replaced[0].0.as_deref(), Some("rating:5"));
    assert_eq!(told[0].replaced[0].1.edit.device, chain.device(1));
    let mine = told[0].choose(&told[0].replaced[0].1.edit).unwrap();
    assert_eq!(LibraryEdit::Settings(mine), saved("rating:5"));
    chain.block(1, 4, &[saved("rating:5")]);
    let (_dir, catalog) = applied(&chain);
    assert_eq!(catalog.snapshot().unwrap().setting_conflicts().unwrap(), []);
}

/// One edit of a photo: its device, how many blocks it is behind, and whether it moves the photo to the trash or
/// works on it.
type Step = (u8, u64, u8, bool);

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let photo = prop_oneof![3 => 1..3u8, 1 => 3..4u8];
    prop::collection::vec((1..4u8, 0..5u64, photo, any::<bool>()), 1..30)
}

proptest! {
    #![proptest_config(proptest::prelude::ProptestConfig::with_cases(200))]

    /// A photo is in the trash only if its author knew all earlier work by others, and everybody who worked on it
    /// later knew that it was there.
    #[test]
    fn no_photo_is_silently_trashed_by_a_concurrent_edit(steps in steps()) {
        struct Wrote { device: u8, height: u64, base: u64, throws: bool }
        let mut chain = household(TODAY);
        let photos = [1, 2, 3].map(|n| (1, photo(n, "2019-07-14")));
        chain.acts(1, 2, &photos);
        let mut wrote: [Vec<Wrote>; 4] = Default::default();
        let mut seen = [3; 4];
        for (device, behind, n, throws) in steps {
            let height = chain.blocks().len() as u64;
            let base = (height - 1).saturating_sub(behind).max(seen[usize::from(device)]);
            seen[usize::from(device)] = base;
            let annotations = if throws { trash(true) } else { add_tag("x") };
            chain.acts(device, base, &[(2, change(&[FileHash([n; 32])], annotations))]);
            wrote[usize::from(n)].push(Wrote { device, height, base, throws });
        }
        let (_dir, catalog) = applied(&chain);
        for n in 1..4u8 {
            let all = &wrote[usize::from(n)];
            let saw = |later: &Wrote, earlier: &Wrote| {
                later.device == earlier.device || earlier.height <= later.base
            };
            let decided = all.iter().filter(|one| one.throws).any(|thrown| {
                all.iter().filter(|one| !one.throws).all(|work| {
                    let thrown_since = |one: &Wrote| {
                        one.throws && (thrown.height..work.height).contains(&one.height)
                    };
                    if work.height < thrown.height {
saw(thrown, work)
} else {
all.iter().any(|one| thrown_since(one) && saw(work, one))
}
                })
            });
            let (trashed, conflicts) = stands(&catalog, n);
            prop_assert!(!trashed || decided, "photo {n}");
            // A refused move to the trash is reported.
            let in_vain = !trashed && all.last().is_some_and(|last| last.throws);
            prop_assert!(!in_vain || conflicts > 0, "photo {n}");
        }
    }
}

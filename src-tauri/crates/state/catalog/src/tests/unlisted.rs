//! Tests of hidden and archived photos, on real blocks.

use kinfolio_edits::label::LabelKind;
use kinfolio_edits::payload::{LibraryEdit, PhotoChange};
use kinfolio_edits::photo::PhotoFile;
use proptest::prelude::*;

use super::chain::{Chain, TODAY, first_edit, undo};
use super::whole_photos::{file, whole_photos};
use super::{add_tag, change, id, open, random, trash};

const DAY: &str = "2019-07-14T10:00:00";

fn set(hidden: Option<bool>, archived: Option<bool>) -> PhotoChange {
    PhotoChange {
        hidden,
        archived,
        ..PhotoChange::default()
    }
}

#[test]
fn a_file_that_joins_a_hidden_photo_is_hidden_until_the_undo() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded();
    chain.block(1, 0, &[file(2, "IMG_1.DNG", DAY)]);
    chain.acts(1, 1, &[(1, change(&[id(2)], set(Some(true), None)))]);
    chain.block(
        1,
        2,
        &[file(1, "IMG_1.JPG", DAY), change(&[id(1)], add_tag("x"))],
    );
    catalog.apply(chain.blocks()).unwrap();
    let view = catalog.view().unwrap().without_hidden();
    assert_eq!(view.photos(&[id(1), id(2)]).unwrap(), []);
    assert_eq!(view.labels(LabelKind::Tags).unwrap(), []);
    assert!(whole_photos(&catalog).is_empty());
    chain.block(1, 3, &[undo(1, 1)]);
    catalog.apply(&chain.blocks()[4..]).unwrap();
    assert_eq!(whole_photos(&catalog), [[1, 2]]);
}

#[test]
fn hiding_keeps_a_photo_from_the_trash_from_level_three_on() {
    for (level, is_trashed) in [(2, true), (3, false), (TODAY, false)] {
        let dir = tempfile::tempdir().unwrap();
        let catalog = open(&dir);
        let mut chain = Chain::founded_in(level, &[1]);
        for device in 1..=3 {
            chain.block(device, 0, &[first_edit(level)]);
        }
        chain.block(1, 3, &[file(1, "IMG_1.JPG", DAY)]);
        chain.block(1, 4, &[change(&[id(1)], set(Some(true), None))]);
        chain.block(2, 4, &[change(&[id(1)], trash(true))]);
        catalog.apply(chain.blocks()).unwrap();
        let photo = catalog.photo(&id(1)).unwrap().unwrap();
        assert_eq!((photo.hidden, photo.trashed), (true, is_trashed));
    }
}

fn acts() -> impl Strategy<Value = Vec<(u8, LibraryEdit)>> {
    let hiding = (1..6u8, any::<[Option<bool>; 2]>())
        .prop_map(|(n, [hidden, archived])| change(&[id(n)], set(hidden, archived)));
    prop::collection::vec(
        (0..3u8, prop_oneof![3 => random::edit(), 1 => hiding]),
        3..8,
    )
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn counts_agree_with_the_records_after_every_block(steps in prop::collection::vec((1..4u8, 0..4u64, acts()), 6..12)) {
        let dirs = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let [catalog, at_once] = dirs.each_ref().map(open);
        let chain = random::chain(&steps);
        for block in chain.blocks() {
            catalog.apply(std::slice::from_ref(block)).unwrap();
            let view = catalog.view().unwrap().without_hidden();
            let mut files = view.photos(&[1, 2, 3, 4, 5].map(id)).unwrap();
            files.retain(|file| !file.trashed);
            let count = |is: &dyn Fn(&PhotoFile) -> bool| files.iter().filter(|file| is(file)).count() as u64;
            let is_shown = |file: &PhotoFile| !view.is_part(&file.id).unwrap();
            prop_assert_eq!(view.count().unwrap(), count(&|file| !file.hidden));
            prop_assert_eq!(view.months().unwrap().iter().map(|one| one.count).sum::<u64>(), count(&|file| !file.archived));
            prop_assert_eq!(whole_photos(&catalog).len() as u64, count(&|file| !file.archived && is_shown(file)));
            for tag in view.whole_photo_labels(LabelKind::Tags).unwrap() {
                prop_assert!(count(&|file| file.tags.contains(&tag.name)) > 0);
                prop_assert_eq!(tag.count, count(&|file| file.tags.contains(&tag.name) && is_shown(file)));
            }
        }
        at_once.apply(chain.blocks()).unwrap();
        prop_assert_eq!(at_once.state_hash().unwrap(), catalog.state_hash().unwrap());
    }
}

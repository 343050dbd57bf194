//! Tests of files that belong together, on real blocks.

use kinfolio_edits::ids::{FileHash, ImportId};
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::payload::{LibraryEdit, PhotoChange};
use kinfolio_edits::whole_photo::Role;
use kinfolio_metadata::Kind;
use proptest::prelude::{Just, Strategy};
use proptest::{prop_assert_eq, proptest};

use super::chain::{Chain, photo, undo};
use super::{add_tag, change, id, open, trash};
use crate::Catalog;

const DAY: &str = "2019-07-14T10:00:00";

/// A file of one import, with the number `n` as its id.
pub(super) fn file(n: u8, name: &str, taken: &str) -> LibraryEdit {
    let LibraryEdit::PhotoAdded(mut added) = photo(n, taken) else {
        unreachable!("it adds a photo");
    };
    added.import = ImportId([0; 8]);
    added.name = name.to_owned();
    added.metadata.kind = match name.rsplit_once('.').unwrap().1 {
        "JPG" => Kind::Photo,
        "DNG" => Kind::Raw,
        "MOV" => Kind::Video,
        _ => Kind::File,
    };
    LibraryEdit::PhotoAdded(added)
}

/// The whole photos of the timeline by number, each with its other files.
pub(super) fn whole_photos(catalog: &Catalog) -> Vec<Vec<u8>> {
    let view = catalog.view().unwrap();
    let mut whole_photos = Vec::new();
    for month in view.whole_photo_months().unwrap() {
        let rows = view.whole_photo_month(month.month, 0, usize::MAX).unwrap();
        assert_eq!(rows.len() as u64, month.count);
        let pages =
            (0..rows.len()).flat_map(|at| view.whole_photo_month(month.month, at, 1).unwrap());
        assert_eq!(pages.collect::<Vec<_>>(), rows, "one at a time");
        for row in rows {
            let parts = row.parts.iter().map(|part| part.id.0[0]);
            let whole_photo: Vec<u8> = std::iter::once(row.id.0[0]).chain(parts).collect();
            for n in &whole_photo {
                let mut files = view.files_of_photo(&id(*n)).unwrap();
                assert_eq!(files[0], row.id);
                files.sort_unstable();
                let mut expect: Vec<FileHash> = whole_photo.iter().map(|n| id(*n)).collect();
                expect.sort_unstable();
                assert_eq!(files, expect);
            }
            whole_photos.push(whole_photo);
        }
    }
    whole_photos.sort_unstable();
    whole_photos
}

fn separate(separate: bool) -> PhotoChange {
    PhotoChange {
        separate: Some(separate),
        ..PhotoChange::default()
    }
}

#[test]
fn files_of_an_item_are_one_row_and_count_once() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded();
    let all = [
        file(1, "IMG_1.JPG", DAY),
        file(2, "IMG_1.DNG", DAY),
        file(3, "IMG_1.MOV", DAY),
        file(4, "IMG_1.AAE", DAY),
        file(5, "IMG_2.JPG", DAY),
        file(6, "IMG_3.AAE", DAY),
    ];
    chain.block(1, 0, &all);
    let everywhere = [1, 2, 3, 4, 5].map(id);
    chain.block(1, 1, &[change(&everywhere, add_tag("x"))]);
    catalog.apply(chain.blocks()).unwrap();
    // Notes without a photo are no row either.
    assert_eq!(whole_photos(&catalog), [vec![1, 2, 3, 4], vec![5]]);
    assert_eq!(
        catalog.count().unwrap(),
        6,
        "released lists have every file"
    );
    let view = catalog.view().unwrap();
    assert_eq!(view.labels(LabelKind::Tags).unwrap()[0].count, 5);
    assert_eq!(
        view.whole_photo_labels(LabelKind::Tags).unwrap()[0].count,
        2
    );
    let roles: Vec<_> = view
        .parts(&id(1))
        .unwrap()
        .iter()
        .map(|part| part.role)
        .collect();
    assert_eq!(roles, [Role::Raw, Role::Video, Role::Notes]);
}

#[test]
fn a_file_in_the_trash_leaves_its_item_and_comes_back() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded();
    chain.block(
        1,
        0,
        &[file(1, "IMG_1.JPG", DAY), file(2, "IMG_1.DNG", DAY)],
    );
    let check = |chain: &Chain, expect: &[Vec<u8>]| {
        let next = catalog.height().map_or(0, |height| height + 1);
        catalog
            .apply(&chain.blocks()[usize::try_from(next).unwrap()..])
            .unwrap();
        assert_eq!(whole_photos(&catalog), expect);
    };
    check(&chain, &[vec![1, 2]]);
    chain.block(1, 1, &[change(&[id(1)], trash(true))]);
    check(&chain, &[vec![2]]);
    chain.block(1, 2, &[change(&[id(2)], trash(true))]);
    check(&chain, &[]);
    let view = catalog.view().unwrap();
    assert_eq!(
        view.files_of_photo(&id(2)).unwrap(),
        [id(1), id(2)],
        "they are one photo in the trash"
    );
    chain.block(1, 3, &[change(&[id(1), id(2)], trash(false))]);
    check(&chain, &[vec![1, 2]]);
    chain.block(1, 4, &[change(&[id(1)], trash(true))]);
    chain.block(
        1,
        5,
        &[LibraryEdit::Purged {
            photos: vec![id(1)],
        }],
    );
    check(&chain, &[vec![2]]);
}

#[test]
fn unseen_work_on_one_file_keeps_the_others_in_either_order() {
    for (work, is_first) in [add_tag("x"), separate(true)]
        .iter()
        .flat_map(|work| [(work, true), (work, false)])
    {
        let dir = tempfile::tempdir().unwrap();
        let catalog = open(&dir);
        let (mut chain, files) = with_pair();
        let photos = files.to_vec();
        let mut blocks = [
            (
                1,
                vec![change(&photos, trash(true)), LibraryEdit::Purged { photos }],
            ),
            (2, vec![change(&[id(1)], work.clone())]),
        ];
        blocks.rotate_left(usize::from(is_first));
        for (device, edits) in blocks {
            chain.block(device, 2, &edits);
        }
        catalog.apply(chain.blocks()).unwrap();
        let view = catalog.view().unwrap();
        assert!(!view.photo(&id(2)).unwrap().unwrap().trashed);
        assert_eq!(
            (
                view.contains_unpurged(&id(2)).unwrap(),
                view.is_purge_contested(&id(2)).unwrap()
            ),
            (is_first, !is_first)
        );
    }
}

/// A chain of height 2 with a photo and its RAW file.
fn with_pair() -> (Chain, [FileHash; 2]) {
    let mut chain = Chain::founded();
    chain.block(1, 0, &[LibraryEdit::Nothing]);
    chain.block(
        1,
        1,
        &[file(1, "IMG_1.JPG", DAY), file(2, "IMG_1.DNG", DAY)],
    );
    (chain, [id(1), id(2)])
}

#[test]
fn unseen_work_keeps_a_photo_whose_rescue_is_undone() {
    for (is_first, seen, stays) in [(true, 4, true), (false, 4, true), (false, 5, false)] {
        let (mut chain, files) = with_pair();
        chain.acts(1, 2, &[(1, change(&files, trash(true)))]);
        chain.acts(1, 3, &[(2, change(&files, trash(false)))]);
        let mut edits = [
            (1, 4, undo(1, 2)),
            (2, seen, change(&[id(1)], add_tag("x"))),
        ];
        edits.rotate_left(usize::from(is_first));
        for (device, base, edit) in edits {
            chain.acts(device, base, &[(3, edit)]);
        }
        let dir = tempfile::tempdir().unwrap();
        let catalog = open(&dir);
        catalog.apply(chain.blocks()).unwrap();
        let trashed = files.map(|file| catalog.photo(&file).unwrap().unwrap().trashed);
        assert_eq!(trashed, [!stays; 2], "first: {is_first}, seen: {seen}");
    }
}

#[test]
fn an_undo_is_work_although_another_device_has_trashed_the_photo_before() {
    for work in [trash(true), add_tag("x")] {
        let (mut chain, files) = with_pair();
        chain.block(1, 2, &[change(&files, trash(true))]);
        chain.acts(2, 2, &[(1, change(&[id(1)], work)), (2, undo(2, 1))]);
        let dir = tempfile::tempdir().unwrap();
        let catalog = open(&dir);
        catalog.apply(chain.blocks()).unwrap();
        let trashed = files.map(|file| catalog.photo(&file).unwrap().unwrap().trashed);
        assert_eq!(trashed, [false; 2]);
    }
}

#[test]
fn a_wrong_pair_is_separated_and_that_can_be_undone() {
    for (is_supported, expect) in [(true, vec![vec![1], vec![2]]), (false, vec![vec![1, 2]])] {
        let dir = tempfile::tempdir().unwrap();
        let catalog = open(&dir);
        let mut chain = Chain::founded_in(1, &[1]);
        if is_supported {
            chain.block(1, 0, &[LibraryEdit::Supports(5)]);
        }
        chain.block(
            1,
            1,
            &[file(1, "IMG_1.JPG", DAY), file(2, "IMG_1.DNG", DAY)],
        );
        chain.acts(1, 2, &[(7, change(&[id(2)], separate(true)))]);
        catalog.apply(chain.blocks()).unwrap();
        assert_eq!(whole_photos(&catalog), expect, "supported: {is_supported}");
        let height = catalog.height().unwrap();
        chain.acts(1, height, &[(8, undo(1, 7))]);
        catalog
            .apply(&chain.blocks()[chain.blocks().len() - 1..])
            .unwrap();
        assert_eq!(whole_photos(&catalog), [vec![1, 2]]);
    }
}

#[test]
fn too_many_files_with_one_name_are_not_compared() {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    let mut chain = Chain::founded();
    chain.block(1, 0, &[file(1, "IMG_1.DNG", DAY)]);
    let minute = |n: u8| format!("2019-07-14T{:02}:{:02}:30", 8 + n / 60, n % 60);
    for n in 2..=80 {
        chain.block(1, 0, &[file(n, "IMG_1.JPG", &minute(n))]);
    }
    chain.block(1, 0, &[file(81, "IMG_1.JPG", DAY)]);
    catalog.apply(chain.blocks()).unwrap();
    assert_eq!(whole_photos(&catalog).len(), 81);
    // With fewer of them, the pair is found.
    let height = catalog.height().unwrap();
    let most: Vec<FileHash> = (2..=40).map(id).collect();
    chain.block(1, height, &[change(&most, trash(true))]);
    chain.block(1, height + 1, &[LibraryEdit::Purged { photos: most }]);
    catalog
        .apply(&chain.blocks()[chain.blocks().len() - 2..])
        .unwrap();
    assert_eq!(whole_photos(&catalog).len(), 41);
}

proptest! {
    #![proptest_config(proptest::prelude::ProptestConfig::with_cases(24))]

    #[test]
    fn items_do_not_depend_on_the_order_of_imports(order in Just([1, 2, 3, 4, 5, 6]).prop_shuffle()) {
        let dir = tempfile::tempdir().unwrap();
        let catalog = open(&dir);
        let mut chain = Chain::founded();
        for n in order {
            let name = ["IMG_E1.JPG", "IMG_1.JPG", "IMG_1.DNG", "IMG_1.MOV", "IMG_1.AAE", "IMG_1.JPG"][n - 1];
            let taken = if n == 6 { "2019-07-15T10:00:00" } else { DAY };
            chain.block(1, 0, &[file(u8::try_from(n).unwrap(), name, taken)]);
        }
        for block in chain.blocks() {
            catalog.apply(std::slice::from_ref(block)).unwrap();
        }
        prop_assert_eq!(whole_photos(&catalog), [vec![1, 2, 3, 4, 5], vec![6]]);
    }
}

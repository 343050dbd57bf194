//! Versions of a file in any order of edits: the photo stays one, and every way to its state gives the same one.

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::payload::{LibraryEdit, PhotoChange};
use kinfolio_edits::version::FileChange;
use kinfolio_metadata::{Contents, FileValues, Picture, PictureHash};
use proptest::prelude::{ProptestConfig, Strategy, any, prop, prop_oneof};
use proptest::{prop_assert, prop_assert_eq, proptest};

use super::chain::{Chain, photo, undo};
use super::{add_tag, change, id, open};

const FILES: u8 = 6;

/// File `n` has `n` stars.
fn values(n: u8) -> FileValues {
    FileValues {
        rating: n,
        ..FileValues::default()
    }
}

fn file_change(earlier: u8, file: u8) -> FileChange {
    FileChange {
        earlier: id(earlier),
        file: id(file),
        before: values(earlier),
        after: values(file),
        sidecar: Vec::new(),
        is_withheld: false,
        edit: None,
    }
}

/// Adds file `n`. All files have the same picture.
fn added(n: u8, earlier: Option<u8>) -> LibraryEdit {
    let LibraryEdit::PhotoAdded(mut record) = photo(n, "2019-07-14") else {
        unreachable!("it adds a photo");
    };
    let picture = Picture {
        hash: PictureHash([7; _]),
        extras: Vec::new(),
        profile: 0,
        orientation: 1,
    };
    record.rating = n;
    record.metadata.contents = Some(Contents {
        picture: Some(picture),
        values: values(n),
    });
    record.change = earlier.map(|earlier| Box::new(file_change(earlier, n)));
    LibraryEdit::PhotoAdded(record)
}

/// Two devices, and file 0 as a hidden photo with the tag `kept`. Its last block is 3.
fn household() -> Chain {
    let mut chain = Chain::founded_by(&[1, 2]);
    for device in [1, 2] {
        chain.block(device, 0, &[LibraryEdit::Nothing]);
    }
    let work = PhotoChange {
        hidden: Some(true),
        ..add_tag("kept")
    };
    chain.block(1, 2, &[added(0, None), change(&[id(0)], work)]);
    chain
}

#[derive(Clone, Copy, Debug)]
enum Step {
    /// The file of an earlier version becomes this one.
    Write(u8),
    Trash(bool),
    Undo(u8),
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        3 => (0..FILES).prop_map(Step::Write),
        1 => any::<bool>().prop_map(Step::Trash),
        1 => (0..12_u8).prop_map(Step::Undo),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn a_photo_stays_one_and_hidden_whatever_two_devices_do_to_its_file(
        steps in prop::collection::vec((1..3_u8, 0..3_u64, any::<prop::sample::Index>(), step()), 1..12),
    ) {
        let mut chain = household();
        let mut files = vec![0];
        for (action, (device, unseen, named, step)) in (0..).zip(steps) {
            let named = *named.get(&files);
            let edit = match step {
                Step::Write(n) if files.contains(&n) => LibraryEdit::FileChanged(Box::new(file_change(named, n))),
                Step::Write(n) => {
                    files.push(n);
                    added(n, Some(named))
                }
                Step::Trash(trash) => change(&[id(named)], PhotoChange { trash: Some(trash), ..PhotoChange::default() }),
                Step::Undo(action) => undo(device, action),
            };
            let base = (chain.blocks().len() as u64 - 1 - unseen).max(3);
            chain.acts(device, base, &[(action, edit)]);
        }

        let dirs = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let at_once = open(&dirs[0]);
        at_once.apply(chain.blocks()).unwrap();
        let ids: Vec<FileHash> = files.into_iter().map(id).collect();
        let records = Vec::from_iter(ids.iter().map(|id| at_once.photo(id).unwrap().unwrap()));
        prop_assert!(records.iter().all(|record| record.hidden));
        let shown = Vec::from_iter(records.iter().filter(|record| record.is_current()));
        prop_assert_eq!(shown.len(), 1);
        prop_assert_eq!(&shown[0].tags, &["kept"]);

        let (first, rest) = chain.blocks().split_at(chain.blocks().len().div_ceil(2) + 1);
        let half = open(&dirs[1]);
        half.apply(first).unwrap();
        half.sync().unwrap();
        drop(half);
        let in_steps = open(&dirs[1]);
        for block in rest.chunks(1) {
            in_steps.apply(block).unwrap();
        }
        prop_assert_eq!(in_steps.state_hash().unwrap(), at_once.state_hash().unwrap());
    }
}

#[test]
fn the_same_change_on_two_devices_is_one_entry_of_the_history() {
    let mut chain = household();
    for device in [1, 2] {
        chain.block(device, 3, &[added(2, Some(0))]);
    }
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    let history = catalog.history(&id(2)).unwrap();
    let changes = history.iter().filter(|entry| {
        matches!(
            entry.what,
            kinfolio_edits::photo::HistoryEvent::FileChanged(_)
        )
    });
    assert_eq!(changes.count(), 1);
    assert_eq!(catalog.photo(&id(2)).unwrap().unwrap().rating, 2);
}

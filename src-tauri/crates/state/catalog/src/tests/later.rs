//! The later change counts, in whatever order changes reach the ledger.

use kinfolio_edits::album::AlbumSetting;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::payload::{LibraryEdit, PhotoChange};
use kinfolio_edits::photo::PhotoFile;
use kinfolio_edits::settings::SettingsChange;
use kinfolio_metadata::Position;
use proptest::prelude::{ProptestConfig, prop};
use proptest::{prop_assert_eq, proptest};

use super::chain::{Chain, TODAY, first_edit, photo, undo};
use super::{change, id, open};
use crate::Catalog;

/// The height that all devices have seen.
const BASE: u64 = 1;

fn household(format: u32) -> Chain {
    let mut chain = Chain::founded_in(format, &[1]);
    chain.block(1, 0, &[first_edit(format), photo(1, "2019-07-14")]);
    chain
}

fn values(n: u8) -> PhotoChange {
    PhotoChange {
        caption: Some(n.to_string()),
        taken_at: format!("200{n}-01-01").parse().ok(),
        position: Some(Some(Position {
            lat: n.into(),
            lon: 0.0,
        })),
        rating: Some(n),
        ..PhotoChange::default()
    }
}

fn set(n: u8) -> LibraryEdit {
    change(&[id(1)], values(n))
}

fn replayed<T>(chain: &Chain, read: impl FnOnce(&Catalog) -> T) -> T {
    let dir = tempfile::tempdir().unwrap();
    let catalog = open(&dir);
    catalog.apply(chain.blocks()).unwrap();
    read(&catalog)
}

fn shown(catalog: &Catalog) -> PhotoFile {
    catalog.photo(&id(1)).unwrap().unwrap()
}

/// Each order of the edits in which those of one device keep theirs.
fn orders(devices: &[u8], begun: Vec<usize>) -> Vec<Vec<usize>> {
    if begun.len() == devices.len() {
        return vec![begun];
    }
    let next = |device| (0..devices.len()).find(|at| devices[*at] == device && !begun.contains(at));
    (1..=4)
        .filter_map(next)
        .flat_map(|at| orders(devices, [&begun[..], &[at]].concat()))
        .collect()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    /// An edit is a device, a time and a value. Times and values repeat, and clocks run backwards.
    #[test]
    fn concurrent_values_end_the_same_in_every_order(
        edits in prop::collection::vec((1..=4_u8, 1..4_u8, 1..4_u8), 2..6),
    ) {
        let devices: Vec<_> = edits.iter().map(|edit| edit.0).collect();
        let last_of_each = (1..=4).filter_map(|device| edits.iter().rfind(|edit| edit.0 == device));
        let winner = last_of_each.clone().max_by_key(|(device, time, _)| (*time, *device)).unwrap().2;
        let is_conflict = last_of_each.clone().any(|edit| edit.2 != winner);
        // Each order gets its own photo.
        let mut chain = household(TODAY);
        let orders = orders(&devices, Vec::new());
        for (n, order) in (2..).zip(&orders) {
            let base = chain.blocks().len() as u64;
            chain.block(1, BASE, &[photo(n, "2019-07-14")]);
            for (device, time, value) in order.iter().map(|&at| edits[at]) {
                chain.acts(device, base, &[(time, change(&[id(n)], values(value)))]);
            }
        }
        let ids: Vec<FileHash> = (2..).take(orders.len()).map(id).collect();
        let photos = replayed(&chain, |catalog| catalog.view().unwrap().photos(&ids).unwrap());
        prop_assert_eq!(photos.len(), orders.len());
        for photo in photos {
            let PhotoChange { caption, taken_at, position, rating, .. } = values(winner);
            prop_assert_eq!((Some(photo.caption), Some(photo.taken_at)), (caption, taken_at));
            prop_assert_eq!((Some(photo.position), Some(photo.rating)), (position, rating));
            prop_assert_eq!(photo.conflicts.len(), if is_conflict { 4 } else { 0 });
        }
    }
}

#[test]
fn the_ledgers_order_counts_below_level_three_and_both_values_stay_in_the_history() {
    for (level, rating) in [(2, 2), (3, 1), (TODAY, 1)] {
        let mut chain = household(level);
        chain.acts(1, BASE, &[(9, set(1))]);
        chain.acts(2, BASE, &[(5, set(2))]);
        assert_eq!(replayed(&chain, shown).rating, rating);
        assert_eq!(
            replayed(&chain, |catalog| catalog
                .view()
                .unwrap()
                .history(&id(1))
                .unwrap()
                .len()),
            3
        );
    }
}

#[test]
fn a_value_from_the_future_is_replaced_by_whoever_has_seen_it() {
    let mut chain = household(TODAY);
    chain.acts(1, BASE, &[(200, set(1))]);
    chain.acts(2, BASE + 1, &[(1, set(2))]);
    assert_eq!(replayed(&chain, shown).rating, 2);
    chain.acts(3, BASE, &[(2, set(3))]);
    assert_eq!(replayed(&chain, shown).rating, 3);
}

/// Both orders of an earlier edit by device 1 and a later one by device 2, after `before`.
fn both_orders(before: &LibraryEdit, earlier: &LibraryEdit, later: &LibraryEdit) -> [Chain; 2] {
    [[(1, earlier), (2, later)], [(2, later), (1, earlier)]].map(|order| {
        let mut chain = household(TODAY);
        chain.acts(3, BASE, &[(9, before.clone())]);
        for (device, edit) in order {
            chain.acts(device, BASE + 1, &[(device, edit.clone())]);
        }
        chain
    })
}

#[test]
fn earlier_work_beats_a_file_and_the_trash() {
    let found = LibraryEdit::Found {
        photos: vec![id(1)],
        change: values(2),
    };
    let trash = change(
        &[id(1)],
        PhotoChange {
            trash: Some(true),
            ..PhotoChange::default()
        },
    );
    for later in [found, trash] {
        for chain in both_orders(&photo(2, "2019-07-14"), &set(1), &later) {
            let photo = replayed(&chain, shown);
            assert_eq!((photo.rating, photo.trashed), (1, false));
        }
    }
}

#[test]
fn an_undo_leaves_the_other_persons_value() {
    for (first, second) in [(1, 2), (2, 1)] {
        for mut chain in both_orders(&set(5), &set(1), &set(2)) {
            for (device, rating) in [(first, second), (second, 5)] {
                chain.block(device, BASE + 3, &[undo(device, device)]);
                let photo = replayed(&chain, shown);
                assert_eq!((photo.rating, photo.conflicts.len()), (rating, 0));
            }
        }
    }
}

#[test]
fn the_later_setting_counts() {
    let settings = |n: u8| {
        LibraryEdit::Settings(SettingsChange {
            searches: [("Best".to_owned(), Some(n.to_string()))].into(),
            phones: Some(n != 2),
            albums: vec![("Trip".to_owned(), AlbumSetting::Cover(Some(id(n))))],
            birthdays: vec![("Aunt".to_owned(), format!("200{n}-01-01").parse().ok())],
            ..SettingsChange::default()
        })
    };
    for chain in both_orders(&settings(5), &settings(1), &settings(2)) {
        replayed(&chain, |catalog| {
            let view = catalog.view().unwrap();
            let now = view.settings().unwrap();
            assert_eq!((now.searches["Best"].as_str(), now.phones), ("2", false));
            assert_eq!(
                now.birthdays.birthdays(&[])["Aunt"].to_string(),
                "2002-01-01"
            );
            assert_eq!(view.albums().unwrap()["Trip"].cover, Some(id(2)));
        });
    }
}

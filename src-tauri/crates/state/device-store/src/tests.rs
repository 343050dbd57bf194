//! The store after all kinds of damage.

use std::fs;

use tempfile::TempDir;

use super::*;

const ROWS: u16 = 60;

fn row(number: u16) -> (Vec<u8>, Vec<u8>) {
    let value = format!("the value of row {number}").repeat(5);
    (number.to_be_bytes().to_vec(), value.into_bytes())
}

fn put((key, value): (Vec<u8>, Vec<u8>)) -> Change {
    Change {
        table: Table::OtherFiles,
        key,
        value: Some(value),
    }
}

/// A store whose rows fill several pages, and the bytes of its file.
fn filled() -> (TempDir, DeviceStore, Vec<u8>) {
    let folder = TempDir::new().unwrap();
    let store = DeviceStore::of(folder.path());
    store
        .write(&Vec::from_iter((0..ROWS).map(row).map(put)))
        .unwrap();
    let bytes = fs::read(&store.path).unwrap();
    (folder, store, bytes)
}

fn rows_of(store: &DeviceStore) -> Vec<(Vec<u8>, Vec<u8>)> {
    let both = |key: &[u8], value: &[u8]| Some((key.to_vec(), value.to_vec()));
    store.rows(Table::OtherFiles, both).unwrap()
}

/// Checks that a store with these bytes gives no wrong row, and can be written. Returns how many rows it has kept.
fn kept_of(store: &DeviceStore, bytes: &[u8]) -> usize {
    fs::write(&store.path, bytes).unwrap();
    let all = Vec::from_iter((0..ROWS).map(row));
    let kept = rows_of(store);
    assert!(kept.iter().all(|row| all.contains(row)));
    store.json("after").write(&7).unwrap();
    assert_eq!(store.json("after").read().unwrap(), Some(7));
    kept.len()
}

#[test]
fn values_are_written_replaced_and_removed() {
    let folder = TempDir::new().unwrap();
    let value = DeviceStore::of(folder.path()).json::<String>("name");
    assert_eq!(value.read().unwrap(), None);
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
    value.write(&"first".to_owned()).unwrap();
    value.write(&"second".to_owned()).unwrap();
    assert_eq!(value.read().unwrap().unwrap(), "second");
    value.remove().unwrap();
    assert_eq!(value.read().unwrap(), None);
}

#[test]
fn a_flipped_bit_in_a_row_costs_only_that_row() {
    let (_folder, store, mut bytes) = filled();
    let text = b"the value of row 33";
    let at = bytes.windows(text.len()).rposition(|part| part == text);
    bytes[at.unwrap()] ^= 1;
    assert_eq!(kept_of(&store, &bytes), usize::from(ROWS) - 1);
}

#[test]
fn no_flipped_bit_gives_a_wrong_row_or_an_error() {
    let (_folder, store, bytes) = filled();
    // SQLite's own structures are at the start of each page, and its schema is at the end of the first.
    let is_tried = |at: &usize| at % 4096 < 32 || *at < 120 || at.is_multiple_of(37);
    for at in (0..bytes.len()).filter(is_tried) {
        let mut damaged = bytes.clone();
        damaged[at] ^= 1 << (at % 8);
        kept_of(&store, &damaged);
    }
}

#[test]
fn a_store_that_is_cut_short_or_overwritten_can_be_used_again() {
    let (_folder, store, bytes) = filled();
    for length in [0, 1, 100, 4096, 5000, bytes.len() / 2, bytes.len() - 1] {
        kept_of(&store, &bytes[..length]);
    }
    assert_eq!(kept_of(&store, &vec![0; bytes.len()]), 0);
    assert_eq!(kept_of(&store, b"some text that is no database"), 0);
}

#[test]
fn a_reader_without_the_lock_leaves_damage_as_it_is() {
    let (folder, store, mut bytes) = filled();
    let text = b"the value of row 33";
    let at = bytes.windows(text.len()).rposition(|part| part == text);
    bytes[at.unwrap()] ^= 1;
    fs::write(&store.path, &bytes).unwrap();
    let kept = rows_of(&DeviceStore::for_reading(folder.path()));
    assert_eq!(kept.len(), usize::from(ROWS) - 1);
    assert_eq!(fs::read(&store.path).unwrap(), bytes);
}

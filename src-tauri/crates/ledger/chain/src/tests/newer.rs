//! Data of a later version is kept unchanged if that is harmless, and refused otherwise. It never
//! counts as damage.

use bytes::Bytes;

use crate::excerpt::{Excerpt, ExcerptError};
use crate::store::conformance::Author;
use crate::store::disk::{self, DiskStore};
use crate::store::files::SystemFiles;
use crate::store::salvage::Salvage;
use crate::store::verify::verify;
use crate::store::{Record, Store, StoreError};
use crate::{Block, Payload};

/// An edit of an unknown kind.
fn unknown() -> Payload {
    Payload::Newer {
        kind: 42,
        body: Bytes::from_static(b"of a later version"),
    }
}

/// A record of an unknown kind in an intact frame.
fn unknown_record() -> Vec<u8> {
    let body = b"of a later version";
    let mut frame = u32::try_from(body.len()).unwrap().to_le_bytes().to_vec();
    frame.push(42);
    frame.extend(crc32c::crc32c(&frame).to_le_bytes());
    frame.extend(body);
    frame.extend(crc32c::crc32c(body).to_le_bytes());
    frame
}

#[test]
fn an_edit_of_an_unknown_kind_is_stored_read_and_passed_on_unchanged() {
    let folder = tempfile::tempdir().unwrap();
    let mut author = Author::new();
    let mut store = DiskStore::create(folder.path()).unwrap();
    author.write(&mut store, 1);
    let known = Payload::Opaque(Bytes::from_static(b"known"));
    let batch = author.sign(vec![unknown(), known]);
    let block = author.block(vec![batch]);
    store
        .append(&Record::Learned(std::sync::Arc::clone(&block)))
        .unwrap();
    author.state.apply(&block).unwrap();
    store.seal().unwrap();
    drop(store);

    let (store, recovered) = DiskStore::open(folder.path()).unwrap();
    assert_eq!(recovered.state.as_ref(), Some(&author.state));
    let read = store.block(block.height()).unwrap().unwrap();
    assert_eq!(read, *block);
    assert_eq!(Block::decode(read.encode().into()).as_ref(), Ok(&*block));
    assert!(verify(folder.path(), |_| {}).faults.is_empty());
}

#[test]
fn an_unknown_record_kind_prevents_opening_and_is_not_reported_as_damage() {
    let folder = tempfile::tempdir().unwrap();
    let mut author = Author::new();
    let mut store = DiskStore::create(folder.path()).unwrap();
    author.write(&mut store, 3);
    store.sync().unwrap();
    drop(store);
    let path = folder.path().join("00000000.log");
    let mut bytes = std::fs::read(&path).unwrap();
    bytes.extend(unknown_record());
    std::fs::write(&path, &bytes).unwrap();

    let refused = DiskStore::open(folder.path()).unwrap_err();
    assert!(matches!(refused, StoreError::Newer { .. }), "{refused}");
    let told = refused.to_string();
    assert!(told.contains("update Kinfolio on this device"), "{told}");
    let salvage = Salvage::of(&SystemFiles, folder.path()).unwrap();
    let is_newer = |corruption: &StoreError| matches!(corruption, StoreError::Newer { .. });
    assert!(
        salvage.corruptions.iter().any(is_newer),
        "{:?}",
        salvage.corruptions
    );
    assert_eq!(std::fs::read(&path).unwrap(), bytes);
}

#[test]
fn a_part_of_a_ledger_with_an_unknown_kind_of_change_needs_an_update() {
    let mut author = Author::new();
    let batch = author.batch(&["a"]);
    let block = author.block(vec![batch]);
    let household = author.state.branch().household;
    let mut bytes = Excerpt::new(household, vec![block]).unwrap().encode();
    // The version of the block, after the magic bytes, the version and the heads of excerpt and
    // block.
    let at = 8 + 1 + 32 + 8 + 8 + 4;
    bytes[at] += 1;
    let end = bytes.len() - 4;
    let sum = crc32c::crc32c(&bytes[..end]).to_le_bytes();
    bytes[end..].copy_from_slice(&sum);
    let error = Excerpt::decode(bytes.into()).unwrap_err();
    assert!(error.is_newer(), "{error}");
    assert!(!ExcerptError::Damaged.is_newer());
}

#[test]
fn a_sealed_log_of_the_first_version_changes_only_in_its_head_when_its_version_is_raised() {
    let folder = tempfile::tempdir().unwrap();
    let mut author = Author::new();
    let mut store = DiskStore::create(folder.path()).unwrap();
    author.write(&mut store, 3);
    store.seal().unwrap();
    drop(store);
    let path = folder.path().join("00000000.log");
    let new = std::fs::read(&path).unwrap();
    assert_eq!(new[8..12], u32::from(crate::FORMAT_VERSION).to_le_bytes());

    let mut old = new.clone();
    old[8] = 1;
    let checksum = crc32c::crc32c(&old[..16]);
    old[16..20].copy_from_slice(&checksum.to_le_bytes());
    std::fs::write(&path, &old).unwrap();
    assert!(verify(folder.path(), |_| {}).faults.is_empty());
    disk::raise_version(folder.path()).unwrap();
    assert_eq!(std::fs::read(&path).unwrap(), new);

    // A damaged head is left for the repair, which must still notice it.
    old[0] ^= 1;
    std::fs::write(&path, &old).unwrap();
    disk::raise_version(folder.path()).unwrap();
    assert_eq!(std::fs::read(&path).unwrap(), old);
}

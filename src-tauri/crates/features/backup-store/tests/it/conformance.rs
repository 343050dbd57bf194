//! What every store must do: the test suite, and the stores that it runs on.

use std::io;
use std::path::Path;

use bytes::Bytes;
use futures_util::{Stream, TryStreamExt, stream};
use harness::emulator::{Cloud, Emulator};
use kinfolio_backup_store::{
    BackupStore, BackupStoreError, Contents, OriginalId, Put, Segment, VerifiedStream,
};
use sha2::{Digest, Sha256};

const MIB: usize = 1 << 20;

/// Lengths around every limit: pieces, parts, chunks, and originals that are downloaded completely.
const LENGTHS: [usize; 6] = [1, 4096, 8 * MIB, 8 * MIB + 1, 17 * MIB, 17 * MIB + 7];

#[tokio::test]
async fn memory() {
    let backup = BackupStore::in_memory();
    suite(&backup, true).await;
    what_is_there_is_listed(&backup).await;
}

#[tokio::test]
async fn a_folder() {
    let dir = tempfile::tempdir().unwrap();
    let backup = folder(dir.path());
    suite(&backup, false).await;
    what_is_there_is_listed(&backup).await;
}

#[tokio::test]
async fn system_azure() {
    let azurite = Emulator::start(Cloud::Azure);
    let backup = emulated(&azurite, "our/home");
    suite(&backup, true).await;
    what_is_there_is_listed(&backup).await;
    let backup = emulated(&azurite, "encrypted").encrypted(&crate::encrypted::key());
    suite(&backup, true).await;
}

#[tokio::test]
async fn system_s3() {
    let moto = Emulator::start(Cloud::S3);
    let backup = emulated(&moto, "our/home");
    suite(&backup, true).await;
    what_is_there_is_listed(&backup).await;
}

#[tokio::test]
async fn soak_s3_encrypted() {
    let moto = Emulator::start(Cloud::S3);
    let backup = emulated(&moto, "encrypted").encrypted(&crate::encrypted::key());
    suite(&backup, true).await;
}

pub(crate) fn folder(path: &Path) -> BackupStore {
    let address = format!("file://{}", path.display());
    BackupStore::open(&address.parse().unwrap(), []).unwrap()
}

pub(crate) fn emulated(emulator: &Emulator, prefix: &str) -> BackupStore {
    let address = emulator.url(prefix).parse().unwrap();
    BackupStore::open(&address, emulator.variables()).unwrap()
}

/// `swaps`: whether the store supports compare-and-swap.
pub(crate) async fn suite(backup: &BackupStore, swaps: bool) {
    let contents = backup.contents().await.unwrap();
    assert_eq!(contents, Contents::Nothing);
    backup.reach().await.unwrap();
    for length in LENGTHS {
        an_original_is_there_once_and_right(backup, length).await;
    }
    what_is_not_the_original_is_not_stored(backup).await;
    what_is_deleted_is_gone_and_may_come_again(backup).await;
    two_at_once(backup).await;
    segments_are_created_once(backup).await;
    backup.delete_old_catalogs().await.unwrap();
    assert!(backup.is_conditional().await.unwrap());
    backup.check_deletion().await.unwrap();
    registers_are_swapped(backup, swaps).await;
}

async fn registers_are_swapped(backup: &BackupStore, swaps: bool) {
    let probed = backup.probe_swap().await;
    if !swaps {
        let told = probed.unwrap_err().to_string();
        assert!(told.contains("conditional writes"), "{told}");
        return;
    }
    probed.unwrap();
    assert!(!backup.is_voter("b").await.unwrap());
    backup.create_voter("b", [1; 32]).await.unwrap();
    assert!(backup.is_voter("b").await.unwrap());
    assert!(!backup.is_voter("c").await.unwrap());
    assert!(backup.register("b", "1").await.unwrap().is_none());
    let swap = |text: &'static str, expected| backup.swap("b", "1", text.into(), expected);
    let first = swap("a", None).await.unwrap().unwrap();
    assert!(swap("b", None).await.unwrap().is_none());
    let second = swap("b", Some(first.clone())).await.unwrap().unwrap();
    assert!(swap("c", Some(first)).await.unwrap().is_none());
    let (bytes, version) = backup.register("b", "1").await.unwrap().unwrap();
    assert_eq!(bytes, "b");
    let third = swap("c", Some(version)).await.unwrap();
    assert!(third.is_some() && swap("d", Some(second)).await.unwrap().is_none());
    let (bytes, _) = backup.register("b", "1").await.unwrap().unwrap();
    assert_eq!(bytes, "c");
}

async fn an_original_is_there_once_and_right(backup: &BackupStore, length: usize) {
    let (id, bytes) = original(length, 1);
    let size = length as u64;
    let missing = backup.original(id, size).await.map(drop).unwrap_err();
    assert!(
        matches!(missing, BackupStoreError::Missing { .. }),
        "{missing}"
    );
    let put = backup.put_original(id, size, pieces(&bytes)).await.unwrap();
    assert_eq!(put, Put::New, "{length}");
    let put = backup.put_original(id, size, pieces(&bytes)).await.unwrap();
    assert_eq!(put, Put::Found, "{length}");
    assert_eq!(whole(backup.original(id, size).await.unwrap()).await, bytes);
    let end = size;
    let half = size / 2;
    let ranges = [
        0..end,
        0..1,
        half..end,
        end - 1..end,
        half..half + 1,
        end..end + 9,
    ];
    for range in ranges {
        let got = backup
            .original_range(id, size, range.clone())
            .await
            .unwrap();
        let expect = &bytes[range.start as usize..range.end.min(size) as usize];
        assert!(whole(got).await == expect, "{length}: {range:?}");
    }
    let other = backup.original(id, size + 1).await.map(drop).unwrap_err();
    assert!(matches!(other, BackupStoreError::Damaged { .. }), "{other}");
}

async fn what_is_deleted_is_gone_and_may_come_again(backup: &BackupStore) {
    for length in [4096, 17 * MIB] {
        let (id, bytes) = original(length, 3);
        let size = length as u64;
        let again = id.with_generation(7);
        backup.delete_original(id).await.unwrap();
        for one in [id, again] {
            let put = backup.put_original(one, size, pieces(&bytes)).await;
            assert_eq!(put.unwrap(), Put::New, "{one}");
        }
        for _ in 0..2 {
            backup.delete_original(id).await.unwrap();
            let missing = backup.original(id, size).await.map(drop).unwrap_err();
            assert!(
                matches!(missing, BackupStoreError::Missing { .. }),
                "{missing}"
            );
            let kept = backup.original(again, size).await.unwrap();
            assert_eq!(whole(kept).await, bytes);
        }
        backup.delete_original(again).await.unwrap();
    }
}

async fn what_is_not_the_original_is_not_stored(backup: &BackupStore) {
    for length in [4096, 9 * MIB] {
        let (id, bytes) = original(length, 2);
        let size = length as u64;
        let mut altered = bytes.clone();
        altered[length - 1] ^= 1;
        let longer = [&bytes[..], &[0]].concat();
        for wrong in [&altered[..], &bytes[..length - 1], &longer] {
            let put = backup.put_original(id, size, pieces(wrong)).await;
            let error = put.unwrap_err();
            assert!(matches!(error, BackupStoreError::Source { .. }), "{error}");
        }
        let breaks = stream::iter([Ok(Bytes::from_static(b"a")), Err(io::Error::other("gone"))]);
        let error = backup.put_original(id, size, breaks).await.unwrap_err();
        assert!(matches!(error, BackupStoreError::Source { .. }), "{error}");
        let missing = backup.original(id, size).await.map(drop).unwrap_err();
        assert!(
            matches!(missing, BackupStoreError::Missing { .. }),
            "{missing}"
        );
    }
}

async fn two_at_once(backup: &BackupStore) {
    for length in [4096, 9 * MIB] {
        let (id, bytes) = original(length, 3);
        let put = || backup.put_original(id, length as u64, pieces(&bytes));
        let (one, other) = tokio::join!(put(), put());
        assert!(one.is_ok() && other.is_ok(), "{one:?} {other:?}");
        let read = backup.original(id, length as u64).await.unwrap();
        assert_eq!(whole(read).await, bytes);
    }
}

async fn segments_are_created_once(backup: &BackupStore) {
    let bytes = |text: &'static str| Bytes::from_static(text.as_bytes());
    assert!(backup.segments(None, 0).await.unwrap().is_empty());
    let create = |number, text| backup.create_segment(None, number, bytes(text));
    assert!(!backup.has_segment(None, 0).await.unwrap());
    assert_eq!(create(0, "ours").await.unwrap(), Segment::Created);
    assert!(
        backup.has_segment(None, 0).await.unwrap() && !backup.has_segment(None, 1).await.unwrap()
    );
    assert_eq!(create(0, "ours").await.unwrap(), Segment::Same);
    assert_eq!(create(0, "theirs").await.unwrap(), Segment::Other);
    assert_eq!(backup.segments(None, 0).await.unwrap(), ["ours"]);
    let (first, second) = tokio::join!(create(u64::MAX, "a"), create(u64::MAX, "b"));
    let mut both = [first.unwrap(), second.unwrap()];
    both.sort_by_key(|became| *became != Segment::Created);
    assert_eq!(both, [Segment::Created, Segment::Other]);
    // Each branch has its own numbers, and so do the epochs.
    let there = backup.create_segment(Some("ab"), 0, bytes("on a branch"));
    assert_eq!(there.await.unwrap(), Segment::Created);
    assert_eq!(
        backup.segments(Some("ab"), 0).await.unwrap(),
        ["on a branch"]
    );
    assert_eq!(backup.segments(None, 0).await.unwrap(), ["ours"]);
    assert!(!backup.has_segment(Some("cd"), 0).await.unwrap());
    assert!(backup.epochs(0).await.unwrap().is_empty());
    assert!(backup.create_epoch(0, bytes("ab")).await.unwrap());
    assert!(!backup.create_epoch(0, bytes("cd")).await.unwrap());
    assert_eq!(backup.epochs(0).await.unwrap(), ["ab"]);
}

async fn what_is_there_is_listed(backup: &BackupStore) {
    let listed: Vec<_> = backup.list().try_collect().await.unwrap();
    let of = |kind: &str| {
        listed
            .iter()
            .filter(|(name, _)| name.starts_with(kind))
            .count()
    };
    assert_eq!(of("originals/"), LENGTHS.len() + 2, "{listed:?}");
    assert_eq!((of("ledger/"), of("epochs/")), (3, 1));
    assert_eq!(of("probe/"), 0, "the probe leaves nothing behind");
    let mut lengths: Vec<_> = listed
        .iter()
        .filter(|(name, _)| name.starts_with("sums/"))
        .map(|(_, length)| *length)
        .collect();
    lengths.sort_unstable();
    assert_eq!(lengths, [18 * 32, 19 * 32]);
}

/// Pseudo-random bytes and their id.
pub(crate) fn original(length: usize, seed: u64) -> (OriginalId, Vec<u8>) {
    let mut state = seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) | 1;
    let mut next = || {
        state ^= state << 13;
        state ^= state >> 7;
        state ^= state << 17;
        state.to_le_bytes()
    };
    let mut bytes: Vec<u8> = (0..length.div_ceil(8)).flat_map(|_| next()).collect();
    bytes.truncate(length);
    (OriginalId::new(Sha256::digest(&bytes).into()), bytes)
}

/// The bytes in pieces, as read from a disk.
pub(crate) fn pieces(bytes: &[u8]) -> impl Stream<Item = io::Result<Bytes>> + Send + use<> {
    let pieces: Vec<_> = bytes.chunks(100_000).map(Bytes::copy_from_slice).collect();
    stream::iter(pieces.into_iter().map(Ok))
}

pub(crate) async fn whole(bytes: VerifiedStream) -> Vec<u8> {
    bytes.try_collect::<Vec<_>>().await.unwrap().concat()
}

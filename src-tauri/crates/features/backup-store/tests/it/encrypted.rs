//! Encrypted backups: what the store can see, what happens with another key, and that modified data
//! is rejected.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use futures_util::TryStreamExt;
use kinfolio_backup_store::{BackupKeys, BackupStore, BackupStoreError, OriginalId, Put};

use crate::conformance::{folder, original, pieces, suite, whole};

const MIB: usize = 1 << 20;

/// The length of an encrypted chunk, and the offset of the first one.
const CHUNK: usize = MIB + 16;
const HEAD: usize = 35;

/// A new random key.
pub(crate) fn key() -> [u8; 32] {
    kinfolio_environment::random()
}

/// The files below a folder that contain encrypted objects.
fn sealed(dir: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut folders = vec![dir.join("sealed")];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).into_iter().flatten() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
            } else {
                found.push(path);
            }
        }
    }
    found
}

async fn put(backup: &BackupStore, length: usize, seed: u64) -> (OriginalId, Vec<u8>) {
    let (id, bytes) = original(length, seed);
    let put = backup.put_original(id, length as u64, pieces(&bytes)).await;
    assert_eq!(put.unwrap(), Put::New);
    (id, bytes)
}

#[tokio::test]
async fn a_replaced_key_opens_only_what_was_written_before() {
    let store = BackupStore::in_memory();
    let first = key();
    let seal = Arc::new(BackupKeys::new(&first));
    let ours = store.clone().with_keys(seal.clone(), true);
    let old = store.encrypted(&first);
    ours.reach().await.unwrap();
    let (before, _) = put(&ours, 100, 1).await;
    seal.set_later_keys(&[key(), key()], Some("a notice".into()));
    ours.reach().await.unwrap();
    // The large one is uploaded in parts.
    for length in [100, 9 * MIB] {
        let (after, _) = put(&ours, length, 2).await;
        let read = old.verify_original(after, length as u64).await;
        assert!(
            matches!(read, Err(BackupStoreError::WrongKey { .. })),
            "{read:?}"
        );
    }
    for backup in [&ours, &old] {
        backup.verify_original(before, 100).await.unwrap();
    }
    assert!(matches!(
        old.reach().await,
        Err(BackupStoreError::KeyReplaced { .. })
    ));
    assert_eq!(old.key_notice().await.unwrap().unwrap(), "a notice");
}

#[tokio::test]
async fn an_encrypted_bucket_passes_the_conformance_suite() {
    suite(&BackupStore::in_memory().encrypted(&key()), true).await;
    let dir = tempfile::tempdir().unwrap();
    suite(&folder(dir.path()).encrypted(&key()), false).await;
}

#[tokio::test]
async fn the_bucket_sees_no_name_and_no_content() {
    let dir = tempfile::tempdir().unwrap();
    let backup = folder(dir.path()).encrypted(&key());
    backup.reach().await.unwrap();
    for length in [3 * MIB, 9 * MIB] {
        let bytes = vec![b'a'; length];
        let id = OriginalId::new(<sha2::Sha256 as sha2::Digest>::digest(&bytes).into());
        backup
            .put_original(id, length as u64, pieces(&bytes))
            .await
            .unwrap();
    }
    backup
        .create_segment(None, 0, "a segment".into())
        .await
        .unwrap();
    let files = sealed(dir.path());
    // Two originals, and the segment with its spare.
    assert_eq!(files.len(), 4);
    for file in files {
        let bytes = fs::read(&file).unwrap();
        for plain in [&b"aaaa"[..], b"segment", b"original"] {
            let seen = bytes.windows(plain.len()).any(|window| window == plain);
            assert!(!seen, "{} shows {plain:?}", file.display());
        }
    }
    let listed: Vec<_> = backup.list().try_collect().await.unwrap();
    for (name, _) in listed {
        assert!(name == "encrypted" || name.starts_with("sealed/"), "{name}");
    }
}

#[tokio::test]
async fn a_wrong_or_missing_key_is_reported() {
    let dir = tempfile::tempdir().unwrap();
    let ours = key();
    let backup = folder(dir.path()).encrypted(&ours);
    backup.reach().await.unwrap();
    let (id, bytes) = put(&backup, 1000, 1).await;
    let none = folder(dir.path()).reach().await.unwrap_err();
    assert!(matches!(none, BackupStoreError::Encrypted { .. }), "{none}");
    let other = folder(dir.path()).encrypted(&key());
    let wrong = other.reach().await.unwrap_err();
    assert!(
        matches!(wrong, BackupStoreError::WrongKey { .. }),
        "{wrong}"
    );
    let missing = other.original(id, 1000).await.map(drop).unwrap_err();
    assert!(
        matches!(missing, BackupStoreError::Missing { .. }),
        "{missing}"
    );
    let again = folder(dir.path()).encrypted(&ours);
    again.reach().await.unwrap();
    assert_eq!(whole(again.original(id, 1000).await.unwrap()).await, bytes);
}

/// Expects an error when an original is read completely, and when its end is read.
async fn refused(backup: &BackupStore, id: OriginalId, size: u64, what: &str) {
    let all = async {
        backup
            .original(id, size)
            .await?
            .try_collect::<Vec<_>>()
            .await
    };
    let error = all.await.unwrap_err();
    assert!(
        matches!(error, BackupStoreError::Damaged { .. }),
        "{what}: {error}"
    );
    let part = backup.original_range(id, size, size - 1..size);
    let part = async { part.await?.try_collect::<Vec<_>>().await };
    let error = part.await.unwrap_err();
    assert!(
        matches!(error, BackupStoreError::Damaged { .. }),
        "{what}: {error}"
    );
}

#[tokio::test]
async fn tampered_objects_are_rejected() {
    let dir = tempfile::tempdir().unwrap();
    let backup = folder(dir.path()).encrypted(&key());
    let length = 9 * MIB + 5;
    let size = length as u64;
    let (id, bytes) = put(&backup, length, 1).await;
    let path = sealed(dir.path()).pop().unwrap();
    let stored = fs::read(&path).unwrap();
    assert_eq!(stored.len(), HEAD + length + 10 * 16);
    let (other, _) = put(&backup, length, 2).await;
    let others = sealed(dir.path())
        .into_iter()
        .find(|file| *file != path)
        .unwrap();

    let last = HEAD + 9 * CHUNK;
    let mut altered = stored.clone();
    altered[last + 2] ^= 1;
    let mut nonce = stored.clone();
    nonce[HEAD - 1] ^= 1;
    // The same length as before, but the last chunk is replaced by the beginning of the one before.
    let mut reordered = stored.clone();
    reordered.copy_within(last - CHUNK..last - CHUNK + stored.len() - last, last);
    let swapped = fs::read(&others).unwrap();
    let cut = stored[..last].to_vec();
    for (what, tampered) in [
        ("altered", altered),
        ("another nonce", nonce),
        ("reordered", reordered),
        ("another object's", swapped),
        ("cut", cut),
        ("empty", Vec::new()),
    ] {
        fs::write(&path, tampered).unwrap();
        refused(&backup, id, size, what).await;
    }
    // Two chunks in the middle, swapped.
    let mut exchanged = stored.clone();
    let one = HEAD + CHUNK;
    let two = HEAD + 2 * CHUNK;
    exchanged[one..two].copy_from_slice(&stored[two..two + CHUNK]);
    exchanged[two..two + CHUNK].copy_from_slice(&stored[one..two]);
    fs::write(&path, exchanged).unwrap();
    let all = async {
        backup
            .original(id, size)
            .await?
            .try_collect::<Vec<_>>()
            .await
    };
    assert!(matches!(
        all.await.unwrap_err(),
        BackupStoreError::Damaged { .. }
    ));

    // The device that has the original repairs it.
    let mended = backup.put_original(id, size, pieces(&bytes)).await.unwrap();
    assert_eq!(mended, Put::New);
    assert_eq!(whole(backup.original(id, size).await.unwrap()).await, bytes);
    backup.verify_original(other, size).await.unwrap();

    // Checking only its length is fast.
    backup.check_original_metadata(id, size).await.unwrap();
    let short = backup.check_original_metadata(id, size + 1).await;
    assert!(
        matches!(short, Err(BackupStoreError::Damaged { .. })),
        "{short:?}"
    );
    let nowhere = backup
        .check_original_metadata(OriginalId::new([9; 32]), size)
        .await;
    assert!(
        matches!(nowhere, Err(BackupStoreError::Missing { .. })),
        "{nowhere:?}"
    );
}

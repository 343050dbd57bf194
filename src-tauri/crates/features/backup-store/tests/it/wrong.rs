//! Backups that are damaged, unreachable, or deny access: no wrong bytes are returned, and the
//! errors name the backup and no secret.

use std::fs;
use std::path::{Path, PathBuf};

use futures_util::TryStreamExt;
use harness::emulator::{Cloud, Emulator};
use kinfolio_backup_store::{BackupStore, BackupStoreError, Put};

use crate::conformance::{folder, original, pieces, whole};

const MIB: usize = 1 << 20;

/// The file of an original, or of its sums, in a folder.
fn file(dir: &Path, kind: &str, hex: &str) -> PathBuf {
    dir.join(kind).join(&hex[..2]).join(&hex[2..4]).join(hex)
}

#[tokio::test]
async fn a_damaged_original_is_detected_reported_and_replaced() {
    let dir = tempfile::tempdir().unwrap();
    let backup = folder(dir.path());
    for length in [5000, 20 * MIB] {
        let (id, bytes) = original(length, 1);
        let size = length as u64;
        backup.put_original(id, size, pieces(&bytes)).await.unwrap();
        let path = file(dir.path(), "originals", &id.to_string());
        for at in [0, length / 2, length - 1] {
            let mut damaged = bytes.clone();
            damaged[at] ^= 0x40;
            fs::write(&path, &damaged).unwrap();
            let read = backup.original(id, size).await.unwrap();
            let mut given = 0;
            let read = read.try_for_each(|piece| {
                given += piece.len();
                async { Ok(()) }
            });
            let error = read.await.unwrap_err();
            assert!(error.to_string().contains(&id.to_string()), "{error}");
            assert!(error.to_string().contains("file:///"), "{error}");
            assert!(matches!(error, BackupStoreError::Damaged { .. }), "{error}");
            assert!(given < length, "the end was returned");
            let at = at as u64;
            let part = async {
                backup
                    .original_range(id, size, at..at + 1)
                    .await?
                    .try_collect::<Vec<_>>()
                    .await
            };
            let error = part.await.unwrap_err();
            assert!(matches!(error, BackupStoreError::Damaged { .. }), "{error}");
        }
        let put = backup.put_original(id, size, pieces(&bytes)).await.unwrap();
        assert_eq!(put, Put::New);
        assert_eq!(fs::read(&path).unwrap(), bytes);
        fs::write(&path, &bytes[1..]).unwrap();
        let error = backup.original(id, size).await.map(drop).unwrap_err();
        assert!(matches!(error, BackupStoreError::Damaged { .. }), "{error}");
        backup.put_original(id, size, pieces(&bytes)).await.unwrap();
    }
}

#[tokio::test]
async fn damaged_checksums_are_reported_and_rebuilt() {
    let dir = tempfile::tempdir().unwrap();
    let backup = folder(dir.path());
    let length = 20 * MIB;
    let (id, bytes) = original(length, 1);
    let size = length as u64;
    backup.put_original(id, size, pieces(&bytes)).await.unwrap();
    let path = file(dir.path(), "sums", &id.to_string());
    let sums = fs::read(&path).unwrap();
    let mut damaged = sums.clone();
    damaged[33] ^= 1;
    fs::write(&path, damaged).unwrap();
    let error = backup
        .original_range(id, size, 0..9)
        .await
        .map(drop)
        .unwrap_err();
    assert!(error.to_string().contains("sums/"), "{error}");
    backup.verify_original(id, size).await.unwrap();
    assert_eq!(fs::read(&path).unwrap(), sums);
    let part = backup.original_range(id, size, 0..9).await.unwrap();
    assert_eq!(whole(part).await, &bytes[..9]);
}

/// The errors of `backup` for every kind of request.
async fn refusals(backup: &BackupStore) -> Vec<BackupStoreError> {
    let (id, bytes) = original(1000, 4);
    vec![
        backup.reach().await.unwrap_err(),
        backup
            .put_original(id, 1000, pieces(&bytes))
            .await
            .unwrap_err(),
        backup.original(id, 1000).await.map(drop).unwrap_err(),
    ]
}

#[tokio::test]
async fn system_refused_cloud_requests_are_reported() {
    for cloud in [Cloud::Azure, Cloud::S3] {
        let emulator = Emulator::start(cloud);
        let url = emulator.url("home").replace("photos", "fotos");
        let backup = BackupStore::open(&url.parse().unwrap(), emulator.variables()).unwrap();
        for error in refusals(&backup).await {
            assert!(
                matches!(error, BackupStoreError::NoSuchBucket { .. }),
                "{error}"
            );
            assert!(error.to_string().contains(&url), "{error}");
        }
    }
    let azurite = Emulator::start(Cloud::Azure);
    for variables in [azurite.wrong_variables(), azurite.expired_variables()] {
        let url = azurite.url("home");
        let backup = BackupStore::open(&url.parse().unwrap(), variables.clone()).unwrap();
        for error in refusals(&backup).await {
            assert!(
                matches!(error, BackupStoreError::Credentials { .. }),
                "{error}"
            );
            let told = format!("{error} {error:?} {backup:?}");
            assert!(told.contains(&url), "{told}");
            assert!(!told.contains("sig=") && !told.contains("aHVud"), "{told}");
        }
    }
}

#[tokio::test]
async fn system_an_unreachable_cloud_is_reported() {
    let moto = Emulator::start(Cloud::S3);
    let address = moto.url("home").parse().unwrap();
    let backup = BackupStore::open(&address, moto.variables()).unwrap();
    backup.reach().await.unwrap();
    drop(moto);
    let error = backup.reach().await.unwrap_err();
    assert!(
        matches!(error, BackupStoreError::Unreachable { .. }),
        "{error}"
    );
    assert!(error.to_string().contains("Connection refused"), "{error}");
}

#[tokio::test]
async fn a_missing_folder_is_reported() {
    let dir = tempfile::tempdir().unwrap();
    let backup = folder(dir.path());
    dir.close().unwrap();
    let error = backup.reach().await.unwrap_err();
    assert!(
        matches!(error, BackupStoreError::NoSuchBucket { .. }),
        "{error}"
    );
}

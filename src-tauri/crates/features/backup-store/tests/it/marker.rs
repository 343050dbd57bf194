//! If the disk behind a folder is removed or replaced while it is in use, the other folder is not
//! mistaken for it.

use std::fs;

use bytes::Bytes;
use futures_util::{StreamExt, stream};
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use tempfile::TempDir;

use crate::conformance::{folder, original, pieces};

/// A marked backup in a folder where disks are mounted.
async fn mounted(dir: &TempDir, encrypted: bool) -> BackupStore {
    let mount = dir.path().join("mount");
    fs::create_dir(&mount).unwrap();
    let backup = if encrypted {
        folder(&mount).encrypted(&[7; 32])
    } else {
        folder(&mount)
    };
    assert_eq!(backup.marker().await.unwrap(), None);
    assert!(backup.set_marker("one".into(), false).await.unwrap());
    assert!(!backup.set_marker("other".into(), false).await.unwrap());
    assert_eq!(backup.marker().await.unwrap().unwrap(), "one");
    backup.guarded("the disk", true)
}

fn unplug(dir: &TempDir) {
    fs::rename(dir.path().join("mount"), dir.path().join("drawer")).unwrap();
    fs::create_dir(dir.path().join("mount")).unwrap();
}

#[tokio::test]
async fn nothing_is_stored_below_a_mount_point_that_is_unmounted_during_an_upload() {
    for encrypted in [false, true] {
        for size in [1000, 9_000_000_usize] {
            let dir = TempDir::new().unwrap();
            let backup = mounted(&dir, encrypted).await;
            let (id, bytes) = original(size, 1);
            let half = size / 2;
            let one = bytes[..half].to_vec();
            let other = bytes[half..].to_vec();
            let swapped = stream::iter([one, other])
                .enumerate()
                .map(|(number, piece)| {
                    if number == 1 {
                        unplug(&dir);
                    }
                    Ok(Bytes::from(piece))
                });
            let put = backup.put_original(id, size as u64, swapped).await;
            assert!(
                matches!(put, Err(BackupStoreError::Replaced { .. })),
                "{put:?}"
            );
            let left = fs::read_dir(dir.path().join("mount")).unwrap().count();
            assert_eq!(left, 0, "encrypted: {encrypted}, {size} bytes");
            // It also does not count as a backup that has lost the original.
            let found = backup.check_original_metadata(id, size as u64).await;
            assert!(
                matches!(found, Err(BackupStoreError::Replaced { .. })),
                "{found:?}"
            );
            assert!(!backup.is_in_place());
            fs::remove_dir(dir.path().join("mount")).unwrap();
            fs::rename(dir.path().join("drawer"), dir.path().join("mount")).unwrap();
            assert!(backup.is_in_place());
            let again = backup.put_original(id, size as u64, pieces(&bytes)).await;
            again.unwrap();
        }
    }
}

#[tokio::test]
async fn a_folder_that_is_rolled_back_after_opening_is_detected() {
    for encrypted in [false, true] {
        let dir = TempDir::new().unwrap();
        let backup = mounted(&dir, encrypted).await;
        for number in 0..2 {
            let created = backup.create_segment(None, number, "blocks".into()).await;
            created.unwrap();
            backup.expect_segment(None, number);
        }
        assert!(backup.is_in_place());
        backup.expect_segment(None, 2);
        assert!(!backup.is_in_place());
        let refused = backup.create_segment(None, 3, "blocks".into()).await;
        assert!(
            matches!(refused, Err(BackupStoreError::Replaced { .. })),
            "{refused:?}"
        );
    }
}

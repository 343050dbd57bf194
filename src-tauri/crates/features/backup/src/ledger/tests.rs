//! Rounds of the worker that meet something unusual: the choice of another backup, or a segment with only its spare.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_catalog::SettingsChange;
use kinfolio_core::writing::submit::record_settings;

use super::*;
use crate::choice;

#[tokio::test(flavor = "multi_thread")]
async fn what_the_old_backup_holds_is_not_credited_to_the_new_one() {
    let folder = tempfile::tempdir().unwrap();
    let (backup, _) = crate::tests::new_backup(folder.path()).await;
    let choose = async |name: &str| {
        let disk = folder.path().join(name);
        std::fs::create_dir(&disk).unwrap();
        let address = choice::normal_address(disk.to_str().unwrap()).unwrap();
        let change = SettingsChange {
            backup: Some(Some(address)),
            ..SettingsChange::default()
        };
        choice::record(&backup, change).await.unwrap();
        backup.connection().open().await.unwrap().unwrap()
    };
    let old = choose("old").await;
    let new = choose("new").await;

    let tip = backup.node().tip().height;
    store_up_to(&backup, &old, tip).await.unwrap();
    assert!(saved_progress(&backup, &new, &BranchRange::FIRST).is_none());
    assert_eq!(backup.connection().status().unwrap().blocks, None);

    store_up_to(&backup, &new, tip).await.unwrap();
    let saved = saved_progress(&backup, &new, &BranchRange::FIRST).unwrap();
    assert_eq!(saved.next, tip + 1);
    backup.close().await;
}

/// A plain backup whose first segment has two or more blocks, the file of that segment, and a segment with only the
/// first of these blocks.
async fn with_long_segment(folder: &Path) -> (Backup, Arc<BackupStore>, PathBuf, Excerpt) {
    let (backup, disk) = crate::tests::new_backup(folder).await;
    let address = choice::normal_address(disk.to_str().unwrap()).unwrap();
    let change = SettingsChange {
        backup: Some(Some(address)),
        backup_encrypted: Some(false),
        ..SettingsChange::default()
    };
    choice::record(&backup, change.clone()).await.unwrap();
    let store = backup.connection().open().await.unwrap().unwrap();
    let tip = backup.node().tip().height;
    store_up_to(&backup, &store, tip).await.unwrap();
    let short = blocks_for_segment(&backup, UP_TO_FOUNDING, 0)
        .unwrap()
        .unwrap();
    assert!(short.end() <= tip);
    // A folder that loses its last segment counts as another disk, so a second segment follows.
    record_settings(&backup, change).await.unwrap();
    store_up_to(&backup, &store, tip + 1).await.unwrap();
    (backup, store, disk.join(format!("ledger/{:020}", 0)), short)
}

fn spare_in(folder: &Path) -> PathBuf {
    folder.join(format!("nas/spare/ledger/{:020}", 0))
}

fn at_start() -> SegmentPosition {
    SegmentPosition {
        range_index: 0,
        number: 0,
        next: 0,
        previous_hash: None,
        lost_race: false,
    }
}

/// The first branch of a device that has left it after block 0.
const UP_TO_FOUNDING: BranchRange = BranchRange {
    to: Some(0),
    ..BranchRange::FIRST
};

#[tokio::test(flavor = "multi_thread")]
async fn a_lost_segment_is_not_replaced_by_one_that_is_shorter_than_its_spare() {
    let folder = tempfile::tempdir().unwrap();
    let (backup, store, file, _) = with_long_segment(folder.path()).await;
    let long = std::fs::read(&file).unwrap();
    std::fs::remove_file(&file).unwrap();

    let created = create(&backup, &store, &UP_TO_FOUNDING, &mut at_start()).await;
    assert!(matches!(created, Ok(Created::Theirs(_))));
    assert_eq!(std::fs::read(&file).unwrap(), long);
    backup.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_lost_segment_is_not_replaced_by_a_longer_one_either() {
    let folder = tempfile::tempdir().unwrap();
    let (backup, store, file, short) = with_long_segment(folder.path()).await;
    std::fs::write(spare_in(folder.path()), short.encode()).unwrap();
    std::fs::remove_file(&file).unwrap();

    let created = create(&backup, &store, &BranchRange::FIRST, &mut at_start()).await;
    assert!(matches!(created, Ok(Created::Theirs(_))));
    assert_eq!(std::fs::read(file).unwrap(), short.encode());
    backup.close().await;
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn a_lost_segment_whose_spare_cannot_be_read_is_neither_replaced_nor_taken_for_the_end() {
    let folder = tempfile::tempdir().unwrap();
    let (backup, store, file, _) = with_long_segment(folder.path()).await;
    // A link to itself cannot be read, like a file on a bad sector.
    let spare = spare_in(folder.path());
    std::fs::remove_file(&spare).unwrap();
    std::os::unix::fs::symlink(&spare, &spare).unwrap();
    std::fs::remove_file(&file).unwrap();

    let created = create(&backup, &store, &BranchRange::FIRST, &mut at_start()).await;
    assert!(created.is_err() && !file.exists());
    let intact =
        kinfolio_backup_branches::segments::intact_excerpts(&store, &BranchRange::FIRST, 0, true)
            .await;
    assert_eq!(intact.unwrap().map(|copies| copies.len()), Some(0));
    backup.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_test_of_the_backup_repairs_a_segment_that_is_shorter_than_its_spare() {
    let folder = tempfile::tempdir().unwrap();
    let (backup, _, file, short) = with_long_segment(folder.path()).await;
    let long = std::fs::read(&file).unwrap();
    std::fs::write(&file, short.encode()).unwrap();

    assert_eq!(crate::rehearsal::run(&backup).await.unwrap().repaired, 1);
    assert_eq!(std::fs::read(&file).unwrap(), long);
    backup.close().await;
}

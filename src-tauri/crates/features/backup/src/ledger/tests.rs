//! A round of the worker that outlasts the choice of another backup.

use kinfolio_catalog::SettingsChange;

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

//! A purged original that another device is still uploading.

use kinfolio_catalog::{ImportId, Metadata, PhotoAdded, PhotoChange, SettingsChange};
use kinfolio_core::writing::submit::record_settings;
use kinfolio_node::Term;

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn an_upload_is_waited_for_without_filling_the_ledger() {
    let folder = tempfile::tempdir().unwrap();
    let (backup, nas) = crate::tests::new_backup(folder.path()).await;

    let id = FileHash([1; 32]);
    let added = PhotoAdded {
        id,
        import: ImportId([0; 8]),
        uploader: None,
        sender: None,
        name: "one".to_owned(),
        folder: String::new(),
        size: 3,
        metadata: Metadata::default(),
        tags: Vec::new(),
        albums: Vec::new(),
        people: Vec::new(),
        caption: String::new(),
        rating: 0,
        favorite: false,
        hidden: false,
        archived: false,
        fields: [].into(),
        sidecar: Vec::new(),
        change: None,
    };
    send(
        &backup,
        vec![LibraryEdit::PhotoAdded(Box::new(added)).encode()],
    )
    .await
    .unwrap();

    // Another device has recorded the original as stored, and is storing it again.
    let address = crate::choice::normal_address(nas.to_str().unwrap()).unwrap();
    let stored = LibraryEdit::Stored {
        backup: address.clone(),
        originals: vec![id],
        generation: 0,
        verified_ms: now_ms(),
    };
    send(&backup, vec![stored.encode()]).await.unwrap();
    let task = storing::task(id, 0, &address, 0).unwrap();
    let term = Term::try_from(Duration::from_secs(600)).unwrap();
    backup.node().claim(task.clone(), term).await.unwrap();

    let trash = PhotoChange {
        trash: Some(true),
        ..PhotoChange::default()
    };
    for edit in [
        LibraryEdit::Change {
            photos: vec![id],
            change: trash,
        },
        LibraryEdit::Purged { photos: vec![id] },
    ] {
        send(&backup, vec![edit.encode()]).await.unwrap();
    }
    let change = SettingsChange {
        backup: Some(Some(address.clone())),
        ..SettingsChange::default()
    };
    record_settings(&backup, change).await.unwrap();
    assert!(next_batch(&backup, &address).await.unwrap().is_some());
    let before = backup.node().tip().height;
    let next = Purging::default().round(&backup).await.unwrap();
    assert!(
        backup.node().tip().height > before,
        "it has claimed the task"
    );
    // The block with its own claim must not start the next round.
    assert!(matches!(next, Next::After(WAIT_PAUSE)));
    assert!(next_batch(&backup, &address).await.unwrap().is_some());
    backup.close().await;
}

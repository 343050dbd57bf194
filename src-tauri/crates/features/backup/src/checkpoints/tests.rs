//! When a checkpoint is due, and what happens to one after an interrupted upload.

use std::fs;

use bytes::Bytes;
use kinfolio_backup_store::Content;

use super::*;
use crate::credentials::connect;

#[test]
fn a_checkpoint_is_due_when_it_saves_much() {
    for (edits, last, due) in [
        (EDITS_MIN - 1, None, false),
        (EDITS_MIN, None, true),
        (EDITS_MIN, Some(EDITS_MIN), false),
        (2 * EDITS_MIN, Some(EDITS_MIN), true),
        (1_199_999, Some(960_000), false),
        (1_200_000, Some(960_000), true),
        (10, Some(20), false),
    ] {
        assert_eq!(is_due(edits, last), due, "{edits} {last:?}");
    }
}

/// Writes this many edits.
async fn write(backup: &Backup, edits: u64) {
    let edits = (0..edits).map(|n| Bytes::from(n.to_be_bytes().to_vec()));
    let next = backup.node().tip().height + 1;
    let receipt = backup.node().submit(edits.collect()).await.unwrap();
    // On a busy machine, they are still pending when the node answers.
    let height = receipt.height.unwrap_or(next);
    backup.projection().wait_until_shown(height).await.unwrap();
}

/// Stores a checkpoint's content without its manifest, as if the process had been killed.
async fn half_stored(backup: &Backup, store: &BackupStore) -> Content {
    let content = spool::create(backup).unwrap().unwrap().content();
    let bytes = spool::read(backup.layout()).await.unwrap();
    store.put_content(content, bytes).await.unwrap();
    content
}

async fn is_there(store: &BackupStore, content: Content) -> bool {
    store.content(content).await.is_ok()
}

#[tokio::test(flavor = "multi_thread")]
async fn an_interrupted_checkpoint_upload_is_resumed_or_cleaned_up() {
    let folder = tempfile::tempdir().unwrap();
    let (backup, nas) = crate::tests::new_backup(folder.path()).await;
    let store = connect(&nas, &format!("file://{}", nas.display())).unwrap();

    write(&backup, EDITS_MIN).await;
    let first = half_stored(&backup, &store).await;
    let layout = backup.layout();
    let kept =
        [layout.spooled(), layout.spooled_manifest()].map(|path| (fs::read(&path).unwrap(), path));
    write(&backup, 1).await;

    // It continues with exactly the same file.
    let Outcome::Ours(edits) = store_checkpoint(&backup, &store, 0, None).await.unwrap() else {
        panic!("no other device stores checkpoints");
    };
    let manifest = read_manifest(&store, 0).await.unwrap().unwrap();
    assert_eq!((manifest.content(), manifest.edits), (first, edits));
    assert!(!spool::exists(layout));

    // A checkpoint whose manifest already exists stays.
    for (bytes, path) in kept {
        fs::write(path, bytes).unwrap();
    }
    discard_unfinished(&backup, &store, Some(0)).await.unwrap();
    assert!(is_there(&store, first).await && !spool::exists(layout));

    // A checkpoint is deleted if it is no longer due, or if another device was faster.
    write(&backup, 1).await;
    let second = half_stored(&backup, &store).await;
    discard_unfinished(&backup, &store, Some(0)).await.unwrap();
    assert!(!is_there(&store, second).await && !spool::exists(layout));
    write(&backup, EDITS_MIN).await;
    let third = half_stored(&backup, &store).await;
    let stored = store_checkpoint(&backup, &store, 0, Some(edits))
        .await
        .unwrap();
    assert_eq!(stored, Outcome::Theirs);
    assert!(!is_there(&store, third).await && is_there(&store, first).await);

    // If the file is damaged, it is created again.
    let fourth = half_stored(&backup, &store).await;
    store.delete_content(fourth).await.unwrap();
    fs::write(layout.spooled(), vec![0; fourth.size as usize]).unwrap();
    store_checkpoint(&backup, &store, 1, Some(edits))
        .await
        .unwrap_err();
    let stored = store_checkpoint(&backup, &store, 1, Some(edits))
        .await
        .unwrap();
    assert!(matches!(stored, Outcome::Ours(_)), "{stored:?}");
    assert!(is_there(&store, fourth).await && is_there(&store, first).await);
    backup.close().await;
}

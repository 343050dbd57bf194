//! A catalogue from another device is compared with the chain, and deleted if they differ.

use std::fs;
use std::path::PathBuf;

use kinfolio_catalog::FileHash;
use kinfolio_core::error::LibraryError;
use kinfolio_core::lifecycle::founding::{self, Founding};
use kinfolio_core::projection::checkpoint::proving;
use kinfolio_ingest::upload;

use crate::Library;

/// Creates a library with `photos`, and closes it.
async fn made(folder: &tempfile::TempDir, name: &str, photos: &[&'static str]) -> PathBuf {
    let root = folder.path().join(name);
    let founding = Founding {
        household: "Test".to_owned(),
        device: name.to_owned(),
    };
    founding::found(&root, &founding).unwrap();
    let library = Library::open(&root).await.unwrap();
    for photo in photos {
        let bytes = futures_util::stream::iter([Ok(photo.as_bytes().into())]);
        upload::store(
            library.ingest(),
            upload::Upload::new(crate::Origin::Person, photo),
            bytes,
        )
        .await
        .unwrap();
    }
    library.close().await;
    drop(library);
    root
}

async fn photos(library: &Library) -> Vec<FileHash> {
    let all = library.core().read(|view| {
        let months = view.months()?;
        let rows = months
            .iter()
            .map(|one| view.month(one.month, 0, usize::MAX));
        let rows: Result<Vec<_>, _> = rows.collect();
        Ok(rows?.into_iter().flatten().map(|row| row.id).collect())
    });
    all.await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_false_checkpoint_is_detected_and_removed_at_the_next_start() {
    let folder = tempfile::tempdir().unwrap();
    let here = made(&folder, "here", &["one", "two"]).await;
    let other = made(&folder, "other", &["three"]).await;
    let library = Library::open(&here).await.unwrap();
    let right = photos(&library).await;
    library.close().await;
    drop(library);
    fs::copy(
        other.join("catalog/catalog.redb"),
        here.join("catalog/catalog.redb"),
    )
    .unwrap();
    // A damaged mark counts too.
    fs::write(here.join("catalog/unproven"), "").unwrap();
    fs::remove_dir_all(here.join("index")).unwrap();

    let library = Library::open(&here).await.unwrap();
    assert_eq!(photos(&library).await.len(), 1, "what was given is shown");
    let held_up = library
        .core()
        .projection()
        .wait_until_shown(3)
        .await
        .unwrap_err();
    let LibraryError::Behind { why, .. } = &held_up else {
        panic!("{held_up}");
    };
    assert!(why.contains("does not match the ledger"), "{why}");
    assert!(proving(library.core()).is_some());
    library.close().await;
    drop(library);

    let library = Library::open(&here).await.unwrap();
    assert_eq!(
        (photos(&library).await, proving(library.core())),
        (right, None)
    );
    library
        .core()
        .projection()
        .wait_until_indexed()
        .await
        .unwrap();
    library.close().await;
    drop(library);
    for gone in ["catalog.false", "catalog/unproven", "catalog/proof"] {
        assert!(!here.join(gone).exists(), "{gone}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_valid_checkpoint_is_proved_and_the_library_stays_usable() {
    let folder = tempfile::tempdir().unwrap();
    let here = made(&folder, "here", &["one", "two"]).await;
    fs::write(here.join("catalog/unproven"), "3\n").unwrap();
    let library = Library::open(&here).await.unwrap();
    let mut proving = library.core().projection().verification.subscribe();
    proving.wait_for(Option::is_none).await.unwrap();
    assert_eq!(photos(&library).await.len(), 2);
    let bytes = futures_util::stream::iter([Ok(b"three".as_slice().into())]);
    upload::store(
        library.ingest(),
        upload::Upload::new(crate::Origin::Person, "three"),
        bytes,
    )
    .await
    .unwrap();
    assert_eq!(photos(&library).await.len(), 3);
    library.close().await;
    drop(library);
}

//! Builds the catalogue while `restore/ledger.rs` is still downloading blocks. It starts from a checkpoint in the
//! backup and applies the later blocks, or applies all blocks if no checkpoint can be used.
//!
//! A checkpoint is only compared with the hash of its last block here. The library verifies its contents after it is
//! opened, as it does with a checkpoint from another device.

use std::{fs, io};

use futures_util::TryStreamExt;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::BackupStore;
use kinfolio_catalog::{Catalog, CheckpointError};
use kinfolio_common::files;
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::projection::checkpoint::receive;
use kinfolio_node::{HouseholdId, RestoredBlocks};
use kinfolio_search::Index;
use tokio::sync::watch;
use tokio::task::{JoinHandle, spawn_blocking};

use super::ledger::ChainProgress;
use crate::checkpoint_manifest::{CheckpointManifest, last_manifest, read_manifest};

/// Most blocks applied in one transaction.
const BLOCKS_PER_STEP: usize = 64;

/// How many checkpoints are tried, the latest first. The backup keeps this many.
const TRIED_MAX: u64 = 2;

/// A catalogue that includes the whole restored ledger.
pub(super) struct BuiltCatalog {
    pub(super) catalog: Catalog,
    /// Whether the catalogue is based on a checkpoint, which is not verified yet.
    pub(super) is_from_checkpoint: bool,
}

/// Builds the catalogue from `restored`, until the sender of `progress` is dropped. If a checkpoint is used, this also
/// builds most of the search index.
pub(super) async fn build(
    layout: &Layout,
    store: &BackupStore,
    restored: &RestoredBlocks,
    mut progress: watch::Receiver<ChainProgress>,
) -> Result<BuiltCatalog> {
    // The first block names the household, which a checkpoint must match.
    let first = progress.wait_for(Option::is_some).await;
    let household = first.ok().and_then(|first| *first);
    if let Some((household, _)) = household
        && let Some(manifest) = load_checkpoint(layout, store, household).await
    {
        match catch_up(layout, &manifest, restored, progress.clone()).await {
            Ok(catalog) => {
                return Ok(BuiltCatalog {
                    catalog,
                    is_from_checkpoint: true,
                });
            }
            Err(error) => {
                tracing::warn!(%error, bucket = %store, height = manifest.tip.height, "cannot use the checkpoint in the bucket; replaying the whole ledger");
                clear(layout)?;
            }
        }
    }
    let catalog = Catalog::open(&layout.catalog())?;
    follow(&catalog, restored, progress).await?;
    Ok(BuiltCatalog {
        catalog,
        is_from_checkpoint: false,
    })
}

/// Creates the catalogue from the latest usable checkpoint, and returns its manifest. `None` if no checkpoint can be
/// used, and no catalogue exists then.
async fn load_checkpoint(
    layout: &Layout,
    store: &BackupStore,
    household: HouseholdId,
) -> Option<CheckpointManifest> {
    let last = last_manifest(store, None).await;
    let last = last.unwrap_or_else(|error| {
        tracing::warn!(%error, "cannot look for checkpoints; replaying the whole ledger");
        None
    })?;
    for number in (0..=last).rev().take(TRIED_MAX as usize) {
        match fetch(layout, store, household, number).await {
            Ok(manifest) => return Some(manifest),
            Err(error) => {
                tracing::warn!(%error, bucket = %store, number, "cannot use a checkpoint in the bucket");
            }
        }
    }
    None
}

/// Downloads the checkpoint `number` into the catalogue's folder.
async fn fetch(
    layout: &Layout,
    store: &BackupStore,
    household: HouseholdId,
    number: u64,
) -> Result<CheckpointManifest> {
    let damaged = |why| LibraryError::Checkpoint(CheckpointError::Damaged(why));
    let manifest = read_manifest(store, number).await?;
    let manifest = manifest.ok_or(damaged("its manifest cannot be read"))?;
    if manifest.household != household {
        return Err(damaged("it belongs to another household"));
    }
    if !manifest.is_readable() {
        let found = manifest.format;
        return Err(LibraryError::Checkpoint(CheckpointError::Format { found }));
    }
    let bytes = store.content(manifest.content()).await;
    let bytes = bytes.map_err(store_error)?;
    let mut pieces = bytes.map_err(io::Error::other);
    let height = receive(&layout.catalog(), &mut pieces).await?;
    if height != manifest.tip.height {
        clear(layout)?;
        return Err(damaged("its height differs from its manifest"));
    }
    Ok(manifest)
}

/// Applies the blocks after a checkpoint to its catalogue. Fails if the checkpoint's last block is not in the ledger.
async fn catch_up(
    layout: &Layout,
    manifest: &CheckpointManifest,
    restored: &RestoredBlocks,
    mut progress: watch::Receiver<ChainProgress>,
) -> Result<Catalog> {
    let catalog = Catalog::open(&layout.catalog())?;
    let index = index(layout, &catalog);
    let followed = async {
        let height = manifest.tip.height;
        // The wait fails if the ledger ends below the checkpoint. The comparison below then finds no block.
        let _ = progress
            .wait_for(|state| state.is_some_and(|(_, now)| now >= height))
            .await;
        let blocks = restored.blocks(height, 1).map_err(LibraryError::Node)?;
        let is_ours = blocks
            .first()
            .is_some_and(|block| block.hash() == manifest.tip.hash);
        if !is_ours || !catalog.snapshot()?.is_at(manifest.tip.hash)? {
            let why = "its last block differs from the ledger's";
            return Err(LibraryError::Checkpoint(CheckpointError::Damaged(why)));
        }
        follow(&catalog, restored, progress).await
    };
    // The index is awaited even after an error, because the caller then deletes the folders that it uses.
    let (followed, indexed) = tokio::join!(followed, index);
    followed?;
    if let Err(error) = indexed.map_err(|_| LibraryError::Closing)? {
        tracing::warn!(%error, "the search index will be built when the library is opened");
    }
    Ok(catalog)
}

/// Starts to build the search index for the catalogue's current state.
fn index(layout: &Layout, catalog: &Catalog) -> JoinHandle<Result<()>> {
    let folder = layout.index();
    let catalog = catalog.clone();
    spawn_blocking(move || {
        Index::open(&folder)?.follow(&catalog.view()?)?;
        Ok(())
    })
}

/// Applies blocks as they arrive, until there are no more.
async fn follow(
    catalog: &Catalog,
    restored: &RestoredBlocks,
    mut progress: watch::Receiver<ChainProgress>,
) -> Result<()> {
    loop {
        let is_over = progress.changed().await.is_err();
        let catalog = catalog.clone();
        let restored = restored.clone();
        spawn_blocking(move || apply(&catalog, &restored)).await??;
        if is_over {
            return Ok(());
        }
    }
}

/// Applies all blocks that have arrived.
fn apply(catalog: &Catalog, restored: &RestoredBlocks) -> Result<()> {
    loop {
        let next = catalog.height().map_or(0, |height| height + 1);
        let blocks = restored.blocks(next, BLOCKS_PER_STEP);
        let blocks = blocks.map_err(LibraryError::Node)?;
        if blocks.is_empty() {
            return Ok(());
        }
        catalog.apply(&blocks)?;
    }
}

/// Deletes everything that was created from a checkpoint.
fn clear(layout: &Layout) -> Result<()> {
    for folder in [layout.catalog(), layout.index()] {
        files::remove_dir_all(&folder)
            .and_then(|()| fs::create_dir(&folder))
            .doing("remove", &folder)?;
    }
    Ok(())
}

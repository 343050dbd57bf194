//! Builds the catalogue while the ledger is restored: from a checkpoint in the backup and the
//! blocks after it, or from all blocks if no checkpoint can be used. The checkpoint is not verified
//! here. The library does that after it is opened, as with a checkpoint from another device.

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

use super::ledger::Come;
use crate::checkpoint_manifest::{CheckpointManifest, last_manifest, read_manifest};

/// Most blocks applied in one transaction.
const BLOCKS_PER_STEP: usize = 64;

/// How many checkpoints are tried, the latest first. The backup keeps this many.
const TRIED_MAX: u64 = 2;

/// A catalogue that includes the whole restored ledger.
pub(super) struct Made {
    pub(super) catalog: Catalog,
    /// Whether it is based on a checkpoint that is not verified yet.
    pub(super) is_given: bool,
}

/// Builds the catalogue from all restored blocks until no more arrive. If a checkpoint saves time,
/// this also builds most of the search index.
pub(super) async fn make(
    layout: &Layout,
    store: &BackupStore,
    taken: &RestoredBlocks,
    mut come: watch::Receiver<Come>,
) -> Result<Made> {
    let begun = come.wait_for(Option::is_some).await;
    let household = begun.ok().and_then(|begun| *begun);
    if let Some((household, _)) = household
        && let Some(manifest) = given(layout, store, household).await
    {
        match on_top(layout, &manifest, taken, come.clone()).await {
            Ok(catalog) => {
                return Ok(Made {
                    catalog,
                    is_given: true,
                });
            }
            Err(error) => {
                tracing::warn!(%error, bucket = %store, height = manifest.tip.height, "cannot use the checkpoint in the bucket; replaying the whole ledger");
                clear(layout)?;
            }
        }
    }
    let catalog = Catalog::open(&layout.catalog())?;
    follow(&catalog, taken, come).await?;
    Ok(Made {
        catalog,
        is_given: false,
    })
}

/// The manifest of the checkpoint that the catalogue was created from. `None` if no checkpoint can be
/// used; then there is no catalogue.
async fn given(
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

/// Creates the catalogue from a checkpoint.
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
    if !manifest.is_legible() {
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

/// Brings a checkpoint's catalogue to the end of the ledger. Returns an error if the checkpoint
/// turns out to be wrong.
async fn on_top(
    layout: &Layout,
    manifest: &CheckpointManifest,
    taken: &RestoredBlocks,
    mut come: watch::Receiver<Come>,
) -> Result<Catalog> {
    let catalog = Catalog::open(&layout.catalog())?;
    let index = index(layout, &catalog);
    let followed = async {
        let height = manifest.tip.height;
        // If the ledger ends below it, this block does not exist.
        let _ = come
            .wait_for(|come| come.is_some_and(|(_, now)| now >= height))
            .await;
        let blocks = taken.blocks(height, 1).map_err(LibraryError::Node)?;
        let is_ours = blocks
            .first()
            .is_some_and(|block| block.hash() == manifest.tip.hash);
        if !is_ours || !catalog.snapshot()?.is_at(manifest.tip.hash)? {
            let why = "its last block differs from the ledger's";
            return Err(LibraryError::Checkpoint(CheckpointError::Damaged(why)));
        }
        follow(&catalog, taken, come).await
    };
    // Wait for the index to finish before its source data is deleted.
    let (followed, indexed) = tokio::join!(followed, index);
    followed?;
    if let Err(error) = indexed.map_err(|_| LibraryError::Closing)? {
        tracing::warn!(%error, "the search index will be built when the library is opened");
    }
    Ok(catalog)
}

/// Builds the search index for the catalogue's current state.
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
    taken: &RestoredBlocks,
    mut come: watch::Receiver<Come>,
) -> Result<()> {
    loop {
        let is_over = come.changed().await.is_err();
        let catalog = catalog.clone();
        let taken = taken.clone();
        spawn_blocking(move || apply(&catalog, &taken)).await??;
        if is_over {
            return Ok(());
        }
    }
}

/// Applies all blocks that have arrived.
fn apply(catalog: &Catalog, taken: &RestoredBlocks) -> Result<()> {
    loop {
        let next = catalog.height().map_or(0, |height| height + 1);
        let blocks = taken.blocks(next, BLOCKS_PER_STEP);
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

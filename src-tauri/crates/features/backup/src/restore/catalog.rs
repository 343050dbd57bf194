//! Builds the catalogue while `restore/ledger.rs` is still downloading blocks.

use kinfolio_catalog::Catalog;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_node::RestoredBlocks;
use tokio::sync::watch;
use tokio::task::spawn_blocking;

/// Most blocks applied in one transaction.
const BLOCKS_PER_STEP: usize = 64;

/// Applies the blocks of `restored` as they arrive, until the sender of `arrivals` is dropped. `progress` is called
/// with the number of blocks that are applied, because from a disk the replay takes longer than the download.
pub(super) async fn build(
    layout: &Layout,
    restored: &RestoredBlocks,
    mut arrivals: watch::Receiver<()>,
    progress: &(dyn Fn(u64) + Sync),
) -> Result<Catalog> {
    let catalog = Catalog::open(&layout.catalog())?;
    loop {
        let is_over = arrivals.changed().await.is_err();
        while let Some(blocks) = apply_step(catalog.clone(), restored.clone()).await? {
            progress(blocks);
        }
        if is_over {
            return Ok(catalog);
        }
    }
}

/// Applies the next blocks, and returns how many the catalogue has now. `None` if no more have arrived.
async fn apply_step(catalog: Catalog, restored: RestoredBlocks) -> Result<Option<u64>> {
    let step = move || {
        let next = catalog.height().map_or(0, |height| height + 1);
        let blocks = restored.blocks(next, BLOCKS_PER_STEP);
        let blocks = blocks.map_err(LibraryError::Node)?;
        if blocks.is_empty() {
            return Ok(None);
        }
        catalog.apply(&blocks)?;
        Ok(Some(next + blocks.len() as u64))
    };
    spawn_blocking(step).await?
}

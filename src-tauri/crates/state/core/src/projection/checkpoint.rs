//! A new device shows the household's photos before it has downloaded and replayed the ledger. It
//! takes over the catalogue of the device that invited it, or one from the backup, and verifies it
//! afterwards.
//!
//! To verify it, the device replays the chain, with every block checked as it arrives, into a
//! separate catalogue up to the same height. The two must be identical. Until then the catalogue
//! does not advance, and nothing is downloaded, scrubbed, deleted or stored in the backup based on
//! it (`background::Worker::NEEDS_PROOF`). The device's vote depends only on the chain, which it has completely
//! downloaded and checked before it asks for a vote. Changes that the user makes in the meantime
//! are based on what is shown, and stay pending.

use std::io;
use std::path::Path;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use kinfolio_catalog::{Catalog, CheckpointReceiver};
use kinfolio_common::files;
use kinfolio_environment::activity::idle;
use kinfolio_environment::threads;
use kinfolio_node::{Contact, save_shown_height};
use tokio::sync::mpsc;

use crate::Core;
use crate::error::{IoContext, LibraryError, Result, node_error};
use crate::folder::files::StateFile;
use crate::folder::layout::Layout;

/// Checkpoint pieces that may wait to be written.
const PIECES_WAITING: usize = 8;

/// Timeout for the next piece.
const PIECE_TIME_MAX: Duration = Duration::from_secs(30);

/// Blocks replayed in one transaction.
const BLOCKS_PER_STEP: u64 = 64;

/// If no reachable device has a chain as long as the checkpoint claims for this long, the
/// checkpoint counts as false.
const DOUBT: Duration = Duration::from_secs(60);

/// How far a checkpoint is verified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckpointVerification {
    /// The height up to which the chain was replayed to verify it.
    pub height: u64,
    /// The checkpoint's own height.
    pub of: u64,
    /// Whether the chain contradicts the checkpoint.
    pub is_false: bool,
}

/// The verification progress of the shown checkpoint. `None` if what is shown is verified.
pub fn proving(core: &Core) -> Option<CheckpointVerification> {
    *core.projection().verification.borrow()
}

/// Downloads the catalogue of the device that created the invitation, after that device has
/// accepted this one.
///
/// # Errors
/// The device sends none, or the data is not valid. No catalogue is left behind.
pub(crate) async fn fetch(layout: &Layout, inviter: &Contact) -> Result<()> {
    let root = layout.root().to_path_buf();
    let failed = |error| node_error(layout.root(), error);
    let mut pieces = kinfolio_node::checkpoint(&root, inviter)
        .await
        .map_err(failed)?;
    let height = receive(&layout.catalog(), &mut pieces).await?;
    save_shown_height(&root, Some(height)).map_err(LibraryError::Node)?;
    mark_unproven(layout, height)
}

/// Creates the catalogue in `folder` from the pieces of a checkpoint and returns its height. The
/// folder must not hold a catalogue yet.
///
/// # Errors
/// The pieces are incomplete or not a valid checkpoint. No catalogue is left behind.
pub async fn receive(
    folder: &Path,
    pieces: &mut (impl Stream<Item = io::Result<Bytes>> + Unpin),
) -> Result<u64> {
    let (sender, mut received) = mpsc::channel::<io::Result<Bytes>>(PIECES_WAITING);
    let folder = folder.to_path_buf();
    let writing = threads::spawn_streaming(move || {
        let receiver = CheckpointReceiver::new(&folder)?;
        let pieces = std::iter::from_fn(|| threads::wait(received.recv()));
        Ok(receiver.finish(pieces)?)
    });
    loop {
        let next = tokio::time::timeout(PIECE_TIME_MAX, pieces.next()).await;
        let piece = match next {
            Ok(None) => break,
            Ok(Some(piece)) => piece,
            Err(_) => Err(io::Error::from(io::ErrorKind::TimedOut)),
        };
        if sender.send(piece).await.is_err() {
            break;
        }
    }
    drop(sender);
    writing.await?
}

/// Marks the catalogue, which is durable at this height, as unverified. Without this mark it would
/// count as built from the chain.
pub fn mark_unproven(layout: &Layout, height: u64) -> Result<()> {
    StateFile::json(layout.unproven()).write(&height)
}

/// What remains to be verified if `catalog` came from elsewhere.
pub(crate) fn unproven(layout: &Layout, catalog: &Catalog) -> Option<CheckpointVerification> {
    let of = catalog.height()?;
    // A mark that cannot be read may be for this height.
    let marked = StateFile::json(layout.unproven())
        .read()
        .unwrap_or(Some(of));
    let proving = CheckpointVerification {
        height: 0,
        of,
        is_false: false,
    };
    (marked == Some(of)).then_some(proving)
}

/// Deletes a catalogue that was found to be false.
pub(crate) fn clear_false(layout: &Layout) -> Result<()> {
    let mark = layout.rejected_checkpoint();
    if !mark.exists() {
        return Ok(());
    }
    for folder in [layout.index(), layout.catalog()] {
        files::remove_dir_all(&folder).doing("remove", &folder)?;
    }
    save_shown_height(layout.root(), None).map_err(LibraryError::Node)?;
    files::remove_file(&mark).doing("remove", &mark)
}

/// Verifies the shown checkpoint, if there is one, while the chain arrives. Returns false if the
/// checkpoint is false.
pub async fn prove(core: &Core) -> Result<bool> {
    let Some(CheckpointVerification { of, .. }) = proving(core) else {
        return Ok(true);
    };
    let is_equal = compare(core, of).await?;
    if is_equal {
        tracing::info!(height = of, "the downloaded catalogue matches the ledger");
        core.projection().verification.send_replace(None);
    } else {
        let error = LibraryError::FalseCheckpoint { height: of };
        tracing::error!("{error}");
        core.projection().notify_blocked(&error);
        core.projection()
            .verification
            .send_modify(|proving| proving.iter_mut().for_each(|one| one.is_false = true));
    }
    Ok(is_equal)
}

/// Whether the chain produces the shown catalogue.
async fn compare(core: &Core, of: u64) -> Result<bool> {
    let layout = core.layout().clone();
    let folder = layout.rebuilt_catalog();
    let own = core
        .tasks()
        .blocking(move || Ok(Catalog::open(&folder)?))
        .await?;
    let mut tips = core.node().watch();
    tips.mark_changed();
    let mut doubted = None;
    while own.height() < Some(of) {
        // The devices that have the chain may be off.
        if let Ok(changed) = idle(tokio::time::timeout(DOUBT / 10, tips.changed())).await {
            changed.map_err(|_| LibraryError::Closing)?;
        }
        tips.mark_unchanged();
        let here = core.clone();
        let copy = own.clone();
        let replay = move || replay(&here, &copy, of);
        core.tasks().blocking(replay).await?;
        if own.height() < Some(of) && is_above_all(core, of) {
            let since = *doubted.get_or_insert_with(tokio::time::Instant::now);
            if since.elapsed() > DOUBT {
                break;
            }
        } else {
            doubted = None;
        }
    }
    let here = core.clone();
    let judge = move || {
        let equal = own.state_hash()? == here.projection().catalog.state_hash()?;
        drop(own);
        let proof = layout.rebuilt_catalog();
        files::remove_dir_all(&proof).doing("remove", &proof)?;
        let unproven = layout.unproven();
        let marked = if equal {
            files::remove_file(&unproven)
        } else {
            files::rename(&unproven, layout.rejected_checkpoint())
        };
        marked.doing("remove", &unproven)?;
        Ok(equal)
    };
    core.tasks().blocking(judge).await
}

/// Replays the blocks that the chain has so far.
fn replay(core: &Core, own: &Catalog, of: u64) -> Result<()> {
    loop {
        let next = own.height().map_or(0, |height| height + 1);
        let wanted = (of + 1).saturating_sub(next).min(BLOCKS_PER_STEP);
        if wanted == 0 || core.tasks().closing().is_cancelled() {
            return Ok(());
        }
        let blocks = core.node().blocks(next, wanted as usize);
        let blocks = blocks.map_err(LibraryError::Node)?;
        if blocks.is_empty() {
            return Ok(());
        }
        own.apply(&blocks)?;
        let height = own.height().unwrap_or(0);
        core.projection().verification.send_modify(|proving| {
            proving.iter_mut().for_each(|one| one.height = height);
        });
    }
}

/// Whether a quorum is reachable and no device there has a chain of this height.
fn is_above_all(core: &Core, height: u64) -> bool {
    let status = core.node().status();
    let reachable = status.members.iter().filter(|one| one.reachable);
    let highest = reachable.filter_map(|one| Some(one.tip?.height)).max();
    status.quorum && highest.max(Some(status.tip.height)) < Some(height)
}

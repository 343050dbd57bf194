//! Receives and verifies a *checkpoint*: a copy of the catalogue from the inviting device or from the backup. With it a
//! new device shows the household's photos before it has downloaded and replayed the whole ledger.
//!
//! A checkpoint could be wrong or forged. It could, for example, call a photo purged and so make this device delete the
//! original. So the device replays the chain, whose blocks are checked as they arrive, into a separate catalogue up to
//! the same height, and the two catalogues must be identical. Until then the shown catalogue does not advance, and
//! nothing is downloaded, scrubbed, deleted or stored in the backup because of it (`Worker::NEEDS_PROOF`). A false
//! checkpoint is deleted at the next start.
//!
//! The device's vote depends only on the chain, which it has completely downloaded and checked before it asks for a
//! vote. Changes that the user makes in the meantime are based on what is shown, and stay pending.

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

/// A checkpoint counts as false if, for this long, a majority is in reach and none of its devices has a chain as long
/// as the checkpoint claims. Otherwise a false height would keep the verification waiting for ever.
const MISSING_CHAIN_TIMEOUT: Duration = Duration::from_secs(60);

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

/// The initial state of the verification, if `catalog` is a checkpoint that is not verified yet.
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

/// Deletes the catalogue and the index if an earlier run has found the checkpoint to be false.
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
        core.projection().verification.send_modify(|proving| {
            proving
                .iter_mut()
                .for_each(|verification| verification.is_false = true);
        });
    }
    Ok(is_equal)
}

/// Replays the chain up to the checkpoint's height `of` into a second catalogue, and returns whether that equals the
/// shown catalogue. Waits for the blocks to arrive. The result is also recorded on disk.
async fn compare(core: &Core, of: u64) -> Result<bool> {
    let layout = core.layout().clone();
    let folder = layout.rebuilt_catalog();
    let rebuilt = core
        .tasks()
        .blocking(move || Ok(Catalog::open(&folder)?))
        .await?;
    let mut tips = core.node().watch();
    tips.mark_changed();
    let mut too_high_since = None;
    while rebuilt.height() < Some(of) {
        // The devices that have the chain may be off.
        let next_tip = tokio::time::timeout(MISSING_CHAIN_TIMEOUT / 10, tips.changed());
        if let Ok(changed) = idle(next_tip).await {
            changed.map_err(|_| LibraryError::Closing)?;
        }
        tips.mark_unchanged();
        let here = core.clone();
        let copy = rebuilt.clone();
        let replay = move || replay(&here, &copy, of);
        core.tasks().blocking(replay).await?;
        if rebuilt.height() < Some(of) && no_device_reaches(core, of) {
            let since = *too_high_since.get_or_insert_with(tokio::time::Instant::now);
            if since.elapsed() > MISSING_CHAIN_TIMEOUT {
                break;
            }
        } else {
            too_high_since = None;
        }
    }
    let here = core.clone();
    let conclude = move || {
        let equal = rebuilt.state_hash()? == here.projection().catalog.state_hash()?;
        drop(rebuilt);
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
    core.tasks().blocking(conclude).await
}

/// Applies the blocks that have arrived so far, up to the height `of`, to the second catalogue.
fn replay(core: &Core, rebuilt: &Catalog, of: u64) -> Result<()> {
    loop {
        let next = rebuilt.height().map_or(0, |height| height + 1);
        let wanted = (of + 1).saturating_sub(next).min(BLOCKS_PER_STEP);
        if wanted == 0 || core.tasks().closing().is_cancelled() {
            return Ok(());
        }
        let blocks = core.node().blocks(next, wanted as usize);
        let blocks = blocks.map_err(LibraryError::Node)?;
        if blocks.is_empty() {
            return Ok(());
        }
        rebuilt.apply(&blocks)?;
        let height = rebuilt.height().unwrap_or(0);
        core.projection().verification.send_modify(|proving| {
            proving
                .iter_mut()
                .for_each(|verification| verification.height = height);
        });
    }
}

/// Whether a quorum is reachable and no device there has a chain of this height.
fn no_device_reaches(core: &Core, height: u64) -> bool {
    let status = core.node().status();
    let reachable = status.members.iter().filter(|member| member.reachable);
    let highest = reachable
        .filter_map(|member| Some(member.tip?.height))
        .max();
    status.quorum && highest.max(Some(status.tip.height)) < Some(height)
}

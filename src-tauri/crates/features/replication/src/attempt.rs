//! The steps that the background workers in `downloads.rs` and `placement.rs` share: one attempt to download a photo's
//! original or previews, and running several attempts at once.
//!
//! A failed download is an ordinary outcome here, because the PC that has the photo may simply be off. The worker goes
//! on with the next photo and tries again later. A full disk is an error, because all other downloads would fail too.

use std::collections::HashSet;
use std::sync::Arc;

use futures_util::stream::{self, FuturesUnordered};
use futures_util::{Stream, StreamExt};
use kinfolio_catalog::{DeviceId, FileHash};
use kinfolio_core::copies::safety::{CopyHolders, Safety};
use kinfolio_core::error::{Code, LibraryError, Result};
use kinfolio_core::household::former_folders;
use kinfolio_core::household::peers::within_reach;
use kinfolio_node::Node;
use kinfolio_node::Priority;
use kinfolio_stores::PreviewSize;

use crate::original::fetch;
use crate::{Replication, preview};

/// How many files are downloaded at the same time on a slow network, where each must get a piece every few seconds.
const AT_ONCE: usize = 4;

/// How many files are downloaded at the same time on a fast network, where small files mostly wait for round trips and
/// disk syncs.
const FAST_AT_ONCE: usize = 16;

/// Runs the `waiting` downloads and yields their results as they finish. The limit changes between [`AT_ONCE`] and
/// [`FAST_AT_ONCE`] with the measured speed.
pub(crate) fn run_concurrently<F: Future>(
    node: &Node,
    mut waiting: impl Iterator<Item = F>,
) -> impl Stream<Item = F::Output> + Unpin {
    let mut running = FuturesUnordered::new();
    stream::poll_fn(move |context| {
        let is_fast = node.traffic().is_download_fast();
        let limit = if is_fast { FAST_AT_ONCE } else { AT_ONCE };
        running.extend(waiting.by_ref().take(limit.saturating_sub(running.len())));
        running.poll_next_unpin(context)
    })
}

/// The outcome of one attempt.
pub(crate) enum Outcome {
    /// The file is on this device now, or there is no such preview.
    Present,
    /// The file was not downloaded, with the reason if there is one to show.
    Absent(Option<Arc<str>>),
}

/// The originals that are not downloaded before a person has said where the folders of a lost PC are.
pub(crate) async fn held_back(replication: &Replication) -> Result<HashSet<FileHash>> {
    let handle = replication.clone();
    let read_held_back = move || former_folders::held_back(&handle);
    replication.tasks().blocking(read_held_back).await
}

/// Gets both previews of a photo, and asks the device `added_by` first.
pub(crate) async fn previews(
    replication: &Replication,
    id: FileHash,
    added_by: DeviceId,
) -> Result<Outcome> {
    if is_paused(replication.node()) {
        return Ok(Outcome::Absent(None));
    }
    for size in [PreviewSize::Small, PreviewSize::Large] {
        match preview::download(replication, id, size, added_by).await {
            Ok(_) | Err(LibraryError::NoPreview { .. }) => {}
            Err(error) if error.code() == Code::DiskFull => return Err(error),
            Err(error) => {
                tracing::debug!(%id, %error, "a preview was not downloaded");
                return Ok(Outcome::Absent(None));
            }
        }
    }
    Ok(Outcome::Present)
}

/// Downloads a photo's original. If no other device is in reach to send the previews, they are made too.
pub(crate) async fn original(replication: &Replication, id: FileHash) -> Result<Outcome> {
    if is_paused(replication.node()) {
        return Ok(Outcome::Absent(None));
    }
    let Some(photo) = replication.find_photo(id).await? else {
        return Ok(Outcome::Absent(None));
    };
    match fetch(replication, &photo, Priority::Background).await {
        // `fetch` has found the file in a folder in place. That is no copy, and the ledger is about to record where it
        // is.
        Ok(()) if !replication.stores().originals.holds(&id) => Ok(Outcome::Absent(None)),
        Ok(()) => {
            if !photo.metadata.thumbhash.is_empty() && within_reach(replication, None).is_empty() {
                previews(replication, id, photo.added_by).await?;
            }
            Ok(Outcome::Present)
        }
        Err(error) if error.code() == Code::DiskFull => Err(error),
        Err(error) => {
            if !matches!(error, LibraryError::OriginalMissing { .. }) {
                tracing::warn!(%id, %error, "an original was not downloaded");
            }
            Ok(Outcome::Absent(Some(error.to_string().into())))
        }
    }
}

/// Whether a person has paused copying on this device.
pub(crate) fn is_paused(node: &Node) -> bool {
    node.traffic().state().paused
}

/// Publishes how many bytes of these originals are still to be downloaded. `Incoming` counts that number down.
pub(crate) async fn publish_missing_bytes(
    replication: &Replication,
    ids: Vec<FileHash>,
) -> Result<()> {
    let originals = replication.stores().originals.clone();
    let holders = CopyHolders::of(replication);
    let sum = replication.read(move |view| {
        let mut bytes = 0_u64;
        for id in &ids {
            // A lost original will not arrive, so it would keep the number from reaching zero.
            if holders.copies(view, id)?.safety == Safety::Lost {
                continue;
            }
            let size = view.photo(id)?.map_or(0, |photo| photo.size);
            bytes = bytes.saturating_add(size.saturating_sub(originals.partial_len(id)));
        }
        Ok(bytes)
    });
    let bytes = sum.await?;
    replication
        .node()
        .traffic()
        .change(|state| state.bytes_left = bytes);
    Ok(())
}

//! One attempt to download the original or the previews of a photo in the background.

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

/// Files downloaded at the same time. On a slow network, each of them must get a piece every few seconds.
const AT_ONCE: usize = 4;

/// On a fast network, small files mostly wait for round trips and disk syncs.
const FAST_AT_ONCE: usize = 16;

/// Runs as many downloads at the same time as suit the network.
pub(crate) fn several_at_once<F: Future>(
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

/// The result of the download of one photo.
pub(crate) enum Came {
    Here,
    /// Not downloaded, with the reason if it is known.
    Not(Option<Arc<str>>),
}

/// The originals that are not downloaded before a person has said where the folders of a lost PC are.
pub(crate) async fn held_back(replication: &Replication) -> Result<HashSet<FileHash>> {
    let here = replication.clone();
    let look = move || former_folders::held_back(&here);
    replication.tasks().blocking(look).await
}

/// Downloads a photo's previews.
pub(crate) async fn previews(
    replication: &Replication,
    id: FileHash,
    added_by: DeviceId,
) -> Result<Came> {
    if is_paused(replication.node()) {
        return Ok(Came::Not(None));
    }
    for size in [PreviewSize::Small, PreviewSize::Large] {
        match preview::download(replication, id, size, added_by).await {
            Ok(_) | Err(LibraryError::NoPreview { .. }) => {}
            Err(error) if error.code() == Code::DiskFull => return Err(error),
            Err(error) => {
                tracing::debug!(%id, %error, "a preview was not downloaded");
                return Ok(Came::Not(None));
            }
        }
    }
    Ok(Came::Here)
}

/// Downloads a photo's original, and generates its previews if no device can send them.
pub(crate) async fn original(replication: &Replication, id: FileHash) -> Result<Came> {
    if is_paused(replication.node()) {
        return Ok(Came::Not(None));
    }
    let Some(photo) = replication.find_photo(id).await? else {
        return Ok(Came::Not(None));
    };
    match fetch(replication, &photo, Priority::Background).await {
        // It has just been left in place, which the ledger is about to record.
        Ok(()) if !replication.stores().originals.holds(&id) => Ok(Came::Not(None)),
        Ok(()) => {
            if !photo.metadata.thumbhash.is_empty() && within_reach(replication, None).is_empty() {
                previews(replication, id, photo.added_by).await?;
            }
            Ok(Came::Here)
        }
        Err(error) if error.code() == Code::DiskFull => Err(error),
        Err(error) => {
            if !matches!(error, LibraryError::OriginalMissing { .. }) {
                tracing::warn!(%id, %error, "an original was not downloaded");
            }
            Ok(Came::Not(Some(error.to_string().into())))
        }
    }
}

/// Whether a person has paused copying on this device.
pub(crate) fn is_paused(node: &Node) -> bool {
    node.traffic().state().paused
}

/// Publishes how many bytes of these originals are missing. Their downloads count that down.
pub(crate) async fn note_missing(replication: &Replication, ids: Vec<FileHash>) -> Result<()> {
    let originals = replication.stores().originals.clone();
    let places = CopyHolders::of(replication);
    let sum = replication.read(move |view| {
        let mut bytes = 0_u64;
        for id in &ids {
            // Nobody waits for an original that is lost.
            if places.copies(view, id)?.safety == Safety::Lost {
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

//! Downloads an original that is missing here, from any reachable device that holds it or from the
//! backup.
//!
//! The bytes are hashed as they arrive, and stored only if the hash matches the original's id.
//!
//! A download that was interrupted continues where it stopped. If the result has the wrong hash, it starts again. A
//! file above 32 MiB that someone opens starts from its beginning.

use std::io;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt, TryStreamExt};
use kinfolio_catalog::{FileHash, PhotoFile};
use kinfolio_core::error::{IoContext, LibraryError, Result, preview_error};
use kinfolio_core::stores::in_place::Presence;
use kinfolio_core::tasks::power::Work;
use kinfolio_environment::activity;
use kinfolio_node::Priority;
use kinfolio_stores::OriginalError;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::sync::CancellationToken;

use crate::Replication;
use crate::error::RepairError;
use crate::incoming::{Incoming, Source, sources};

/// Pieces buffered for a reader that is slower than the network.
const PIECES_AHEAD: usize = 16;

/// Downloads the original of `photo` if it is missing here.
///
/// # Errors
/// [`LibraryError::OriginalMissing`] if no reachable device has a good copy; or it cannot be
/// stored.
pub(crate) async fn fetch(
    replication: &Replication,
    photo: &PhotoFile,
    priority: Priority,
) -> Result<()> {
    match claim(replication, photo.id, false, priority).await? {
        Some(claim) => fetch_as(&claim, photo).await,
        None => Ok(()),
    }
}

/// Downloads the original of `photo` again to replace a damaged one.
///
/// # Errors
/// Same as [`fetch`].
pub(crate) async fn replace(replication: &Replication, photo: &PhotoFile) -> Result<()> {
    match claim(replication, photo.id, true, Priority::Urgent).await? {
        Some(claim) => fetch_as(&claim, photo).await,
        None => Ok(()),
    }
}

async fn fetch_as(claim: &Claim, photo: &PhotoFile) -> Result<()> {
    let replication = &claim.replication;
    let mut sources = sources(replication, photo);
    let mut damaged = None;
    loop {
        let offset = replication
            .stores()
            .originals
            .partial_len(&photo.id)
            .min(photo.size.saturating_sub(1));
        let mut incoming = Incoming::new(
            replication,
            photo,
            sources.clone(),
            offset,
            claim.background.clone(),
        );
        match (incoming.find().await, damaged.take()) {
            (Ok(()), _) => {}
            // A source has the original, but its copy is damaged.
            (Err(_), Some(error)) => return Err(error),
            (Err(error), None) => return Err(explained(replication, photo.id, error).await),
        }
        let givers = incoming.givers();
        match store(replication, photo.id, offset, incoming.pieces()).await {
            // The earlier part may have been wrong. It is deleted now.
            Err(LibraryError::Blob(OriginalError::Mismatch { .. })) if offset > 0 => {}
            // One of the sources holds other bytes under this id.
            Err(LibraryError::Blob(OriginalError::Mismatch { .. })) => {
                let givers = givers.all();
                tracing::warn!(id = %photo.id, ?givers, "a downloaded original does not match its id");
                request_check(replication, photo.id, &givers);
                sources.retain(|source| !givers.contains(source));
                damaged = Some(LibraryError::NotFetched {
                    id: photo.id,
                    reason: "the downloaded copy is damaged".to_owned(),
                });
            }
            stored => return stored,
        }
    }
}

/// Asks the sources of a damaged original to check their copies.
fn request_check(replication: &Replication, id: FileHash, givers: &[Source]) {
    for giver in givers {
        match *giver {
            Source::Backup => replication.copies().suspects.backup(id),
            // The household does not rely on this backup.
            Source::Origin => {}
            Source::Device(device) => {
                let here = replication.clone();
                replication.tasks().spawn(activity::track("download", async move {
                    let asked = here.node().inspect(device, &[id.0]).await;
                    let answered = match asked {
                        Ok(mut answers) => answers.next().await.transpose().map(drop),
                        Err(error) => Err(error),
                    };
                    if let Err(error) = answered {
                        tracing::warn!(%id, %device, %error, "a device did not check its damaged copy of an original");
                    }
                }));
            }
        }
    }
}

/// Streams the original of `photo` while it is downloaded and stored. The last bytes are held back
/// until the hash is verified.
///
/// # Errors
/// [`LibraryError::OriginalMissing`] if no reachable device holds it.
pub(crate) async fn stream(
    replication: &Replication,
    photo: &PhotoFile,
) -> Result<BoxStream<'static, io::Result<Bytes>>> {
    let Some(claim) = claim(replication, photo.id, false, Priority::Urgent).await? else {
        let opened = replication
            .stores()
            .originals
            .open_range(&photo.id, None)
            .await;
        let opened = opened.map_err(|error| replication.original_error(error))?;
        return Ok(opened.stream.map_err(io::Error::other).boxed());
    };
    let mut incoming = Incoming::new(
        replication,
        photo,
        sources(replication, photo),
        0,
        claim.background.clone(),
    );
    if let Err(error) = incoming.find().await {
        return Err(explained(replication, photo.id, error).await);
    }
    let (tap, pieces) = mpsc::channel(PIECES_AHEAD);
    let here = replication.clone();
    let id = photo.id;
    replication
        .tasks()
        .spawn(activity::track("download", async move {
            let _claim = claim;
            let mut last = None;
            let source = incoming.pieces();
            let tapped = source.then(|piece| {
                let before = match &piece {
                    Ok(piece) => last.replace(piece.clone()),
                    Err(_) => None,
                };
                let tap = tap.clone();
                async move {
                    if let Some(before) = before {
                        // The download continues even if the reader is gone.
                        let _ = tap.send(Ok(before)).await;
                    }
                    piece
                }
            });
            let stored = store(&here, id, 0, tapped).await;
            let end = match stored {
                Ok(()) => last.map(Ok),
                Err(error) => {
                    tracing::warn!(%id, %error, "an original was not downloaded completely");
                    Some(Err(io::Error::other(error.to_string())))
                }
            };
            if let Some(end) = end {
                let _ = tap.send(end).await;
            }
        }));
    Ok(ReceiverStream::new(pieces).boxed())
}

/// Held while an original is being downloaded.
struct Claim {
    replication: Replication,
    id: FileHash,
    /// Cancelled once the download is urgent.
    background: CancellationToken,
}

impl Drop for Claim {
    fn drop(&mut self) {
        self.replication.state.in_background.lock().remove(&self.id);
        self.replication.stores().claims.release([self.id]);
    }
}

/// Claims the download of an original. `None` if the original is here, perhaps because another task
/// has just downloaded it or because its file has moved, unless it must be downloaded `again`.
async fn claim(
    replication: &Replication,
    id: FileHash,
    again: bool,
    priority: Priority,
) -> Result<Option<Claim>> {
    loop {
        let taken = {
            let mut running = replication.state.in_background.lock();
            let taken = replication
                .stores()
                .claims
                .take(id)
                .then(|| running.entry(id).or_default().clone());
            if priority == Priority::Urgent
                && let Some(background) = running.get(&id)
            {
                background.cancel();
            }
            taken
        };
        if let Some(background) = taken {
            let claim = Claim {
                replication: replication.clone(),
                id,
                background,
            };
            let is_here = if replication.stores().originals.holds(&id) {
                !again
            } else {
                find_in_place(replication, id, again).await? == Some(Presence::Here)
            };
            return Ok((!is_here).then_some(claim));
        }
        replication.stores().claims.wait(id).await;
    }
}

/// Looks for the file of an original, if it was left in place. `is_wrong`: it was read and had another content.
pub(crate) async fn find_in_place(
    replication: &Replication,
    id: FileHash,
    is_wrong: bool,
) -> Result<Option<Presence>> {
    if !replication.stores().in_place.contains(&id) {
        return Ok(None);
    }
    let here = replication.clone();
    let find = move || {
        if is_wrong {
            here.stores().in_place.distrust(id)?;
        }
        here.stores().in_place.find(id)
    };
    replication.tasks().blocking(find).await
}

/// Says what has become of a file in place, if the error is that there is no copy of it.
async fn explained(replication: &Replication, id: FileHash, error: LibraryError) -> LibraryError {
    let LibraryError::OriginalMissing { away, disk, .. } = &error else {
        return error;
    };
    match find_in_place(replication, id, false).await {
        Ok(Some(Presence::Away)) => RepairError::InPlaceAway { id }.into(),
        Ok(Some(Presence::Missing)) => RepairError::InPlaceMissing { id }.into(),
        Ok(Some(_)) if away.is_empty() && disk.is_none() => RepairError::InPlaceGone { id }.into(),
        _ => error,
    }
}

async fn store(
    replication: &Replication,
    id: FileHash,
    offset: u64,
    pieces: impl Stream<Item = io::Result<Bytes>> + Send,
) -> Result<()> {
    let _permit = replication.power().begin(Work::Transfer);
    let stored = replication
        .stores()
        .originals
        .put_download(id, offset, pieces)
        .await;
    let stored = stored.map_err(|error| match error {
        OriginalError::Upload { reason } => LibraryError::NotFetched { id, reason },
        other => replication.original_error(other),
    })?;
    if stored.repaired {
        let here = replication.clone();
        let renew = move || {
            let root = here.layout().root();
            let removed = here.stores().converted_videos.remove(&stored.id);
            removed.doing("delete the video in", root)?;
            // They may show the damage.
            let removed = here.stores().previews.remove(&stored.id);
            removed.map_err(|error| preview_error(root, error))
        };
        replication.tasks().blocking(renew).await?;
    }
    Ok(())
}

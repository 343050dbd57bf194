//! Downloads an original into the library, from any reachable device that holds it or from the backup. `incoming.rs`
//! supplies the bytes, and this module stores and verifies them.
//!
//! An original is stored only if its hash matches its id. If a source has sent wrong bytes, it is asked to check its
//! copy and the other sources are tried, so one PC's rotten file does not spread through the household.
//!
//! Only one task at a time downloads an original, and holds its [`Claim`]. Another task that needs the same original
//! waits for that claim. If a person is waiting, the running download becomes urgent.
//!
//! An interrupted download continues where it stopped, and starts again if the result has the wrong hash. Only
//! [`stream`] always starts at the first byte, because its reader needs that.

use std::io;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt, TryStreamExt};
use kinfolio_catalog::{FileHash, PhotoFile};
use kinfolio_core::error::{IoContext, LibraryError, Result, preview_error};
use kinfolio_core::tasks::power::Work;
use kinfolio_environment::activity;
use kinfolio_folders::Presence;
use kinfolio_node::Priority;
use kinfolio_stores::OriginalError;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::sync::CancellationToken;

use crate::Replication;
use crate::error::RepairError;
use crate::incoming::{Incoming, Source, sources};

/// How many pieces are buffered for a reader that is slower than the network.
const PIECES_AHEAD: usize = 16;

/// Downloads the original of `photo` if it is missing here.
///
/// # Errors
/// [`LibraryError::OriginalMissing`] if no reachable device has a good copy; or it cannot be stored.
pub(crate) async fn fetch(
    replication: &Replication,
    photo: &PhotoFile,
    priority: Priority,
) -> Result<()> {
    match claim(replication, photo.id, false, priority).await? {
        Some(claim) => download_claimed(&claim, photo).await,
        None => Ok(()),
    }
}

/// Downloads the original of `photo` again to replace a damaged one.
///
/// # Errors
/// Same as [`fetch`].
pub(crate) async fn replace(replication: &Replication, photo: &PhotoFile) -> Result<()> {
    match claim(replication, photo.id, true, Priority::Urgent).await? {
        Some(claim) => download_claimed(&claim, photo).await,
        None => Ok(()),
    }
}

/// Downloads and stores a claimed original. Tries the sources until one has sent the right bytes or none is left.
fn download_claimed<'a>(claim: &'a Claim, photo: &'a PhotoFile) -> BoxFuture<'a, Result<()>> {
    Box::pin(async move {
        let replication = &claim.replication;
        let mut sources = sources(replication, photo);
        let mut damaged = None;
        loop {
            // At least the last byte is requested, even if an earlier attempt has left all bytes.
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
            match (incoming.connect().await, damaged.take()) {
                (Ok(()), _) => {}
                // No other source has the original, so report the damaged copy from the previous attempt.
                (Err(_), Some(error)) => return Err(error),
                (Err(error), None) => {
                    return Err(explain_missing(replication, photo.id, error).await);
                }
            }
            let senders = incoming.senders();
            match store(replication, photo.id, offset, incoming.pieces()).await {
                // The bytes of an earlier attempt may have been the wrong ones. They are deleted now, so start again
                // without blaming the source.
                Err(LibraryError::Original(OriginalError::Mismatch { .. })) if offset > 0 => {}
                // One of the sources holds other bytes under this id.
                Err(LibraryError::Original(OriginalError::Mismatch { .. })) => {
                    let senders = senders.all();
                    tracing::warn!(id = %photo.id, givers = ?senders, "a downloaded original does not match its id");
                    request_check(replication, photo.id, &senders);
                    sources.retain(|source| !senders.contains(source));
                    damaged = Some(LibraryError::NotFetched {
                        id: photo.id,
                        reason: "the downloaded copy is damaged".to_owned(),
                    });
                }
                stored => return stored,
            }
        }
    })
}

/// Asks the sources of a damaged original to check their copies.
fn request_check(replication: &Replication, id: FileHash, senders: &[Source]) {
    for sender in senders {
        match *sender {
            Source::Backup => replication.copies().suspects.backup(id),
            // The household does not rely on this backup, so there is no record to correct.
            Source::Origin => {}
            Source::Device(device) => {
                let handle = replication.clone();
                replication.tasks().spawn(activity::track("download", async move {
                    let asked = handle.node().inspect(device, &[id.0]).await;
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

/// Streams the original of `photo` while it is downloaded and stored. The last bytes are held back until the hash is
/// verified.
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
    if let Err(error) = incoming.connect().await {
        return Err(explain_missing(replication, photo.id, error).await);
    }
    let (to_reader, pieces) = mpsc::channel(PIECES_AHEAD);
    let handle = replication.clone();
    let id = photo.id;
    replication
        .tasks()
        .spawn(activity::track("download", async move {
            let _claim = claim;
            let mut last = None;
            let source = incoming.pieces();
            // The reader stays one piece behind the store, and gets the last piece only after the hash is verified.
            let forwarded = source.then(|piece| {
                let previous = match &piece {
                    Ok(piece) => last.replace(piece.clone()),
                    Err(_) => None,
                };
                let to_reader = to_reader.clone();
                async move {
                    if let Some(previous) = previous {
                        // The download continues even if the reader is gone.
                        let _ = to_reader.send(Ok(previous)).await;
                    }
                    piece
                }
            });
            let stored = store(&handle, id, 0, forwarded).await;
            let end = match stored {
                Ok(()) => last.map(Ok),
                Err(error) => {
                    tracing::warn!(%id, %error, "an original was not downloaded completely");
                    Some(Err(io::Error::other(error.to_string())))
                }
            };
            if let Some(end) = end {
                let _ = to_reader.send(end).await;
            }
        }));
    Ok(ReceiverStream::new(pieces).boxed())
}

/// The exclusive right to download one original. Dropping it wakes the tasks that wait for the original.
struct Claim {
    replication: Replication,
    id: FileHash,
    /// Is cancelled when somebody begins to wait for the original, which makes the download urgent.
    background: CancellationToken,
}

impl Drop for Claim {
    fn drop(&mut self) {
        self.replication
            .state
            .running_downloads
            .lock()
            .remove(&self.id);
        self.replication.stores().claims.release([self.id]);
    }
}

/// Waits until no other task has claimed the original, and claims it. Returns `None` if no download is needed: the
/// library has the original, perhaps from that other task, or it was found in a folder in place. If `is_damaged` is
/// set, the library's copy does not count, and a file in place is doubted.
async fn claim(
    replication: &Replication,
    id: FileHash,
    is_damaged: bool,
    priority: Priority,
) -> Result<Option<Claim>> {
    loop {
        let taken = {
            let mut running = replication.state.running_downloads.lock();
            let taken = replication
                .stores()
                .claims
                .take(id)
                .then(|| running.entry(id).or_default().clone());
            // This applies to the download of another task as well as to the one claimed just now.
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
                !is_damaged
            } else {
                find_in_place(replication, id, is_damaged).await? == Some(Presence::Here)
            };
            return Ok((!is_here).then_some(claim));
        }
        replication.stores().claims.wait(id).await;
    }
}

/// Looks for the file of an original that was left in a folder in place. `None` if it was not left in place. `is_wrong`
/// says that the file was just read and had other content.
pub(crate) async fn find_in_place(
    replication: &Replication,
    id: FileHash,
    is_wrong: bool,
) -> Result<Option<Presence>> {
    if !replication.stores().folders.contains(&id) {
        return Ok(None);
    }
    let handle = replication.clone();
    let find = move || {
        if is_wrong {
            handle.stores().folders.distrust(id)?;
        }
        Ok(handle.stores().folders.find(id)?)
    };
    replication.tasks().blocking(find).await
}

/// Replaces `OriginalMissing` with a more helpful error if the original was left in place, such as "connect its disk".
/// Other errors pass unchanged.
async fn explain_missing(
    replication: &Replication,
    id: FileHash,
    error: LibraryError,
) -> LibraryError {
    let LibraryError::OriginalMissing { away, disk, .. } = &error else {
        return error;
    };
    match find_in_place(replication, id, false).await {
        Ok(Some(Presence::Away)) => RepairError::InPlaceAway { id }.into(),
        Ok(Some(Presence::Missing)) => RepairError::InPlaceMissing { id }.into(),
        // The file is called gone only if no absent device or backup disk may still have a copy.
        Ok(Some(_)) if away.is_empty() && disk.is_none() => RepairError::InPlaceGone { id }.into(),
        _ => error,
    }
}

/// Writes `pieces` into the library from `offset` on, and verifies the hash of the whole original.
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
        // A damaged original was replaced. The previews and the converted video may show the damage, so they are
        // deleted and made again when they are needed.
        let handle = replication.clone();
        let remove_derived_files = move || {
            let root = handle.layout().root();
            let removed = handle.stores().converted_videos.remove(&stored.id);
            removed.doing("delete the video in", root)?;
            let removed = handle.stores().previews.remove(&stored.id);
            removed.map_err(|error| preview_error(root, error))
        };
        replication.tasks().blocking(remove_derived_files).await?;
    }
    Ok(())
}

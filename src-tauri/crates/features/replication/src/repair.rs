//! Detects damaged originals when they are read, and downloads them again from another device or
//! the backup.

use std::io;

use bytes::Bytes;
use futures_util::StreamExt;
use futures_util::stream::{self, BoxStream};
use kinfolio_catalog::{FileHash, PhotoFile};
use kinfolio_core::error::Result;
use kinfolio_environment::activity;
use kinfolio_formats::hash::Hash;
use kinfolio_stores::file_check::OriginalFault;
use kinfolio_stores::original_check;

use crate::Replication;
use crate::error::RepairError;
use crate::original::replace;

/// Originals up to this size are hashed before the first byte is returned. For larger ones only the
/// length is checked first, and they are hashed while they are read.
const HASHED_FIRST_BYTES_MAX: u64 = 32 << 20;

/// Whether an original can be hashed without a noticeable delay before it is returned.
pub(crate) fn is_hashed_first(photo: &PhotoFile) -> bool {
    photo.size <= HASHED_FIRST_BYTES_MAX
}

/// Checks the local original of `photo`, as far as that is possible without a delay, and repairs it
/// if it is damaged.
///
/// # Errors
/// It is damaged, and no other copy is available.
pub(crate) async fn ensure_intact(replication: &Replication, photo: &PhotoFile) -> Result<()> {
    match fault(replication, photo.id, photo.size).await? {
        None => Ok(()),
        Some(fault) => {
            let repaired = repair(replication, photo, &fault).await;
            repaired.inspect_err(|_| replication.copies().suspects.here(photo.id))
        }
    }
}

/// What is wrong with an original on this device.
async fn fault(replication: &Replication, id: FileHash, size: u64) -> Result<Option<String>> {
    let here = replication.clone();
    let look = move || {
        let fault = if size <= HASHED_FIRST_BYTES_MAX {
            original_check::inspect(&here.stores().originals, id, size)
        } else {
            original_check::measure(&here.stores().originals, id, size)
        };
        Ok(fault.map(|fault| text(&fault)))
    };
    replication.tasks().blocking(look).await
}

fn text(fault: &OriginalFault) -> String {
    match fault {
        OriginalFault::Missing { .. } => "it is missing".to_owned(),
        OriginalFault::Altered { detail, .. } | OriginalFault::Unreadable { detail, .. } => {
            detail.clone()
        }
        OriginalFault::Unexpected { path } => path.clone(),
    }
}

async fn repair(replication: &Replication, photo: &PhotoFile, fault: &str) -> Result<()> {
    let id = photo.id;
    let name = &photo.name;
    match replace(replication, photo).await {
        Ok(()) => {
            tracing::warn!(%id, name, fault, "repaired a damaged original");
            Ok(())
        }
        Err(error) => {
            tracing::error!(%id, name, fault, %error, "an original is damaged, and no other copy is available");
            Err(RepairError::OriginalDamaged {
                id,
                fault: fault.to_owned(),
                reason: error.to_string(),
            }
            .into())
        }
    }
}

/// Downloads an original again if it turns out to be damaged. Returns whether that helped.
pub(crate) async fn repair_if_damaged(replication: &Replication, id: FileHash) -> Result<bool> {
    let repaired = repair_now(replication, id).await;
    repaired.inspect_err(|_| replication.copies().suspects.here(id))
}

/// Like `repair_if_damaged`, for an original that is already suspected to be damaged.
pub(crate) async fn repair_now(replication: &Replication, id: FileHash) -> Result<bool> {
    let Some(photo) = replication.find_photo(id).await? else {
        return Ok(false);
    };
    let here = replication.clone();
    let inspect = move || {
        Ok(original_check::inspect(
            &here.stores().originals,
            id,
            photo.size,
        ))
    };
    match replication.tasks().blocking(inspect).await? {
        None => Ok(false),
        Some(fault) => repair(replication, &photo, &text(&fault))
            .await
            .map(|()| true),
    }
}

/// Hashes `bytes`, the complete original `id`, while they are read. The last bytes are held back
/// until the hash is verified. If it is wrong, the original is downloaded again for the next
/// reader.
pub(crate) fn watched(
    replication: &Replication,
    id: FileHash,
    bytes: BoxStream<'static, io::Result<Bytes>>,
) -> BoxStream<'static, io::Result<Bytes>> {
    struct Watched {
        replication: Replication,
        id: FileHash,
        bytes: BoxStream<'static, io::Result<Bytes>>,
        hash: Hash,
        held: Option<Bytes>,
    }
    let watched = Watched {
        replication: replication.clone(),
        id,
        bytes,
        hash: Hash::default(),
        held: None,
    };
    let watching = stream::try_unfold(watched, |mut one| async move {
        loop {
            match one.bytes.next().await.transpose()? {
                Some(piece) => {
                    one.hash.update(&piece);
                    if let Some(before) = one.held.replace(piece) {
                        return Ok(Some((before, one)));
                    }
                }
                None if one.held.is_none() => return Ok(None),
                None if std::mem::take(&mut one.hash).id() == one.id => {
                    let last = one.held.take();
                    return Ok(last.map(|last| (last, one)));
                }
                None => {
                    let replication = one.replication.clone();
                    let id = one.id;
                    one.replication.tasks().spawn(activity::track("repair", async move {
                        if let Err(error) = repair_if_damaged(&replication, id).await {
                            tracing::error!(%id, %error, "a damaged original could not be repaired");
                        }
                    }));
                    let text = "the original on this device is damaged and is being downloaded again: try again later";
                    return Err(io::Error::other(text));
                }
            }
        }
    });
    watching.boxed()
}

//! Detects a damaged original at the moment at which somebody reads it, and replaces it from another device or the
//! backup. Without this, a photo that has rotted since the last scrub would be exported with its damage, although a
//! good copy exists.
//!
//! A small original is hashed before it is returned, so the reader notices nothing. Hashing a long video first would
//! take too long. It is hashed while it is read, and that read fails at the end if the hash is wrong.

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

/// Originals up to this size are hashed before the first byte is returned. For larger ones only the length is checked
/// first, and they are hashed while they are read.
const HASHED_FIRST_BYTES_MAX: u64 = 32 << 20;

/// Whether an original can be hashed without a noticeable delay before it is returned.
pub(crate) fn is_hashed_first(photo: &PhotoFile) -> bool {
    photo.size <= HASHED_FIRST_BYTES_MAX
}

/// Checks the local original of `photo`, as far as that is possible without a delay, and repairs it if it is damaged.
///
/// # Errors
/// It is damaged, and no other copy is available.
pub(crate) async fn ensure_intact(replication: &Replication, photo: &PhotoFile) -> Result<()> {
    match quick_check(replication, photo.id, photo.size).await? {
        None => Ok(()),
        Some(fault) => {
            let repaired = repair(replication, photo, &fault).await;
            repaired.inspect_err(|_| replication.copies().suspects.here(photo.id))
        }
    }
}

/// What is wrong with an original on this device, or `None`. Above [`HASHED_FIRST_BYTES_MAX`], only the length is
/// checked.
async fn quick_check(replication: &Replication, id: FileHash, size: u64) -> Result<Option<String>> {
    let handle = replication.clone();
    let check = move || {
        let fault = if size <= HASHED_FIRST_BYTES_MAX {
            original_check::inspect(&handle.stores().originals, id, size)
        } else {
            original_check::measure(&handle.stores().originals, id, size)
        };
        Ok(fault.map(|fault| describe(&fault)))
    };
    replication.tasks().blocking(check).await
}

/// The fault in words, for errors and the log.
fn describe(fault: &OriginalFault) -> String {
    match fault {
        OriginalFault::Missing { .. } => "it is missing".to_owned(),
        OriginalFault::Altered { detail, .. } | OriginalFault::Unreadable { detail, .. } => {
            detail.clone()
        }
        OriginalFault::Unexpected { path } => path.clone(),
    }
}

/// Downloads a damaged original again, and logs the result.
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

/// Hashes an original of any size, and downloads it again if it is damaged or missing. Returns whether it was replaced.
/// If that fails, the copy is reported as suspect.
///
/// # Errors
/// No good copy is within reach, or it cannot be stored.
pub async fn repair_if_damaged(replication: &Replication, id: FileHash) -> Result<bool> {
    let repaired = repair_now(replication, id).await;
    repaired.inspect_err(|_| replication.copies().suspects.here(id))
}

/// Like [`repair_if_damaged`], but a failure is not reported as suspect. This is for `recheck.rs`, which is already
/// handling such a report.
pub(crate) async fn repair_now(replication: &Replication, id: FileHash) -> Result<bool> {
    let Some(photo) = replication.find_photo(id).await? else {
        return Ok(false);
    };
    let handle = replication.clone();
    let inspect = move || {
        Ok(original_check::inspect(
            &handle.stores().originals,
            id,
            photo.size,
        ))
    };
    match replication.tasks().blocking(inspect).await? {
        None => Ok(false),
        Some(fault) => repair(replication, &photo, &describe(&fault))
            .await
            .map(|()| true),
    }
}

/// Hashes `bytes`, the complete original `id`, while they are read. The last bytes are held back until the hash is
/// verified. If it is wrong, the original is downloaded again for the next reader.
pub(crate) fn verify_while_reading(
    replication: &Replication,
    id: FileHash,
    bytes: BoxStream<'static, io::Result<Bytes>>,
) -> BoxStream<'static, io::Result<Bytes>> {
    struct VerifyingReader {
        replication: Replication,
        id: FileHash,
        bytes: BoxStream<'static, io::Result<Bytes>>,
        hash: Hash,
        /// The last piece read. It is held back until another piece follows or the hash has proved right.
        held_back: Option<Bytes>,
    }
    let reader = VerifyingReader {
        replication: replication.clone(),
        id,
        bytes,
        hash: Hash::default(),
        held_back: None,
    };
    let verified = stream::try_unfold(reader, |mut reader| async move {
        loop {
            match reader.bytes.next().await.transpose()? {
                Some(piece) => {
                    reader.hash.update(&piece);
                    if let Some(previous) = reader.held_back.replace(piece) {
                        return Ok(Some((previous, reader)));
                    }
                }
                // The last piece was already returned, or the file is empty.
                None if reader.held_back.is_none() => return Ok(None),
                None if std::mem::take(&mut reader.hash).id() == reader.id => {
                    let last = reader.held_back.take();
                    return Ok(last.map(|last| (last, reader)));
                }
                None => {
                    let replication = reader.replication.clone();
                    let id = reader.id;
                    reader.replication.tasks().spawn(activity::track("repair", async move {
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
    verified.boxed()
}

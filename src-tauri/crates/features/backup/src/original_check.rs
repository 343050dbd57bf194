//! Checks a single original in the backup, where `checking` goes through all of them.
//!
//! The ledger's record says only that the original was stored once. Before a device drops its own copy, or gives up a
//! suspect copy in the backup, it asks here what the backup has right now.
//!
//! A backup folder's *marker* is the file that shows the folder to be the backup, and not the empty mount point of an
//! unplugged disk. An original's *generation* is part of its name in the backup, and changes when the photo is purged
//! and added again.

use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError, Contents, OriginalId};
use kinfolio_catalog::{FileHash, Height};
use kinfolio_core::error::Result;
use kinfolio_core::household::settings::settings;
use kinfolio_environment::now_ms;

use crate::Backup;

/// The name of the backup, if it holds an intact copy of the original now.
///
/// In a folder, the copy is hashed, and the folder must have its marker. A cloud keeps its objects intact and charges
/// for downloads, so there only the length is checked if `verified_ms` is within the scrub interval.
///
/// # Errors
/// The backup fails.
pub(crate) async fn holds_now(
    backup: &Backup,
    id: FileHash,
    size: u64,
    verified_ms: i64,
) -> Result<Option<String>> {
    let Some(store) = backup.connection().open().await.transpose()? else {
        return Ok(None);
    };
    if !store.is_marked() {
        return Ok(None);
    }
    let object = current_id(backup, id).await?;
    let age = u64::try_from(now_ms().saturating_sub(verified_ms)).ok();
    let every = settings(backup).scrub_every.duration();
    let is_fresh = age.is_some_and(|age| Duration::from_millis(age) < every);
    let found = if is_fresh && !store.is_folder() {
        store.check_original_metadata(object, size).await
    } else {
        store.verify_original(object, size).await
    };
    match found {
        Ok(()) => Ok(Some(store.to_string())),
        Err(error @ (BackupStoreError::Missing { .. } | BackupStoreError::Damaged { .. })) => {
            tracing::warn!(%id, %error, "the bucket no longer holds a good copy of an original that it should hold");
            backup.copies().suspects.backup(id);
            Ok(None)
        }
        Err(BackupStoreError::Archived { .. }) => Ok(None),
        Err(error) => Err(store_error(error)),
    }
}

/// The id of an original in the backup, in the generation that the catalogue has now.
pub(crate) async fn current_id(backup: &Backup, id: FileHash) -> Result<OriginalId> {
    let generation = backup.read(move |catalog| Ok(catalog.generation(&id)?));
    Ok(original_id(id, generation.await?))
}

/// Whether an original is surely missing or damaged in the backup. A missing file does not count in a folder without a
/// marker or in an empty cloud, because the backup itself may be away. An archived original does not count either.
///
/// # Errors
/// Same as [`holds_now`].
pub(crate) async fn lacks(backup: &Backup, id: FileHash, size: u64) -> Result<bool> {
    let Some(store) = backup.connection().open().await.transpose()? else {
        return Ok(false);
    };
    let object = current_id(backup, id).await?;
    match store.verify_original(object, size).await {
        Ok(()) | Err(BackupStoreError::Archived { .. }) => Ok(false),
        Err(BackupStoreError::Damaged { .. }) => Ok(true),
        Err(BackupStoreError::Missing { .. }) if store.is_folder() => Ok(store.is_marked()),
        Err(BackupStoreError::Missing { .. }) => {
            let contents = store.contents().await.map_err(store_error)?;
            Ok(contents != Contents::Nothing)
        }
        Err(error) => Err(store_error(error)),
    }
}

/// The id of an original in the backup, for a given generation.
pub(crate) const fn original_id(id: FileHash, generation: Height) -> OriginalId {
    OriginalId::new(id.0).with_generation(generation)
}

/// Streams the verified bytes of an original of `size` bytes, from `offset` on.
pub(crate) async fn open_at(
    store: &BackupStore,
    object: OriginalId,
    size: u64,
    offset: u64,
) -> Result<BoxStream<'static, Result<Bytes, BackupStoreError>>, BackupStoreError> {
    match offset {
        0 => store.original(object, size).await,
        _ => store.original_range(object, size, offset..size).await,
    }
}

//! Checks whether the bucket still holds an original that the household has stored there.

use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use kinfolio_backup_branches::bucket_error;
use kinfolio_backup_store::{Bucket, BucketError, Contents, OriginalId};
use kinfolio_catalog::{FileHash, Height};
use kinfolio_core::error::Result;
use kinfolio_core::household::settings::settings;
use kinfolio_environment::now_ms;

use crate::Backup;

/// The name of the bucket, if it holds a good copy of an original now. Cloud storage keeps its
/// objects, so for a copy that was verified recently only the length is checked. In a folder the
/// copy is hashed, and the folder must be the backup's.
///
/// # Errors
/// The bucket fails.
pub(crate) async fn holds_now(
    backup: &Backup,
    id: FileHash,
    size: u64,
    verified_ms: i64,
) -> Result<Option<String>> {
    let Some(bucket) = backup.link().open().await.transpose()? else {
        return Ok(None);
    };
    if !bucket.is_marked() {
        return Ok(None);
    }
    let object = object(backup, id).await?;
    let age = u64::try_from(now_ms().saturating_sub(verified_ms)).ok();
    let every = settings(backup).scrub_every.duration();
    let is_fresh = age.is_some_and(|age| Duration::from_millis(age) < every);
    let found = if is_fresh && !bucket.is_folder() {
        bucket.measure_original(object, size).await
    } else {
        bucket.verify_original(object, size).await
    };
    match found {
        Ok(()) => Ok(Some(bucket.to_string())),
        Err(error @ (BucketError::Missing { .. } | BucketError::Damaged { .. })) => {
            tracing::warn!(%id, %error, "the bucket no longer holds a good copy of an original that it should hold");
            backup.copies().suspects.bucket(id);
            Ok(None)
        }
        Err(BucketError::Archived { .. }) => Ok(None),
        Err(error) => Err(bucket_error(error)),
    }
}

/// The original's name in the bucket.
pub(crate) async fn object(backup: &Backup, id: FileHash) -> Result<OriginalId> {
    let generation = backup.read(move |catalog| Ok(catalog.generation(&id)?));
    Ok(original_id(id, generation.await?))
}

/// Whether an original is missing or damaged in the bucket. Returns false for a bucket without any
/// of the household's data, because its disk may not be mounted.
///
/// # Errors
/// Same as [`holds_now`].
pub(crate) async fn lacks(backup: &Backup, id: FileHash, size: u64) -> Result<bool> {
    let Some(bucket) = backup.link().open().await.transpose()? else {
        return Ok(false);
    };
    let object = object(backup, id).await?;
    match bucket.verify_original(object, size).await {
        Ok(()) | Err(BucketError::Archived { .. }) => Ok(false),
        Err(BucketError::Damaged { .. }) => Ok(true),
        Err(BucketError::Missing { .. }) if bucket.is_folder() => Ok(bucket.is_marked()),
        Err(BucketError::Missing { .. }) => {
            let contents = bucket.contents().await.map_err(bucket_error)?;
            Ok(contents != Contents::Nothing)
        }
        Err(error) => Err(bucket_error(error)),
    }
}
/// The name of a photo's original in the bucket.
pub(crate) const fn original_id(id: FileHash, generation: Height) -> OriginalId {
    OriginalId::new(id.0).with_generation(generation)
}

pub(crate) async fn open_at(
    bucket: &Bucket,
    object: OriginalId,
    size: u64,
    offset: u64,
) -> Result<BoxStream<'static, Result<Bytes, BucketError>>, BucketError> {
    match offset {
        0 => bucket.original(object, size).await,
        _ => bucket.original_range(object, size, offset..size).await,
    }
}

//! Aborts unfinished multipart uploads on S3. If a PC is switched off while it uploads a video, the parts stay in the
//! bucket. The provider charges for them, and no listing of objects shows them.
//!
//! Another device may be uploading at this moment. So an upload of the backup is aborted only if its object is already
//! complete, or if it began more than [`ABANDONED_AFTER`] ago.

use std::time::{Duration, SystemTime};

use object_store::multipart::MultipartStore;
use object_store::path::Path;

use crate::error::BackupStoreError;
use crate::store::BackupStore;
use crate::xml;

/// An upload that is older than this counts as abandoned. At 1 Mbit/s this time is enough for 75 GB.
const ABANDONED_AFTER: Duration = Duration::from_hours(7 * 24);

/// The folders with large objects. Uploads into others are not Kinfolio's.
const FOLDERS: [&str; 4] = ["originals", "catalogues", "sealed", "links"];

impl BackupStore {
    /// Aborts Kinfolio's uploads that are older than [`ABANDONED_AFTER`].
    pub(crate) async fn abort_abandoned_uploads(&self) -> Result<(), BackupStoreError> {
        let oldest = SystemTime::from(kinfolio_environment::now()) - ABANDONED_AFTER;
        let is_abandoned = |stored_name: &Path, started: Option<SystemTime>| {
            let is_ours = |folder: &&str| stored_name.prefix_matches(&Path::from(*folder));
            FOLDERS.iter().any(is_ours) && started.is_some_and(|started| started < oldest)
        };
        self.abort_uploads(&Path::default(), is_abandoned).await
    }

    /// Aborts all uploads to the stored name `complete`, whose object already exists. A device that is still uploading
    /// there gets an error, and then finds the object when it verifies.
    pub(crate) async fn abort_uploads_of(&self, complete: &Path) -> Result<(), BackupStoreError> {
        self.abort_uploads(complete, |stored_name, _| stored_name == complete)
            .await
    }

    /// Aborts the uploads at or below `under` for which `should_abort` returns true, given their stored name and start
    /// time. Only the first 1,000 uploads are looked at. Does nothing unless the backup is on S3.
    pub(crate) async fn abort_uploads(
        &self,
        under: &Path,
        should_abort: impl Fn(&Path, Option<SystemTime>) -> bool,
    ) -> Result<(), BackupStoreError> {
        let Some(uploads) = self.cloud.as_ref().and_then(|cloud| cloud.uploads.as_ref()) else {
            return Ok(());
        };
        let failed = |error| self.error_writing(under, &error);
        let listing = uploads.list(under).await.map_err(failed)?;
        for upload in xml::uploads(&listing) {
            let key = upload.key.and_then(|key| Path::parse(key).ok());
            let (Some(key), Some(id)) = (key, upload.upload_id) else {
                continue;
            };
            let started = upload
                .initiated
                .and_then(|time| humantime::parse_rfc3339_weak(&time).ok());
            // The listing has keys of the whole bucket, which begin with the backup's prefix.
            let stored_name: Option<Path> =
                key.prefix_match(&uploads.prefix).map(Iterator::collect);
            if stored_name.is_some_and(|stored_name| should_abort(&stored_name, started)) {
                match uploads.store.abort_multipart(&key, &id).await {
                    Ok(()) | Err(object_store::Error::NotFound { .. }) => {}
                    Err(error) => return Err(failed(error)),
                }
            }
        }
        Ok(())
    }
}

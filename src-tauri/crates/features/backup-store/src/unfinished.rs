//! Aborts unfinished uploads on S3. Their parts are charged for until then, and no listing of objects shows them.
//!
//! Another device may be uploading at this moment. So an upload is aborted only if its object is complete, or if it
//! began a long time ago.

use std::time::{Duration, SystemTime};

use object_store::multipart::MultipartStore;
use object_store::path::Path;

use crate::error::BackupStoreError;
use crate::store::BackupStore;
use crate::xml;

/// No upload takes longer. At 1 Mbit/s this is enough for 75 GB.
const ABANDONED_AFTER: Duration = Duration::from_hours(7 * 24);

/// The folders with large objects. Uploads into others are not Kinfolio's.
const FOLDERS: [&str; 4] = ["originals", "catalogues", "sealed", "links"];

impl BackupStore {
    /// Aborts the uploads that began a long time ago.
    pub(crate) async fn abort_abandoned_uploads(&self) -> Result<(), BackupStoreError> {
        let oldest = SystemTime::from(kinfolio_environment::now()) - ABANDONED_AFTER;
        let is_abandoned = |at: &Path, began: Option<SystemTime>| {
            let is_ours = |folder: &&str| at.prefix_matches(&Path::from(*folder));
            FOLDERS.iter().any(is_ours) && began.is_some_and(|began| began < oldest)
        };
        self.abort_uploads(&Path::default(), is_abandoned).await
    }

    /// Aborts all uploads of an object that is complete, given by its stored name. A device that is still sending it
    /// then finds that object.
    pub(crate) async fn abort_uploads_of(&self, complete: &Path) -> Result<(), BackupStoreError> {
        self.abort_uploads(complete, |at, _| at == complete).await
    }

    /// Aborts those of the first 1,000 uploads at or below `under` whose name and beginning are chosen.
    pub(crate) async fn abort_uploads(
        &self,
        under: &Path,
        is_chosen: impl Fn(&Path, Option<SystemTime>) -> bool,
    ) -> Result<(), BackupStoreError> {
        let Some(uploads) = self.cloud.as_ref().and_then(|cloud| cloud.uploads.as_ref()) else {
            return Ok(());
        };
        let failed = |error| self.error_writing(under, &error);
        let listing = uploads.list(under).await.map_err(failed)?;
        for upload in xml::elements(&listing, "Upload") {
            let key = xml::text(upload, "Key").and_then(|key| Path::parse(key).ok());
            let (Some(key), Some(id)) = (key, xml::text(upload, "UploadId")) else {
                continue;
            };
            let began = xml::text(upload, "Initiated");
            let began = began.and_then(|time| humantime::parse_rfc3339_weak(&time).ok());
            let at: Option<Path> = key.prefix_match(&uploads.prefix).map(Iterator::collect);
            if at.is_some_and(|at| is_chosen(&at, began)) {
                match uploads.store.abort_multipart(&key, &id).await {
                    Ok(()) | Err(object_store::Error::NotFound { .. }) => {}
                    Err(error) => return Err(failed(error)),
                }
            }
        }
        Ok(())
    }
}

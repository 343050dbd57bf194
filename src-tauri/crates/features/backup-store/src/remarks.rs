//! Examines a cloud for behaviour that its user should know about, although it does not stop the backup. For example, a
//! bucket that keeps old versions still holds purged photos and charges for them. The crate `backup` shows the remarks
//! in the status.

use std::sync::atomic::Ordering::Relaxed;
use std::time::{Duration, SystemTime};

use crate::error::BackupStoreError;
use crate::store::BackupStore;

/// A warning about a cloud's settings or credentials.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// What the remark is about.
    pub kind: RemarkKind,
    /// The text for people, which says what this means and what to do.
    pub text: String,
}

/// What a [`Remark`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemarkKind {
    /// A deleted object stays as an earlier version.
    KeepsVersions,
    /// The credentials or a lock prevent deletions.
    RefusesDeletion,
    /// The credentials do not allow to list or abort unfinished uploads.
    KeepsUnfinishedUploads,
    /// The SAS token has an expiry date, which may still be far away.
    TokenExpires {
        /// In Unix milliseconds.
        at_ms: i64,
    },
}

impl BackupStore {
    /// Returns the remarks about a cloud, and none for a folder. To find them, it writes and deletes a small object,
    /// and aborts abandoned uploads.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn examine(&self) -> Result<Vec<Remark>, BackupStoreError> {
        let Some(cloud) = &self.cloud else {
            return Ok(Vec::new());
        };
        let mut remarks = Vec::new();
        let mut remark = |kind, text| remarks.push(Remark { kind, text });
        match self.probe_deletion().await {
            Ok(has_version) if has_version || cloud.observed.deletes_softly.load(Relaxed) => {
                remark(
                    RemarkKind::KeepsVersions,
                    format!(
                        "the backup {self} keeps earlier versions of deleted files, so purged photos stay there until \
                    your provider deletes those: make sure that a lifecycle rule or a retention period does that"
                    ),
                );
            }
            Ok(_) => {}
            Err(
                error @ (BackupStoreError::DeleteDenied { .. } | BackupStoreError::Locked { .. }),
            ) => {
                remark(RemarkKind::RefusesDeletion, error.to_string());
            }
            Err(error) => return Err(error),
        }
        // Other errors are ignored. Either the store does not know these requests, or the next examination repeats
        // them.
        if let Err(BackupStoreError::Denied { .. }) = self.abort_abandoned_uploads().await {
            remark(
                RemarkKind::KeepsUnfinishedUploads,
                format!(
                    "the backup {self} does not let this device abort unfinished uploads, and their parts cost \
                    money: allow s3:ListBucketMultipartUploads and s3:AbortMultipartUpload, or add a lifecycle rule"
                ),
            );
        }
        if let Some(end) = cloud.observed.token_end {
            let since_1970 = end.duration_since(SystemTime::UNIX_EPOCH);
            let at_ms = since_1970.unwrap_or(Duration::ZERO).as_millis() as i64;
            let end = humantime::format_rfc3339_seconds(end);
            remark(
                RemarkKind::TokenExpires { at_ms },
                format!(
                    "this device's SAS token for the backup {self} expires at {end}: enter a new one before then"
                ),
            );
        }
        Ok(remarks)
    }
}

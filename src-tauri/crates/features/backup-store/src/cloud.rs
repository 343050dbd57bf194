//! What a cloud does beyond storing objects, and how many requests it has got.

use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::{Duration, SystemTime};

use object_store::path::Path;

use crate::bucket::Bucket;
use crate::connection::Observed;
use crate::error::BucketError;
use crate::unfinished::Uploads;

/// The cloud behind one opening of a bucket.
#[derive(derive_more::Debug)]
#[debug("Cloud")]
pub(crate) struct Cloud {
    pub(crate) observed: Arc<Observed>,
    /// `None` for Azure, which deletes the parts of an unfinished upload after a week.
    pub(crate) uploads: Option<Uploads>,
}

/// Something that a cloud does, and that people should know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// What it is about.
    pub kind: RemarkKind,
    /// What it means, and what to do.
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
    /// The SAS token has an end.
    TokenExpires {
        /// In Unix milliseconds.
        at_ms: i64,
    },
}

impl Bucket {
    /// The number of requests that this opening has sent to a cloud, with retries.
    pub fn requests(&self) -> u64 {
        let cloud = self.cloud.as_ref();
        cloud.map_or(0, |cloud| cloud.observed.requests.load(Relaxed))
    }

    /// Finds out what the cloud does. It writes and deletes a small object, and aborts uploads that were abandoned.
    /// There is nothing to find out about a folder.
    ///
    /// # Errors
    /// The problem with the bucket.
    pub async fn examine(&self) -> Result<Vec<Remark>, BucketError> {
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
            Err(error @ (BucketError::DeleteDenied { .. } | BucketError::Locked { .. })) => {
                remark(RemarkKind::RefusesDeletion, error.to_string());
            }
            Err(error) => return Err(error),
        }
        // Other errors mean that the store does not know these requests, or the next examination repeats them.
        if let Err(BucketError::Denied { .. }) = self.abort_abandoned_uploads().await {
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

    /// Whether the last listing has shown the object with this stored name in an archive class.
    pub(crate) fn is_listed_as_archived(&self, at: &Path) -> bool {
        let cloud = self.cloud.as_ref();
        cloud.is_some_and(|cloud| cloud.observed.archived.lock().contains(at.as_ref()))
    }
}

/// When a SAS token ends. Azure accepts a date, and a time with or without seconds, in UTC.
pub(crate) fn token_end(token: &str) -> Option<SystemTime> {
    let mut fields = url::form_urlencoded::parse(token.trim_start_matches('?').as_bytes());
    let (_, end) = fields.find(|(name, _)| name == "se")?;
    let end = end.trim_end_matches('Z');
    let rest = "0000-00-00T00:00:00".get(end.len()..).unwrap_or_default();
    humantime::parse_rfc3339_weak(&format!("{end}{rest}")).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_end_of_a_token_is_read_in_each_form() {
        for (token, expected) in [
            ("?se=2030-05-06&sig=x", Some("2030-05-06T00:00:00Z")),
            ("sp=r&se=2030-05-06T07:08Z", Some("2030-05-06T07:08:00Z")),
            ("se=2030-05-06T07%3A08%3A09Z", Some("2030-05-06T07:08:09Z")),
            ("se=2030-05-06T07:08:09.12Z", Some("2030-05-06T07:08:09Z")),
            ("si=policy&sig=x", None),
            ("se=soon", None),
        ] {
            let end =
                token_end(token).map(|end| humantime::format_rfc3339_seconds(end).to_string());
            assert_eq!(end.as_deref(), expected, "{token}");
        }
    }
}

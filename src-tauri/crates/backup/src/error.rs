//! Why a request to this crate fails, with what the user needs to fix it.

use std::time::Duration;

use kinfolio_bucket::BucketError;
use kinfolio_core::error::{Code, FeatureError, LibraryError};
use kinfolio_node::TaskLimit;

/// Longest pause before a missing bucket is looked for again. To look costs almost nothing.
pub(crate) const AWAY_PAUSE_MAX: Duration = Duration::from_secs(10);

/// Why the backup cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// A request to the bucket failed.
    #[error(transparent)]
    Bucket(BucketError),
    /// An invalid bucket address.
    #[error(transparent)]
    BadBucket(BucketError),
    /// No bucket is configured.
    #[error("the household has no backup: set one up with `kinfolio household --bucket URL`")]
    NoBucket,
    /// Another bucket votes.
    #[error(
        "the backup {bucket} is set on this device, but another backup votes in this household: set that one (KINFOLIO_BUCKET_URL), or turn the backup's vote off and on again"
    )]
    OtherBucketVotes {
        /// The bucket that is set on this device.
        bucket: String,
    },
    /// The vote data in the bucket cannot be used.
    #[error("the backup {bucket} cannot vote: {reason}")]
    Vote {
        /// The bucket.
        bucket: String,
        /// What is wrong.
        reason: String,
    },
    /// The task cannot be claimed.
    #[error(transparent)]
    Task(TaskLimit),
}

impl FeatureError for BackupError {
    fn longest_pause(&self) -> Duration {
        match self {
            Self::Bucket(
                BucketError::Unreachable { .. }
                | BucketError::NoSuchBucket { .. }
                | BucketError::Replaced { .. },
            ) => AWAY_PAUSE_MAX,
            _ => Duration::MAX,
        }
    }

    fn code(&self) -> Code {
        match self {
            Self::BadBucket(_) => Code::BadInput("bad_setting"),
            Self::Task(_) => Code::Internal,
            Self::Bucket(error) => bucket_code(error),
            Self::NoBucket => Code::Conflict("no_bucket"),
            Self::OtherBucketVotes { .. } => Code::Conflict("other_bucket_votes"),
            Self::Vote { .. } => Code::Unreachable("bucket"),
        }
    }
}

/// The code for bucket errors that the user has to fix.
fn bucket_code(error: &BucketError) -> Code {
    match error {
        BucketError::BadAddress { .. } => Code::BadInput("bucket_address"),
        BucketError::BadCredentials { .. } => Code::BadInput("bad_credentials"),
        BucketError::Encrypted { .. } | BucketError::WrongKey { .. } => Code::Conflict("wrong_key"),
        BucketError::KeyReplaced { .. } => Code::Conflict("key_replaced"),
        BucketError::NotEncrypted { .. } => Code::Conflict("bucket_plain"),
        BucketError::NotPlain { .. } => Code::Conflict("bucket_encrypted"),
        BucketError::NoSuchBucket { .. } => Code::Unreachable("bucket_missing"),
        BucketError::Unreachable { .. } => Code::Unreachable("bucket_unreachable"),
        BucketError::NoCredentials { .. } => Code::Unreachable("bucket_no_credentials"),
        BucketError::WrongRegion { .. } => Code::Unreachable("bucket_region"),
        BucketError::ClockSkew { .. } => Code::Unreachable("bucket_clock"),
        BucketError::DeleteDenied { .. } => Code::Unreachable("bucket_delete_denied"),
        BucketError::Archived { .. } => Code::Unreachable("bucket_archived"),
        BucketError::Locked { .. } => Code::Unreachable("bucket_locked"),
        BucketError::LockNeedsChecksum { .. } => Code::Unreachable("bucket_checksum"),
        BucketError::BadSetup { .. }
        | BucketError::Credentials { .. }
        | BucketError::Denied { .. } => Code::Unreachable("bucket_credentials"),
        _ => Code::Unreachable("bucket"),
    }
}

/// A request to the bucket failed.
pub(crate) fn bucket_error(error: BucketError) -> LibraryError {
    BackupError::Bucket(error).into()
}

/// The bucket's own error, if a request to it failed.
pub(crate) fn as_bucket_error(error: &LibraryError) -> Option<&BucketError> {
    match error.of_feature()? {
        BackupError::Bucket(error) => Some(error),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_missing_bucket_is_looked_for_again_soon() {
        let bucket = "file:///backup".to_owned();
        assert_eq!(
            BackupError::Bucket(BucketError::Replaced { bucket }).longest_pause(),
            AWAY_PAUSE_MAX
        );
        assert_eq!(BackupError::NoBucket.longest_pause(), Duration::MAX);
    }
}

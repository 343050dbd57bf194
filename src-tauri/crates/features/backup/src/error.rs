//! Why a request to this crate fails, with what the user needs to fix it.

use kinfolio_backup_store::BucketError;
use kinfolio_core::error::{Code, FeatureError};
use kinfolio_node::TaskLimit;

/// Why the backup cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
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
    /// The provider has moved originals to a class that cannot be read.
    #[error(
        "the provider of the backup {bucket} has archived {count} of your originals, so a restore cannot read them, and they make no photo safe: move them back to a normal storage class in your provider's console, and turn off the lifecycle rule that archives them"
    )]
    Archived {
        /// The bucket.
        bucket: String,
        /// Their number.
        count: usize,
    },
    /// The task cannot be claimed.
    #[error(transparent)]
    Task(TaskLimit),
}

impl FeatureError for BackupError {
    fn is_charged(&self) -> bool {
        matches!(self, Self::Archived { .. })
    }

    fn code(&self) -> Code {
        match self {
            Self::BadBucket(_) => Code::BadInput("bad_setting"),
            Self::Task(_) => Code::Internal,
            Self::NoBucket => Code::Conflict("no_bucket"),
            Self::OtherBucketVotes { .. } => Code::Conflict("other_bucket_votes"),
            Self::Archived { .. } => Code::Unreachable("bucket_archived"),
            Self::Vote { .. } => Code::Unreachable("bucket"),
        }
    }
}

//! The general errors of the backup feature, with what the user needs to fix them. Failed requests are a
//! `BackupStoreError` instead, and disks, restores and rehearsals (tests that a restore would work) have their own
//! error types.

use kinfolio_backup_store::BackupStoreError;
use kinfolio_core::error::{Code, FeatureError};
use kinfolio_node::TaskLimit;

/// Why the backup cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// An invalid backup address.
    #[error(transparent)]
    BadAddress(BackupStoreError),
    /// The chosen folder is inside the library's folder.
    #[error(
        "this folder is inside the library, so a backup there would be lost with it: choose a folder on another disk"
    )]
    InsideLibrary,
    /// No backup is configured.
    #[error("the household has no backup: set one up with `kinfolio household --bucket URL`")]
    NoBackup,
    /// The backup that this device uses is not the backup that votes in the household.
    #[error(
        "the backup {backup} is set on this device, but another backup votes in this household: set that one (KINFOLIO_BUCKET_URL), or turn the backup's vote off and on again"
    )]
    OtherBackupVotes {
        /// The backup that is set on this device.
        backup: String,
    },
    /// The vote data in the backup cannot be used.
    #[error("the backup {backup} cannot vote: {reason}")]
    Vote {
        /// The backup.
        backup: String,
        /// What is wrong.
        reason: String,
    },
    /// The provider has moved originals to a class that cannot be read.
    #[error(
        "the provider of the backup {backup} has archived {count} of your originals, so a restore cannot read them, and they make no photo safe: move them back to a normal storage class in your provider's console, and turn off the lifecycle rule that archives them"
    )]
    Archived {
        /// The backup.
        backup: String,
        /// Their number.
        count: usize,
    },
    /// The name or the term of a task exceeds the ledger's limits.
    #[error(transparent)]
    Task(TaskLimit),
}

impl FeatureError for BackupError {
    fn is_charged(&self) -> bool {
        matches!(self, Self::Archived { .. })
    }

    fn code(&self) -> Code {
        match self {
            Self::BadAddress(_) => Code::BadInput("bad_setting"),
            Self::InsideLibrary => Code::BadInput("bucket_in_library"),
            Self::Task(_) => Code::Internal,
            Self::NoBackup => Code::Conflict("no_bucket"),
            Self::OtherBackupVotes { .. } => Code::Conflict("other_bucket_votes"),
            Self::Archived { .. } => Code::Unreachable("bucket_archived"),
            Self::Vote { .. } => Code::Unreachable("bucket"),
        }
    }
}

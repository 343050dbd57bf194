//! A failed request to the backup, as an error of the library.

use std::time::Duration;

use kinfolio_backup_store::BackupStoreError;
use kinfolio_core::error::{Code, FeatureError, LibraryError};
use kinfolio_messages::Message;

use crate::messages;

/// Longest pause before a missing backup is looked for again. To look costs almost nothing.
pub const AWAY_PAUSE_MAX: Duration = Duration::from_secs(10);

#[derive(Debug, thiserror::Error)]
#[error(transparent)]
struct Failed(BackupStoreError);

impl FeatureError for Failed {
    fn longest_pause(&self) -> Duration {
        match self.0 {
            BackupStoreError::Unreachable { .. }
            | BackupStoreError::NoSuchBucket { .. }
            | BackupStoreError::Replaced { .. } => AWAY_PAUSE_MAX,
            _ => Duration::MAX,
        }
    }

    fn is_charged(&self) -> bool {
        self.0.is_charged()
    }

    fn code(&self) -> Code {
        bucket_code(&self.0)
    }

    /// These share their code with other errors, so the code does not say what to do.
    fn said(&self) -> Option<Message> {
        let (text, store, detail) = match &self.0 {
            BackupStoreError::Full { store } => return Some(messages::FULL.with("bucket", store)),
            BackupStoreError::Denied { store, detail } => (messages::DENIED, store, detail),
            BackupStoreError::Failed { store, detail } => (messages::FAILED, store, detail),
            _ => return None,
        };
        let ours = [
            messages::SYSTEM_DENIES,
            messages::NO_CODE,
            messages::NO_REASON,
        ];
        Some(
            text.with("bucket", store)
                .with_text("detail", detail, &ours),
        )
    }
}

/// The code for backup errors that the user has to fix.
fn bucket_code(error: &BackupStoreError) -> Code {
    match error {
        BackupStoreError::BadAddress { .. } => Code::BadInput("bucket_address"),
        BackupStoreError::BadCredentials { .. } => Code::BadInput("bad_credentials"),
        BackupStoreError::Encrypted { .. } | BackupStoreError::WrongKey { .. } => {
            Code::Conflict("wrong_key")
        }
        BackupStoreError::KeyReplaced { .. } => Code::Conflict("key_replaced"),
        BackupStoreError::NotEncrypted { .. } => Code::Conflict("bucket_plain"),
        BackupStoreError::NotPlain { .. } => Code::Conflict("bucket_encrypted"),
        BackupStoreError::NoSuchBucket { .. } => Code::Unreachable("bucket_missing"),
        BackupStoreError::Unreachable { .. } => Code::Unreachable("bucket_unreachable"),
        BackupStoreError::NoCredentials { .. } => Code::Unreachable("bucket_no_credentials"),
        BackupStoreError::WrongRegion { .. } => Code::Unreachable("bucket_region"),
        BackupStoreError::ClockSkew { .. } => Code::Unreachable("bucket_clock"),
        BackupStoreError::DeleteDenied { .. } => Code::Unreachable("bucket_delete_denied"),
        BackupStoreError::Archived { .. } => Code::Unreachable("bucket_archived"),
        BackupStoreError::Capped { .. } => Code::Unreachable("bucket_cap"),
        BackupStoreError::Locked { .. } => Code::Unreachable("bucket_locked"),
        BackupStoreError::LockNeedsChecksum { .. } => Code::Unreachable("bucket_checksum"),
        BackupStoreError::BadSetup { .. }
        | BackupStoreError::Credentials { .. }
        | BackupStoreError::Denied { .. } => Code::Unreachable("bucket_credentials"),
        _ => Code::Unreachable("bucket"),
    }
}

/// A request to the backup failed.
pub fn store_error(error: BackupStoreError) -> LibraryError {
    Failed(error).into()
}

/// The backup's own error, if a request to it failed.
pub fn as_store_error(error: &LibraryError) -> Option<&BackupStoreError> {
    error.of_feature().map(|Failed(error)| error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_says_the_same_as_its_error() {
        let store = || "s3://home".to_owned();
        for error in [
            BackupStoreError::Full { backup: store() },
            BackupStoreError::Denied {
                backup: store(),
                detail: "no error code".to_owned(),
            },
            BackupStoreError::Failed {
                backup: store(),
                detail: "SlowDown".to_owned(),
            },
        ] {
            let trouble = kinfolio_messages::Trouble::from(&store_error(error));
            assert_eq!(trouble.message.unwrap().to_string(), trouble.text);
        }
    }

    #[test]
    fn only_a_missing_bucket_is_looked_for_again_soon() {
        let store = || "file:///backup".to_owned();
        let missing = Failed(BackupStoreError::Replaced { backup: store() });
        assert_eq!(missing.longest_pause(), AWAY_PAUSE_MAX);
        let other = Failed(BackupStoreError::WrongKey { backup: store() });
        assert_eq!(other.longest_pause(), Duration::MAX);
    }
}

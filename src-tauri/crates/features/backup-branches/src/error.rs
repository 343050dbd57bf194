//! Converts a [`BackupStoreError`] into a [`LibraryError`], with its code for the API and the pause before the next
//! attempt. Both this crate and `backup` pass every failed request through [`store_error`].

use std::time::Duration;

use kinfolio_backup_store::BackupStoreError;
use kinfolio_core::error::{Code, FeatureError, LibraryError};
use kinfolio_messages::Message;

use crate::messages;

/// The longest pause before a worker looks for a missing backup again. Looking costs almost nothing.
pub const AWAY_PAUSE_MAX: Duration = Duration::from_secs(10);

/// A wrapper, because this crate cannot implement the core's trait for a type of `backup-store`.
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
        error_code(&self.0)
    }

    /// A message for the errors that share their code with others, so that the code alone does not say what to do.
    fn said(&self) -> Option<Message> {
        let (text, backup, detail) = match &self.0 {
            BackupStoreError::Full { backup } => {
                return Some(messages::FULL.with("bucket", backup));
            }
            BackupStoreError::Denied { backup, detail } => (messages::DENIED, backup, detail),
            BackupStoreError::Failed { backup, detail } => (messages::FAILED, backup, detail),
            _ => return None,
        };
        let message = text.with("bucket", backup);
        Some(match detail.as_str() {
            BackupStoreError::SYSTEM_DENIES => message.with_part("detail", messages::SYSTEM_DENIES),
            BackupStoreError::NO_CODE => message.with_part("detail", messages::NO_CODE),
            BackupStoreError::NO_REASON => message.with_part("detail", messages::NO_REASON),
            // The cloud's error code and the system's error have no translation.
            _ => message.with("detail", detail),
        })
    }
}

/// The code of an error in the API. The released codes call the backup a bucket.
fn error_code(error: &BackupStoreError) -> Code {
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

/// Wraps the error of a failed request to the backup.
pub fn store_error(error: BackupStoreError) -> LibraryError {
    Failed(error).into()
}

/// The reverse of [`store_error`]. `None` for any other error.
pub fn as_store_error(error: &LibraryError) -> Option<&BackupStoreError> {
    error.of_feature().map(|Failed(error)| error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_says_the_same_as_its_error() {
        let name = || "s3://home".to_owned();
        for error in [
            BackupStoreError::Full { backup: name() },
            BackupStoreError::Denied {
                backup: name(),
                detail: "no error code".to_owned(),
            },
            BackupStoreError::Failed {
                backup: name(),
                detail: "SlowDown".to_owned(),
            },
        ] {
            let trouble = kinfolio_messages::Trouble::from(&store_error(error));
            assert_eq!(trouble.message.unwrap().to_string(), trouble.text);
        }
    }

    #[test]
    fn only_a_missing_backup_is_looked_for_again_soon() {
        let name = || "file:///backup".to_owned();
        let missing = Failed(BackupStoreError::Replaced { backup: name() });
        assert_eq!(missing.longest_pause(), AWAY_PAUSE_MAX);
        let other = Failed(BackupStoreError::WrongKey { backup: name() });
        assert_eq!(other.longest_pause(), Duration::MAX);
    }
}

//! A failed request to the bucket, as an error of the library.

use std::time::Duration;

use kinfolio_backup_store::BucketError;
use kinfolio_core::error::{Code, FeatureError, LibraryError};
use kinfolio_messages::Message;

use crate::messages;

/// Longest pause before a missing bucket is looked for again. To look costs almost nothing.
pub const AWAY_PAUSE_MAX: Duration = Duration::from_secs(10);

#[derive(Debug, thiserror::Error)]
#[error(transparent)]
struct Failed(BucketError);

impl FeatureError for Failed {
    fn longest_pause(&self) -> Duration {
        match self.0 {
            BucketError::Unreachable { .. }
            | BucketError::NoSuchBucket { .. }
            | BucketError::Replaced { .. } => AWAY_PAUSE_MAX,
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
        let (text, bucket, detail) = match &self.0 {
            BucketError::Full { bucket } => return Some(messages::FULL.with("bucket", bucket)),
            BucketError::Denied { bucket, detail } => (messages::DENIED, bucket, detail),
            BucketError::Failed { bucket, detail } => (messages::FAILED, bucket, detail),
            _ => return None,
        };
        let ours = [
            messages::SYSTEM_DENIES,
            messages::NO_CODE,
            messages::NO_REASON,
        ];
        Some(
            text.with("bucket", bucket)
                .with_text("detail", detail, &ours),
        )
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
        BucketError::Capped { .. } => Code::Unreachable("bucket_cap"),
        BucketError::Locked { .. } => Code::Unreachable("bucket_locked"),
        BucketError::LockNeedsChecksum { .. } => Code::Unreachable("bucket_checksum"),
        BucketError::BadSetup { .. }
        | BucketError::Credentials { .. }
        | BucketError::Denied { .. } => Code::Unreachable("bucket_credentials"),
        _ => Code::Unreachable("bucket"),
    }
}

/// A request to the bucket failed.
pub fn bucket_error(error: BucketError) -> LibraryError {
    Failed(error).into()
}

/// The bucket's own error, if a request to it failed.
pub fn as_bucket_error(error: &LibraryError) -> Option<&BucketError> {
    error.of_feature().map(|Failed(error)| error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_says_the_same_as_its_error() {
        let bucket = || "s3://home".to_owned();
        for error in [
            BucketError::Full { bucket: bucket() },
            BucketError::Denied {
                bucket: bucket(),
                detail: "no error code".to_owned(),
            },
            BucketError::Failed {
                bucket: bucket(),
                detail: "SlowDown".to_owned(),
            },
        ] {
            let trouble = kinfolio_messages::Trouble::from(&bucket_error(error));
            assert_eq!(trouble.message.unwrap().to_string(), trouble.text);
        }
    }

    #[test]
    fn only_a_missing_bucket_is_looked_for_again_soon() {
        let bucket = || "file:///backup".to_owned();
        let missing = Failed(BucketError::Replaced { bucket: bucket() });
        assert_eq!(missing.longest_pause(), AWAY_PAUSE_MAX);
        let other = Failed(BucketError::WrongKey { bucket: bucket() });
        assert_eq!(other.longest_pause(), Duration::MAX);
    }
}

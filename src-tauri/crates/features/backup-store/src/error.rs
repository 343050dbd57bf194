//! Everything that can go wrong with a bucket, with what the user needs to fix it.
//!
//! A store's own messages are never shown, because they may contain signatures, and its addresses
//! may contain tokens. Only its error code and the system's connection errors are shown.

mod answers;

use std::error::Error as _;
use std::io;

use kinfolio_common::files::is_disk_full;
use object_store::client::{HttpError, HttpErrorKind};
use url::Url;

use crate::folder_url::{folder_at, is_of_other_system};
use answers::{code, status};
pub(crate) use answers::{is_cap, is_not_implemented};

/// Why a request to a bucket failed.
#[derive(Debug, thiserror::Error)]
pub enum BucketError {
    /// The address is not valid. The message does not repeat it, because it may contain a secret.
    #[error("the backup's address is not valid: {reason}; correct it {WHERE_IT_WAS_GIVEN}")]
    BadAddress {
        /// What is wrong with it.
        reason: &'static str,
    },
    /// The other settings do not match the address.
    #[error(
        "the backup {bucket} cannot be opened: {reason}; check the credentials in the app, or the AZURE_* or AWS_* variables"
    )]
    BadSetup {
        /// The bucket.
        bucket: String,
        /// What is wrong.
        reason: String,
    },
    /// A field of [`crate::Credentials`] cannot be right.
    #[error("the {field} for the backup is missing or not valid: copy it from your provider again")]
    BadCredentials {
        /// Its name. Its value may be a secret.
        field: &'static str,
    },
    /// The bucket cannot be reached.
    #[error(
        "the backup {bucket} does not answer ({detail}): check the connection and the address; everything else continues"
    )]
    Unreachable {
        /// The bucket.
        bucket: String,
        /// The system's error.
        detail: String,
    },
    /// The container, bucket or folder does not exist.
    #[error("the backup {bucket} does not exist{}", repair(.bucket))]
    NoSuchBucket {
        /// The bucket.
        bucket: String,
    },
    /// The folder at this address is not the one that was opened, or it was reset to an older
    /// state.
    #[error(
        "the contents of {bucket} have changed: a disk was removed, or its files were replaced. Kinfolio checks it again automatically"
    )]
    Replaced {
        /// The bucket.
        bucket: String,
    },
    /// No credentials are set. No request was sent.
    #[error(
        "this device has no credentials for the backup {bucket}: enter them in the app, or {how}"
    )]
    NoCredentials {
        /// The bucket.
        bucket: String,
        /// How to give some.
        how: &'static str,
    },
    /// The bucket is in another region than the one that is set.
    #[error(
        "the backup {bucket} is in another region: set AWS_REGION to {}, correct AWS_ENDPOINT if it is set, and start again; or correct the credentials in the app",
        .region.as_deref().unwrap_or("the bucket's region")
    )]
    WrongRegion {
        /// The bucket.
        bucket: String,
        /// Its region, if the store has named it.
        region: Option<String>,
    },
    /// The time in the request is too far from the store's.
    #[error(
        "the backup {bucket} refuses this device, because their clocks are too far apart: set this device's clock and time zone"
    )]
    ClockSkew {
        /// The bucket.
        bucket: String,
    },
    /// The credentials do not allow deletions.
    #[error(
        "the backup {bucket} does not permit deleting ({detail}), so purged photos stay there: give this device the permission to delete there"
    )]
    DeleteDenied {
        /// The bucket.
        bucket: String,
        /// The store's error code.
        detail: String,
    },
    /// The object is in a storage class that cannot be read directly.
    #[error(
        "{object} in the backup {bucket} is archived and cannot be read: restore it in your provider's console, and turn off the lifecycle rule that archives it"
    )]
    Archived {
        /// The bucket.
        bucket: String,
        /// The object.
        object: String,
    },
    /// A retention period or a legal hold protects the object.
    #[error(
        "an object lock in the backup {bucket} keeps files from being deleted or replaced, so purged photos stay there: wait until the lock ends, or remove it"
    )]
    Locked {
        /// The bucket.
        bucket: String,
    },
    /// S3 accepts uploads to a bucket with object lock only with a checksum.
    #[error(
        "the backup {bucket} has object lock turned on and accepts only uploads with a checksum: set AWS_CHECKSUM_ALGORITHM=sha256 and start again"
    )]
    LockNeedsChecksum {
        /// The bucket.
        bucket: String,
    },
    /// The store does not accept the credentials.
    #[error(
        "the backup {bucket} refuses the credentials ({detail}): they are missing, wrong or expired; enter them in the app, or set the AZURE_* or AWS_* variables and start again"
    )]
    Credentials {
        /// The bucket.
        bucket: String,
        /// The store's error code.
        detail: String,
    },
    /// The credentials are valid, but do not allow this request.
    #[error(
        "the backup {bucket} does not permit this ({detail}): allow these credentials to read, write and list there"
    )]
    Denied {
        /// The bucket.
        bucket: String,
        /// The store's error code.
        detail: String,
    },
    /// The bucket has no free space.
    #[error("the backup {bucket} is full: free some space there, or raise its quota")]
    Full {
        /// The bucket.
        bucket: String,
    },
    /// The account has reached a limit of stored bytes, or of a day's downloads or requests.
    #[error(
        "the account of the backup {bucket} has reached a cap on storage, downloads or requests: raise the cap at your provider. A daily cap also ends by itself, and the backup then continues"
    )]
    Capped {
        /// The bucket.
        bucket: String,
    },
    /// The object does not exist.
    #[error("the backup {bucket} does not hold {object}")]
    Missing {
        /// The bucket.
        bucket: String,
        /// The object.
        object: String,
    },
    /// The object's content does not match its name.
    #[error(
        "{object} in the backup {bucket} is damaged: {reason}; a device that has it will store it again"
    )]
    Damaged {
        /// The bucket.
        bucket: String,
        /// The object.
        object: String,
        /// In which way.
        reason: String,
    },
    /// The data to store could not be read, or does not match its name.
    #[error("{object} cannot be stored in the backup {bucket}: {source}")]
    Source {
        /// The bucket.
        bucket: String,
        /// The object.
        object: String,
        /// The error while reading it.
        source: io::Error,
    },
    /// The bucket is encrypted, and no key was given.
    #[error("the backup {bucket} is encrypted: enter the household's recovery key")]
    Encrypted {
        /// The bucket.
        bucket: String,
    },
    /// The bucket is encrypted with another key.
    #[error(
        "the backup {bucket} is encrypted with another recovery key: check the key and the address, which may belong to another household"
    )]
    WrongKey {
        /// The bucket.
        bucket: String,
    },
    /// The household has a newer key.
    #[error(
        "the recovery key of the backup {bucket} was replaced: use the new one. A device gets it when it meets another device of the household"
    )]
    KeyReplaced {
        /// The bucket.
        bucket: String,
    },
    /// The bucket should be encrypted, but contains unencrypted data.
    #[error(
        "the backup {bucket} should be encrypted, but it already contains unencrypted data, so nothing more is stored there: choose a new, empty location (`kinfolio household --bucket URL --encrypt-bucket yes`), or keep this one unencrypted (`--encrypt-bucket no`; if KINFOLIO_BUCKET_ENCRYPTED is set, unset it)"
    )]
    NotEncrypted {
        /// The bucket.
        bucket: String,
    },
    /// The bucket should not be encrypted, but contains encrypted data.
    #[error(
        "the backup {bucket} should not be encrypted, but it already contains encrypted data, which stays encrypted: choose a new, empty location (`kinfolio household --bucket URL --encrypt-bucket no`), or keep this one encrypted (`--encrypt-bucket yes`)"
    )]
    NotPlain {
        /// The bucket.
        bucket: String,
    },
    /// The store does not support compare-and-swap.
    #[error(
        "the backup {bucket} cannot vote, because its store does not support conditional writes (a folder never does). It can still hold the originals and the ledger. For a vote, use Azure Blob Storage or Amazon S3, or run `kinfolio serve` on the NAS and let it vote as a device"
    )]
    CannotVote {
        /// The bucket.
        bucket: String,
    },
    /// Any other error.
    #[error("the backup {bucket} failed ({detail}): try again later")]
    Failed {
        /// The bucket.
        bucket: String,
        /// The details that can be shown.
        detail: String,
    },
}

/// Where to look for a mistake in the address.
const WHERE_IT_WAS_GIVEN: &str =
    "where you set it: in the command, in KINFOLIO_BUCKET_URL, or in the household's settings";

/// What to do if the bucket does not exist.
fn repair(bucket: &str) -> String {
    let url = Url::parse(bucket);
    if url.is_ok_and(|url| url.scheme() == "file" && is_of_other_system(&folder_at(&url))) {
        return " or is not mounted: connect its disk. It has another path on this PC, so you may have to choose the \
            same folder here once, in the app or with `kinfolio household --bucket`".to_owned();
    }
    let made = if bucket.starts_with("file:") {
        " or is not mounted: mount its disk or create that folder"
    } else {
        ": create it"
    };
    format!("{made}, or correct the address {WHERE_IT_WAS_GIVEN}")
}

impl BucketError {
    /// Whether the error concerns the whole bucket, so that it may help to wait or to fix the
    /// bucket. All other errors concern a single object.
    pub fn is_about_all(&self) -> bool {
        !matches!(
            self,
            Self::Missing { .. }
                | Self::Damaged { .. }
                | Self::Source { .. }
                | Self::Archived { .. }
        )
    }

    /// Whether a cloud has answered the request that failed, and so counts it.
    pub fn is_charged(&self) -> bool {
        match self {
            Self::BadAddress { .. }
            | Self::BadSetup { .. }
            | Self::BadCredentials { .. }
            | Self::NoCredentials { .. }
            | Self::Unreachable { .. }
            | Self::Replaced { .. }
            | Self::Source { .. } => false,
            Self::NoSuchBucket { bucket }
            | Self::WrongRegion { bucket, .. }
            | Self::ClockSkew { bucket }
            | Self::DeleteDenied { bucket, .. }
            | Self::Archived { bucket, .. }
            | Self::Locked { bucket }
            | Self::LockNeedsChecksum { bucket }
            | Self::Credentials { bucket, .. }
            | Self::Denied { bucket, .. }
            | Self::Full { bucket }
            | Self::Capped { bucket }
            | Self::Missing { bucket, .. }
            | Self::Damaged { bucket, .. }
            | Self::Encrypted { bucket }
            | Self::WrongKey { bucket }
            | Self::KeyReplaced { bucket }
            | Self::NotEncrypted { bucket }
            | Self::NotPlain { bucket }
            | Self::CannotVote { bucket }
            | Self::Failed { bucket, .. } => !bucket.starts_with("file:"),
        }
    }

    /// Converts a store's error about `object`.
    pub(crate) fn of(bucket: &str, object: &str, error: &object_store::Error) -> Self {
        let bucket = bucket.to_owned();
        let said = error.to_string();
        let code = code(&said);
        if let Some(code) = code
            && let Some(known) = Self::by_code(&bucket, object, code, &said)
        {
            return known;
        }
        if let Some(full) = system(error).filter(is_disk_full) {
            drop(full);
            return Self::Full { bucket };
        }
        let detail = code.unwrap_or("no error code").to_owned();
        match error {
            object_store::Error::NotFound { .. } => Self::Missing {
                bucket,
                object: object.to_owned(),
            },
            object_store::Error::Unauthenticated { .. } => Self::Credentials { bucket, detail },
            object_store::Error::PermissionDenied { .. } => Self::Denied { bucket, detail },
            other => Self::of_connection(bucket, other, code),
        }
    }

    /// The same error of a request that deletes.
    pub(crate) fn of_deletion(self) -> Self {
        match self {
            Self::Denied { bucket, detail } => Self::DeleteDenied { bucket, detail },
            other => other,
        }
    }

    fn of_connection(bucket: String, error: &object_store::Error, code: Option<&str>) -> Self {
        let system = system(error);
        if let Some(error) = &system
            && error.kind() == io::ErrorKind::PermissionDenied
        {
            let detail = "the system denies access".to_owned();
            return Self::Denied { bucket, detail };
        }
        let words = system.map(|error| error.to_string());
        match http(error) {
            Some(HttpErrorKind::Connect) => Self::Unreachable {
                bucket,
                detail: words.unwrap_or_else(|| "no connection".to_owned()),
            },
            Some(HttpErrorKind::Timeout | HttpErrorKind::Interrupted | HttpErrorKind::Request) => {
                Self::Unreachable {
                    bucket,
                    detail: words.unwrap_or_else(|| "the request took too long".to_owned()),
                }
            }
            _ => {
                let status = status(&error.to_string());
                let refused = |status: &String| status.contains("401") || status.contains("403");
                match (code, &status) {
                    // The service that issues credentials also returns this if none are set.
                    (None, Some(detail)) if refused(detail) => Self::Credentials {
                        bucket,
                        detail: detail.clone(),
                    },
                    _ => Self::Failed {
                        bucket,
                        detail: code
                            .map(str::to_owned)
                            .or(words)
                            .or(status)
                            .unwrap_or_else(|| "no reason was given".to_owned()),
                    },
                }
            }
        }
    }
}

/// The HTTP error that caused an error.
fn http(error: &object_store::Error) -> Option<HttpErrorKind> {
    let mut below = error.source();
    while let Some(error) = below {
        if let Some(http) = error.downcast_ref::<HttpError>() {
            return Some(http.kind());
        }
        below = error.source();
    }
    None
}

/// The innermost system error that caused an error. Its kind and text contain no secrets.
pub(crate) fn system(error: &object_store::Error) -> Option<io::Error> {
    let mut found = None;
    let mut below = error.source();
    while let Some(error) = below {
        if let Some(error) = error.downcast_ref::<io::Error>() {
            let code = error.raw_os_error();
            found = code.map(io::Error::from_raw_os_error).or(found);
        }
        below = error.source();
    }
    found
}

#[cfg(test)]
mod tests;

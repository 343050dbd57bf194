//! The errors of a backup, and the conversion from the errors of `object_store`. Each text says what the user can do.
//!
//! The store's own messages are never shown, because a cloud's response can repeat a request's signature and a URL can
//! contain a token. Only the cloud's error code, the HTTP status and the operating system's error are passed on.

mod answers;

use std::error::Error as _;
use std::io;

use kinfolio_common::files::is_disk_full;
use object_store::client::{HttpError, HttpErrorKind};
use url::Url;

use crate::folder_url::{folder_at, is_of_other_system};
use answers::{code, status};
pub(crate) use answers::{is_cap, is_not_implemented};

/// Why a request to a backup failed.
#[derive(Debug, thiserror::Error)]
pub enum BackupStoreError {
    /// The address is not valid. The message does not repeat it, because it may contain a secret.
    #[error("the backup's address is not valid: {reason}; correct it {WHERE_IT_WAS_GIVEN}")]
    BadAddress {
        /// What is wrong with the address.
        reason: &'static str,
    },
    /// The other settings do not match the address.
    #[error(
        "the backup {backup} cannot be opened: {reason}; check the credentials in the app, or the AZURE_* or AWS_* variables"
    )]
    BadSetup {
        /// The backup's name for people.
        backup: String,
        /// What is wrong.
        reason: String,
    },
    /// A field of [`crate::Credentials`] cannot be right.
    #[error("the {field} for the backup is missing or not valid: copy it from your provider again")]
    BadCredentials {
        /// The field's name. Its value is left out, because it may be a secret.
        field: &'static str,
    },
    /// The backup cannot be reached.
    #[error(
        "the backup {backup} does not answer ({detail}): check the connection and the address; everything else continues"
    )]
    Unreachable {
        /// The backup's name for people.
        backup: String,
        /// The system's error.
        detail: String,
    },
    /// The container, bucket or folder does not exist.
    #[error("the backup {backup} does not exist{}", missing_backup_advice(.backup))]
    NoSuchBucket {
        /// The backup's name for people.
        backup: String,
    },
    /// The folder at this address is not the one that was opened, or it was reset to an older state.
    #[error(
        "the contents of {backup} have changed: a disk was removed, or its files were replaced. Kinfolio checks it again automatically"
    )]
    Replaced {
        /// The backup's name for people.
        backup: String,
    },
    /// No credentials are set. No request was sent.
    #[error(
        "this device has no credentials for the backup {backup}: enter them in the app, or {how}"
    )]
    NoCredentials {
        /// The backup's name for people.
        backup: String,
        /// Which variables would give credentials.
        how: &'static str,
    },
    /// The S3 bucket is in another region than the one that is set.
    #[error(
        "the backup {backup} is in another region: set AWS_REGION to {}, correct AWS_ENDPOINT if it is set, and start again; or correct the credentials in the app",
        .region.as_deref().unwrap_or("the bucket's region")
    )]
    WrongRegion {
        /// The backup's name for people.
        backup: String,
        /// The bucket's region, if the store has named it.
        region: Option<String>,
    },
    /// The time in the request is too far from the store's.
    #[error(
        "the backup {backup} refuses this device, because their clocks are too far apart: set this device's clock and time zone"
    )]
    ClockSkew {
        /// The backup's name for people.
        backup: String,
    },
    /// The credentials do not allow deletions.
    #[error(
        "the backup {backup} does not permit deleting ({detail}), so purged photos stay there: give this device the permission to delete there"
    )]
    DeleteDenied {
        /// The backup's name for people.
        backup: String,
        /// The store's error code.
        detail: String,
    },
    /// The object is in a storage class that cannot be read directly.
    #[error(
        "{object} in the backup {backup} is archived and cannot be read: restore it in your provider's console, and turn off the lifecycle rule that archives it"
    )]
    Archived {
        /// The backup's name for people.
        backup: String,
        /// The object's name.
        object: String,
    },
    /// A retention period or a legal hold protects the object.
    #[error(
        "an object lock in the backup {backup} keeps files from being deleted or replaced, so purged photos stay there: wait until the lock ends, or remove it"
    )]
    Locked {
        /// The backup's name for people.
        backup: String,
    },
    /// S3 accepts uploads to a bucket with object lock only with a checksum.
    #[error(
        "the backup {backup} has object lock turned on and accepts only uploads with a checksum: set AWS_CHECKSUM_ALGORITHM=sha256 and start again"
    )]
    LockNeedsChecksum {
        /// The backup's name for people.
        backup: String,
    },
    /// The store does not accept the credentials.
    #[error(
        "the backup {backup} refuses the credentials ({detail}): they are missing, wrong or expired; enter them in the app, or set the AZURE_* or AWS_* variables and start again"
    )]
    Credentials {
        /// The backup's name for people.
        backup: String,
        /// The store's error code.
        detail: String,
    },
    /// The credentials are valid, but do not allow this request.
    #[error(
        "the backup {backup} does not permit this ({detail}): allow these credentials to read, write and list there"
    )]
    Denied {
        /// The backup's name for people.
        backup: String,
        /// The store's error code.
        detail: String,
    },
    /// The backup has no free space.
    #[error("the backup {backup} is full: free some space there, or raise its quota")]
    Full {
        /// The backup's name for people.
        backup: String,
    },
    /// The account has reached a limit of stored bytes, or of a day's downloads or requests.
    #[error(
        "the account of the backup {backup} has reached a cap on storage, downloads or requests: raise the cap at your provider. A daily cap also ends by itself, and the backup then continues"
    )]
    Capped {
        /// The backup's name for people.
        backup: String,
    },
    /// The object does not exist.
    #[error("the backup {backup} does not hold {object}")]
    Missing {
        /// The backup's name for people.
        backup: String,
        /// The object's name.
        object: String,
    },
    /// The object's content does not match its name.
    #[error(
        "{object} in the backup {backup} is damaged: {reason}; a device that has it will store it again"
    )]
    Damaged {
        /// The backup's name for people.
        backup: String,
        /// The object's name.
        object: String,
        /// How the object is damaged.
        reason: String,
    },
    /// The data to store could not be read, or does not match its name.
    #[error("{object} cannot be stored in the backup {backup}: {source}")]
    Source {
        /// The backup's name for people.
        backup: String,
        /// The object's name.
        object: String,
        /// The error while reading it.
        source: io::Error,
    },
    /// The backup is encrypted, and no key was given.
    #[error("the backup {backup} is encrypted: enter the household's recovery key")]
    Encrypted {
        /// The backup's name for people.
        backup: String,
    },
    /// The backup is encrypted with another key.
    #[error(
        "the backup {backup} is encrypted with another recovery key: check the key and the address, which may belong to another household"
    )]
    WrongKey {
        /// The backup's name for people.
        backup: String,
    },
    /// The backup holds a notice that this device's newest recovery key was replaced.
    #[error(
        "the recovery key of the backup {backup} was replaced: use the new one. A device gets it when it meets another device of the household"
    )]
    KeyReplaced {
        /// The backup's name for people.
        backup: String,
    },
    /// The backup should be encrypted, but contains unencrypted data.
    #[error(
        "the backup {backup} should be encrypted, but it already contains unencrypted data, so nothing more is stored there: choose a new, empty location (`kinfolio household --bucket URL --encrypt-bucket yes`), or keep this one unencrypted (`--encrypt-bucket no`; if KINFOLIO_BUCKET_ENCRYPTED is set, unset it)"
    )]
    NotEncrypted {
        /// The backup's name for people.
        backup: String,
    },
    /// The backup should not be encrypted, but contains encrypted data.
    #[error(
        "the backup {backup} should not be encrypted, but it already contains encrypted data, which stays encrypted: choose a new, empty location (`kinfolio household --bucket URL --encrypt-bucket no`), or keep this one encrypted (`--encrypt-bucket yes`)"
    )]
    NotPlain {
        /// The backup's name for people.
        backup: String,
    },
    /// The store does not support compare-and-swap.
    #[error(
        "the backup {backup} cannot vote, because its store does not support conditional writes (a folder never does). It can still hold the originals and the ledger. For a vote, use Azure Blob Storage or Amazon S3, or run `kinfolio serve` on the NAS and let it vote as a device"
    )]
    CannotVote {
        /// The backup's name for people.
        backup: String,
    },
    /// Any other error.
    #[error("the backup {backup} failed ({detail}): try again later")]
    Failed {
        /// The backup's name for people.
        backup: String,
        /// The details that can be shown.
        detail: String,
    },
}

/// Where to look for a mistake in the address.
const WHERE_IT_WAS_GIVEN: &str =
    "where you set it: in the command, in KINFOLIO_BUCKET_URL, or in the household's settings";

/// The end of the text of [`BackupStoreError::NoSuchBucket`], which says what to do for this kind of address.
fn missing_backup_advice(backup: &str) -> String {
    let url = Url::parse(backup);
    if url.is_ok_and(|url| url.scheme() == "file" && is_of_other_system(&folder_at(&url))) {
        return " or is not mounted: connect its disk. It has another path on this PC, so you may have to choose the \
            same folder here once, in the app or with `kinfolio household --bucket`".to_owned();
    }
    let advice = if backup.starts_with("file:") {
        " or is not mounted: mount its disk or create that folder"
    } else {
        ": create it"
    };
    format!("{advice}, or correct the address {WHERE_IT_WAS_GIVEN}")
}

impl BackupStoreError {
    /// The `detail` if the operating system has refused access to a folder.
    pub const SYSTEM_DENIES: &str = "the system denies access";
    /// The `detail` if a cloud has refused a request without an error code.
    pub const NO_CODE: &str = "no error code";
    /// The `detail` if nothing is known about a failure.
    pub const NO_REASON: &str = "no reason was given";

    /// Whether the error concerns the whole backup and not a single object. A caller that goes through many objects
    /// should then stop, because the next request would fail too.
    pub fn affects_whole_backup(&self) -> bool {
        !matches!(
            self,
            Self::Missing { .. }
                | Self::Damaged { .. }
                | Self::Source { .. }
                | Self::Archived { .. }
        )
    }

    /// Whether a cloud has answered the failed request, and so may charge for it. Workers pause longer after such an
    /// error.
    pub fn is_charged(&self) -> bool {
        match self {
            Self::BadAddress { .. }
            | Self::BadSetup { .. }
            | Self::BadCredentials { .. }
            | Self::NoCredentials { .. }
            | Self::Unreachable { .. }
            | Self::Replaced { .. }
            | Self::Source { .. } => false,
            Self::NoSuchBucket { backup }
            | Self::WrongRegion { backup, .. }
            | Self::ClockSkew { backup }
            | Self::DeleteDenied { backup, .. }
            | Self::Archived { backup, .. }
            | Self::Locked { backup }
            | Self::LockNeedsChecksum { backup }
            | Self::Credentials { backup, .. }
            | Self::Denied { backup, .. }
            | Self::Full { backup }
            | Self::Capped { backup }
            | Self::Missing { backup, .. }
            | Self::Damaged { backup, .. }
            | Self::Encrypted { backup }
            | Self::WrongKey { backup }
            | Self::KeyReplaced { backup }
            | Self::NotEncrypted { backup }
            | Self::NotPlain { backup }
            | Self::CannotVote { backup }
            | Self::Failed { backup, .. } => !backup.starts_with("file:"),
        }
    }

    /// Converts an error of `object_store` about `object`. The cloud's error code is the most precise source, so it is
    /// tried first.
    pub(crate) fn from_store_error(
        backup: &str,
        object: &str,
        error: &object_store::Error,
    ) -> Self {
        let backup = backup.to_owned();
        let response = error.to_string();
        let code = code(&response);
        if let Some(code) = code
            && let Some(known) = Self::from_error_code(&backup, object, code, &response)
        {
            return known;
        }
        if system_error(error).as_ref().is_some_and(is_disk_full) {
            return Self::Full { backup };
        }
        let detail = code.unwrap_or(Self::NO_CODE).to_owned();
        match error {
            object_store::Error::NotFound { .. } => Self::Missing {
                backup,
                object: object.to_owned(),
            },
            object_store::Error::Unauthenticated { .. } => Self::Credentials { backup, detail },
            object_store::Error::PermissionDenied { .. } => Self::Denied { backup, detail },
            other => Self::from_cause(backup, other, code),
        }
    }

    /// Adapts the error to a request that deletes: `Denied` becomes `DeleteDenied`.
    pub(crate) fn for_deletion(self) -> Self {
        match self {
            Self::Denied { backup, detail } => Self::DeleteDenied { backup, detail },
            other => other,
        }
    }

    /// Converts an error without a known code by its cause: the operating system, the connection or the HTTP status.
    fn from_cause(backup: String, error: &object_store::Error, code: Option<&str>) -> Self {
        let system_error = system_error(error);
        if let Some(error) = &system_error
            && error.kind() == io::ErrorKind::PermissionDenied
        {
            let detail = Self::SYSTEM_DENIES.to_owned();
            return Self::Denied { backup, detail };
        }
        let system_text = system_error.map(|error| error.to_string());
        match http_error_kind(error) {
            Some(HttpErrorKind::Connect) => Self::Unreachable {
                backup,
                detail: system_text.unwrap_or_else(|| "no connection".to_owned()),
            },
            Some(HttpErrorKind::Timeout | HttpErrorKind::Interrupted | HttpErrorKind::Request) => {
                Self::Unreachable {
                    backup,
                    detail: system_text.unwrap_or_else(|| "the request took too long".to_owned()),
                }
            }
            _ => {
                let status = status(&error.to_string());
                let is_refusal = |status: &String| status.contains("401") || status.contains("403");
                match (code, &status) {
                    // A refusal without an error code counts as bad credentials. The service that issues credentials
                    // also answers like this if none are set.
                    (None, Some(detail)) if is_refusal(detail) => Self::Credentials {
                        backup,
                        detail: detail.clone(),
                    },
                    _ => Self::Failed {
                        backup,
                        detail: code
                            .map(str::to_owned)
                            .or(system_text)
                            .or(status)
                            .unwrap_or_else(|| Self::NO_REASON.to_owned()),
                    },
                }
            }
        }
    }
}

/// The kind of the HTTP error among the causes of `error`, if there is one.
fn http_error_kind(error: &object_store::Error) -> Option<HttpErrorKind> {
    let mut source_error = error.source();
    while let Some(error) = source_error {
        if let Some(cause) = error.downcast_ref::<HttpError>() {
            return Some(cause.kind());
        }
        source_error = error.source();
    }
    None
}

/// The innermost error of the operating system among the causes of `error`. It is rebuilt from its number, so its text
/// contains no secret.
pub(crate) fn system_error(error: &object_store::Error) -> Option<io::Error> {
    let mut found = None;
    let mut source_error = error.source();
    while let Some(error) = source_error {
        if let Some(error) = error.downcast_ref::<io::Error>() {
            let code = error.raw_os_error();
            found = code.map(io::Error::from_raw_os_error).or(found);
        }
        source_error = error.source();
    }
    found
}

#[cfg(test)]
mod tests;

//! What the codes and texts in a cloud's error answers mean.

use super::BackupStoreError;

impl BackupStoreError {
    /// Some codes stand for several faults. Then the store's text `said` tells them apart.
    pub(super) fn by_code(backup: &str, object: &str, code: &str, said: &str) -> Option<Self> {
        let backup = backup.to_owned();
        let detail = code.to_owned();
        let lower = said.to_ascii_lowercase();
        let says = |words: &str| lower.contains(words);
        Some(match code {
            _ if code == "CapExceeded" || is_cap(said) => Self::Capped { backup },
            "PermanentRedirect" | "IllegalLocationConstraintException" | "InvalidRegion" => {
                let region = region(said);
                Self::WrongRegion { backup, region }
            }
            "AuthorizationHeaderMalformed" if says("region") => {
                let region = region(said);
                Self::WrongRegion { backup, region }
            }
            "RequestTimeTooSkewed" => Self::ClockSkew { backup },
            "AuthenticationFailed" if says("request date header") => Self::ClockSkew { backup },
            "InvalidObjectState" | "BlobArchived" | "BlobBeingRehydrated" => {
                let object = object.to_owned();
                Self::Archived { backup, object }
            }
            "InvalidRequest" if says("object lock") && says("content-md5") => {
                Self::LockNeedsChecksum { backup }
            }
            "ObjectLocked"
            | "BlobImmutableDueToPolicy"
            | "BlobImmutableDueToLegalHold"
            | "LeaseIdMissing" => Self::Locked { backup },
            "AccessDenied" | "InvalidRequest" if says("object lock") || says("worm protected") => {
                Self::Locked { backup }
            }
            "NoSuchBucket"
            | "ContainerNotFound"
            | "ResourceNotFound"
            | "InvalidBucketName"
            | "InvalidResourceName" => Self::NoSuchBucket { backup },
            "AuthenticationFailed"
            | "AuthorizationFailure"
            | "InvalidAuthenticationInfo"
            | "InvalidAccessKeyId"
            | "SignatureDoesNotMatch"
            | "ExpiredToken"
            | "SasTokenExpired"
            | "InvalidToken"
            | "TokenRefreshRequired"
            | "InvalidClientTokenId"
            | "NoAuthenticationInformation"
            | "InvalidSecurity" => Self::Credentials { backup, detail },
            "AccessDenied"
            | "AuthorizationPermissionMismatch"
            | "AuthorizationResourceTypeMismatch"
            | "SnapshotsPresent"
            | "InsufficientAccountPermissions"
            | "AccountIsDisabled"
            | "AllAccessDisabled" => Self::Denied { backup, detail },
            "XMinioStorageFull" | "InsufficientStorage" => Self::Full { backup },
            _ if code.ends_with("QuotaExceeded") => Self::Full { backup },
            _ => return None,
        })
    }
}

/// Whether an answer says that the account has reached a cap. Backblaze B2 gives it the code of a missing permission.
pub(crate) fn is_cap(said: &str) -> bool {
    said.to_ascii_lowercase().contains("cap exceeded")
}

/// Whether a store has refused a request because it does not know its condition.
pub(crate) fn is_not_implemented(error: &object_store::Error) -> bool {
    let said = error.to_string();
    matches!(error, object_store::Error::NotImplemented { .. })
        || code(&said) == Some("NotImplemented")
        || status(&said).is_some_and(|status| status.starts_with("HTTP 501"))
}

/// The first `<Code>X</Code>` in an answer. Both clouds use this format. `object_store` reports a
/// failed deletion on S3 with `(code: X)`.
pub(super) fn code(said: &str) -> Option<&str> {
    word_between(said, "<Code>", "</Code>").or_else(|| word_between(said, "(code: ", ")"))
}

/// The bucket's region, if an answer names it.
fn region(said: &str) -> Option<String> {
    word_between(said, "<Region>", "</Region>").map(str::to_owned)
}

/// The text between two marks, if it is one word.
fn word_between<'a>(said: &'a str, before: &str, after: &str) -> Option<&'a str> {
    let (_, rest) = said.split_once(before)?;
    let (word, _) = rest.split_once(after)?;
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    (!word.is_empty() && word.bytes().all(is_plain)).then_some(word)
}

/// The HTTP status in an error's text.
pub(super) fn status(said: &str) -> Option<String> {
    let (_, rest) = said.split_once("status code: ")?;
    let (status, _) = rest.split_once(':')?;
    Some(format!("HTTP {status}"))
}

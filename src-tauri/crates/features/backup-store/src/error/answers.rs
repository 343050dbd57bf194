//! Maps the error codes in the responses of S3, Azure and compatible stores to the variants of `BackupStoreError`.
//! `object_store` offers a response only as part of its error's text, so these functions search that text.

use super::BackupStoreError;

impl BackupStoreError {
    /// The error that `code` stands for, or `None` for an unknown code. Some codes stand for several faults, which the
    /// rest of the `response` tells apart.
    pub(super) fn from_error_code(
        backup: &str,
        object: &str,
        code: &str,
        response: &str,
    ) -> Option<Self> {
        let backup = backup.to_owned();
        let detail = code.to_owned();
        let lower = response.to_ascii_lowercase();
        let mentions = |words: &str| lower.contains(words);
        Some(match code {
            _ if code == "CapExceeded" || is_cap(response) => Self::Capped { backup },
            "PermanentRedirect" | "IllegalLocationConstraintException" | "InvalidRegion" => {
                let region = region(response);
                Self::WrongRegion { backup, region }
            }
            "AuthorizationHeaderMalformed" if mentions("region") => {
                let region = region(response);
                Self::WrongRegion { backup, region }
            }
            "RequestTimeTooSkewed" => Self::ClockSkew { backup },
            "AuthenticationFailed" if mentions("request date header") => Self::ClockSkew { backup },
            "InvalidObjectState" | "BlobArchived" | "BlobBeingRehydrated" => {
                let object = object.to_owned();
                Self::Archived { backup, object }
            }
            "InvalidRequest" if mentions("object lock") && mentions("content-md5") => {
                Self::LockNeedsChecksum { backup }
            }
            "ObjectLocked"
            | "BlobImmutableDueToPolicy"
            | "BlobImmutableDueToLegalHold"
            | "LeaseIdMissing" => Self::Locked { backup },
            "AccessDenied" | "InvalidRequest"
                if mentions("object lock") || mentions("worm protected") =>
            {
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
pub(crate) fn is_cap(response: &str) -> bool {
    response.to_ascii_lowercase().contains("cap exceeded")
}

/// Whether the store has refused a request because it lacks the feature, such as conditional writes.
pub(crate) fn is_not_implemented(error: &object_store::Error) -> bool {
    let response = error.to_string();
    matches!(error, object_store::Error::NotImplemented { .. })
        || code(&response) == Some("NotImplemented")
        || status(&response).is_some_and(|status| status.starts_with("HTTP 501"))
}

/// The first `<Code>X</Code>` in an answer. Both clouds use this format. `object_store` reports a failed deletion on S3
/// with `(code: X)`.
pub(super) fn code(response: &str) -> Option<&str> {
    word_between(response, "<Code>", "</Code>").or_else(|| word_between(response, "(code: ", ")"))
}

/// The bucket's region, if an answer names it.
fn region(response: &str) -> Option<String> {
    word_between(response, "<Region>", "</Region>").map(str::to_owned)
}

/// The text between `before` and `after`, if it is one word. This text is shown to people, so anything else is dropped:
/// it could contain a secret.
fn word_between<'a>(response: &'a str, before: &str, after: &str) -> Option<&'a str> {
    let (_, rest) = response.split_once(before)?;
    let (word, _) = rest.split_once(after)?;
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    (!word.is_empty() && word.bytes().all(is_plain)).then_some(word)
}

/// The HTTP status in an error's text.
pub(super) fn status(response: &str) -> Option<String> {
    let (_, rest) = response.split_once("status code: ")?;
    let (status, _) = rest.split_once(':')?;
    Some(format!("HTTP {status}"))
}

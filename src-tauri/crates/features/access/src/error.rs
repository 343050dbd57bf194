//! The errors of this crate. Some refuse a credential, such as a wrong password. The others reject a change, such as a
//! new token whose name is taken. [`AccessError::code`] tells the two kinds apart.

use kinfolio_catalog::settings::TOKEN_NAME_CHARS_MAX;
use kinfolio_core::error::{Code, LibraryError};

/// Why access is refused, or cannot be changed.
#[derive(Debug, thiserror::Error)]
pub enum AccessError {
    /// This device does not know the token, or the token was revoked.
    #[error(
        "this token is not valid for this library, or was revoked: use the one in the library's file api-token, or \
        create one with `kinfolio tokens add`"
    )]
    WrongToken,
    /// The token has expired.
    #[error("the token {name:?} has expired: create a new one with `kinfolio tokens add`")]
    Expired {
        /// The token's name.
        name: String,
    },
    /// The token came back with a restore, and nobody has resumed it.
    #[error(
        "this token waits, because the library was restored from a backup: turn it on again under Household in the \
        app, or with `kinfolio resume-access`"
    )]
    Paused,
    /// The password is wrong, or the household has none.
    #[error(
        "this is not the household's password: try again, or set one with `kinfolio password set`"
    )]
    WrongPassword,
    /// The sign-in code is unknown, used or expired.
    #[error("this sign-in code was used already or has expired: show a new one")]
    WrongCode,
    /// The session has ended.
    #[error("this browser is no longer signed in: sign in again")]
    SignedOut,
    /// A token cannot have this name.
    #[error(
        "a token needs a name of 1 to {TOKEN_NAME_CHARS_MAX} characters on one line, not only dots: choose another"
    )]
    BadName,
    /// Another token has this name.
    #[error(
        "there is already a token with the name {name:?}: revoke it first, or choose another name"
    )]
    NameTaken {
        /// The name.
        name: String,
    },
    /// No token has this name.
    #[error("there is no token with the name {name:?}: `kinfolio tokens` lists them")]
    TokenUnknown {
        /// The name.
        name: String,
    },
    /// The password is too short or too long.
    #[error("a password needs {CHARS_MIN} to {CHARS_MAX} characters: choose another one")]
    BadPassword,
    /// A stolen device has the hash of this password.
    #[error("a stolen device may give this password away: choose another one")]
    StolenPassword,
    /// The library failed.
    #[error(transparent)]
    Library(#[from] LibraryError),
}

impl AccessError {
    /// The kind of error with its stable name. `None` if a credential was refused, which the caller reports as a failed
    /// sign-in.
    pub fn code(&self) -> Option<Code> {
        Some(match self {
            Self::WrongToken
            | Self::Expired { .. }
            | Self::Paused
            | Self::WrongPassword
            | Self::WrongCode
            | Self::SignedOut => return None,
            Self::BadName => Code::BadInput("bad_token_name"),
            Self::NameTaken { .. } => Code::Conflict("token_name_taken"),
            Self::TokenUnknown { .. } => Code::NotFound("token_unknown"),
            Self::BadPassword => Code::BadInput("bad_password"),
            Self::StolenPassword => Code::BadInput("stolen_password"),
            Self::Library(error) => error.code(),
        })
    }
}

/// The fewest characters that a password may have, after normalisation.
pub(crate) const CHARS_MIN: usize = 8;

/// The most characters that a password may have, after normalisation.
pub(crate) const CHARS_MAX: usize = 200;

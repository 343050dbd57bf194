//! Why a link cannot be created or used.

use kinfolio_access::AccessError;
use kinfolio_core::error::{Code, LibraryError};

use kinfolio_common::limits::{GUEST_FILE_BYTES_MAX, LINK_BYTES_MAX};

/// Why a link cannot be created or used.
#[derive(Debug, thiserror::Error)]
pub enum LinkError {
    /// Nobody could open it.
    #[error(
        "no device of the household is known to be reachable from outside, so a link would not open: export the \
        photos, or name the address with `kinfolio household --public-address`"
    )]
    NoAddress,
    /// It never existed, was revoked, or its album was removed.
    #[error("this link does not work, or no longer: ask for a new one")]
    Unknown,
    /// Its time is over.
    #[error("this link has expired: ask for a new one")]
    Expired,
    /// It has a password, and none or another one was given.
    #[error("this link needs its password: enter it")]
    Password,
    /// The photo is not in its album.
    #[error("this photo is not in the album: load the album again")]
    NotShared,
    /// Visitors may only look.
    #[error("this link does not allow adding photos: ask for one that does")]
    NoUploads,
    /// A guest's file is too large.
    #[error("guests can add files of up to {} GB, so this one was not added: send it another way", GUEST_FILE_BYTES_MAX / 1_000_000_000)]
    TooLarge,
    /// Guests have added too much, or the disk is nearly full.
    #[error(
        "there is no room for this file, so it was not added (a link takes up to {} GB): tell the person who shared the album",
        LINK_BYTES_MAX / 1_000_000_000
    )]
    Full,
    /// A guest's file is neither a photo nor a video.
    #[error("this file is not a photo or a video, so it was not added: choose another")]
    NotAPhoto,
    /// The password is not valid.
    #[error(transparent)]
    Access(#[from] AccessError),
    /// The library failed.
    #[error(transparent)]
    Library(#[from] LibraryError),
}

impl LinkError {
    /// The kind of error with its stable name.
    pub fn code(&self) -> Code {
        match self {
            Self::NoAddress => Code::Conflict("no_public_address"),
            Self::Unknown => Code::NotFound("link_unknown"),
            Self::Expired => Code::NotFound("link_expired"),
            Self::Password => Code::Forbidden("link_password"),
            Self::NotShared => Code::NotFound("not_shared"),
            Self::NoUploads => Code::Forbidden("no_uploads"),
            Self::TooLarge => Code::TooLarge("guest_file_too_large"),
            Self::Full => Code::TooLarge("link_full"),
            Self::NotAPhoto => Code::BadInput("not_a_photo"),
            Self::Access(error) => error.code().unwrap_or(Code::Internal),
            Self::Library(error) => error.code(),
        }
    }
}

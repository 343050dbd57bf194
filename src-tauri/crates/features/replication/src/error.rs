//! The errors that explain why an original can be neither read nor replaced. Where the user can do something, such as
//! connecting a disk, the text says so.

use kinfolio_catalog::FileHash;
use kinfolio_core::error::{Code, FeatureError};

/// Why an original cannot be repaired.
#[derive(Debug, thiserror::Error)]
pub enum RepairError {
    /// The original is damaged on this device, and no other copy is available.
    #[error(
        "the original of {id} is damaged on this device ({fault}), and no good copy is available: {reason}"
    )]
    OriginalDamaged {
        /// The photo.
        id: FileHash,
        /// What is wrong with this device's copy.
        fault: String,
        /// Why no other copy is available.
        reason: String,
    },
    /// The original was left in place, on a disk that is not connected.
    #[error(
        "the original of {id} was left in its folder, which cannot be read now: connect its disk and try again"
    )]
    InPlaceAway {
        /// The photo.
        id: FileHash,
    },
    /// The original was left in place, and its folder is missing.
    #[error(
        "the original of {id} was left in its folder, which Kinfolio cannot find: say where that is on the page Household, or with `kinfolio in-place`"
    )]
    InPlaceMissing {
        /// The photo.
        id: FileHash,
    },
    /// The original was left in place, and is not there any more.
    #[error(
        "the original of {id} was left in its folder, and that file was changed or deleted before a copy was made: put it back, or import the folder that has it now"
    )]
    InPlaceGone {
        /// The photo.
        id: FileHash,
    },
}

impl FeatureError for RepairError {
    fn code(&self) -> Code {
        match self {
            Self::OriginalDamaged { .. } => Code::Unreachable("original_damaged"),
            Self::InPlaceAway { .. } => Code::Unreachable("in_place_away"),
            Self::InPlaceMissing { .. } => Code::NotFound("in_place_missing"),
            Self::InPlaceGone { .. } => Code::NotFound("in_place_gone"),
        }
    }
}

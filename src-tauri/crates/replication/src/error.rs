//! Why a request to this crate fails, with what the user needs to fix it.

use kinfolio_catalog::PhotoId;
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
        id: PhotoId,
        /// What is wrong with it.
        fault: String,
        /// Why no other copy is available.
        reason: String,
    },
}

impl FeatureError for RepairError {
    fn code(&self) -> Code {
        match self {
            Self::OriginalDamaged { .. } => Code::Unreachable("original_damaged"),
        }
    }
}

//! Why a request about faces or things is not possible.

use kinfolio_catalog::FileHash;
use kinfolio_core::error::{Code, FeatureError};
use kinfolio_vision::VisionError;

/// Why a request about faces or things is not possible.
#[derive(Debug, thiserror::Error)]
pub enum RecognitionError {
    /// There is no such group.
    #[error("this group of faces does not exist, or no longer: load the people again")]
    GroupUnknown,
    /// There is no such face.
    #[error("no face is known at this place in photo {0}: load the photo again")]
    FaceUnknown(FileHash),
    /// The decision does not fit its faces. The text says what it needs.
    #[error("nothing was changed: {0}")]
    BadDecision(&'static str),
    /// A photo has no embedding.
    #[error("photo {0} cannot be compared: switch things on, and wait until it is analysed")]
    NotCompared(FileHash),
    /// A search by description has no model.
    #[error("searching by description needs a model, but {}: {}", .0, advice(.0))]
    NoSceneModel(VisionError),
}

fn advice(error: &VisionError) -> &'static str {
    match error {
        VisionError::NoModel => "get it under Settings, or with `kinfolio recognition --download`",
        VisionError::NoRuntime => "install a package of Kinfolio, which includes it",
        VisionError::Unusable { .. } | VisionError::Picture(_) | VisionError::FailsOnPicture(_) => {
            "remove its folder, and get the model under Settings if it is offered there"
        }
    }
}

impl FeatureError for RecognitionError {
    fn code(&self) -> Code {
        match self {
            Self::GroupUnknown => Code::NotFound("group_unknown"),
            Self::FaceUnknown(_) => Code::NotFound("face_unknown"),
            Self::BadDecision(_) => Code::BadInput("bad_decision"),
            Self::NotCompared(_) => Code::Conflict("not_compared"),
            Self::NoSceneModel(_) => Code::Conflict("no_scene_model"),
        }
    }
}

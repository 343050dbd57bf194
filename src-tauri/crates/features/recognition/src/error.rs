//! [`RecognitionError`], the reasons for refusing a request about faces or a search by similarity or description.

use kinfolio_catalog::FileHash;
use kinfolio_core::error::{Code, FeatureError};
use kinfolio_vision::VisionError;

/// Why a request about faces or things is not possible.
#[derive(Debug, thiserror::Error)]
pub enum RecognitionError {
    /// The group of faces does not exist. New findings or decisions may have changed the groups since they were listed.
    #[error("this group of faces does not exist, or no longer: load the people again")]
    GroupUnknown,
    /// The photo has no known face in the given rectangle.
    #[error("no face is known at this place in photo {0}: load the photo again")]
    FaceUnknown(FileHash),
    /// The decision does not fit the chosen faces, such as a merge of only one group. The text says what is needed.
    #[error("nothing was changed: {0}")]
    BadDecision(&'static str),
    /// Similar photos cannot be searched for, because this photo has no embedding or is hidden.
    #[error("photo {0} cannot be compared: switch things on, and wait until it is analysed")]
    NotCompared(FileHash),
    /// A search by description needs a model that is missing or unusable on this device.
    #[error("searching by description needs a model, but {}: {}", .0, advice(.0))]
    NoSceneModel(VisionError),
}

/// What a person can do to get a working model for descriptions.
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

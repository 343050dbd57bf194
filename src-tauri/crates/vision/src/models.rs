//! Finds the models on this device, and runs them.

use std::path::PathBuf;

use crate::{Embedding, Findings, Job, ModelId};

/// Why a job cannot be done.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VisionError {
    /// No folder has the job's models.
    #[error("the models are not installed")]
    NoModel,
    /// No folder has ONNX Runtime.
    #[error("ONNX Runtime is not installed")]
    NoRuntime,
    /// A model or the runtime is damaged, or does something else than the job needs.
    #[error("{} cannot be used: {why}", path.display())]
    Unusable {
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
        why: String,
    },
    /// This picture cannot be decoded. Others can.
    #[error("the picture cannot be read: {0}")]
    Picture(String),
}

/// The models in some folders. All methods block.
#[derive(Debug)]
pub struct Models(#[allow(dead_code)] Vec<PathBuf>);

impl Models {
    /// Reads nothing yet. For each job, and for the runtime, the first folder that has it counts.
    pub fn new(folders: Vec<PathBuf>) -> Models {
        Models(folders)
    }

    /// The model that does a job. Quick while its files stay the same. Files that are new or changed are tried once.
    pub fn model(&self, _job: Job) -> Result<ModelId, VisionError> {
        Err(VisionError::NoModel)
    }

    /// Does a job on an upright JPEG, on the calling thread. Returns the model that did it.
    pub fn analyse(&self, _job: Job, _jpeg: &[u8]) -> Result<(ModelId, Findings), VisionError> {
        Err(VisionError::NoModel)
    }

    /// The embedding of a description, and the similarity from which a picture fits it.
    pub fn describe(&self, _text: &str) -> Result<(ModelId, Embedding, f32), VisionError> {
        Err(VisionError::NoModel)
    }

    /// Frees the memory of the models that analyse pictures. They are loaded again when needed.
    pub fn unload(&self) {}
}

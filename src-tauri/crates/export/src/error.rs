//! Why an export cannot start, or a photo cannot be exported.

use std::io;
use std::path::PathBuf;

use kinfolio_core::error::{Code, FeatureError};

use crate::ExportId;
use crate::template::ParseTemplateError;

/// Why an export failed.
#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    /// No export has this id.
    #[error("there is no export with the id {id}: start it again")]
    Unknown {
        /// The requested id.
        id: ExportId,
    },
    /// The target folder does not exist and cannot be created.
    #[error("cannot create {path} ({source}): choose another folder")]
    Folder {
        /// The folder.
        path: PathBuf,
        /// The system's error.
        source: io::Error,
    },
    /// The target folder is on another disk than at the start of the export.
    #[error(
        "{path} is on another disk than when this export began: connect the first disk again and repeat the export"
    )]
    OtherDisk {
        /// The folder.
        path: PathBuf,
    },
    /// A video cannot leave the library without its place.
    #[error(
        "this video contains its place, which cannot be removed: export it with the place, or leave it out"
    )]
    VideoHasPlace,
    /// The template for the paths is not valid.
    #[error("the template is not valid: {0}")]
    Template(#[from] ParseTemplateError),
}

impl FeatureError for ExportError {
    fn code(&self) -> Code {
        match self {
            Self::Unknown { .. } => Code::NotFound("export_unknown"),
            Self::Folder { .. } | Self::OtherDisk { .. } => Code::Conflict("export_folder"),
            Self::VideoHasPlace => Code::Conflict("video_has_place"),
            Self::Template(_) => Code::BadInput("bad_template"),
        }
    }
}

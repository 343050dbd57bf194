//! The error of this feature.

use std::sync::Arc;

use kinfolio_core::error::{Code, FeatureError};
use kinfolio_pixels::ffmpeg::FfmpegError;

/// Why a video cannot be played.
#[derive(Debug, thiserror::Error)]
pub(crate) enum VideoError {
    /// The video cannot be converted for browsers.
    #[error("{0}")]
    NotConverted(Arc<FfmpegError>),
}

impl FeatureError for VideoError {
    fn code(&self) -> Code {
        match self {
            Self::NotConverted(error) => match **error {
                FfmpegError::Missing => Code::Conflict("ffmpeg_missing"),
                FfmpegError::Failed { .. } => Code::Conflict("ffmpeg_failed"),
                FfmpegError::Damaged => Code::Conflict("video_damaged"),
                FfmpegError::Stalled { .. } => Code::Conflict("ffmpeg_stalled"),
                FfmpegError::Store(_) => Code::Internal,
            },
        }
    }
}

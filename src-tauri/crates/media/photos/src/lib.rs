//! Photos as files: originals stored by their hash, EXIF metadata, details from people, previews, and the import
//! pipeline that combines all of these.
//!
//! This crate does not depend on the ledger, the catalogue or any protocol: callers receive plain values and decide
//! how to use them.

pub mod alike;
pub mod arriving;
pub mod cancel;
pub mod clean_video;
pub mod converted_videos;
pub mod described;
pub mod exif;
pub mod ffmpeg;
pub mod folder_name;
pub mod frames;
pub mod messages;
pub mod metadata;
pub mod names;
pub mod original_check;
pub mod original_store;
pub mod other_libraries;
pub mod pipeline;
pub mod playback;
pub mod preview;
pub mod preview_store;
pub mod sample;
pub mod sniff;
pub mod taken;
mod variants;

mod budget;
mod containers;
mod exports;
mod position;
mod source;

pub use kinfolio_metadata::{
    Exposure, Kind, Metadata, PhotoId, Position, Precision, Taken, TakenSource, WallTime, YearMonth,
};

pub use cancel::Cancel;
pub use converted_videos::ConvertedVideos;
pub use described::Described;
pub use metadata::{Recorded, read_again, read_unrecorded};
pub use original_check::{Expected, OriginalFault};
pub use original_store::{
    FileInPlace, FileState, OriginalError, OriginalRange, OriginalStore, Stored,
};
pub use pipeline::{ImportError, Outcome, Pipeline, PipelineOptions, Prepared, Progress, Summary};
pub use preview::Previews;
pub use preview_store::{PREVIEW_REVISION, PreviewError, PreviewSize, PreviewStore, Renewed};

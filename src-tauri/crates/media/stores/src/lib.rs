//! The files in a library's folder: originals by their hash, their previews, and converted videos. It also reads the
//! metadata of a stored file.
//!
//! This crate does not depend on the ledger, the catalogue or any protocol: callers receive plain values and decide
//! how to use them.

pub mod cancel;
pub mod converted_videos;
pub mod file_check;
pub mod metadata;
pub mod original_check;
pub mod original_store;
pub mod preview_store;
mod redraw;
mod reread;

pub use cancel::Cancel;
pub use converted_videos::ConvertedVideos;
pub use file_check::OriginalFault;
pub use kinfolio_pixels::alignment::{Agreement, Alignment};
pub use original_check::Expected;
pub use original_store::{
    FileInPlace, FileState, OriginalError, OriginalRange, OriginalStore, Stored,
};
pub use preview_store::{PREVIEW_REVISION, PreviewError, PreviewSize, PreviewStore, Renewed};
pub use reread::{Reading, Recorded, read_again, read_contents, read_own_values, read_unrecorded};

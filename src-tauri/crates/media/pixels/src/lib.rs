//! Decodes and draws pictures and videos: previews, edited photos, fingerprints, and videos for browsers.
//!
//! This crate does not know where files are stored.

pub mod alignment;
pub mod alike;
mod budget;
pub mod clean_video;
mod colours;
pub mod ffmpeg;
pub mod playback;
pub mod preview;
pub mod source;

pub use preview::Previews;

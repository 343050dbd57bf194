//! Parsers for the file containers of photos and videos: TIFF directories, ISO media boxes, the segments of JPEG, and
//! the chunks of PNG and WebP. All values from files are checked against limits.

pub(crate) mod chunks;
pub(crate) mod isobmff;
pub(crate) mod jpeg;
pub(crate) mod length;
mod makers;
pub(crate) mod motion;
pub(crate) mod movie;
pub(crate) mod old_raw;
pub(crate) mod other_video;
pub(crate) mod photoshop;
pub(crate) mod tiff;
